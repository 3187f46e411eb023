// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>

#include "registers/derived/evaluator.hpp"
#include "workbench/session.hpp"

namespace workbench {

/// Computes a derived column as a node does for a reader of all values.  It calls `on_read` before
/// it reads a record.  Requires: the contract declares the column.
registers::Cell compute_derived(const Session& session, const contract::RecordKey& key,
                                const std::string& column, const std::function<void()>& on_read);

}  // namespace workbench
