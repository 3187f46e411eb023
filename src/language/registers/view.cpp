// SPDX-License-Identifier: Apache-2.0
#include "registers/view.hpp"

#include <algorithm>

namespace registers {

bool View::needs_caller() const { return std::ranges::any_of(where, &Condition::needs_caller); }

std::vector<std::string> View::list_tested() const {
    std::vector<std::string> tested(where.size());
    std::ranges::transform(where, tested.begin(), &Condition::column);
    return tested;
}

}  // namespace registers
