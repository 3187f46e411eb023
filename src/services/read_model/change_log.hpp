// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/records/queries.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// Answers api::Queries::list_logged_changes.  It reads the versions with `queries`.
api::ChangeLogPage read_change_log(Database& database, api::Queries& queries,
                                   const api::ChangeLogQuery& query);

}  // namespace read_model
