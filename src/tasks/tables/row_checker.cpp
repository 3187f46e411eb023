// SPDX-License-Identifier: Apache-2.0
#include "tables/row_checker.hpp"

#include <algorithm>
#include <iterator>

#include "client/client.hpp"
#include "tables/record_comparison.hpp"
#include "tables/row_doubts.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// Returns the change of the record that the row describes, and not that of a counter, or null.
const ActionEffect::Change* find_own_change(const ImportRow& row, const ActionEffect& effect) {
    const auto values = values_of_action(row.action);
    for (const auto& change : effect.changes)
        if (is_key_from_values(change.key, values) && has_values(change.key, change.after, values))
            return &change;
    return nullptr;
}

}  // namespace

void RowChecker::check(const RowList& rows) {
    auto refused = try_action(rows, columns_.fields().action());
    const bool has_applied = refused.size() < rows.size();
    if (!correction_.empty()) refused = try_action(refused, correction_);
    for (auto* row : refused) row->action.set("action", columns_.fields().action());
    if (has_applied) find_records_of_refused(std::move(refused));
}

std::vector<ActionEffect> RowChecker::run(const RowList& rows) {
    Json::Array actions;
    for (const auto* row : rows) actions.push_back(row->action);
    return runner_.run(actions);
}

RowList RowChecker::try_action(const RowList& rows, const std::string& name) {
    for (auto* row : rows) row->action.set("action", name);
    auto effects = run(rows);
    bool has_kept_values = false;
    for (std::size_t i = 0; i < rows.size(); ++i)
        if (const auto* change = find_own_change(*rows[i], effects[i]))
            has_kept_values |= columns_.keep_other_values(change->before, rows[i]->action);
    if (has_kept_values) effects = run(rows);
    RowList refused;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        auto& row = *rows[i];
        if (const auto& why = effects[i].refusal) {
            row.set_status(RowStatus::faulty,
                           row.note.empty() ? *why : row.note + " (" + name + ": " + *why + ')');
            if (*why == kRowTooLong) row.refuse({"too_long", *why});
            refused.push_back(&row);
        } else {
            classify(row, effects[i]);
        }
    }
    return refused;
}

void RowChecker::classify(ImportRow& row, const ActionEffect& effect) {
    row.gas = effect.gas;
    for (const Json& doubt : effect.doubts) add_node_doubt(columns_, doubt, row);
    row.set_status(RowStatus::added, {});
    row.restores_erased = std::ranges::any_of(effect.changes, [](const auto& change) {
        return restores_erased_value(change.before, change.after);
    });
    if (!effect.changes.empty() && is_cumulative(row.action)) return;
    const auto* own = find_own_change(row, effect);
    if (own) row.record = own->collection + '/' + own->key;
    const auto values = values_of_action(row.action);
    const bool is_correction = text_of(row.action, "action") == correction_;
    row.status = RowStatus::unchanged;
    for (const auto& change : effect.changes) {
        // A correction may also write a log, which is no reason to send it.
        if (is_correction && own && &change != own) continue;
        if (change.before.is_null()) return row.set_status(RowStatus::added, {});
        const auto difference = compare_records(change.before, change.after, values);
        if (difference.members.empty()) continue;
        row.set_status(RowStatus::corrected,
                       row.note + (row.note.empty() ? "changes " : ", ") + difference.members);
        if (own == nullptr) std::ranges::copy(difference.changes, std::back_inserter(row.changes));
        if (&change != own) continue;
        row.changes = difference.changes;
        row.only_assigns = difference.is_certain && !has_values(own->key, own->before, values);
    }
}

/// A row may have been refused only because an earlier one creates the same record.  A dry run
/// without the earlier rows shows which record that is.
void RowChecker::find_records_of_refused(RowList rows) {
    for (std::size_t before = 0; before != rows.size();) {
        before = rows.size();
        const auto effects = run(rows);
        RowList refused;
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (effects[i].refusal) refused.push_back(rows[i]);
            if (const auto* own = find_own_change(*rows[i], effects[i]))
                rows[i]->record = own->collection + '/' + own->key;
        }
        rows = std::move(refused);
    }
}

bool RowChecker::is_cumulative(const Json& action) {
    if (text_of(action, "action") == correction_) return false;
    if (!is_cumulative_) {
        const auto twice = runner_.run({action, action});
        is_cumulative_ = std::ranges::any_of(
            twice.back().changes, [](const auto& change) { return change.before != change.after; });
    }
    return *is_cumulative_;
}

}  // namespace tables
