// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <utility>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

/// What the steps of a button name.
struct ButtonUses {
    std::set<std::pair<std::string, std::string>> columns;  // the table, and the present name
    std::set<std::string> texts;                            // in its formulas and filters
    std::string view;                                       // of its condition
};

/// `button` is a stored record.  What cannot be read is left out.
ButtonUses find_button_uses(const Register& contract, const base::Json& button);

}  // namespace registers
