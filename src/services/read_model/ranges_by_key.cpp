// SPDX-License-Identifier: Apache-2.0
// If many records pass, the next keys of the collection soon fill a page.  If few do, it is faster
// to take the lowest keys of them all.  The second way also takes over if the first one meets fewer
// records than expected.  Neither reads a record that is not on the page.
#include "read_model/ranges_by_key.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "read_model/page_filler.hpp"

namespace read_model {

namespace {

/// Returns true if the page is complete.  Otherwise `after` is the last key that it has got.
bool try_next_keys(const Collection& collection, bool is_descending, const SortKeyFilter& filter,
                   std::int64_t tries, std::string& after, PageFiller& page) {
    auto row = collection.database.query(
        is_descending ? "SELECT sort_key, key, record FROM sort_keys INDEXED BY sort_keys_by_key "
                        "WHERE member = ? AND key < ? ORDER BY key DESC"
                      : "SELECT sort_key, key, record FROM sort_keys INDEXED BY sort_keys_by_key "
                        "WHERE member = ? AND key > ? ORDER BY key",
        {collection.sorted_member(filter.index), after});
    for (; tries > 0; --tries) {
        if (!row.next()) return true;
        if (!filter.accepts(row.view(0))) continue;
        after = row.text(1);
        if (!page.add(row.integer(2), after)) return true;
    }
    return false;
}

/// The + keeps SQLite from using the index of the keys.
void add_first_keys(const Collection& collection, const api::RecordQuery& query,
                    const SortKeyFilter& filter, const std::string& after, PageFiller& page) {
    std::vector<Cursor> records;
    for (const auto& [first, end] : filter.ranges)
        for (auto row = collection.database.query(
                 query.descending
                     ? "SELECT key, record FROM sort_keys WHERE member = ? AND sort_key >= CAST(? "
                       "AS BLOB) AND sort_key < CAST(? AS BLOB) AND +key < ? ORDER BY +key DESC "
                       "LIMIT ?"
                     : "SELECT key, record FROM sort_keys WHERE member = ? AND sort_key >= CAST(? "
                       "AS BLOB) AND sort_key < CAST(? AS BLOB) AND +key > ? ORDER BY +key LIMIT ?",
                 {collection.sorted_member(filter.index), first, end, after,
                  query.offset + query.limit + 1});
             row.next();)
            records.push_back({row.text(0), row.integer(1)});
    std::ranges::sort(records);
    if (query.descending) std::ranges::reverse(records);
    for (const auto& [key, record] : records)
        if (!page.add(record, key)) break;
}

}  // namespace

api::RecordPage read_ranges_by_key(const Collection& collection, const api::RecordQuery& query,
                                   const SortKeyFilter& filter, std::string after,
                                   std::int64_t count) {
    if (query.limit == 0) return {.total = count};
    if (after.empty() && query.descending) after = kAfterSortKeys;
    PageFiller filler{collection.database, query.offset, query.limit};
    const auto all = std::max<std::int64_t>(collection.count_records(), 1);
    const bool are_frequent = count * count / all > query.offset + query.limit;
    if (!are_frequent ||
        !try_next_keys(collection, query.descending, filter, 2 * count, after, filler))
        add_first_keys(collection, query, filter, after, filler);
    auto page = filler.take();
    page.total = count;
    return page;
}

}  // namespace read_model
