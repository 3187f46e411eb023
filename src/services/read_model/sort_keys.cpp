// SPDX-License-Identifier: Apache-2.0
#include "read_model/sort_keys.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace read_model {

namespace {

/// A run is split when it has more than twice as many rows.
constexpr std::int64_t kRunLength = 1'000;

std::int64_t count_keys_below(Database& database, std::int64_t member, const std::string& key) {
    auto run = database.query("SELECT sort_key, record FROM sort_counts WHERE member = ? AND "
                              "sort_key < CAST(? AS BLOB) ORDER BY sort_key DESC, record DESC",
                              {member, key});
    if (!run.next()) return 0;
    return database
        .find_integer("SELECT (SELECT coalesce(sum(count), 0) FROM sort_counts WHERE member = ?1 "
                      "AND (sort_key, record) < (CAST(?2 AS BLOB), ?3)) + "
                      "(SELECT count(*) FROM sort_keys WHERE member = ?1 AND (sort_key, record) >= "
                      "(CAST(?2 AS BLOB), ?3) AND sort_key < CAST(?4 AS BLOB))",
                      {member, run.view(0), run.integer(1), key})
        .value_or(0);
}

}  // namespace

bool has_record_keys(const registers::Table& description, const std::string& member) {
    if (is_key(member) || is_items(member)) return false;
    const auto& type = description.type_of(member);
    return type.kind->make_sort_key != nullptr ||
           (type.is(registers::kIntegerType) && description.is_declared);
}

void SortKeyWriter::add(std::int64_t member, std::string sort_key, std::int64_t record,
                        std::string key) {
    changes_.emplace_back(member, std::move(sort_key), record, 1, std::move(key));
}

void SortKeyWriter::remove(std::int64_t member, std::string sort_key, std::int64_t record) {
    changes_.emplace_back(member, std::move(sort_key), record, -1, "");
}

void SortKeyWriter::write() {
    if (changes_.empty()) return;
    std::set<std::int64_t> counted;
    for (auto row = database_.query("SELECT member FROM sort_counts WHERE record = 0"); row.next();)
        counted.insert(row.integer(0));
    std::ranges::sort(changes_);  // so that each page of the file is written once
    for (const auto& [member, sort_key, record, growth, key] : changes_) {
        if (growth > 0)
            database_.run("INSERT INTO sort_keys VALUES (?, CAST(? AS BLOB), ?, nullif(?, ''))",
                          {member, sort_key, record, key});
        else
            database_.run("DELETE FROM sort_keys WHERE member = ? AND sort_key = CAST(? AS BLOB) "
                          "AND record = ?",
                          {member, sort_key, record});
        if (counted.contains(member))
            database_.run(
                "UPDATE sort_counts SET count = count + ?4 WHERE member = ?1 AND (sort_key, "
                "record) "
                "= (SELECT sort_key, record FROM sort_counts WHERE member = ?1 AND (sort_key, "
                "record) <= (CAST(?2 AS BLOB), ?3) ORDER BY sort_key DESC, record DESC LIMIT 1)",
                {member, sort_key, record, growth});
    }
    changes_.clear();
    if (counted.empty()) return;
    database_.run("DELETE FROM sort_counts WHERE count = 0 AND record != 0");
    split_long_runs();
}

void SortKeyWriter::begin_counting(std::int64_t member) {
    write();
    database_.run(
        "INSERT INTO sort_counts SELECT ?1, x'', 0, count(*) FROM sort_keys WHERE member = ?1",
        {member});
    split_long_runs();
}

void SortKeyWriter::drop(std::int64_t member) {
    database_.run("DELETE FROM sort_keys WHERE member = ?", {member});
    database_.run("DELETE FROM sort_counts WHERE member = ?", {member});
}

void SortKeyWriter::split_long_runs() {
    std::vector<std::tuple<std::int64_t, std::string, std::int64_t, std::int64_t>> runs;
    for (auto row = database_.query(
             "SELECT member, sort_key, record, count FROM sort_counts WHERE count > ?",
             {2 * kRunLength});
         row.next();)
        runs.emplace_back(row.integer(0), row.text(1), row.integer(2), row.integer(3));
    for (const auto& [member, sort_key, record, count] : runs) {
        auto row = database_.query(
            "SELECT sort_key, record FROM sort_keys WHERE member = ? AND (sort_key, "
            "record) >= (CAST(? AS BLOB), ?) ORDER BY sort_key, record",
            {member, sort_key, record});
        for (std::int64_t index = 0; index < count && row.next(); ++index)
            if (index % kRunLength == 0)
                database_.run("REPLACE INTO sort_counts VALUES (?, CAST(? AS BLOB), ?, ?)",
                              {member, index == 0 ? sort_key : row.view(0),
                               index == 0 ? record : row.integer(1),
                               std::min(kRunLength, count - index)});
    }
}

std::int64_t count_sort_keys(Database& database, std::int64_t member, const SortKeyRanges& ranges) {
    std::int64_t count = 0;
    for (const auto& [first, end] : ranges)
        count +=
            count_keys_below(database, member, end) - count_keys_below(database, member, first);
    return count;
}

}  // namespace read_model
