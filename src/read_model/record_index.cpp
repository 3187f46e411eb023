// SPDX-License-Identifier: Apache-2.0
#include "read_model/record_index.hpp"

#include <algorithm>

#include "contract/disclosure.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"
#include "text/search.hpp"

namespace read_model {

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

void RecordIndex::update(std::int64_t record, const std::string& key,
                         std::optional<std::string> before, std::optional<std::string> after) {
    const auto noted = updates_.try_emplace(record, Update{key, std::move(before), {}}).first;
    noted->second.after = std::move(after);
}

void RecordIndex::write() {
    std::map<std::int64_t, std::int64_t> growth;  // by collection
    for (const auto& [record, update] : updates_) {
        write_update(record, update);
        growth[record / kRecordsPerCollection] += (update.after ? 1 : 0) - (update.before ? 1 : 0);
    }
    updates_.clear();
    write_sort_keys();
    for (const auto& [collection, records] : growth)
        database_.run("UPDATE collections SET count = count + ? WHERE id = ?",
                      {records, collection});
}

void RecordIndex::write_update(std::int64_t record, const Update& update) {
    const auto collection = record / kRecordsPerCollection;
    const auto before =
        update.before ? find_terms(collection, update.key, *update.before) : Terms{};
    auto after = update.after ? find_terms(collection, update.key, *update.after) : Terms{};
    for (const auto& [member, sort_key] : before.sort_keys) {
        if (update.after && after.sort_keys.at(member) == sort_key)
            after.sort_keys.erase(member);
        else
            database_.run("DELETE FROM sort_keys WHERE member = ? AND sort_key = CAST(? AS BLOB) "
                          "AND record = ?",
                          {member, sort_key, record});
    }
    for (auto& [member, sort_key] : after.sort_keys)
        new_sort_keys_.emplace_back(member, std::move(sort_key), record);
    if (before.words == after.words) return;
    if (!before.words.empty())
        database_.run("INSERT INTO search (search, rowid, words) VALUES ('delete', ?, ?)",
                      {record, before.words});
    if (!after.words.empty())
        database_.run("INSERT INTO search (rowid, words) VALUES (?, ?)", {record, after.words});
}

void RecordIndex::write_sort_keys() {
    std::ranges::sort(new_sort_keys_);  // so that each page of the file is written once
    for (const auto& [member, sort_key, record] : new_sort_keys_)
        database_.run("INSERT INTO sort_keys VALUES (?, CAST(? AS BLOB), ?)",
                      {member, sort_key, record});
    new_sort_keys_.clear();
}

void RecordIndex::add_sorting(std::int64_t collection, const std::string& name) {
    constexpr std::size_t kKeysInMemoryMax = 100'000;
    auto& members = members_of(collection);
    if (!members.contains(name) || members[name].is_sorted) return;
    auto& member = members[name];
    auto row = database_.query(
        "SELECT record, key, value FROM latest WHERE record >= ? AND record < ? AND value IS NOT "
        "NULL",
        {collection * kRecordsPerCollection, (collection + 1) * kRecordsPerCollection});
    while (row.next()) {
        new_sort_keys_.emplace_back(
            member.id,
            sort_key_of(name, row.text(1),
                        is_key(name) ? base::Json{} : parse_members(row.view(2))),
            row.integer(0));
        if (new_sort_keys_.size() == kKeysInMemoryMax) write_sort_keys();
    }
    write_sort_keys();
    database_.run("UPDATE members SET is_sorted = 1 WHERE id = ?", {member.id});
    member.is_sorted = true;
}

RecordIndex::Terms RecordIndex::find_terms(std::int64_t collection, const std::string& key,
                                           const std::string& text) {
    constexpr std::size_t kNameBytesMax = 64;
    const auto record = parse_members(text);
    if (members_of(collection).empty())
        for (const char* name : {"", kCollatedKey}) note_member(collection, name, key);
    for (const auto& [name, value] : *record.members())
        if (!is_key(name) && name.size() <= kNameBytesMax) note_member(collection, name, value);
    Terms terms;
    for (const auto& [name, member] : members_of(collection))
        if (member.is_sorted) terms.sort_keys[member.id] = sort_key_of(name, key, record);
    append_words(key, terms.words);
    append_words(record, terms.words);
    terms.words += text::list_fragments(terms.words);
    return terms;
}

Members& RecordIndex::members_of(std::int64_t collection) {
    auto& members = members_[collection];
    if (members.empty()) members = read_members(database_, collection);
    return members;
}

void RecordIndex::note_member(std::int64_t collection, const std::string& name,
                              const base::Json& value) {
    auto& members = members_of(collection);
    if (!members.contains(name)) {
        if (members.size() >= kMembersMax) return;
        database_.run("INSERT INTO members (collection, name, is_sorted) VALUES (?1, ?2, ?2 = '')",
                      {collection, name});
        members = read_members(database_, collection);
    }
    auto& member = members.at(name);
    const bool is_erased = value.array() != nullptr && value.array()->empty();
    auto& was_seen = contract::digest_in(value) ? member.is_private : member.is_public;
    if (was_seen || is_erased) return;
    was_seen = true;
    database_.run("UPDATE members SET is_private = ?, is_public = ? WHERE id = ?",
                  {member.is_private ? 1 : 0, member.is_public ? 1 : 0, member.id});
}

}  // namespace read_model
