// SPDX-License-Identifier: Apache-2.0
#include "registers/rights.hpp"

#include <algorithm>

namespace registers {

bool ColumnRight::covers(const std::string& column) const {
    return !columns || std::ranges::contains(*columns, column);
}

bool ColumnRight::is_held_with(const std::vector<std::string>& wallet_roles) const {
    return roles.empty() || std::ranges::find_first_of(roles, wallet_roles) != roles.end();
}

}  // namespace registers
