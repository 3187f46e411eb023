// SPDX-License-Identifier: Apache-2.0
#include "read_model/record_index.hpp"

#include <algorithm>
#include <memory>
#include <ranges>
#include <tuple>

#include "contract/disclosure.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"
#include "registers/parser/parser.hpp"
#include "text/search.hpp"

namespace read_model {

namespace {

bool may_be_indexed(const std::string& member) {
    constexpr std::size_t kNameBytesMax = 64;
    return !is_key(member) && !is_items(member) && member.size() <= kNameBytesMax;
}

/// Without these parts, a description changes neither the words nor the sort keys of a record.
bool shapes_terms(const registers::Table& description) {
    const auto& lineage = description.lineage;
    return description.is_declared || !lineage.former_names.empty() || !lineage.removed.empty() ||
           !lineage.defaults.empty() ||
           std::ranges::any_of(description.list_with_parts(), [](const auto* column) {
               return column->type.kind->make_sort_key != nullptr;
           });
}

/// Two versions can still differ in their rights, checks, comments and derived columns.
bool store_alike(const registers::Table& a, const registers::Table& b) {
    const auto of_table = [](const registers::Table& table) {
        return std::tie(table.is_declared, table.is_hidden, table.is_owned, table.has_objects,
                        table.privacy, table.key, table.readers, table.number_pattern,
                        table.singular, table.lineage);
    };
    const auto of_column = [](const registers::Column* column) {
        return std::tie(column->path, column->type, column->formula);
    };
    return of_table(a) == of_table(b) && a.list_names() == b.list_names() &&
           std::ranges::equal(a.list_with_parts(), b.list_with_parts(), {}, of_column, of_column);
}

std::string find_record_words(const std::string& key, base::Json record,
                              const registers::Table& description) {
    if (description.is_declared) record.erase("revision");  // or a search for 1 would find all
    std::string words;
    append_words(key, words);
    append_indexed_words(record, words);
    return words + text::list_fragments(words);
}

/// A condition on `value` would make SQLite apply each patch twice.
void visit_current_records(Database& database, std::int64_t collection, const auto& visit) {
    auto row = database.query(
        "SELECT record, key, value FROM latest WHERE record >= ? AND record < ? ORDER BY record",
        {collection * kRecordsPerCollection, (collection + 1) * kRecordsPerCollection});
    while (row.next())
        if (!row.view(2).empty()) visit(row.integer(0), row.text(1), row.text(2));
}

}  // namespace

Members read_members(Database& database, std::int64_t collection) {
    Members members;
    auto row = database.query(
        "SELECT name, id, is_private, is_public, is_sorted FROM members WHERE collection = ?",
        {collection});
    while (row.next())
        members[row.text(0)] = {row.integer(1), row.integer(2) != 0, row.integer(3) != 0,
                                row.integer(4) != 0};
    return members;
}

bool is_full(const Members& members) {
    const auto items =
        std::ranges::count_if(members, [](auto& one) { return is_items(one.first); });
    return members.size() - static_cast<std::size_t>(items) >= kMembersMax;
}

registers::SharedTable read_description(Database& database, std::int64_t collection) {
    // Each query opens its collections again, and their descriptions seldom change.
    thread_local std::map<std::int64_t, std::pair<std::string, registers::SharedTable>> known;
    auto row = database.query("SELECT description FROM collections WHERE id = ?", {collection});
    const std::string_view stored = row.next() ? row.view(0) : "null";
    auto& [text, table] = known[collection];
    if (table && text == stored) return table;
    const auto entry = base::parse_json(stored);
    if (!entry) throw DamagedFile{"a description is not JSON"};
    table = std::make_shared<const registers::Table>(registers::parse_table("", *entry));
    text = stored;
    return table;
}

void RecordIndex::update(std::int64_t record, const std::string& key,
                         std::optional<std::string> before, std::optional<std::string> after) {
    const auto noted = updates_.try_emplace(record, Update{key, std::move(before), {}}).first;
    const auto skipped = std::exchange(noted->second.after, std::move(after));
    if (!skipped) return;
    // The members of a collection must not depend on how many blocks are written together.
    auto& collection = find_collection(record / kRecordsPerCollection);
    if (!collection.description->is_declared)
        note_members(collection, parse_members(*skipped, *collection.description));
}

void RecordIndex::write() {
    std::map<std::int64_t, std::int64_t> growth;  // by collection
    for (const auto& [record, update] : updates_) {
        write_update(record, update);
        growth[record / kRecordsPerCollection] += (update.after ? 1 : 0) - (update.before ? 1 : 0);
    }
    updates_.clear();
    sort_keys_.write();
    for (const auto& [collection, records] : growth)
        database_.run("UPDATE collections SET count = count + ? WHERE id = ?",
                      {records, collection});
}

void RecordIndex::write_update(std::int64_t record, const Update& update) {
    auto& collection = find_collection(record / kRecordsPerCollection);
    const auto before =
        update.before ? find_terms(collection, update.key, *update.before) : Terms{};
    auto after = update.after ? find_terms(collection, update.key, *update.after) : Terms{};
    const auto& [id, members, description] = collection;
    for (const auto& row : before.sort_keys)
        if (after.sort_keys.erase(row) == 0)
            sort_keys_.remove(members.at(row.first).id, row.second, record);
    for (const auto& [name, sort_key] : after.sort_keys)
        sort_keys_.add(members.at(name).id, sort_key, record,
                       has_record_keys(*description, name) ? update.key : "");
    write_words(record, before.words, after.words);
}

void RecordIndex::write_words(std::int64_t record, const std::string& before,
                              const std::string& after) {
    if (before == after) return;
    if (!before.empty())
        database_.run("INSERT INTO search (search, rowid, words) VALUES ('delete', ?, ?)",
                      {record, before});
    if (!after.empty())
        database_.run("INSERT INTO search (rowid, words) VALUES (?, ?)", {record, after});
}

void RecordIndex::add_sorting(std::int64_t id, const std::set<std::string>& names) {
    constexpr std::size_t kKeysInMemoryMax = 100'000;
    auto& collection = find_collection(id);
    auto& members = collection.members;
    const auto& description = *collection.description;
    std::vector<std::string> added;
    for (const auto& name : names) {
        if (is_items(name) && !members.empty()) add_member(collection, name);
        if (members.contains(name) && !members[name].is_sorted) added.push_back(name);
    }
    if (added.empty()) return;
    const bool has_only_keys = std::ranges::all_of(added, is_key);
    visit_current_records(
        database_, id, [&](std::int64_t number, const std::string& key, const std::string& text) {
            const auto record = has_only_keys ? base::Json{} : parse_members(text, description);
            for (const auto& name : added)
                for (auto& sort_key : sort_keys_of(name, key, record, description))
                    sort_keys_.add(members[name].id, std::move(sort_key), number,
                                   has_record_keys(description, name) ? key : "");
            if (sort_keys_.count_noted() >= kKeysInMemoryMax) sort_keys_.write();
        });
    for (const auto& name : added) {
        sort_keys_.begin_counting(members[name].id);
        database_.run("UPDATE members SET is_sorted = 1 WHERE id = ?", {members[name].id});
        members[name].is_sorted = true;
    }
}

void RecordIndex::describe(std::int64_t id, const base::Json& entry) {
    auto& collection = find_collection(id);
    database_.run("UPDATE collections SET description = ? WHERE id = ?",
                  {base::write_json(entry), id});
    const auto before = std::exchange(collection.description, read_description(database_, id));
    const auto& after = *collection.description;
    if (store_alike(*before, after) || (!shapes_terms(*before) && !shapes_terms(after))) return;
    // A query makes the sort keys of a member again when it needs them.
    for (const auto& [name, member] : collection.members) {
        if (is_key(name)) continue;
        sort_keys_.drop(member.id);
        database_.run("DELETE FROM members WHERE id = ?", {member.id});
    }
    collection.members = read_members(database_, id);
    add_first_members(collection);
    visit_current_records(
        database_, id, [&](std::int64_t number, const std::string& key, const std::string& text) {
            write_words(number, find_record_words(key, parse_members(text, *before), *before),
                        find_terms(collection, key, text).words);
        });
}

void RecordIndex::note_members(Collection& collection, const base::Json& record) {
    const auto& members = collection.members;
    if (members.empty()) add_first_members(collection);
    for (const auto& [name, value] : *record.members()) {
        if (!may_be_indexed(name) || (!members.contains(name) && is_full(members))) continue;
        add_member(collection, name);
        const bool is_erased = value.array() != nullptr && value.array()->empty();
        if (!is_erased) note_member(collection, name, contract::digest_in(value) != nullptr);
    }
}

RecordIndex::Terms RecordIndex::find_terms(Collection& collection, const std::string& key,
                                           const std::string& text) {
    auto record = parse_members(text, *collection.description);
    note_members(collection, record);
    Terms terms;
    for (const auto& [name, member] : collection.members)
        if (member.is_sorted)
            for (auto& sort_key : sort_keys_of(name, key, record, *collection.description))
                terms.sort_keys.emplace(name, std::move(sort_key));
    terms.words = find_record_words(key, std::move(record), *collection.description);
    return terms;
}

RecordIndex::Collection& RecordIndex::find_collection(std::int64_t id) {
    if (!collections_.contains(id))
        collections_[id] = {id, read_members(database_, id), read_description(database_, id)};
    return collections_[id];
}

void RecordIndex::add_member(Collection& collection, const std::string& name) {
    if (collection.members.contains(name)) return;
    const auto id = database_.find_integer(
        "INSERT INTO members (collection, name, is_sorted) VALUES (?1, ?2, ?2 = '') RETURNING id",
        {collection.id, name});
    collection.members[name] = {.id = id.value(), .is_sorted = name.empty()};
}

/// Adds the key, and the declared members, which a query may name before a record has them.
void RecordIndex::add_first_members(Collection& collection) {
    for (const char* name : {"", kCollatedKey}) add_member(collection, name);
    const auto& description = *collection.description;
    if (!description.is_declared) return;
    for (const auto& column : description.columns | std::views::take(kDeclaredMembersMax)) {
        if (!may_be_indexed(column.name)) continue;
        add_member(collection, column.name);
        note_member(collection, column.name, column.type.is_private);
    }
}

void RecordIndex::note_member(Collection& collection, const std::string& name, bool is_private) {
    auto& member = collection.members.at(name);
    if (std::exchange(is_private ? member.is_private : member.is_public, true)) return;
    database_.run("UPDATE members SET is_private = ?, is_public = ? WHERE id = ?",
                  {member.is_private ? 1 : 0, member.is_public ? 1 : 0, member.id});
}

}  // namespace read_model
