// SPDX-License-Identifier: Apache-2.0
// The table `sort_keys` has the values of one member side by side, like a column store.  So totals
// take one pass over the member that makes the groups, which notes the group of each record, and
// one pass over each member that is added up.  Nothing is sorted, and no record is parsed.
//
// The sort key of a private member says only that the record has a value.  The value comes from the
// private terms, or is counted as lacking.
//
// During a change of type, a record that is not converted has its value in the replaced member.  It
// counts if the new type reads it without doubt, as it does in an export and in a formula.
#include "read_model/totals.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "read_model/erased_cells.hpp"
#include "read_model/linked/derived_cells.hpp"
#include "read_model/schema.hpp"
#include "read_model/tally.hpp"
#include "read_model/terms.hpp"
#include "registers/cell_history.hpp"
#include "registers/table.hpp"

namespace read_model {

namespace {

/// A copy of the sort keys of one private member, by the number of the record.
class PrivateColumn {
  public:
    PrivateColumn(const Collection& collection, const std::string& member) {
        if (collection.private_terms == nullptr) return;
        for (auto record = collection.first_record();
             const auto& terms : collection.private_terms->with_sort_keys(member)) {
            bytes_ += collection.visible(record++, terms, member).sort_key(member);
            starts_.push_back(bytes_.size());
        }
    }

    /// Requires: the record has a private value there.
    [[nodiscard]] Tally::SortKey find(std::size_t number) const {
        static const auto kUnread = sort_key_of(nullptr);
        if (number + 1 >= starts_.size()) return std::nullopt;
        const auto sort_key =
            std::string_view{bytes_}.substr(starts_[number], starts_[number + 1] - starts_[number]);
        return sort_key == kUnread ? std::nullopt : Tally::SortKey{sort_key};
    }

  private:
    std::string bytes_;
    std::vector<std::size_t> starts_{0};
};

/// Returns the records whose cells make the totals of a member incomplete.
RecordIds list_incomplete(const Collection& collection, const std::string& member) {
    const auto& missing = collection.list_missing(member).all;
    return collection.description->column(member).origin == registers::Origin::computed
               ? unite(missing, collection.list_outdated())
               : missing;
}

/// Sort keys in the new type, by record.  nullopt means that a private value cannot be read.
using UnconvertedValues = std::map<std::int64_t, std::optional<std::string>>;

UnconvertedValues read_unconverted(const Collection& collection, const std::string& member,
                                   const std::optional<RecordIds>& selected) {
    const auto& table = *collection.description;
    const auto old = table.lineage.find_replaced(member);
    if (old.empty()) return {};
    UnconvertedValues values;
    const PrivateColumn column{collection, old};
    for (const auto record : intersect(selected, collection.list_missing(member).all)) {
        const auto stored = collection.read_record(record);
        if (registers::resolve_cell(table, stored, read_erased_names(collection.database, record),
                                    member) != registers::Cause::not_converted)
            continue;
        std::optional<base::Json> value{*stored.find(old)};
        if (registers::count_digests(*value) > 0) {
            const auto key =
                column.find(static_cast<std::size_t>(record - collection.first_record()));
            if (!key || is_missing(*key)) {  // a sealed null needs no conversion
                values[record] = key;
                continue;
            }
            value = restore_value(*key, table.type_of(old));
        }
        const auto& type = table.type_of(member);
        if (const auto read = value ? registers::read_in_type(*value, type) : std::nullopt)
            values[record] = sort_key_of(&*read, type.kind);
    }
    return values;
}

class TotalsReader {
  public:
    /// Only the constructor uses private terms.  `members` are all that `query` groups and adds up.
    TotalsReader(const Collection& collection, const api::TotalsQuery& query,
                 const std::vector<SortKeyFilter>& filters, const std::vector<std::string>& members)
        : collection_{collection},
          query_{query},
          selected_{collection.members.empty()
                        ? RecordIds{}
                        : select_records(collection, query.records, filters)} {
        constexpr std::size_t kParsedRecordsMax = 2'000;
        for (const auto& member : members)
            if (collection.is_derived(member) && !derived_.contains(member))
                derived_[member] = collection.derived->compute_column(member, selected_);
        reads_records_ = derived_.empty() && selected_ && selected_->size() <= kParsedRecordsMax &&
                         std::ssize(*selected_) * kSortKeysPerRecord <= collection.count_records();
        for (const auto& member : query.of) {
            missing_.push_back(list_incomplete(collection, member));
            unconverted_.push_back(read_unconverted(collection, member, selected_));
        }
        if (query.group && !derived_.contains(query.group->member)) {
            const auto& [all, erased] = collection.list_missing(query.group->member);
            tally_.add_ungrouped(std::ssize(intersect(selected_, all)),
                                 std::ssize(intersect(selected_, erased)));
        }
        std::set<std::string> stored;
        for (const auto& member : members)
            if (collection.members.contains(member) && !derived_.contains(member))
                stored.insert(member);
        if (!reads_records_) collection.require_sort_keys(stored);
        for (const auto& member : stored) {
            member_ids_[member] = collection.members.at(member).id;
            if (collection.members.at(member).is_private)
                private_columns_.try_emplace(member, collection, member);
        }
    }

    api::Totals read() {
        if (reads_records_)
            add_parsed_records();
        else
            add_sort_keys();
        return tally_.finish([this](std::int64_t record, api::GroupTotals& group) {
            if (const auto cells = derived_.find(query_.group->member); cells != derived_.end()) {
                group.value = std::ranges::lower_bound(cells->second, record, {},
                                                       &DerivedCells::Result::record)
                                  ->value.value();
                return;
            }
            auto row = database_.query("SELECT key, value FROM latest WHERE record = ?", {record});
            if (!row.next()) throw DamagedFile{"a record is missing"};
            const auto members = parse_members(row.view(1), *collection_.description);
            group.key = row.text(0);
            if (const auto* value = members.find(query_.group->member)) group.value = *value;
        });
    }

  private:
    static constexpr std::uint32_t kNotSelected = UINT32_MAX;

    [[nodiscard]] std::size_t number_of(std::int64_t record) const {
        return static_cast<std::size_t>(record - collection_.first_record());
    }
    [[nodiscard]] const PrivateColumn* find_private_column(const std::string& member) const {
        const auto found = private_columns_.find(member);
        return found == private_columns_.end() ? nullptr : &found->second;
    }
    static Tally::SortKey reveal(const PrivateColumn* column, std::size_t number,
                                 std::string_view sort_key) {
        return column != nullptr && sort_key == kContainerSortKey ? column->find(number) : sort_key;
    }

    /// For a few records, this is faster than a pass over all sort keys.
    void add_parsed_records() {
        for (const auto record : *selected_) {
            const auto members = collection_.read_record(record);
            std::string sort_key;
            const auto find = [&](const std::string& member) {
                sort_key = sort_key_of(members.find(member),
                                       collection_.description->type_of(member).kind);
                return reveal(find_private_column(member), number_of(record), sort_key);
            };
            const auto group =
                tally_.add_records(find(query_.group ? query_.group->member : ""), record);
            for (std::size_t i = 0; i < query_.of.size(); ++i)
                add_stored(record, group, i, find(query_.of[i]));
        }
    }

    void add_sort_keys() {
        const auto last = database_.find_integer(
            "SELECT id FROM records WHERE id >= ? AND id < ? ORDER BY id DESC",
            {collection_.first_record(), collection_.first_record() + kRecordsPerCollection});
        const auto count = selected_ ? std::ssize(*selected_) : collection_.count_records();
        if (count == 0) return;
        // Each record begins in the first group, which is the only one unless the query has groups.
        groups_.assign(last ? number_of(*last) + 1 : 0, selected_ ? kNotSelected : 0);
        if (selected_)
            for (const auto record : *selected_) group_of(record) = 0;
        if (query_.group && derived_.contains(query_.group->member))
            for (const auto& [record, sort_key, value] : derived_.at(query_.group->member))
                group_of(record) = value ? tally_.add_records(sort_key, record)
                                         : tally_.add_marked_record(value.error().cause, record);
        else if (query_.group && member_ids_.contains(query_.group->member))
            scan(query_.group->member,
                 [this](std::int64_t record, std::uint32_t& group, Tally::SortKey value) {
                     group = tally_.add_records(value, record);
                 });
        else
            tally_.add_records(sort_key_of(nullptr), 0, count);
        for (std::size_t i = 0; i < query_.of.size(); ++i)
            if (derived_.contains(query_.of[i]))
                add_derived(i);
            else if (member_ids_.contains(query_.of[i]))
                scan(query_.of[i],
                     [this, i](std::int64_t record, std::uint32_t group, Tally::SortKey value) {
                         add_stored(record, group, i, value);
                     });
    }

    /// `member` is an index into `of`.
    void add_stored(std::int64_t record, std::uint32_t group, std::size_t member,
                    Tally::SortKey value) {
        if (const auto old = unconverted_[member].find(record); old != unconverted_[member].end())
            return tally_.add_value(group, member, old->second);
        tally_.add_value(group, member, value);
        if (!std::ranges::binary_search(missing_[member], record)) return;
        const auto& erased = collection_.list_missing(query_.of[member]).erased;
        tally_.add_missing(group, member, std::ranges::binary_search(erased, record));
    }

    /// `member` is an index into `of`.
    void add_derived(std::size_t member) {
        for (const auto& [record, sort_key, value] : derived_.at(query_.of[member]))
            if (value)
                tally_.add_value(group_of(record), member, sort_key);
            else
                tally_.add_mark(group_of(record), member, value.error().cause);
    }

    std::uint32_t& group_of(std::int64_t record) {
        if (number_of(record) >= groups_.size()) throw DamagedFile{"a record is missing"};
        return groups_[number_of(record)];
    }

    /// Visits each selected record with its group and its value.
    void scan(const std::string& member, const auto& visit) {
        const auto* column = find_private_column(member);
        auto row = database_.query("SELECT record, sort_key FROM sort_keys WHERE member = ?",
                                   {member_ids_.at(member)});
        while (row.next()) {
            const auto record = row.integer(0);
            if (auto& group = group_of(record); group != kNotSelected)
                visit(record, group, reveal(column, number_of(record), row.view(1)));
        }
    }

    const Collection& collection_;
    Database& database_ = collection_.database;
    const api::TotalsQuery& query_;
    Tally tally_{query_, *collection_.description};
    std::optional<RecordIds> selected_;
    bool reads_records_ = false;
    std::map<std::string, std::int64_t> member_ids_;  // of those that any record has
    std::map<std::string, PrivateColumn> private_columns_;
    std::map<std::string, std::vector<DerivedCells::Result>> derived_;
    std::vector<RecordIds> missing_;              // in the order of `of`
    std::vector<UnconvertedValues> unconverted_;  // likewise
    std::vector<std::uint32_t> groups_;           // by the number of the record
};

}  // namespace

std::expected<api::Totals, api::QueryRefusal> read_totals(
    const Collection& collection, const api::TotalsQuery& query,
    const std::function<void()>& release_private_terms) {
    const auto filters = make_filters(collection.database, query.records, *collection.description);
    const auto grouped = query.group ? query.group->member : "";
    auto why = refuse_members(collection, query.records, filters, grouped);
    for (const auto& member : query.of)
        if (!why) why = refuse_unindexed(collection, member);
    if (why) return std::unexpected{std::move(*why)};
    auto members = query.of;
    if (!is_key(grouped)) members.push_back(grouped);
    try {
        TotalsReader reader{collection, query, filters, members};
        release_private_terms();
        auto totals = reader.read();
        totals.unknown_member = find_unknown_member(collection, filters, members);
        totals.undecided = collection.undecided;
        return totals;
    } catch (const api::QueryRefusal& refusal) {
        return std::unexpected{refusal};
    }
}

}  // namespace read_model
