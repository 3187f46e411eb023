// SPDX-License-Identifier: Apache-2.0
// Distributes the sheets of a proposal over contracts.
//
// From protocol version 4 on, they all get one contract.  Before, the description of a contract
// must fit into one transaction, and a reference cannot leave its contract.  So the sheets that
// references link form a group, the compiler measures each group, and it goes into the first
// contract that still keeps a fifth free for later changes.  A larger group gets a contract of its
// own.
#pragma once
#include <cstddef>
#include <expected>
#include <functional>
#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"

namespace design {

struct ProposedContract {
    std::string name;
    std::vector<std::size_t> sheets;  // in the order of their import
    std::string source;
};

/// The contracts, or why a group fits into none.
using Partition = std::expected<std::vector<ProposedContract>, tables::Remark>;

/// Returns the contract, or why nobody could register it.
std::expected<lang::Contract, std::string> compile_to_fit(const std::string& source, int generation,
                                                          const lang::Lineage& lineage);

/// A proposal without a source gets no contracts.  It calls `tick` for each group, which may throw
/// to stop it.  An optional column needs more code.  So if wide sheets fit only when their full
/// columns are required, it changes the proposal in that way, and adds a note.
Partition partition_register(const std::vector<SheetSurvey>& surveys, Proposal& proposal,
                             const Choices& choices, const std::function<void()>& tick);

}  // namespace design
