// SPDX-License-Identifier: Apache-2.0
// The queries that read all versions of a record.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "api/records/queries.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

api::RecordEntries read_record_writes(Database& database, const ledger::RecordKey& key,
                                      base::Height last);
/// Adds the erasures since the first of the writes.
void add_record_erasures(Database& database, const ledger::RecordKey& key, base::Height last,
                         api::RecordEntries& writes);

/// Earlier versions have no index, which each write would pay for.  So this reads them all.
api::RecordPage read_mentions(Database& database, std::int64_t collection,
                              const api::MentionQuery& query);

/// What the table `stored_versions` has for a text.
struct VersionPatch {
    std::int64_t base = 0;
    std::string text;
};
/// A correction usually changes few members.  Returns those that differ from the last whole version
/// of the record, if that saves much, and if SQLite makes exactly this text from them.
std::optional<VersionPatch> make_version_patch(Database& database, std::int64_t record,
                                               const std::string& text);

}  // namespace read_model
