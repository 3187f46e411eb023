// SPDX-License-Identifier: Apache-2.0
// Reads from a node what a second workbook must know about a register.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "design/proposal.hpp"
#include "lang/lineage.hpp"
#include "registers/register.hpp"

namespace design {

/// Cells are compared with this many records of each table.
inline constexpr std::int64_t kComparedRecordsMax = 100'000;

/// One contract of a register.
struct RegisteredPart {
    registers::SharedRegister registered;
    std::string source;
    lang::Lineage lineage;
    ProposalContext context;
    std::vector<std::string> unread = {};  // the labels of tables with names that the caller lacks
};

/// Returns the contracts of the register that declare tables, beginning with the named one.  It
/// reads keys and names with the rights of `node`.  Throws tables::ImportError if there is none.
std::vector<RegisteredPart> request_register(const client::Node& node, const std::string& contract,
                                             const std::function<void()>& tick);

}  // namespace design
