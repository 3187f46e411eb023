// SPDX-License-Identifier: Apache-2.0
#include "read_model/erased_cells.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

namespace loose = base::loose;
using base::Json;
using registers::ErasedNames;

namespace {

ErasedNames parse_erased_names(std::string_view text) {
    const auto list = base::parse_json(text);
    if (!list) throw DamagedFile{"the names of erased cells are not JSON"};
    const auto names = loose::list_texts(*list);
    return {names.begin(), names.end()};
}

Json parse_version(const std::optional<std::string>& text) {
    return text ? parse_members(*text) : Json{};
}

std::vector<std::string> list_written_actions(const ErasedCellWriter::Write& write) {
    std::vector<std::string> names;
    const auto actions = base::parse_json(write.actions.value_or("[]")).value_or(Json{});
    for (const Json& action : loose::items_or_none(actions))
        names.push_back(loose::text_or_empty(action, "name"));
    return names;
}

}  // namespace

ErasedNames read_erased_names(Database& database, std::int64_t record,
                              std::optional<base::Height> at) {
    auto row = database.query(
        "SELECT names FROM erased_cells WHERE record = ?1 AND position = (SELECT max(position) "
        "FROM versions WHERE record = ?1 AND position < ?2)",
        {record, at ? at->next().value * kPositionsPerBlock : INT64_MAX});
    return row.next() ? parse_erased_names(row.view(0)) : ErasedNames{};
}

ErasedNames read_erased_names(Database& database, const ledger::RecordKey& key,
                              std::int64_t position) {
    auto row = database.query(
        "SELECT names FROM erased_cells WHERE record = (SELECT records.id FROM collections JOIN "
        "records ON collection = collections.id WHERE name = ? AND key = ?) AND position = ?",
        {key.collection, key.key, position});
    return row.next() ? parse_erased_names(row.view(0)) : ErasedNames{};
}

std::vector<std::int64_t> list_erased_records(Database& database, std::int64_t collection,
                                              const registers::Table& table,
                                              const std::string& column) {
    std::vector<std::int64_t> records;
    auto row = database.query(
        "SELECT record, names FROM erased_cells AS cells WHERE record >= ? AND record < ? AND "
        "position = (SELECT max(position) FROM versions WHERE record = cells.record) ORDER BY "
        "record",
        {collection * kRecordsPerCollection, (collection + 1) * kRecordsPerCollection});
    while (row.next())
        if (registers::names_column(table, parse_erased_names(row.view(1)), column))
            records.push_back(row.integer(0));
    return records;
}

bool has_erased_cells(Database& database, std::int64_t collection) {
    return database
        .find_integer(
            "SELECT 1 FROM erased_cells WHERE record >= ? AND record < ?",
            {collection * kRecordsPerCollection, (collection + 1) * kRecordsPerCollection})
        .has_value();
}

void ErasedCellWriter::describe(std::int64_t id, std::string name, ledger::RecordKey contract,
                                registers::SharedTable table) {
    collections_[id] = {std::move(name), std::move(contract), std::move(table)};
}

void ErasedCellWriter::add(const Write& write) {
    if (!write.after) return;
    const auto& collection = collections_[write.record / kRecordsPerCollection];
    ErasedNames names;
    if (write.before) {
        names = read_erased_names(database_, write.record);
        // Most writes can erase nothing, and their records need not be parsed.
        if (!names.empty() ||
            (!contract::find_digests(*write.before).empty() &&
             !registers::is_correction(*collection.table, list_written_actions(write))))
            names = registers::follow_write(*collection.table, std::move(names),
                                            parse_version(write.before), parse_version(write.after),
                                            [&] { return was_corrected(collection, write); });
    } else if (!write.actions) {
        names = registers::assume_erased(*collection.table, parse_version(write.after));
    }
    if (names.empty()) return;
    database_.run(
        "INSERT INTO erased_cells VALUES (?, ?, ?)",
        {write.record, write.position, base::write_json(Json::Array(names.begin(), names.end()))});
}

bool ErasedCellWriter::was_corrected(const Collection& collection, const Write& write) {
    const auto names = list_written_actions(write);
    if (registers::is_correction(*collection.table, names)) return true;
    if (!std::ranges::all_of(names, [](const auto& name) { return name.starts_with("update_"); }))
        return false;
    auto row = database_.query(
        "SELECT value FROM history WHERE collection = ? AND key = ? AND position < ? ORDER BY "
        "position DESC",
        {collection.contract.collection, collection.contract.key, write.position});
    if (!row.next() || row.view(0).empty()) return false;
    return registers::is_correction(*share_stored_table(database_, row.view(0), collection.name),
                                    names);
}

void ErasedCellWriter::undo_from(std::int64_t position) {
    database_.run("DELETE FROM erased_cells WHERE position >= ?", {position});
}

}  // namespace read_model
