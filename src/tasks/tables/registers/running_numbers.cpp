// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/running_numbers.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "contract/contract.hpp"
#include "registers/table.hpp"
#include "tables/registers/correction.hpp"
#include "tables/row_safeguards.hpp"

namespace tables {

using base::Json;

RunningNumbers::RunningNumbers(const client::ArgumentFields& fields) {
    for (const auto& field : fields.fields())
        if (field.about.is_number && fields.description().takes_record()) field_ = &field;
    if (field_ == nullptr) return;
    const auto& collection = fields.description().table();
    collection_ = collection.name;
    has_ranges_ = collection.is_owned;
    const auto pattern = collection.number_pattern.value_or("");
    prefix_ = pattern.substr(0, pattern.find('{'));
}

bool RunningNumbers::is_unnumbered(const ImportRow& row) const {
    return field_ != nullptr && field_->find_in(row.action) == nullptr;
}

void RunningNumbers::add_range(const RowList& rows, const std::string& organisation) const {
    if (!has_ranges_ || organisation.empty()) return;
    for (auto* row : rows) {
        const Json* value = field_->find_in(row->action);
        if (value == nullptr || value->string() == nullptr) continue;
        const auto number = *value->string();
        const auto dash = number.find('-');
        const bool has_range = dash != std::string::npos &&
                               contract::is_name(number.substr(0, dash)) &&
                               number.substr(dash + 1).starts_with(prefix_);
        if (!has_range) field_->set_in(row->action, organisation + '-' + number);
    }
}

void RunningNumbers::count_occurrences(const RowList& rows) const {
    std::map<std::string, std::int64_t> counts;
    for (auto* row : rows)
        if (is_unnumbered(*row)) row->occurrence = counts[base::write_json(row->action)]++;
}

void RunningNumbers::put_unnumbered_last(RowList& rows) const {
    const auto unnumbered = std::ranges::stable_partition(
        rows, [this](const ImportRow* row) { return !is_unnumbered(*row); });
    if (unnumbered.size() == rows.size()) return;
    for (auto* row : unnumbered) row->level = std::ssize(rows) + 1;
}

void RunningNumbers::refuse_unnumbered(const RowList& rows, std::int64_t records) const {
    if (records <= std::ranges::count_if(rows, [](auto* row) { return row->receipt.height > 0; }))
        return;
    for (auto* row : rows)
        if (row->is_unsaved() && is_unnumbered(*row))
            row->refuse({"no_number",
                         "The row has no running number, and the collection has records. It may be "
                         "one of them. If it is a new one, pass --add-unnumbered, and leave out "
                         "the saved rows with --omit-rows."});
}

void RunningNumbers::follow_saved_rows(const client::Node& node, DryRunner& runner,
                                       const RowList& rows, bool allows_revert) const {
    std::map<std::string, std::map<std::int64_t, ImportRow*>> saved;  // by transaction and action
    for (auto* row : rows)
        if (is_unnumbered(*row) && row->record.empty() && row->receipt.height > 0)
            saved[row->receipt.transaction][row->receipt.action] = row;
    std::map<std::string, ImportRow*> by_key;
    for (const auto& [id, actions] : saved) {
        const auto found = node.get("/v1/transactions/" + id);
        std::map<std::int64_t, std::string> keys;  // only the last event has a running number
        for (const Json& event : client::list_of(client::member_of(found, "receipt"), "events"))
            keys[client::number_of(event, "action")] =
                base::loose::text_or_empty(client::member_of(event, "data"), "key");
        for (const auto& [action, row] : actions) by_key[keys[action]] = row;
    }
    by_key.erase("");
    if (by_key.empty()) return;
    auto reader = runner.reader(collection_);
    reader.skip_private_values();
    const auto records = read_records_by_key(
        reader, {.keys = std::ranges::to<std::vector>(std::views::keys(by_key))});
    for (const auto& [key, row] : by_key) {
        if (!records.contains(key)) row->receipt = {};
        if (!records.contains(key) && allows_revert) {
            row->set_status(RowStatus::added, {});
            continue;
        }
        row->record = collection_ + '/' + key;
        if (!records.contains(key)) refuse_deleted_record(*row);
    }
}

}  // namespace tables
