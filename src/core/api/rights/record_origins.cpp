// SPDX-License-Identifier: Apache-2.0
#include "api/rights/record_origins.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/cell_history.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

/// A transaction leaves one version, even if it has deleted the record and created it again.  Its
/// actions can be named after an earlier singular.
bool creates_again(const RecordVersion& version, const std::string& singular) {
    const auto actions = base::parse_json(version.actions).value_or(Json{});
    std::string previous;
    for (const Json& action : loose::items_or_none(actions)) {
        auto name = loose::text_or_empty(action, "name");
        if (previous.starts_with("delete_") && name.starts_with("create_")) return true;
        if (!previous.empty() && name == "create_" + singular) return true;
        previous = std::move(name);
    }
    return false;
}

/// Returns the versions from the latest creation on.  A deleted record has none.
std::span<const RecordEntries::Entry> cut_to_latest_creation(const RecordEntries& writes,
                                                             const std::string& singular) {
    auto first = writes.entries.size();
    while (first > 0 && writes.entries[first - 1].version.text) {
        --first;
        if (first > 0 && creates_again(writes.entries[first].version, singular)) break;
    }
    return std::span{writes.entries}.subspan(first);
}

/// A right is stricter than a list: neither a default nor the end of a conversion hides a gap.
bool is_undecided_cell(const registers::Table& table, const std::string& member, const Json& stored,
                       const registers::ErasedNames& erased) {
    const auto joined = table.lineage.join(stored);
    if (registers::resolve_cell(table, joined, erased, member)) return true;
    const auto is_stored = [&](const std::string& name) { return stored.find(name) != nullptr; };
    return joined.find(member) != nullptr && !registers::is_cleared(*joined.find(member)) &&
           std::ranges::none_of(table.lineage.stored_names(member), is_stored);
}

}  // namespace

TableRights::TableRights(registers::SharedTable table) : shared{std::move(table)} {
    if (!description.is_declared && description.rights.certified.empty()) return;
    reads = description.rights.reads;
    auto paths = description.rights.reached;
    for (const auto& right : reads)
        for (const auto& condition : right.where)
            if (!condition.is_search()) paths.push_back(condition.column);
    for (const auto& path : paths)
        if (const auto column = find_number(path.substr(0, path.find('.'))))
            in_conditions.insert(*column);
}

std::optional<std::size_t> TableRights::find_number(const std::string& stored) const {
    const auto* found = description.find(description.lineage.find_column(stored));
    if (found == nullptr) return std::nullopt;
    return static_cast<std::size_t>(found - description.columns.data());
}

RecordOrigins::RecordOrigins(const TableRights& columns, const RecordEntries& writes) {
    const auto& description = columns.description;
    facts_.cells.resize(description.columns.size());
    // Anyone may have written the versions that are left out.
    if (!writes.is_complete)
        for (const auto column : columns.in_conditions) facts_.changed_by[column] = "";
    Json stored;
    for (const auto& entry : cut_to_latest_creation(writes, description.singular)) {
        stored = base::parse_json(entry.version.text.value()).value_or(Json::object());
        add_origins(columns, stored, entry.version.transaction);
        if (present_.is_null()) {
            creator_ = entry.version.wallet;
            creation_ = entry.version.position;
        }
        const auto before = std::exchange(
            present_, description.lineage.current_form(description.lineage.join(stored)));
        for (const auto column : columns.in_conditions)
            if (const auto& member = description.columns[column].name;
                !before.is_null() &&
                loose::member_or_null(before, member) != loose::member_or_null(present_, member))
                facts_.changed_by[column] = entry.version.wallet;
    }
    registers::for_each_digest(stored,
                               [this](const std::string& one) { present_digests_.insert(one); });
    for (const auto column : columns.in_conditions)
        facts_.cells[column].is_unknown = is_undecided_cell(
            description, description.columns[column].name, stored, writes.erased_names);
}

void RecordOrigins::add_origins(const TableRights& columns, const Json& record,
                                const std::string& transaction) {
    const auto writer = base::id_from_hex<base::EntryId>(transaction);
    for (const auto& member : loose::members_or_none(record))
        registers::for_each_digest(member.value, [&](const std::string& digest) {
            const auto column = columns.find_number(member.name);
            auto& origin = origins_.try_emplace(digest, Origin{column}).first->second;
            if (origin.column != column) origin.column.reset();
            if (writer) origin.writers.push_back(*writer);
        });
}

std::optional<std::size_t> RecordOrigins::find_column(const ledger::PrivateValue& value) const {
    const auto found = origins_.find(value.digest);
    if (found == origins_.end() || !std::ranges::contains(found->second.writers, value.transaction))
        return std::nullopt;
    return found->second.column;
}

void RecordOrigins::note_value(std::size_t column, const ledger::PrivateValue* value) {
    auto& cell = facts_.cells.at(column);
    cell.is_unknown |= value == nullptr;
    if (value == nullptr) return;
    (value->organisations.empty() ? cell.has_common : cell.has_own) = true;
    cell.is_misplaced |= find_column(*value) != column;
}

}  // namespace api
