// SPDX-License-Identifier: Apache-2.0
// Names the record and the member that have caused a trap.
//
// A port answers 0 for a missing record, member or item.  The trap comes later, when the program
// uses this 0, and nothing tells one 0 from another.  So a call that has trapped runs a second
// time, in which each missing value is another negative number.  The machine's branch treats these
// like 0. Calls that do not trap pay nothing for this.
#pragma once
#include <cstdint>
#include <string>

#include "contract/port_handler.hpp"

namespace contract {

/// Runs a call again that has trapped on a value at `pc`, after it used `gas`.  `memory` and
/// `ports` are new.  Returns a text such as `books["B1"] has no member title`, or an empty one if
/// the value has no name or the second run ends differently.
std::string explain_trap(oisc::Memory<Word>& memory, std::int64_t entry, std::int64_t gas,
                         PortHandler& ports, std::int64_t pc);

}  // namespace contract
