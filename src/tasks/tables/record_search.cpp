// SPDX-License-Identifier: Apache-2.0
#include "tables/record_search.hpp"

#include <algorithm>

#include "client/client.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

constexpr std::int64_t kRecordsThatCostOneRequest = 200;
constexpr std::ptrdiff_t kSearchFiltersMax = 4;
constexpr std::size_t kSearchFilterBytesMax = 200;
constexpr int kSearchHistoriesMax = 20;

bool has_counter_or_flag(const Json& record, const Json& values) {
    return record.members() && std::ranges::any_of(*record.members(), [&](const auto& member) {
               return (member.value.integer() || member.value.boolean()) &&
                      !values.find(member.name) && !member.name.ends_with("_at");
           });
}

/// Returns "", and each text that the key has between slashes or its ends.
std::set<std::string_view> list_parts_of_key(std::string_view key) {
    std::set<std::string_view> parts{""};
    for (std::size_t begin = 0; begin < key.size(); ++begin)
        if (begin == 0 || key[begin - 1] == '/')
            for (auto end = begin; end <= key.size(); ++end)
                if (end == key.size() || key[end] == '/')
                    parts.insert(key.substr(begin, end - begin));
    return parts;
}

/// Shortens the filters of the groups to the number that one request may have.
std::set<RecordSelection::Filters> select_filters(const auto& groups) {
    std::set<RecordSelection::Filters> selected;
    for (const auto& [filters, rows] : groups)
        selected.emplace(filters.begin(),
                         filters.begin() + std::min(std::ssize(filters), kSearchFiltersMax));
    return selected;
}

}  // namespace

RecordSearch::RecordSearch(RecordReader& reader, const RowList& rows) : reader_{reader} {
    for (const auto& column : reader_.collection()->columns)
        if (!column.type.is_private) members_.push_back(column.name);
    for (const auto* row : rows) {
        const auto values = values_of_action(row->action);
        std::erase_if(members_, [&values](const std::string& name) {
            const Json* value = values.find(name);
            return !value || value->members() || value->array() ||
                   write_cell(*value).size() > kSearchFilterBytesMax;
        });
    }
    if (members_.empty()) return;
    for (auto* row : rows) {
        const auto values = values_of_action(row->action);
        const auto in_key = std::ranges::find_if(*values.members(), [this](const auto& member) {
            return reader_.collection()->find(member.name) == nullptr;
        });
        rows_[make_filters(values)].emplace(
            in_key == values.members()->end() ? "" : write_cell(in_key->value), row);
    }
}

RecordSelection::Filters RecordSearch::make_filters(const Json& values) const {
    RecordSelection::Filters filters;
    for (const auto& name : members_)
        if (const Json* value = values.find(name)) filters.emplace_back(name, write_cell(*value));
    return filters;
}

void RecordSearch::mark_unchanged(const std::string& action, const std::string& wallet) {
    if (reader_.count_records() < kRecordsThatCostOneRequest * std::ssize(rows_))
        read_matches({});
    else
        for (const auto& filters : select_filters(rows_)) read_matches({.where = filters});
    const bool is_created = is_created_by(action);
    for (const auto& [row, key] : keys_) {
        if (row->status == RowStatus::faulty && !is_created) continue;
        if (row->status == RowStatus::faulty && keys_with_state_.contains(key) &&
            !is_last_changed_by(key, action, wallet))
            continue;
        row->record = reader_.collection()->name + '/' + key;
        row->status = RowStatus::unchanged;
    }
}

void RecordSearch::read_matches(const RecordSelection& selection) {
    reader_.read(selection, [this](const ListedRecord& record) {
        const auto candidates = rows_.find(make_filters(record.stored));
        if (candidates == rows_.end()) return;
        for (const auto part : list_parts_of_key(record.key))
            for (auto [at, end] = candidates->second.equal_range(part); at != end; ++at)
                compare(record, *at->second);
    });
}

void RecordSearch::compare(const ListedRecord& record, ImportRow& row) {
    const auto values = values_of_action(row.action);
    const auto shown = record.cells.to_record();
    if (!is_key_from_values(record.key, values) || !has_values(record.key, shown, values)) return;
    keys_[&row] = record.key;
    if (has_counter_or_flag(shown, values)) keys_with_state_.insert(record.key);
}

bool RecordSearch::is_last_changed_by(const std::string& key, const std::string& action,
                                      const std::string& wallet) {
    Json last;
    reader_.read_history(key, [&last](Json version) {
        if (last.is_null()) last = std::move(version);
    });
    return last.find("action") && text_of(last, "action") == action &&
           text_of(last, "wallet") == wallet;
}

/// Tries several records, because a history names only the first action of each transaction.
bool RecordSearch::is_created_by(const std::string& action) {
    auto reader = reader_;
    reader.skip_private_values();
    int tried = 0;
    for (const auto& found : keys_) {
        Json oldest;
        reader.read_history(found.second, [&oldest](Json version) { oldest = std::move(version); });
        if (const Json* first = oldest.find("action"); first && *first == Json{action}) return true;
        if (++tried == kSearchHistoriesMax) break;
    }
    return false;
}

}  // namespace tables
