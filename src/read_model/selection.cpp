// SPDX-License-Identifier: Apache-2.0
#include "read_model/selection.hpp"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

namespace {

constexpr std::size_t kSearchWordsMax = 8;  // further ones are ignored

RecordIds read_ids(Rows&& row) {
    RecordIds ids;
    while (row.next()) ids.push_back(row.integer(0));
    return ids;
}

RecordIds unite(const RecordIds& a, const RecordIds& b) {
    RecordIds both;
    std::ranges::set_union(a, b, std::back_inserter(both));
    return both;
}

RecordIds scan_private(const Collection& collection, const auto& matches) {
    RecordIds ids;
    for (auto record = collection.first_record(); const auto& terms : *collection.private_terms) {
        if (matches(terms)) ids.push_back(record);
        ++record;
    }
    return ids;
}

RecordIds find_sort_keys(const Collection& collection, const std::string& member,
                         const std::vector<std::string>& sort_keys) {
    if (!collection.members.contains(member)) return {};
    if (collection.is_private(member))
        return scan_private(collection, [&](const PrivateTerms& terms) {
            return std::ranges::count(sort_keys, terms.sort_key(member)) > 0;
        });
    RecordIds ids;
    for (const auto& sort_key : sort_keys) {
        auto rows = collection.database.query(
            "SELECT record FROM sort_keys WHERE member = ? AND sort_key = ? ORDER BY record",
            {collection.sorted_member(member), sort_key});
        ids = unite(ids, read_ids(std::move(rows)));
    }
    return ids;
}

/// Requires: the word is folded, so it has no character of the query language of FTS5.
RecordIds find_word(const Collection& collection, const std::string& word, bool is_whole) {
    const auto first = collection.first_record();
    auto ids = read_ids(collection.database.query(
        "SELECT rowid FROM search WHERE search MATCH ? AND rowid >= ? AND rowid < ? ORDER BY rowid",
        {'"' + word + (is_whole ? "\"" : "\"*"), first, first + kRecordsPerCollection}));
    if (collection.private_terms == nullptr) return ids;
    const auto wanted = ' ' + word + (is_whole ? " " : "");
    return unite(ids, scan_private(collection, [&](const PrivateTerms& terms) {
                     return terms.words.contains(wanted);
                 }));
}

}  // namespace

std::int64_t Collection::first_record() const { return id * kRecordsPerCollection; }

bool Collection::is_private(const std::string& member) const {
    return members.contains(member) && members.at(member).is_private &&
           (private_terms != nullptr || !members.at(member).is_public);
}

std::int64_t Collection::sorted_member(const std::string& member) const {
    if (!members.at(member).is_sorted) throw SortKeysMissing{id, member};
    return members.at(member).id;
}

std::optional<RecordIds> select_records(const Collection& collection,
                                        const api::RecordQuery& query) {
    std::optional<RecordIds> selected;
    const auto keep_only = [&](RecordIds ids) {
        RecordIds common;
        if (selected) std::ranges::set_intersection(*selected, ids, std::back_inserter(common));
        selected = std::move(selected ? common : ids);
    };
    if (!query.keys.empty()) keep_only(find_sort_keys(collection, "", query.keys));
    for (const auto& [member, value] : query.filters)
        keep_only(find_sort_keys(collection, member, sort_keys_of_filter(value)));
    const auto folded = fold(query.search);
    if (folded.empty() && query.search.find_first_not_of(' ') != query.search.npos) keep_only({});
    const bool is_whole = query.search.starts_with('"') && query.search.ends_with('"');
    std::istringstream words{folded};
    std::string word;
    for (std::size_t count = 0; count < kSearchWordsMax && words >> word; ++count)
        keep_only(find_word(collection, word, is_whole));
    return selected;
}

}  // namespace read_model
