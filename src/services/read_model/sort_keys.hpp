// SPDX-License-Identifier: Apache-2.0
// The tables `sort_keys` and `sort_counts`.
//
// A list has the number of all its records, and SQLite can count the rows of a range only by
// reading them.  So the keys of a member are divided into runs of about a thousand, and
// `sort_counts` has the first key and the length of each.  To count a range, it is enough to add
// these lengths and to read the run at each end.
//
// Dates and numbers are asked for by ranges, whose records a list shows in the order of their keys
// unless it has `sort`.  Their rows therefore also have the key, and an index in that order.
#pragma once
#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include "read_model/sqlite.hpp"
#include "read_model/terms.hpp"

namespace read_model {

/// Whether the rows of this member have the keys of their records.
bool has_record_keys(const registers::Table& description, const std::string& member);

class SortKeyWriter {
  public:
    explicit SortKeyWriter(Database& database) : database_{database} {}

    /// These note a change.  Requires: each row is added or removed at most once before `write`.
    /// `key` is empty unless has_record_keys.
    void add(std::int64_t member, std::string sort_key, std::int64_t record, std::string key);
    void remove(std::int64_t member, std::string sort_key, std::int64_t record);
    [[nodiscard]] std::size_t count_noted() const { return changes_.size(); }
    void write();
    /// Writes the noted changes, and keeps the counts of this member from now on.
    void begin_counting(std::int64_t member);
    /// Deletes all rows of a member.  Requires: no changes are noted.
    void drop(std::int64_t member);

  private:
    void split_long_runs();

    Database& database_;
    /// Member, sort key, record, 1 or -1, and key.
    std::vector<std::tuple<std::int64_t, std::string, std::int64_t, std::int64_t, std::string>>
        changes_;
};

/// Requires: the member is counted, and the ranges do not overlap.
std::int64_t count_sort_keys(Database& database, std::int64_t member, const SortKeyRanges& ranges);

}  // namespace read_model
