// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/register_checker.hpp"

#include <utility>

#include "api/access/role_advice.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/submitting/repeated_values.hpp"
#include "lang/registers/refusals.hpp"
#include "registers/cell_history.hpp"
#include "tables/registers/cell_merge.hpp"
#include "tables/registers/computed_columns.hpp"
#include "tables/registers/correction.hpp"
#include "tables/registers/row_order.hpp"
#include "tables/registers/row_sealer.hpp"
#include "tables/row_doubts.hpp"
#include "tables/row_safeguards.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

ArgumentFields request_update_fields(const Node& node, const ArgumentFields& fields) {
    const auto name = fields.find_update();
    return name.empty() ? fields : make_reason_optional(ArgumentFields::request(node, name));
}

}  // namespace

RegisterChecker::RegisterChecker(DryRunner& runner, const ImportColumns& columns, const Node& node,
                                 Settings settings)
    : runner_{runner},
      columns_{columns},
      update_{request_update_fields(node, columns.fields())},
      settings_{std::move(settings)},
      paths_{columns.paths().begin(), columns.paths().end()},
      description_{runner.describe(columns.fields().description().table().name)},
      reads_ahead_{node.transport().is_thread_safe()},
      history_reader_{runner.reader(columns.fields().description().table().name)},
      reader_{runner.reader(columns.fields().description().table().name)} {}

std::vector<std::string> RegisterChecker::list_keys(const RowList& rows) const {
    std::vector<std::string> keys;
    for (const auto* row : rows) keys.push_back(find_record_key(columns_.fields(), row->action));
    return keys;
}

RegisterChecker::Records RegisterChecker::read_records(const std::vector<std::string>& keys) {
    try {
        return read_records_by_key(reader_, {.keys = keys, .with_earlier = has_earlier_versions_});
    } catch (const RefusedError&) {
        if (!std::exchange(has_earlier_versions_, false)) throw;
        return read_records(keys);
    }
}

void RegisterChecker::check(const RowList& rows, const RowList& next) {
    const auto& collection = columns_.fields().description().table().name;
    const auto keys = list_keys(rows);
    const auto records = next_records_.valid() ? next_records_.get() : read_records(keys);
    if (reads_ahead_ && !records.empty() && !next.empty())
        next_records_ =
            std::async(std::launch::async, &RegisterChecker::read_records, this, list_keys(next));
    RowList unsaved;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        auto& row = *rows[i];
        if (!keys[i].empty()) row.record = collection + '/' + keys[i];
        if (const auto found = records.find(keys[i]); found != records.end())
            compare(row, found->second);
        else
            check_new(row);
        if (row.is_unsaved()) unsaved.push_back(&row);
    }
    // A row is tried only when it is known which of its parents will be saved.
    for (auto first = unsaved.begin(); first != unsaved.end();) {
        const auto end = std::find_if(first, unsaved.end(), [first](const auto* row) {
            return row->level != (*first)->level;
        });
        try_rows({first, end}, records);
        first = end;
    }
}

/// A dry run sees only its own request, so each row follows the new records to which it refers.
void RegisterChecker::try_rows(const RowList& rows, const Records& records) {
    std::vector<Json::Array> groups;
    for (const auto* row : rows) {
        auto& group = groups.emplace_back();
        for (const auto* parent : row->parents)
            if (parent->status == RowStatus::added)
                group.push_back(remove_own_references(columns_.fields(), parent->action));
        group.push_back(row->action);
    }
    const auto effects = runner_.run_groups(groups);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        rows[i]->gas = effects[i].gas;
        if (const auto& why = effects[i].refusal) refuse(*rows[i], *why);
        for (const Json& doubt : effects[i].doubts) add_node_doubt(columns_, doubt, *rows[i]);
        for (const auto& change : effects[i].changes) {
            if (change.collection != columns_.fields().description().table().name) continue;
            warn_of_computed_cells(*rows[i], change.after);
            if (const auto found = records.find(change.key); found != records.end())
                warn_of_lost_sign_offs(*rows[i], found->second.stored, change.after);
        }
    }
}

void RegisterChecker::warn_of_lost_sign_offs(ImportRow& row, const Json& before,
                                             const Json& after) const {
    for (const auto& sign_off : update_.description().table().sign_offs) {
        if (before.find(sign_off.name) == nullptr || after.find(sign_off.name) != nullptr) continue;
        const auto& meaning = sign_off.meaning;
        row.warnings.push_back({"ends_sign_off",
                                "The correction removes the sign-off \"" + meaning + "\".",
                                Json::object({{"meaning", meaning}, {"record", row.record}})});
    }
}

void RegisterChecker::check_new(ImportRow& row) const {
    if (columns_.fields().description().verb() == registers::Verb::update)
        return row.refuse({"no_record", "There is no record " + row.record + " to correct.",
                           Json::object({{"record", row.record}})});
    if (const auto mistake = columns_.fields().find_mistake(row.action))
        return refuse(row, *mistake);
    for (const auto& path : row.marked_fields)
        if (const auto columns = columns_.columns_of(path); !columns.empty())
            row.warnings.push_back(
                {"lacks_value",
                 path + " has a mark in place of its value, so the new record gets none.",
                 Json::object({{"field", path}}), columns.front()});
}

void RegisterChecker::compare(ImportRow& row, const ListedRecord& record) const {
    const auto current = describe_current_record(record);
    row.record_height = record.height;
    auto correction = correct(row, record, current);
    if (!correction) return;
    auto difference = compare_records(current, correction->after, correction->after);
    // A cell with the stored result comes from an export, and nobody has edited it.
    std::erase_if(row.computed, [&](const ComputedCell& cell) {
        return cell.value == base::loose::member_or_null(current, cell.member);
    });
    if (difference.changes.empty()) {
        warn_of_computed_cells(row, current);
        return row.set_status(RowStatus::unchanged, {});
    }
    if (update_.description().verb() != registers::Verb::update)
        return refuse(row, row.record + " exists with other values, and its contract allows no " +
                               "corrections. The row changes " + difference.members + '.');
    if (columns_.is_export() && row.exported_revision.empty() && !settings_.allows_revert)
        return row.refuse({"key_taken",
                           "The row has no revision, so it seems to be new, but " + row.record +
                               " exists with other values. Give the row another key. To replace "
                               "that record, pass --allow-revert.",
                           Json::object({{"record", row.record}})});
    row.set_status(RowStatus::corrected, "changes " + difference.members);
    row.action = std::move(correction->action);
    omit_repeated_values(update_, record, settings_.readers, row.action);
    keep_readers(update_, current, row.action);
    row.empty_field.clear();
    row.changes = std::move(difference.changes);
    note_versions(record, description_, row);
    row.only_assigns = difference.is_certain;
    row.restores_erased = restores_erased_value(current, correction->after);
}

std::optional<Correction> RegisterChecker::correct(ImportRow& row, const ListedRecord& record,
                                                   const Json& current) const {
    auto given = row.action;
    auto blank = paths_;
    for (const auto& path : row.marked_fields) blank.erase(path);
    auto emptied = list_emptied(row, current);
    const auto make = [&] {
        // A required column is left as it is until it is known who has emptied its cell.
        auto optional = emptied;
        std::erase_if(optional, [&](auto& path) { return update_.find(path)->about.needs_value; });
        auto made = make_correction(update_, current, given, blank, optional);
        for (const auto& path : made ? emptied : std::set<std::string>{})
            made->after.set(update_.find(path)->short_path(), Json::Array{});
        return made;
    };
    auto correction = make();
    const Json* revision = current.find(registers::kRevisionArgument);
    row.is_merged = !row.exported_revision.empty() && revision != nullptr;
    if (correction && row.is_merged && base::write_json(*revision) != row.exported_revision) {
        row.changes = compare_records(current, correction->after, correction->after).changes;
        auto merge = row.changes.empty()
                         ? CellMerge{}
                         : merge_cells(update_, record, correction->after, row, history_reader_);
        row.changes.clear();
        if (!merge.conflicts.empty() && !settings_.allows_revert) {
            refuse_conflicts(std::move(merge.conflicts), row);
            return std::nullopt;
        }
        for (const auto& path : merge.unedited) {
            erase_field(*update_.find(path), given);
            blank.erase(path);
            emptied.erase(path);
        }
        if (!merge.unedited.empty()) correction = make();
    }
    if (!correction) {
        refuse(row, correction.error());
        return std::nullopt;
    }
    for (const auto& path : emptied) {
        const auto params = Json::object({{"field", path}});
        const auto column = columns_.columns_of(path).front();
        if (update_.find(path)->about.needs_value) {
            row.refuse({"missing", path + " is missing.", params, column});
            return std::nullopt;
        }
        if (!settings_.has_marks)
            row.warnings.push_back(
                {kEmptiesPrivateCode,
                 path + " is empty, so its value would be removed. An older export also has an "
                        "empty cell for a value that was missing.",
                 params, column});
    }
    return std::move(*correction);
}

/// In any other file than an export, an empty cell keeps a private value.  An older export has
/// empty cells for the values that the user may not read.
std::set<std::string> RegisterChecker::list_emptied(const ImportRow& row,
                                                    const Json& current) const {
    std::set<std::string> emptied;
    if (row.exported_revision.empty()) return emptied;
    for (const auto& field : update_.fields()) {
        const Json* stored = field.is_private ? current.find(field.short_path()) : nullptr;
        if (stored != nullptr && paths_.contains(field.path) && field.steps.size() == 2 &&
            !row.marked_fields.contains(field.path) && !find_given_value(field, row.action) &&
            *stored != Json{""} && !registers::is_cleared(*stored) &&
            (settings_.has_marks || !has_digests(*stored)))
            emptied.insert(field.path);
    }
    return emptied;
}

void RegisterChecker::refuse(ImportRow& row, const std::string& why) const {
    Remark remark{why == kRowTooLong ? "too_long" : "refused", why};
    // With the code of the contract's own message, the page can use labels and the user's language.
    if (auto refusal = lang::recognise_refusal(
            why.substr(0, why.rfind(std::string{". "} + api::kWhoGivesRoles)))) {
        remark.params = std::move(refusal->values);
        remark.params.set("refusal", std::string{refusal->code});
    }
    for (const auto& field : columns_.fields().fields()) {
        const auto columns = columns_.columns_of(field.path);
        if (!columns.empty() &&
            (why.starts_with(field.path + ' ') || why.contains("\"]." + field.short_path() + ' ')))
            remark.column = columns.front();
    }
    row.refuse(std::move(remark));
}

}  // namespace tables
