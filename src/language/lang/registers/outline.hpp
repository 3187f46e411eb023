// SPDX-License-Identifier: Apache-2.0
// The outline of a register names its contracts, and the order of its tables, in two constants:
//
//     const REGISTER_CONTRACTS = "workshop, workshop_part_2";
//     const REGISTER_TABLES = "loans, tools, rooms";
//
// A new register has one contract.  One that was designed before protocol version 4 can have
// several, and each of them has the whole outline.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

struct RegisterOutline {
    std::vector<std::string> contracts;  // the first one names the register
    std::vector<std::string> tables;     // in the order in which users see them

    [[nodiscard]] std::string write_constants() const;
};

/// Returns the names in a constant such as "loans, tools".  Returns none if the file lacks the
/// constant, or if it is not a list of different names.
std::vector<std::string> read_listed_names(const File& file, std::string_view constant);

/// Returns nothing unless both constants list different names, and the contract is among them.
std::optional<RegisterOutline> read_outline(const File& file);

}  // namespace lang
