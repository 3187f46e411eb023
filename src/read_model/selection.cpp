// SPDX-License-Identifier: Apache-2.0
#include "read_model/selection.hpp"

#include <algorithm>
#include <iterator>
#include <span>

#include "read_model/schema.hpp"
#include "read_model/similar_keys.hpp"
#include "text/normal_form.hpp"
#include "text/search.hpp"

namespace read_model {

namespace {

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

/// nullopt means all records.
using Selection = std::optional<RecordIds>;

RecordIds intersect(const Selection& selected, RecordIds ids) {
    if (!selected) return ids;
    RecordIds common;
    std::ranges::set_intersection(*selected, ids, std::back_inserter(common));
    return common;
}

RecordIds scan_private(const Collection& collection, const Selection& selected,
                       const auto& matches) {
    const auto& records = *collection.private_terms;
    const auto first = collection.first_record();
    RecordIds ids;
    if (selected) {
        for (const auto record : *selected)
            if (matches(collection.visible(records.at(static_cast<std::size_t>(record - first)))))
                ids.push_back(record);
        return ids;
    }
    for (auto record = first; const auto& terms : records) {
        if (matches(collection.visible(terms))) ids.push_back(record);
        ++record;
    }
    return ids;
}

RecordIds apply_filter(const Collection& collection, const Selection& selected,
                       const Filter& filter) {
    if (!collection.members.contains(filter.member)) return {};
    if (collection.is_private(filter.member))
        return scan_private(collection, selected, [&](const PrivateTerms& terms) {
            return filter.accepts(terms.sort_key(filter.member));
        });
    RecordIds ids;
    for (const auto& [first, last] : filter.ranges) {
        auto found = read_ids(
            collection.database.query("SELECT record FROM sort_keys WHERE member = ? AND "
                                      "sort_key BETWEEN CAST(? AS BLOB) AND CAST(? AS BLOB)",
                                      {collection.sorted_member(filter.member), first, last}));
        if (!std::ranges::is_sorted(found)) std::ranges::sort(found);
        ids = unite(ids, found);
    }
    return intersect(selected, std::move(ids));
}

/// Requires: the word is folded, so it has no character of the query language of FTS5.
RecordIds find_word(const Collection& collection, const Selection& selected,
                    const std::string& word, bool is_whole) {
    if (selected && selected->empty()) return {};
    const bool is_substring = !is_whole && text::is_unspaced(word);
    std::string match;
    for (const auto& start : is_substring ? text::cover_with_fragments(word) : std::vector{word})
        match += '"' + start + (is_whole ? "\" " : "\"* ");
    const auto first = collection.first_record();
    auto ids = intersect(selected, read_ids(collection.database.query(
                                       "SELECT rowid FROM search WHERE search MATCH ? AND rowid >= "
                                       "? AND rowid < ? ORDER BY rowid",
                                       {match, first, first + kRecordsPerCollection})));
    if (collection.private_terms == nullptr) return ids;
    const auto wanted = (is_substring ? "" : " ") + word + (is_whole ? " " : "");
    const auto bits = is_substring ? 0 : bits_of_beginning(word);
    return unite(ids, scan_private(collection, selected, [&](const PrivateTerms& terms) {
                     return (terms.beginnings & bits) == bits && terms.words.contains(wanted);
                 }));
}

RecordIds find_term(const Collection& collection, const Selection& selected,
                    const text::SearchTerm& term, bool is_whole) {
    RecordIds ids;
    for (const auto& words : term) {
        auto found = find_word(collection, selected, words.front(), is_whole);
        for (const auto& word : std::span{words}.subspan(1))
            found = find_word(collection, std::move(found), word, is_whole);
        ids = ids.empty() ? std::move(found) : unite(ids, found);
    }
    return ids;
}

}  // namespace

std::int64_t Collection::first_record() const { return id * kRecordsPerCollection; }

bool Collection::is_private(const std::string& member) const {
    return members.contains(member) && members.at(member).is_private &&
           (private_terms != nullptr || !members.at(member).is_public);
}

std::string Collection::resolve_sort(const std::string& sort) const {
    return sort == "key" && !members.contains(sort) ? kCollatedKey : sort;
}

std::int64_t Collection::sorted_member(const std::string& member) const {
    if (!members.at(member).is_sorted) throw SortKeysMissing{id, member};
    return members.at(member).id;
}

bool Filter::accepts(std::string_view sort_key) const {
    return std::ranges::any_of(ranges, [sort_key](const SortKeyRange& range) {
        return sort_key >= range.first && sort_key <= range.last;
    });
}

std::vector<Filter> make_filters(Database& database, const api::RecordQuery& query) {
    std::vector<Filter> filters;
    for (const auto& [member, value] : query.filters)
        filters.push_back(
            {member, sort_keys_of_filter(value, is_one_of_two_keys(database, value))});
    return filters;
}

std::optional<RecordIds> select_records(const Collection& collection,
                                        const api::RecordQuery& query) {
    Selection selected;
    Filter keys;
    for (const auto& key : query.keys) keys.ranges.push_back({key, key});
    if (!query.keys.empty()) selected = apply_filter(collection, selected, keys);
    for (const auto& filter : make_filters(collection.database, query))
        selected = apply_filter(collection, selected, filter);
    const auto terms = text::parse_search(query.search);
    const auto search = text::clean(query.search);
    if (terms.empty() && !search.empty()) return RecordIds{};
    const bool is_whole = search.starts_with('"') && search.ends_with('"');
    for (const auto& term : terms) selected = find_term(collection, selected, term, is_whole);
    return selected;
}

}  // namespace read_model
