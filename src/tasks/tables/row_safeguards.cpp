// SPDX-License-Identifier: Apache-2.0
#include "tables/row_safeguards.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/similar_keys.hpp"
#include "registers/cell.hpp"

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

/// Without a revision, nothing tells an old cell from one that the user has changed back.
void refuse_earlier_values(const std::set<std::string>& members, ImportRow& row) {
    row.refuse({"earlier_value",
                fmt::format("The row gives {} of {} an earlier value, so it may undo a correction. "
                            "If your file is right, pass --allow-revert.",
                            fmt::join(members, ", "), row.record),
                Json::object({{"members", Json::Array(members.begin(), members.end())},
                              {"record", row.record}})});
}

}  // namespace

Json read_version(const Json& stored, const registers::Table& table, const ImportRow& row) {
    auto record = table.present_form(stored);
    for (const auto& [member, before, after] : row.changes)
        if (const Json* value = record.find(member);
            value && row.spellings.contains(member) && *value == Json{row.spellings.at(member)})
            record.set(member, after);
    return record;
}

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
    if (changes.empty()) return;
    const auto slash = row.record.find('/');
    auto& reader = runner.reader(row.record.substr(0, slash));
    const auto& description = runner.describe(row.record.substr(0, slash));
    bool is_current = true;
    bool is_certain = false;
    std::set<std::string> returning;  // members that get an earlier value again
    const auto key = row.record.substr(slash + 1);
    const auto compare = [&](const Json& version) {
        const Json* stored = version.find("value");
        const bool was_current = std::exchange(is_current, false);
        if (is_certain || !stored) return;
        const auto record = read_version(*stored, description, row);
        if (was_current) {
            drop_conversions(changes, record, description);
            is_certain = changes.empty();
            return;
        }
        for (const auto& change : changes)
            if (has_changed_values(record, {change}, std::equal_to<>{}))
                returning.insert(change.member);
        if (!has_changed_values(record, changes, may_be_same_value)) return;
        is_certain = has_changed_values(record, changes, std::equal_to<>{});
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
    if (!returning.empty() && row.is_unsaved()) refuse_earlier_values(returning, row);
}

void refuse_deleted_record(ImportRow& row) {
    row.refuse(
        {"was_deleted",
         fmt::format("Somebody has deleted {}. To bring it back, pass --allow-revert.", row.record),
         Json::object({{"record", row.record}})});
}

void refuse_deleted_records(const Node& node, DryRunner& runner, const RowList& rows) {
    std::map<std::string, std::map<std::string, ImportRow*>> added;  // by collection and key
    for (auto* row : rows)
        if (const auto slash = row->record.find('/');
            row->is_unsaved() && row->status == RowStatus::added && slash != std::string::npos)
            added[row->record.substr(0, slash)][row->record.substr(slash + 1)] = row;
    for (const auto& [collection, by_key] : added) {
        auto reader = runner.reader(collection);
        reader.skip_private_values();
        const auto keys = std::ranges::to<std::set>(std::views::keys(by_key));
        for (const auto& key : find_former_keys(node, collection, keys)) {
            bool has_existed = false;  // and not only in a block that was undone
            reader.read_history(key, [&](const Json&) { has_existed = true; });
            if (has_existed) refuse_deleted_record(*by_key.at(key));
        }
    }
}

}  // namespace tables
