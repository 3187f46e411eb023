// SPDX-License-Identifier: Apache-2.0
#include "read_model/outdated.hpp"

#include <algorithm>
#include <utility>

#include "read_model/record_index.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

namespace {

/// Tests a version.  If another action has such a name, its record is only recomputed without need.
/// Its parameter is the result of `list_locks`.
constexpr const char* kComputesFormulas = R"((actions IS NULL OR EXISTS (
    SELECT 1 FROM json_each(actions) AS action
    WHERE action.value ->> 'name' NOT GLOB 'erase_*'
      AND action.value ->> 'name' NOT GLOB 'unsign_*'
      AND (action.value ->> 'name' GLOB 'sign_*' OR action.value ->> 'name' GLOB 'recompute_*'
        OR NOT EXISTS (
          SELECT 1 FROM json_each(?) AS sign_off, json_each(versions.value) AS member
          WHERE member.key = sign_off.value)))))";

/// Returns the names of the sign-offs that lock a record, as a list in JSON.
std::string list_locks(Database& database, std::int64_t collection) {
    const auto table = read_description(database, collection);
    base::Json::Array names;
    for (const auto& sign_off : table->sign_offs)
        if (sign_off.locks) names.emplace_back(sign_off.name);
    return base::write_json(names);
}

}  // namespace

bool was_outdated(Database& database, std::int64_t record, base::Height at) {
    static const auto kSql =
        std::string{"SELECT 1 FROM versions WHERE record = ? AND position < ? AND position >= "
                    "(SELECT formulas_since FROM collections WHERE id = ?) AND "} +
        kComputesFormulas;
    const auto collection = record / kRecordsPerCollection;
    const auto locks = list_locks(database, collection);
    return !database.find_integer(
        kSql.c_str(), {record, at.next().value * kPositionsPerBlock, collection, locks});
}

OutdatedWriter::Formulas OutdatedWriter::list_formulas(const registers::Table& table) {
    Formulas formulas;
    for (const auto& column : table.columns)
        if (column.origin == registers::Origin::computed) formulas[column.name] = column.formula;
    return formulas;
}

void OutdatedWriter::describe(std::int64_t id, std::string name, ledger::RecordKey contract,
                              const registers::Table& table) {
    auto formulas = list_formulas(table);
    collections_.erase(id);
    if (formulas.empty()) return set_since(id, 0);
    collections_.emplace(id, Collection{std::move(name), std::move(contract), std::move(formulas)});
}

void OutdatedWriter::note(std::int64_t record) {
    const auto found = collections_.find(record / kRecordsPerCollection);
    if (found != collections_.end()) found->second.noted.insert(record);
}

void OutdatedWriter::write() {
    for (auto& [id, collection] : collections_) {
        find_since(collection);
        set_since(id, collection.since);
        for (const auto record : std::exchange(collection.noted, {}))
            check_records(record, record + 1, collection.since);
    }
}

/// Goes back through the versions of the contract while they have all the formulas.  If the file
/// has not reached such a version yet, all records are outdated.
void OutdatedWriter::find_since(Collection& collection) {
    auto row = database_.query(
        "SELECT position, value FROM versions WHERE record = (SELECT records.id FROM collections "
        "JOIN records ON collection = collections.id WHERE name = ? AND key = ?) ORDER BY position "
        "DESC",
        {collection.contract.collection, collection.contract.key});
    if (!row.next() || std::exchange(collection.registered, row.integer(0)) == row.integer(0))
        return;
    collection.since = INT64_MAX;
    do {
        const auto earlier =
            list_formulas(*share_stored_table(database_, row.view(1), collection.name));
        if (!std::ranges::includes(earlier, collection.formulas)) return;
        collection.since = row.integer(0);
    } while (row.next());
}

void OutdatedWriter::set_since(std::int64_t collection, std::int64_t since) {
    if (database_.find_integer("UPDATE collections SET formulas_since = ?2 WHERE id = ?1 AND "
                               "formulas_since != ?2 RETURNING 1",
                               {collection, since}))
        check_records(collection * kRecordsPerCollection, (collection + 1) * kRecordsPerCollection,
                      since);
}

void OutdatedWriter::check_records(std::int64_t first, std::int64_t end, std::int64_t since) {
    database_.run("DELETE FROM outdated WHERE record >= ? AND record < ?", {first, end});
    static const auto kSql =
        std::string{"INSERT INTO outdated SELECT record FROM latest WHERE record >= ? AND record < "
                    "? AND value IS NOT NULL AND NOT EXISTS (SELECT 1 FROM versions WHERE "
                    "versions.record = latest.record AND position >= ? AND "} +
        kComputesFormulas + ')';
    const auto locks = list_locks(database_, first / kRecordsPerCollection);
    database_.run(kSql.c_str(), {first, end, since, locks});
}

}  // namespace read_model
