// SPDX-License-Identifier: Apache-2.0
#include "tables/row_safeguards.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/identifiers/identifier_doubts.hpp"
#include "client/identifiers/similar_keys.hpp"
#include "registers/cell.hpp"
#include "tables/fields/field_reader.hpp"
#include "text/normal_form.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// `earlier` is from a history, which has a marker for a value that it cannot show.
bool may_be_same_value(const Json& earlier, const Json& value) {
    if (const auto missing = registers::Missing::from_marker(earlier))
        return missing->cause != registers::Cause::erased && !value.is_null();
    if (earlier.array() && value.array())
        return std::ranges::equal(*earlier.array(), *value.array(), may_be_same_value);
    if (!earlier.members() || !value.members()) return earlier == value;
    return std::ranges::equal(*earlier.members(), *value.members(),
                              [](const auto& a, const auto& b) {
                                  return a.name == b.name && may_be_same_value(a.value, b.value);
                              });
}

/// `value` is from a history.
bool is_emptied_or_erased(const Json& value) {
    if (const auto missing = registers::Missing::from_marker(value))
        return missing->cause == registers::Cause::erased;
    return value.is_null() || registers::is_cleared(value);
}

bool has_changed_values(const Json& record, const std::vector<ValueChange>& changes,
                        const auto& is_same) {
    return std::ranges::all_of(changes, [&](const ValueChange& change) {
        const Json* value = change.member.empty() ? &record : record.find(change.member);
        return is_same(value ? *value : Json{}, change.after);
    });
}

/// Leaves out what the contract writes by itself, such as a counter or an erasure.
std::vector<ValueChange> select_changed_fields(const ArgumentFields& fields, const ImportRow& row) {
    auto changes = row.changes;
    std::erase_if(changes, [&](const ValueChange& change) {
        if (change.member.empty())
            return change.after.is_null() || change.after == Json{Json::Array{}};
        return std::ranges::none_of(fields.fields(), [&](const ArgumentField& field) {
            return std::ranges::count(field.steps, change.member) > 0;
        });
    });
    return changes;
}

/// Returns a version in the columns and types of today.  An old spelling that the row repeats
/// counts as the value that the row makes of it.
Json read_version(const Json& stored, const registers::Table& table, const ImportRow& row) {
    auto record = table.present_form(stored);
    for (const auto& [member, before, after] : row.changes)
        if (const Json* value = record.find(member);
            value && row.spellings.contains(member) && *value == Json{row.spellings.at(member)})
            record.set(member, after);
    return record;
}

/// A row converts the cells that it repeats, which changes no value.
void drop_conversions(std::vector<ValueChange>& changes, const Json& present,
                      const registers::Table& table) {
    for (auto& change : changes)
        if (table.lineage.replaced.contains(change.member))
            change.before = base::loose::member_or_null(present, change.member);
    std::erase_if(changes, [&](const ValueChange& change) {
        return change.before == change.after ||
               table.lineage.find_column(change.member) != change.member;
    });
}

/// `exported` is the record as the export had it, or null if the history lacks that revision.
void refuse_conflict(const Json& exported, const std::vector<ValueChange>& changes,
                     ImportRow& row) {
    std::vector<std::string> members;
    for (const auto& [member, current, given] : changes)
        if (const Json* old = exported.find(member);
            exported.is_null() || (old != nullptr ? *old : Json{}) != current)
            members.push_back(member);
    if (members.empty()) return;
    row.refuse({"conflict",
                fmt::format("Somebody has changed {} of {} since revision {}, which your file has. "
                            "Compare it with `jotchain history`. If your file is right, pass "
                            "--allow-revert.",
                            fmt::join(members, ", "), row.record, row.exported_revision),
                Json::object({{"members", Json::Array(members.begin(), members.end())},
                              {"record", row.record}})});
}

/// Without a revision, nothing tells an old cell from one that the user has changed back.
void warn_of_earlier_values(const std::set<std::string>& members, ImportRow& row) {
    for (const auto& member : members)
        row.warnings.push_back({"earlier_value",
                                fmt::format("{} of {} returns to an earlier value. If your file is "
                                            "older than its correction, this undoes it.",
                                            member, row.record),
                                Json::object({{"member", member}, {"record", row.record}})});
}

/// A new row of an export has no history if it comes from another network, or has a new key.
void refuse_deleted_record(RecordReader& reader, const std::string& key, ImportRow& row) {
    bool has_existed = false;
    reader.read_history(key, [&](const Json&) { has_existed = true; });
    if (has_existed)
        row.refuse({"was_deleted",
                    fmt::format("Somebody has deleted {} since your file was exported. To bring it "
                                "back, pass --allow-revert.",
                                row.record),
                    Json::object({{"record", row.record}})});
}

}  // namespace

void note_versions(const ListedRecord& record, const registers::Table& description,
                   ImportRow& row) {
    if (record.earlier.array() == nullptr) return;
    const auto add = [&](std::int64_t height, const Json& stored) {
        const auto whole = description.present_form(stored);
        auto part = Json::object();
        const auto copy = [&](const std::string& name) {
            if (const Json* value = whole.find(name)) part.set(name, *value);
        };
        copy(registers::kRevisionArgument);
        for (const auto& change : row.changes) copy(change.member);
        row.versions.push_back(Json::object({{"height", height}, {"value", std::move(part)}}));
    };
    add(record.height, record.cells.to_record());
    for (const Json& version : *record.earlier.array())
        if (const Json* value = version.find("value")) add(number_of(version, "height"), *value);
}

bool fills_cleared_column(DryRunner& runner, const ImportRow& row) {
    const auto slash = row.record.find('/');
    if (row.status != RowStatus::corrected || slash == std::string::npos) return false;
    const auto& table = runner.describe(row.record.substr(0, slash));
    std::set<std::string> filled;
    for (const auto& [member, before, after] : row.changes)
        if (before.is_null() && !after.is_null() && table.lineage.predecessors.contains(member))
            filled.insert(member);
    bool was_cleared = false;
    const auto find_last_values = [&](const Json& version) {
        const auto record = table.lineage.join(base::loose::member_or_null(version, "value"));
        for (const auto& [column, value] : base::loose::members_or_none(record))
            if (filled.erase(column) > 0 && is_emptied_or_erased(value)) was_cleared = true;
    };
    std::ranges::for_each(row.versions, find_last_values);
    if (row.versions.empty() && !filled.empty())
        runner.reader(row.record.substr(0, slash))
            .read_history(row.record.substr(slash + 1), find_last_values);
    return was_cleared;
}

void refuse_reverting_row(DryRunner& runner, const ArgumentFields& fields, ImportRow& row) {
    auto changes = select_changed_fields(fields, row);
    const bool is_exported_once = row.status == RowStatus::added && !row.exported_revision.empty();
    if (changes.empty() && !is_exported_once) return;
    const auto slash = row.record.find('/');
    auto& reader = runner.reader(row.record.substr(0, slash));
    if (is_exported_once) return refuse_deleted_record(reader, row.record.substr(slash + 1), row);
    const auto& description = runner.describe(row.record.substr(0, slash));
    bool is_current = true;
    bool is_certain = false;
    // Until the exported revision is found, each change may replace that of a colleague.
    bool is_outdated = false;
    std::optional<Json> exported;
    std::set<std::string> returning;  // members that get an earlier value again
    const auto key = row.record.substr(slash + 1);
    const auto compare = [&](const Json& version) {
        const Json* stored = version.find("value");
        const bool was_current = std::exchange(is_current, false);
        if (is_certain || !stored) return;
        const auto record = read_version(*stored, description, row);
        const Json* revision = record.find(registers::kRevisionArgument);
        const bool is_exported =
            revision != nullptr && base::write_json(*revision) == row.exported_revision;
        if (was_current) {
            drop_conversions(changes, record, description);
            is_certain = changes.empty();
            is_outdated = revision != nullptr && !row.exported_revision.empty() && !is_exported;
            return;
        }
        if (is_exported && !exported) exported = record;
        for (const auto& change : changes)
            if (has_changed_values(record, {change}, std::equal_to<>{}))
                returning.insert(change.member);
        // The user may have edited other cells of an exported row, so one old value is enough.
        const bool has_unedited_cell =
            is_exported && std::ranges::any_of(changes, [&](const ValueChange& change) {
                return has_changed_values(record, {change}, std::equal_to<>{});
            });
        if (!has_unedited_cell && !has_changed_values(record, changes, may_be_same_value)) return;
        is_certain = has_unedited_cell || has_changed_values(record, changes, std::equal_to<>{});
        const char* reason =
            is_certain ? "would undo a correction, because it has the old"
                       : "may undo a correction, but it cannot be compared with the old private";
        const auto block = number_of(version, "height");
        row.refuse({is_certain ? "reverts" : "may_revert",
                    fmt::format("The row {} values of {} from block {}. If your file is right, "
                                "pass --allow-revert.",
                                reason, row.record, block),
                    Json::object({{"block", block}, {"record", row.record}})});
    };
    const auto known = std::exchange(row.versions, {});
    std::ranges::for_each(known, compare);
    if (known.empty() && reader.read_history(key, compare) > 0)
        throw RefusedError{"The rows cannot be compared with the existing records yet, because the "
                           "node has started from a snapshot. Wait until it has validated the "
                           "history, or use another node with --node."};
    if (is_outdated && row.is_unsaved()) refuse_conflict(exported.value_or(Json{}), changes, row);
    if (row.exported_revision.empty() && row.is_unsaved()) warn_of_earlier_values(returning, row);
}

void refuse_mistyped_value(const client::ArgumentFields& fields, ImportRow& row) {
    const auto is_saved = [&](const Remark& warning) {
        if (warning.code != kEarlyYearCode && warning.code != kMistypedAddressCode) return false;
        const auto* field = fields.find(base::loose::text_or_empty(warning.params, "field"));
        const base::Json* value = field != nullptr ? field->find_in(row.action) : nullptr;
        const auto adds_value = [value](const ValueChange& change) {
            const auto text = base::write_json(*value);
            return base::write_json(change.after).contains(text) &&
                   !base::write_json(change.before).contains(text);
        };
        return value != nullptr &&
               (row.status == RowStatus::added || std::ranges::any_of(row.changes, adds_value));
    };
    const auto found = std::ranges::find_if(row.warnings, is_saved);
    if (!row.is_unsaved() || found == row.warnings.end()) return;
    row.refuse(std::move(*found));
    row.warnings.erase(found);
}

void warn_of_doubtful_identifiers(const Node& node, const ImportColumns& columns, RowList rows) {
    std::erase_if(rows, [](const auto* row) { return !row->is_unsaved(); });
    std::vector<const Json*> actions;
    for (const auto* row : rows) actions.push_back(&row->action);
    for (const auto& doubt : find_identifier_doubts(node, columns.fields(), actions)) {
        auto& row = *rows[doubt.action];
        const auto cells = columns.columns_of(doubt.field->path);
        if (cells.empty() ||
            (row.status == RowStatus::corrected &&
             std::ranges::count(row.changes, doubt.field->short_path(), &ValueChange::member) == 0))
            continue;
        row.warnings.push_back(
            {doubt.is_jump ? "number_jump" : "similar_value", doubt.describe(),
             Json::object(
                 {{"field", doubt.field->path}, {"given", doubt.text}, {"instead", doubt.other}}),
             cells.front()});
    }
}

void warn_of_similar_keys(const Node& node, const std::string& collection, const RowList& rows) {
    const auto prefix = collection + '/';
    auto added = rows;
    std::erase_if(added, [&](const auto* row) {
        return row->status != RowStatus::added || !row->record.starts_with(prefix);
    });
    if (added.empty()) return;
    std::set<std::string> keys;
    for (const auto* row : added) keys.insert(row->record.substr(prefix.size()));
    const auto stored = find_similar_keys(node, collection, keys);
    std::map<std::string, const ImportRow*> first_rows;  // by what their keys look like
    for (auto* row : added) {
        const auto key = row->record.substr(prefix.size());
        auto other = first_rows.emplace(text::look_alike_key(key), row).first->second->record;
        if (const auto found = stored.find(key); found != stored.end())
            other = prefix + found->second;
        if (other == row->record) continue;
        row->warnings.push_back(
            {"similar_key",
             row->record + " differs from " + other +
                 " only in capitalisation, leading zeros or characters that look alike, and "
                 "becomes a second record.",
             Json::object({{"other", other}, {"record", row->record}})});
    }
}

}  // namespace tables
