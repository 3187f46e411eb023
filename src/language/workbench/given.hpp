// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "workbench/session.hpp"

namespace workbench {

/// Stores a record as it is, except that it seals private values.  It checks no rule, but it
/// updates the counts behind `unique` and `ref`, so that later calls respect the record.
void put_given(Session& session, const contract::RecordKey& key, const base::Json& record);

}  // namespace workbench
