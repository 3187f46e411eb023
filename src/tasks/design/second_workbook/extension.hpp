// SPDX-License-Identifier: Apache-2.0
// Adds the sheets of a workbook to a register, as the next version of one of its contracts.
//
// A reference cannot leave its contract.  So the sheets go into the contract to which most of their
// columns refer, and among equal ones into the first with room.  The new collections are appended,
// and all other bytes of the source stay, apart from the version.
#pragma once
#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "design/proposal.hpp"
#include "design/second_workbook/registered_parts.hpp"

namespace design {

struct Extension {
    std::vector<SheetSurvey> surveys;  // without the lists that the register has as tables
    Proposal proposal = {};
    Choices choices = {};  // with what follows the register
    std::int64_t version = 0;
    base::Json description = {};  // the member `register` of the proposal in the API
};

/// `parts` is not empty.  The other arguments are as for `propose`.  Throws tables::ImportError.
Extension extend_register(std::span<const RegisteredPart> parts,
                          const std::vector<SheetSurvey>& surveys, const Choices& choices,
                          const std::function<void()>& tick);

}  // namespace design
