// SPDX-License-Identifier: Apache-2.0
// Finds the changes of a collection that could break its records.
//
// Records are never rewritten in bulk, so a version must read those of all earlier ones.  The
// records themselves cannot decide this, because the old version writes until the approval.  So the
// check compares two descriptions, and is inductive: if the registered version reads all earlier
// records, and the new one keeps its former names, its removed names and its defaults, then the new
// one reads them too.
#pragma once
#include <string>
#include <vector>

#include "registers/differences/type_changes.hpp"
#include "registers/table.hpp"

namespace registers {

/// A collection as the version that has written its records describes it.
struct EarlierCollection {
    const Table& table;
    std::string origin;  // such as "version 2"
    /// Another contract has kept the index behind `unique` and `ref`, so the new one lacks it.
    bool is_index_lost = false;
};

struct LaterCollection {
    const Table& table;
    Expectation expectation = Expectation::exact_type;
    bool has_action_for_any_owner = false;
};

/// Returns a text for each hazard, which names the member, the earlier version and the correction.
std::vector<std::string> find_record_hazards(const EarlierCollection& earlier,
                                             const LaterCollection& later);

}  // namespace registers
