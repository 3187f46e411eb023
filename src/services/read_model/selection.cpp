// SPDX-License-Identifier: Apache-2.0
#include "read_model/selection.hpp"

#include <algorithm>
#include <deque>
#include <iterator>
#include <span>

#include "read_model/erased_cells.hpp"
#include "read_model/linked/derived_cells.hpp"
#include "read_model/linked/link_conditions.hpp"
#include "read_model/row_rules.hpp"
#include "read_model/schema.hpp"
#include "read_model/search/typed_search.hpp"
#include "text/normal_form.hpp"
#include "text/search.hpp"

namespace read_model {

namespace {

RecordIds read_ids(Rows&& row) {
    RecordIds ids;
    while (row.next()) ids.push_back(row.integer(0));
    return ids;
}

/// If the caller's role does not open one of its values, a record behaves like one without any.
bool role_opens_all(const Collection& collection, const PrivateTerms& terms) {
    const auto is_open = [&](const ledger::ValueId& value) {
        return collection.may_read && collection.may_read(value);
    };
    return (!terms.has_common || collection.reads_common) &&
           (!terms.has_own || collection.reads_own) && std::ranges::all_of(terms.moved, is_open);
}

/// nullopt means all records.
using Selection = std::optional<RecordIds>;

RecordIds scan_private(const Collection& collection, const std::deque<PrivateTerms>& records,
                       const Selection& selected, const auto& matches) {
    const auto first = collection.first_record();
    RecordIds ids;
    if (selected) {
        for (const auto record : *selected)
            if (matches(record, records.at(static_cast<std::size_t>(record - first))))
                ids.push_back(record);
        return ids;
    }
    for (auto record = first; const auto& terms : records) {
        if (terms.exists && matches(record, terms)) ids.push_back(record);
        ++record;
    }
    return ids;
}

RecordIds subtract(const RecordIds& all, const RecordIds& others) {
    RecordIds rest;
    std::ranges::set_difference(all, others, std::back_inserter(rest));
    return rest;
}

/// Requires: the record has the member.
bool is_unread(const Collection& collection, std::int64_t record, const PrivateTerms& terms,
               const std::string& member, std::string_view sort_key) {
    static const auto kAbsent = sort_key_of(nullptr);  // also that of a value that is not here
    return (sort_key == kAbsent || !collection.visible(record, terms, member).exists) &&
           !terms.is_plain(member);
}

/// Of a value that the caller lacks, a filter uses only that it has a digest, which blocks show.
Verdict test_private_cell(const Collection& collection, std::int64_t record,
                          const PrivateTerms& terms, const SortKeyFilter& filter) {
    static const auto kAbsent = sort_key_of(nullptr);
    const auto sort_key = terms.find_sort_key(filter.member);
    if (!sort_key) return to_verdict(!is_items(filter.index) && filter.accepts(kAbsent));
    if (is_unread(collection, record, terms, filter.member, *sort_key)) {
        if (filter.accepts_missing || !filter.needs_only_digest)
            return test_missing(filter, registers::Cause::withheld);
        return to_verdict(filter.accepts(kContainerSortKey));
    }
    if (!is_items(filter.index)) return to_verdict(filter.accepts(*sort_key));
    const auto accepts = [&](std::string_view key) { return filter.accepts(key); };
    return to_verdict(terms.find_sort_key(filter.member, accepts).has_value());
}

/// The records that no filter has refused so far.
struct Candidates {
    Selection selected;
    RecordIds undecided = {};  // it can also have records that are no longer selected
    RecordIds unread = {};     // those of `undecided` that lack a value which is not erased

    [[nodiscard]] RecordIds list_undecided() const { return intersect(selected, undecided); }
    void drop_undecided() {
        if (selected && !undecided.empty()) selected = subtract(*selected, undecided);
    }
};

/// Treats an erased cell as an empty one.  `count` is that of Collection::count.
RecordIds test_values(const Collection& collection, Selection selected, const SortKeyFilter& filter,
                      std::int64_t count, RecordIds& undecided) {
    if (!collection.members.contains(filter.member)) {
        // No record has the member, so all pass or none.
        if (!filter.passes(base::Json::object(), *collection.description)) return {};
        return selected ? *selected : collection.list_records();
    }
    if (collection.is_private(filter.member))
        return scan_private(collection, collection.private_terms->with_sort_keys(filter.member),
                            selected, [&](std::int64_t record, const auto& terms) {
                                const auto verdict =
                                    test_private_cell(collection, record, terms, filter);
                                if (verdict == Verdict::undecided) undecided.push_back(record);
                                return verdict != Verdict::fails;
                            });
    if (!selected || std::ssize(*selected) * kSortKeysPerRecord >= count)
        return intersect(selected, collection.list_in_ranges(filter));
    std::erase_if(*selected, [&](std::int64_t record) {
        return !filter.passes(collection.read_record(record), *collection.description);
    });
    return std::move(*selected);
}

void apply_filter(const Collection& collection, Candidates& candidates, const SortKeyFilter& filter,
                  std::int64_t count) {
    auto& selected = candidates.selected;
    const auto missing = filter.needs_whole_cell(*collection.description)
                             ? intersect(selected, collection.list_missing(filter.member).all)
                             : RecordIds{};
    RecordIds unread;
    selected = test_values(collection, std::move(selected), filter, count, unread);
    if (!missing.empty()) selected = unite(*selected, missing);
    if (filter.accepts_missing) return;
    unread = unite(unread, missing);
    candidates.undecided = unite(candidates.undecided, unread);
    if (!missing.empty()) unread = subtract(unread, collection.list_missing(filter.member).erased);
    candidates.unread = unite(candidates.unread, unread);
}

Candidates find_candidates(const Collection& collection, Selection selected,
                           const std::vector<SortKeyFilter>& filters, RowRules* rules) {
    std::multimap<std::int64_t, const SortKeyFilter*> by_count;  // null means the rules
    for (const auto& filter : filters)
        if (!collection.is_derived(filter.member))
            by_count.emplace(collection.count(filter).value_or(INT64_MAX), &filter);
    if (rules != nullptr) by_count.emplace(by_count.empty() ? 0 : rules->estimate_count(), nullptr);
    Candidates candidates{std::move(selected)};
    for (const auto& [count, filter] : by_count) {
        if (filter != nullptr)
            apply_filter(collection, candidates, *filter, count);
        else if (rules != nullptr)
            candidates.selected = rules->select(candidates.selected);
    }
    return candidates;
}

void test_each(const Collection& collection, Candidates& candidates,
               const std::function<Verdict(std::int64_t)>& test) {
    auto& selected = candidates.selected;
    if (!selected) selected = collection.list_records();
    RecordIds marked;
    RecordIds unread;
    std::erase_if(*selected, [&](std::int64_t record) {
        const auto verdict = test(record);
        if (is_undecided(verdict)) marked.push_back(record);
        if (verdict == Verdict::undecided) unread.push_back(record);
        return verdict == Verdict::fails;
    });
    candidates.undecided = unite(candidates.undecided, marked);
    candidates.unread = unite(candidates.unread, unread);
}

/// Returns what a text of words between spaces must contain to match.
std::string delimit_word(const std::string& word, bool is_whole) {
    if (is_whole) return ' ' + word + ' ';
    return text::is_unspaced(word) ? word : ' ' + word;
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
    const auto wanted = delimit_word(word, is_whole);
    const auto bits = is_substring ? 0 : bits_of_beginning(word);
    const auto has_word = [&](std::int64_t record, const PrivateTerms& terms) {
        if ((terms.beginnings & bits) != bits || !terms.words().contains(wanted)) return false;
        return collection.rules ? collection.rules->shows_text(record, terms, wanted)
                                : role_opens_all(collection, terms);
    };
    return unite(
        ids, scan_private(collection, collection.private_terms->with_words(), selected, has_word));
}

Selection find_part(const Collection& collection, const Selection& selected, const SearchPart& part,
                    bool is_whole) {
    auto matches = selected;
    for (const auto& term : text::parse_search(part.words)) {
        auto found = find_term(collection, matches, term, is_whole);
        for (const auto& find : collection.searches)
            found = unite(found, intersect(matches, find(term, is_whole)));
        matches = std::move(found);
    }
    for (const auto& filter : part.filters)
        if (matches && collection.members.contains(filter.member) &&
            (!collection.is_private(filter.member) || collection.private_terms != nullptr))
            matches = unite(*matches, apply_filters(collection, selected, {filter}).value());
    return matches;
}

std::optional<api::QueryRefusal> refuse_member(const Collection& collection,
                                               const api::RecordQuery& query,
                                               const std::string& member) {
    if (auto why = refuse_unindexed(collection, member)) return why;
    if (!collection.is_private(member)) return std::nullopt;
    if (query.at && !collection.members.at(member).is_public)
        return api::QueryRefusal{'`' + member +
                                 "` is private, so it cannot filter an earlier height."};
    if (collection.private_terms != nullptr) return std::nullopt;
    return api::QueryRefusal{
        '`' + member + "` is private. To sort or filter by it, sign in and use /v1/private/" +
            query.collection + ", or add /private to the path of totals or keys.",
        api::kPrivateMember};
}

}  // namespace

RecordIds unite(const RecordIds& a, const RecordIds& b) {
    RecordIds both;
    std::ranges::set_union(a, b, std::back_inserter(both));
    return both;
}

RecordIds intersect(const Selection& selected, RecordIds ids) {
    if (!selected) return ids;
    RecordIds common;
    std::ranges::set_intersection(*selected, ids, std::back_inserter(common));
    return common;
}

const PrivateTerms& Collection::visible(std::int64_t record, const PrivateTerms& terms,
                                        const std::string& member) const {
    static const PrivateTerms kNone;
    const bool is_open = rules ? rules->shows(record, terms, member) : role_opens_all(*this, terms);
    return is_open ? terms : kNone;
}

RowRules* Collection::find_row_rules(const api::RecordQuery& query) const {
    return rules && query.keys.empty() && rules->leaves_out_rows() ? rules.get() : nullptr;
}

std::int64_t Collection::first_record() const { return id * kRecordsPerCollection; }

std::int64_t Collection::count_records() const {
    return database.find_integer("SELECT count FROM collections WHERE id = ?", {id}).value_or(0);
}

RecordIds Collection::list_records() const {
    return list_in_ranges({"", "", {{"", kAfterSortKeys}}});
}

std::optional<std::int64_t> Collection::find_record(const std::string& key) const {
    return database.find_integer("SELECT id FROM records WHERE collection = ? AND key = ?",
                                 {id, key});
}

std::string Collection::read_key(std::int64_t record) const {
    auto row = database.query("SELECT key FROM records WHERE id = ?", {record});
    if (!row.next()) throw DamagedFile{"a record is missing"};
    return row.text(0);
}

RecordIds Collection::list_in_ranges(const SortKeyFilter& filter) const {
    RecordIds ids;
    for (const auto& [first, end] : filter.ranges)
        for (auto row = database.query("SELECT record, sort_key FROM sort_keys WHERE member = ? "
                                       "AND sort_key >= CAST(? AS BLOB) "
                                       "AND sort_key < CAST(? AS BLOB)",
                                       {sorted_member(filter.index), first, end});
             row.next();)
            if (!filter.narrows || filter.narrows(row.view(1))) ids.push_back(row.integer(0));
    if (!std::ranges::is_sorted(ids)) std::ranges::sort(ids);
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    return ids;
}

const Collection::MissingCells& Collection::list_missing(const std::string& member) const {
    if (const auto known = known_missing.find(member); known != known_missing.end())
        return known->second;
    auto records = list_erased_records(database, id, *description, member);
    if (description->lineage.replaced.contains(member) && members.contains(member)) {
        const auto absent = sort_key_of(nullptr);
        records = unite(records, list_in_ranges({member, member, {{absent, kAfterSortKeys}}}));
    }
    // Otherwise each erased name leaves a gap, and the records need not be read.
    if (!description->lineage.replaced.contains(member) &&
        !description->lineage.defaults.contains(member))
        return known_missing[member] = {records, records};
    MissingCells cells;
    for (const auto record : records) {
        const auto cause = registers::resolve_cell(*description, read_record(record),
                                                   read_erased_names(database, record), member);
        if (cause) cells.all.push_back(record);
        if (cause == registers::Cause::erased) cells.erased.push_back(record);
    }
    return known_missing[member] = std::move(cells);
}

bool Collection::is_derived(const std::string& member) const {
    return derived != nullptr && derived->has(member);
}

std::int64_t Collection::count_outdated() const {
    return database
        .find_integer("SELECT count(*) FROM outdated WHERE record >= ? AND record < ?",
                      {first_record(), first_record() + kRecordsPerCollection})
        .value_or(0);
}

RecordIds Collection::list_outdated() const {
    return read_ids(database.query(
        "SELECT record FROM outdated WHERE record >= ? AND record < ? ORDER BY record",
        {first_record(), first_record() + kRecordsPerCollection}));
}

bool Collection::is_private(const std::string& member) const {
    return members.contains(member) && members.at(member).is_private &&
           (private_terms != nullptr || !members.at(member).is_public);
}

std::string Collection::resolve_sort(const std::string& sort) const {
    return sort == "key" && !members.contains(sort) ? kCollatedKey : sort;
}

void Collection::require_sort_keys(const std::set<std::string>& names) const {
    for (const auto& name : names)
        if (!members.contains(name) || !members.at(name).is_sorted)
            throw SortKeysMissing{id, names};
}

std::int64_t Collection::sorted_member(const std::string& member) const {
    require_sort_keys({member});
    return members.at(member).id;
}

base::Json Collection::read_record(std::int64_t record) const {
    auto row = database.query("SELECT value FROM versions WHERE record = ? ORDER BY position DESC",
                              {record});
    if (!row.next()) throw DamagedFile{"a record is missing"};
    return parse_members(row.view(0), *description);
}

std::optional<std::int64_t> Collection::count(const SortKeyFilter& filter) const {
    if (!members.contains(filter.member) || is_key(filter.member) || is_private(filter.member) ||
        !list_missing(filter.member).all.empty())
        return std::nullopt;
    return count_sort_keys(database, sorted_member(filter.index), filter.ranges);
}

std::optional<api::QueryRefusal> refuse_unindexed(const Collection& collection,
                                                  const std::string& member) {
    if (collection.is_derived(member)) return std::nullopt;
    if (is_items(member) || (!collection.members.contains(member) && is_full(collection.members)))
        return api::QueryRefusal{
            "Only the members that /v1/collections lists can be used to sort or filter."};
    return std::nullopt;
}

std::optional<api::QueryRefusal> refuse_members(const Collection& collection,
                                                const api::RecordQuery& query,
                                                const std::vector<SortKeyFilter>& filters,
                                                const std::string& order) {
    if (auto why = refuse_member(collection, query, order)) return why;
    for (const auto& filter : filters)
        if (auto why = refuse_member(collection, query, filter.member)) return why;
    return std::nullopt;
}

std::string find_unknown_member(const Collection& collection,
                                const std::vector<SortKeyFilter>& filters,
                                std::vector<std::string> members) {
    for (const auto& filter : filters) members.push_back(filter.member);
    std::erase_if(members, [&](const std::string& member) {
        return is_key(member) || collection.members.contains(member) ||
               collection.is_derived(member);
    });
    return members.empty() ? "" : members.back();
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

RecordIds list_unsearched(const Collection& collection, const Selection& selected,
                          std::vector<std::string> members) {
    const auto& table = *collection.description;
    if (members.empty())
        for (const auto& member : collection.members) members.push_back(member.first);
    std::erase_if(members, [&](const std::string& name) {
        return !collection.members.contains(name) || !collection.members.at(name).is_private ||
               (table.is_declared && !table.column(name).has_private_part());
    });
    if (members.empty()) return {};
    if (collection.private_terms == nullptr)
        return selected ? *selected : collection.list_records();
    const auto hides_value = [&](std::int64_t record, const PrivateTerms& terms) {
        const bool sees_all = collection.rules ? collection.rules->shows_all(record, terms)
                                               : role_opens_all(collection, terms);
        if (sees_all && !terms.has_unopened) return false;
        return std::ranges::any_of(members, [&](const std::string& member) {
            const auto is_hidden = [&](std::string_view key) {
                return is_unread(collection, record, terms, member, key);
            };
            return terms.find_sort_key(member, is_hidden).has_value();
        });
    };
    return scan_private(collection, collection.private_terms->with_words(), selected, hides_value);
}

bool has_term(std::string_view words, const text::SearchTerm& term, bool is_whole) {
    const auto has_word = [&](const std::string& word) {
        return words.contains(delimit_word(word, is_whole));
    };
    return std::ranges::any_of(
        term, [&](const auto& spelling) { return std::ranges::all_of(spelling, has_word); });
}

std::optional<RecordIds> apply_filters(const Collection& collection, Selection selected,
                                       const std::vector<SortKeyFilter>& filters, RowRules* rules) {
    auto candidates = find_candidates(collection, std::move(selected), filters, rules);
    candidates.drop_undecided();
    return std::move(candidates.selected);
}

std::optional<RecordIds> select_records(const Collection& collection, const api::RecordQuery& query,
                                        const std::vector<SortKeyFilter>& filters) {
    Selection named;
    SortKeyFilter keys;
    for (const auto& key : query.keys) keys.ranges.push_back({key, key + '\0'});
    if (!query.keys.empty()) named = collection.list_in_ranges(keys);
    if (query.only_outdated) named = intersect(named, collection.list_outdated());
    auto candidates =
        find_candidates(collection, std::move(named), filters, collection.find_row_rules(query));
    auto& selected = candidates.selected;
    const auto terms = text::parse_search(query.search);
    const auto search = text::clean(query.search);
    if (terms.empty() && !search.empty()) return RecordIds{};
    const bool is_whole = search.starts_with('"') && search.ends_with('"');
    RecordIds unsearched;
    if (!terms.empty()) unsearched = list_unsearched(collection, selected);
    if (!terms.empty() && collection.list_unsearched_links)
        unsearched = unite(unsearched, intersect(selected, collection.list_unsearched_links()));
    if (!terms.empty() && is_whole)
        selected = find_part(collection, selected, {search}, true);
    else if (!terms.empty())
        for (const auto& part :
             split_search(search, *collection.description, find_query_zone(query)))
            selected = find_part(collection, selected, part, false);
    if (!unsearched.empty()) unsearched = subtract(unsearched, selected.value());
    if (collection.links != nullptr)
        test_each(collection, candidates, std::bind_front(&LinkConditions::test, collection.links));
    const auto is_derived = [&](const SortKeyFilter& one) {
        return collection.is_derived(one.member);
    };
    // Derived columns come last, so that they are computed for as few records as possible.
    if (std::ranges::any_of(filters, is_derived))
        test_each(collection, candidates,
                  [&](std::int64_t record) { return collection.derived->test(record, filters); });
    const auto undecided = candidates.list_undecided();
    collection.undecided = {std::ssize(undecided) + std::ssize(unsearched),
                            std::ssize(subtract(undecided, candidates.unread))};
    if (!query.with_undecided) candidates.drop_undecided();
    return std::move(selected);
}

}  // namespace read_model
