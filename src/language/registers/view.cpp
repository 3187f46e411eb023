// SPDX-License-Identifier: Apache-2.0
#include "registers/view.hpp"

#include <algorithm>

namespace registers {

bool View::is_meant_for(const std::vector<std::string>& wallet_roles) const {
    return roles.empty() || std::ranges::find_first_of(roles, wallet_roles) != roles.end();
}

bool View::needs_caller() const { return std::ranges::any_of(where, &Condition::needs_caller); }

std::vector<std::string> View::list_tested() const {
    std::vector<std::string> tested(where.size());
    std::ranges::transform(where, tested.begin(), &Condition::column);
    return tested;
}

}  // namespace registers
