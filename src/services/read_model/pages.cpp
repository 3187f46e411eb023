// SPDX-License-Identifier: Apache-2.0
// Puts the selected records in order and cuts out one page.
//
// A page continues after the sort key and number of the last record of the previous page, so
// changes in between neither repeat nor skip other records.  In the order of a private or a
// derived column, that position is sealed.  A node that cannot open it continues at an offset,
// and says so.
#include "read_model/pages.hpp"

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

#include "read_model/conversions.hpp"
#include "read_model/erased_cells.hpp"
#include "read_model/linked/derived_cells.hpp"
#include "read_model/linked/link_conditions.hpp"
#include "read_model/outdated.hpp"
#include "read_model/page_filler.hpp"
#include "read_model/ranges_by_key.hpp"
#include "read_model/row_rules.hpp"
#include "read_model/schema.hpp"
#include "read_model/sealed_positions.hpp"
#include "read_model/terms.hpp"
#include "registers/table.hpp"

namespace read_model {

using api::RecordPage;
using api::RecordQuery;

namespace {

/// Up to this number, it is faster to read and sort the selected records than to scan an index.
constexpr std::size_t kSortedInMemoryMax = 2'000;

class PageReader {
  public:
    PageReader(const Collection& collection, const RecordQuery& query,
               std::vector<SortKeyFilter> filters, std::optional<Cursor> after)
        : collection_{collection},
          query_{query},
          after_{std::move(after)},
          member_{collection.resolve_sort(query.sort)},
          filters_{std::move(filters)} {
        if (!collection.members.contains(member_) && !collection.is_derived(member_))
            member_.clear();
    }

    RecordPage read() {
        const auto all = collection_.count_records();
        const auto counted = count_only_filter();
        if (counted && member_.empty() &&
            has_record_keys(*collection_.description, filters_[0].index))
            return read_ranges_by_key(collection_, query_, filters_[0],
                                      after_ ? after_->sort_key : "", *counted);
        if (!counted || needs_selection(*counted, all)) select();
        auto page = query_.limit == 0 ? RecordPage{} : read_rows();
        page.total = selected_ ? std::ssize(*selected_) : counted.value_or(all);
        return page;
    }

  private:
    /// If the query has one filter and no other condition, counts its records without reading them.
    /// The rules of the caller can be this filter.
    std::optional<std::int64_t> count_only_filter() {
        if (collection_.links != nullptr) return std::nullopt;
        if (const auto* rules = collection_.find_row_rules(query_)) {
            auto joined = filters_.empty() ? rules->join_filters() : std::nullopt;
            if (!joined) return std::nullopt;
            filters_.push_back(std::move(*joined));
        }
        if (filters_.size() != 1 || is_items(filters_[0].index) || !query_.keys.empty() ||
            !query_.search.empty() || query_.only_outdated)
            return std::nullopt;
        return collection_.count(filters_[0]);
    }

    /// In the order of its own member, the records of a filter are neighbours.  In another order,
    /// if they are frequent, it is faster to test records until the page is full than to find them
    /// all.
    bool needs_selection(std::int64_t counted, std::int64_t all) {
        if (query_.limit == 0 || member_ == filters_[0].index) return false;
        if (collection_.is_private(member_) || collection_.is_derived(member_) ||
            std::cmp_less_equal(counted, kSortedInMemoryMax))
            return true;
        tests_left_ = counted / kSortKeysPerRecord;
        return (query_.offset + query_.limit) > tests_left_ * counted / std::max(all, counted);
    }

    void select() {
        if (query_.filters.empty()) filters_.clear();  // the selection applies the rules itself
        selected_ = select_records(collection_, query_, filters_);
        filters_.clear();
    }

    RecordPage read_rows() {
        if (collection_.is_derived(member_)) return sort_derived();
        if (collection_.is_private(member_)) return sort_private_terms();
        if (selected_ && selected_->size() <= kSortedInMemoryMax) return sort_selected();
        SortKeyRanges ranges{{"", kAfterSortKeys}};
        if (!filters_.empty() && filters_[0].index == member_)
            ranges = std::exchange(filters_, {})[0].ranges;
        if (query_.descending) std::ranges::reverse(ranges);
        PageFiller page{database_, query_.offset, query_.limit};
        for (const auto& range : ranges)
            if (!scan_sort_keys(range, page)) break;
        return page.take();
    }

    /// Selects all records after all if the tests have taken as long as that does.
    bool is_selected(std::int64_t record) {
        if (!filters_.empty() && tests_left_-- <= 0) select();
        if (!filters_.empty())
            return filters_[0].passes(collection_.read_record(record), *collection_.description);
        return !selected_ || std::ranges::binary_search(*selected_, record);
    }
    [[nodiscard]] auto order() const {
        return [this](const auto& a, const auto& b) { return query_.descending ? b < a : a < b; };
    }

    /// Returns false when the page is complete.
    bool scan_sort_keys(const SortKeyRange& range, PageFiller& page) {
        Cursor start{query_.descending ? range.end : range.first, 0};
        if (after_ && order()(start, *after_)) start = *after_;
        auto row = database_.query(
            query_.descending
                ? "SELECT record, sort_key FROM sort_keys WHERE member = ? AND (sort_key, record) "
                  "< (CAST(? AS BLOB), ?) ORDER BY sort_key DESC, record DESC"
                : "SELECT record, sort_key FROM sort_keys WHERE member = ? AND (sort_key, record) "
                  "> (CAST(? AS BLOB), ?) ORDER BY sort_key, record",
            {collection_.sorted_member(member_), start.sort_key, start.record});
        while (row.next() && row.view(1) >= range.first && row.view(1) < range.end)
            if (is_selected(row.integer(0)) && !page.add(row.integer(0), row.view(1))) return false;
        return true;
    }

    std::string read_sort_key(std::int64_t record) {
        const auto& description = *collection_.description;
        if (!is_key(member_))
            return sort_keys_of(member_, {}, collection_.read_record(record), description)[0];
        return sort_keys_of(member_, collection_.read_key(record), {}, description)[0];
    }

    RecordPage sort_selected() {
        std::vector<Cursor> records;
        for (const auto record : *selected_)
            if (Cursor own{read_sort_key(record), record}; !after_ || order()(*after_, own))
                records.push_back(std::move(own));
        std::ranges::sort(records, order());
        PageFiller page{database_, query_.offset, query_.limit};
        for (const auto& [sort_key, record] : records)
            if (!page.add(record, sort_key)) break;
        return page.take();
    }

    using PrivateOrder = std::vector<std::pair<std::string_view, std::int64_t>>;  // key and record

    /// Returns how many of the records belong to earlier pages, or nullopt if it cannot tell.
    [[nodiscard]] std::optional<std::int64_t> count_earlier(const PrivateOrder& records) const {
        if (!after_) return 0;
        const auto last = open_position(query_, after_->sort_key);
        if (!last) return std::nullopt;
        return std::ranges::count_if(records, [&](const auto& other) {
            return !order()(PrivateOrder::value_type{last->sort_key, last->record}, other);
        });
    }

    RecordPage sort_private_terms() {
        PrivateOrder records;
        for (auto id = collection_.first_record();
             const auto& terms : collection_.private_terms->with_sort_keys(member_)) {
            if (terms.exists && is_selected(id))
                records.emplace_back(collection_.visible(id, terms, member_).sort_key(member_), id);
            ++id;
        }
        return cut_page(records);
    }

    RecordPage sort_derived() {
        const auto cells = collection_.derived->compute_column(member_, selected_);
        PrivateOrder records;
        for (const auto& cell : cells) records.emplace_back(cell.sort_key, cell.record);
        return cut_page(records, query_.with_following);
    }

    /// Returns nothing if the keys are too long for one answer.
    std::vector<std::string> list_sorted_keys(std::span<PrivateOrder::value_type> records) const {
        constexpr std::size_t kKeyBytesMax = 2 * kPageBytesMax;
        std::ranges::sort(records, order());
        std::vector<std::string> keys;
        for (std::size_t bytes = 0; const auto& [sort_key, record] : records) {
            bytes += keys.emplace_back(collection_.read_key(record)).size() + std::size("\"\"");
            if (bytes > kKeyBytesMax) return {};
        }
        return keys;
    }

    /// Sorts only the records that the answer names.
    RecordPage cut_page(PrivateOrder& records, bool with_following = false) {
        const auto earlier = count_earlier(records);
        const auto clamp = [&](std::int64_t index) { return std::min(index, std::ssize(records)); };
        const auto offset =
            clamp(clamp(earlier ? *earlier : after_->record) + clamp(query_.offset));
        const auto first = records.begin() + offset;
        const auto end = records.begin() + clamp(offset + query_.limit + 1);
        std::nth_element(records.begin(), first, records.end(), order());
        std::nth_element(first, end, records.end(), order());
        std::sort(first, end, order());
        PageFiller filler{database_, 0, query_.limit};
        for (auto at = first; at != end && filler.add(at->second, "");) ++at;
        auto page = filler.take();
        page.continues_at_offset = !earlier;
        if (page.next.empty()) return page;
        const auto count = std::ssize(page.rows);
        const auto& [sort_key, record] = first[count - 1];
        page.next =
            write_cursor({seal_position(query_, {std::string{sort_key}, record}), offset + count});
        if (with_following) page.following = list_sorted_keys({first + count, records.end()});
        return page;
    }

    const Collection& collection_;
    Database& database_ = collection_.database;
    const RecordQuery& query_;
    std::optional<Cursor> after_;
    std::string member_;
    std::vector<SortKeyFilter> filters_;  // that are not applied yet
    std::int64_t tests_left_ = 0;
    std::optional<RecordIds> selected_;
};

/// Whether a condition would have to compare a value of an earlier type that the present one cannot
/// read.  Leaving its record out would make the list wrong.
bool has_incomparable_value(const base::Json& record, const RecordQuery& query,
                            const registers::Lineage& conversions,
                            const registers::Table& description) {
    return std::ranges::any_of(query.filters, [&](const registers::Condition& filter) {
        const auto* value = record.find(filter.column);
        if (!conversions.predecessors.contains(filter.column) ||
            filter.op == registers::Operator::empty || filter.op == registers::Operator::refers ||
            is_missing(sort_key_of(value)))
            return false;
        return registers::count_digests(*value) > 0 ||
               !registers::read_in_type(*value, description.type_of(filter.column));
    });
}

/// Tests the version that a record had at the height of the query.
std::expected<Verdict, api::QueryRefusal> test_version(std::int64_t id, std::string_view text,
                                                       const RecordQuery& query,
                                                       const std::vector<SortKeyFilter>& filters,
                                                       const Collection& collection,
                                                       const registers::Lineage* conversions) {
    auto verdict = collection.links != nullptr ? collection.links->test(id) : Verdict::passes;
    if (filters.empty() || verdict == Verdict::fails) return verdict;
    const auto& description = *collection.description;
    const auto record = conversions ? description.converted_form(parse_members(text), *conversions)
                                    : parse_members(text, description);
    if (conversions && has_incomparable_value(record, query, *conversions, description))
        return std::unexpected{
            api::QueryRefusal{"A column had another type at that time, and its filter cannot "
                              "compare the old values. Leave this filter out."}};
    auto erased = read_erased_names(collection.database, id, query.at);
    if (conversions) erased = add_converted_names(std::move(erased), *conversions);
    for (const auto& filter : filters) {
        if (collection.is_derived(filter.member)) continue;
        const auto cause = filter.needs_whole_cell(description)
                               ? registers::resolve_cell(description, record, erased, filter.member)
                               : std::nullopt;
        verdict = combine(verdict, cause ? test_missing(filter, *cause)
                                         : to_verdict(filter.passes(record, description)));
    }
    if (verdict == Verdict::fails || collection.derived == nullptr) return verdict;
    return combine(verdict, collection.derived->test(id, filters));
}

/// Earlier heights have no index.  A page therefore ends after a limited number of records, even
/// if none of them has passed the filters.
std::expected<RecordPage, api::QueryRefusal> read_earlier_page(
    const Collection& collection, const RecordQuery& query,
    const std::vector<SortKeyFilter>& filters, Cursor after,
    const registers::Lineage* conversions) {
    constexpr std::int64_t kScannedMax = 10'000;
    auto& database = collection.database;
    const auto matching = apply_filters(collection, {}, {}, collection.find_row_rules(query));
    const auto keys = base::write_json(base::Json::Array(query.keys.begin(), query.keys.end()));
    auto record =
        query.keys.empty()
            ? database.query(
                  "SELECT key, id FROM records WHERE collection = ? AND key > ? ORDER BY key",
                  {collection.id, after.sort_key})
            : database.query(
                  "SELECT key, id FROM records WHERE collection = ? AND +key > ? AND key IN "
                  "(SELECT value FROM json_each(?)) ORDER BY key",
                  {collection.id, after.sort_key, keys});
    RecordPage page;
    std::size_t bytes = 0;
    for (std::int64_t scanned = 0; query.limit > 0 && record.next(); ++scanned) {
        if (std::ssize(page.rows) == query.limit || scanned == kScannedMax ||
            bytes >= kPageBytesMax) {
            page.next = write_cursor(after);
            break;
        }
        after = {record.text(0), record.integer(1)};
        if (matching && !std::ranges::binary_search(*matching, after.record)) continue;
        auto version =
            database.query("SELECT value, position FROM versions WHERE record = ? AND position < ? "
                           "ORDER BY position DESC",
                           {after.record, query.at->next().value * kPositionsPerBlock});
        if (!version.next() || version.view(0).empty()) continue;
        bytes += version.view(0).size();
        if (query.only_outdated && !was_outdated(database, after.record, *query.at)) continue;
        const auto verdict =
            test_version(after.record, version.view(0), query, filters, collection, conversions);
        if (!verdict) return std::unexpected{verdict.error()};
        if (is_undecided(*verdict)) ++collection.undecided.all;
        if (verdict == Verdict::erased) ++collection.undecided.erased;
        if (verdict == Verdict::passes || (is_undecided(*verdict) && query.with_undecided))
            page.rows.push_back(
                {after.sort_key, version.text(0), {version.integer(1) / kPositionsPerBlock}});
    }
    return page;
}

/// Returns the keys of all records, or of the selected ones, that follow `after`.
RecordPage read_key_page(const Collection& collection, const std::optional<RecordIds>& selected,
                         const Cursor& after) {
    RecordPage page{.total = selected ? std::ssize(*selected) : collection.count_records()};
    std::size_t bytes = 0;
    auto row = collection.database.query("SELECT record, sort_key FROM sort_keys WHERE member = ? "
                                         "AND sort_key > CAST(? AS BLOB) ORDER BY sort_key",
                                         {collection.sorted_member(""), after.sort_key});
    while (std::ssize(page.rows) < page.total && row.next()) {
        if (selected && !std::ranges::binary_search(*selected, row.integer(0))) continue;
        if (bytes >= kPageBytesMax) {
            page.next = write_cursor({page.rows.back().key});
            break;
        }
        page.rows.push_back({row.text(1), {}, {}});
        bytes += page.rows.back().key.size() + std::size("\"\"");  // as an item of a list in JSON
    }
    return page;
}

/// Checks the query, and lets `read` make the page of its filters and its cursor.
std::expected<RecordPage, api::QueryRefusal> check_and_read(const Collection& collection,
                                                            const RecordQuery& query,
                                                            const std::string& order,
                                                            const auto& read) {
    const auto filters = make_filters(collection.database, query, *collection.description);
    if (auto why = refuse_members(collection, query, filters, order)) return std::unexpected{*why};
    const auto after = parse_cursor(query.after);
    if (!after && !query.after.empty())
        return std::unexpected{
            api::QueryRefusal{"`after` must be the value of `next` in the previous page."}};
    std::expected<RecordPage, api::QueryRefusal> page = RecordPage{.total = 0};
    try {
        if (query.at || !collection.members.empty()) page = read(filters, after);
    } catch (const api::QueryRefusal& refusal) {
        return std::unexpected{refusal};
    }
    if (page) page->unknown_member = find_unknown_member(collection, filters, {order});
    if (page) page->undecided = collection.undecided;
    return page;
}

}  // namespace

std::expected<RecordPage, api::QueryRefusal> read_page(const Collection& collection,
                                                       const RecordQuery& query,
                                                       const registers::Lineage* conversions) {
    const auto read =
        [&](const std::vector<SortKeyFilter>& filters,
            const std::optional<Cursor>& after) -> std::expected<RecordPage, api::QueryRefusal> {
        if (query.at)
            return read_earlier_page(collection, query, filters, after.value_or(Cursor{}),
                                     conversions);
        auto page = PageReader{collection, query, filters, after}.read();
        if (collection.description->has_column_of(registers::Origin::computed))
            page.outdated = collection.count_outdated();
        return page;
    };
    return check_and_read(collection, query, collection.resolve_sort(query.sort), read);
}

std::expected<RecordPage, api::QueryRefusal> read_keys(const Collection& collection,
                                                       const RecordQuery& query) {
    const auto read = [&](const std::vector<SortKeyFilter>& filters,
                          const std::optional<Cursor>& after) {
        return read_key_page(collection, select_records(collection, query, filters),
                             after.value_or(Cursor{}));
    };
    return check_and_read(collection, query, "", read);
}

}  // namespace read_model
