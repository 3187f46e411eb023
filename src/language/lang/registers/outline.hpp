// SPDX-License-Identifier: Apache-2.0
// A register can consist of several contracts.  Each of them names the whole in two constants:
//
//     const REGISTER_CONTRACTS = "workshop, workshop_part_2";
//     const REGISTER_TABLES = "loans, tools, rooms";
//
// They are constants and no new syntax, so that earlier releases can read such a source.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

struct RegisterOutline {
    std::vector<std::string> contracts;  // the first one names the register
    std::vector<std::string> tables;     // in the order in which users see them

    [[nodiscard]] std::string write_constants() const;
};

/// Returns nothing unless both constants list different names, and the contract is among them.
std::optional<RegisterOutline> read_outline(const File& file);

}  // namespace lang
