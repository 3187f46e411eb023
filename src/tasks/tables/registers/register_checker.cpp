// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/register_checker.hpp"

#include <utility>

#include "api/access/role_advice.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/submitting/repeated_values.hpp"
#include "lang/registers/refusals.hpp"
#include "tables/registers/computed_columns.hpp"
#include "tables/registers/correction.hpp"
#include "tables/registers/row_order.hpp"
#include "tables/registers/row_sealer.hpp"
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
                                 std::set<std::string> readers)
    : runner_{runner},
      columns_{columns},
      update_{request_update_fields(node, columns.fields())},
      readers_{std::move(readers)},
      paths_{columns.paths().begin(), columns.paths().end()},
      description_{runner.describe(columns.fields().description().table().name)},
      reads_ahead_{node.transport().is_thread_safe()},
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
    auto blank = paths_;
    for (const auto& path : row.marked_fields) blank.erase(path);
    auto correction = make_correction(update_, current, row.action, blank);
    if (!correction) return refuse(row, correction.error());
    warn_of_emptied_cells(row, current);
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
    row.set_status(RowStatus::corrected, "changes " + difference.members);
    row.action = std::move(correction->action);
    omit_repeated_values(update_, record, readers_, row.action);
    keep_readers(update_, current, row.action);
    row.empty_field.clear();
    row.changes = std::move(difference.changes);
    note_versions(record, description_, row);
    row.only_assigns = difference.is_certain;
    row.restores_erased = restores_erased_value(current, correction->after);
}

/// An export of this revision had the value, so the user has emptied its cell.
void RegisterChecker::warn_of_emptied_cells(ImportRow& row, const Json& current) const {
    const Json* revision = current.find(registers::kRevisionArgument);
    if (revision == nullptr || base::write_json(*revision) != row.exported_revision) return;
    for (const auto& field : columns_.fields().fields()) {
        const auto columns = columns_.columns_of(field.path);
        const Json* stored = current.find(field.short_path());
        if (field.is_private && !columns.empty() && !row.marked_fields.contains(field.path) &&
            !find_given_value(field, row.action) && stored != nullptr && !stored->array() &&
            !stored->members() && *stored != Json{""})
            row.warnings.push_back({"keeps_private",
                                    field.path + " is private, so an empty cell keeps its value. "
                                                 "To remove the value, erase it.",
                                    Json::object({{"field", field.path}}), columns.front()});
    }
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
