// SPDX-License-Identifier: Apache-2.0
#include "read_model/reader.hpp"

#include "read_model/pages.hpp"
#include "read_model/schema.hpp"

namespace read_model {

namespace {

bool is_in_chain(const ledger::RecordKey& key, const api::RecordVersion& version,
                 const chain::ValidBlock& tip) {
    const auto* block = tip.ancestor(version.height);
    if (block == nullptr) return false;
    if (version.transaction.empty()) return block->state.get(key) == version.text;
    const auto index = static_cast<std::size_t>(version.position % kPositionsPerBlock);
    if (index >= block->receipts.size()) return false;
    const auto& receipt = block->receipts[index];
    return receipt.changes.contains(key) && receipt.changes.at(key) == version.text &&
           base::text(receipt.sender) == version.wallet;
}

}  // namespace

std::optional<base::BlockId> begin_reading(Database& database) {
    database.run("BEGIN");
    auto row = database.query("SELECT id FROM blocks ORDER BY height DESC");
    if (!row.next()) return std::nullopt;
    const auto id = base::id_from_hex<base::BlockId>(row.view(0));
    if (!id) throw DamagedFile{"the id of a block is not valid"};
    return *id;
}

std::vector<api::CollectionInfo> Reader::list_collections() {
    std::vector<api::CollectionInfo> collections;
    auto row = database_.query("SELECT name, count, id FROM collections ORDER BY name");
    while (row.next()) {
        collections.push_back({row.text(0), row.integer(1)});
        for (const auto& [name, member] : read_members(database_, row.integer(2)))
            if (!name.empty())
                collections.back().members.push_back(
                    {name, member.is_private && !member.is_public});
    }
    return collections;
}

std::expected<api::RecordPage, std::string> Reader::list_records(const api::RecordQuery& query) {
    const auto* block = block_.ancestor(query.at.value_or(block_.height()));
    if (block == nullptr)
        return std::unexpected{"There is no block " + std::to_string(query.at->value) +
                               " yet. The newest one is " + std::to_string(block_.height().value) +
                               '.'};
    const auto id =
        database_.find_integer("SELECT id FROM collections WHERE name = ?", {query.collection})
            .value_or(0);
    const Collection collection{database_, id,
                                query.reads_private ? private_index_.find(id) : nullptr};
    auto page = read_page(collection, query);
    if (!page) return page;
    if (!collection.members.contains(query.sort)) page->unknown_member = query.sort;
    for (const auto& filter : query.filters)
        if (!collection.members.contains(filter.member)) page->unknown_member = filter.member;
    for (const auto& row : page->rows)
        if (block->state.get({query.collection, row.key}) != row.text)
            throw DamagedFile{"a record differs from the chain"};
    return page;
}

std::vector<api::RecordVersion> Reader::list_versions(const ledger::RecordKey& key,
                                                      std::int64_t before, std::int64_t limit) {
    std::vector<api::RecordVersion> versions;
    auto row = database_.query(
        "SELECT position, height, time, value, transaction_id, wallet, action FROM history "
        "WHERE collection = ? AND key = ? AND position < ? ORDER BY position DESC LIMIT ?",
        {key.collection, key.key, before, limit});
    while (row.next()) {
        versions.push_back({row.integer(0),
                            {row.integer(1)},
                            {row.integer(2)},
                            row.optional_text(3),
                            row.text(4),
                            row.text(5),
                            row.text(6)});
        if (!is_in_chain(key, versions.back(), block_))
            throw DamagedFile{"a version of a record differs from the chain"};
    }
    return versions;
}

std::vector<api::TransactionRow> Reader::list_transactions(const api::TransactionQuery& query) {
    const char* sql = "SELECT position FROM transactions WHERE position < ?2 ORDER BY 1 DESC";
    if (query.only_refused)
        sql = "SELECT position FROM transactions INDEXED BY refused_transactions WHERE refusal IS "
              "NOT NULL AND ?1 IN ('', wallet) AND position < ?2 ORDER BY 1 DESC";
    else if (query.wallet)
        sql = "SELECT position FROM transactions WHERE wallet = ? AND position < ? ORDER BY 1 DESC";
    std::vector<api::TransactionRow> transactions;
    auto row = database_.query(sql, {query.wallet ? base::text(*query.wallet) : "", query.before});
    while (std::ssize(transactions) < query.limit && row.next())
        transactions.push_back(read_transaction(row.integer(0)));
    return transactions;
}

api::TransactionRow Reader::read_transaction(std::int64_t position) {
    auto row = database_.query(
        "SELECT transactions.id, height, time, wallet, action, actions, refusal, changes, "
        "transactions.first_version, json_extract(events, '$[0].text') "
        "FROM transactions JOIN blocks USING (height) WHERE position = ?",
        {position});
    if (!row.next()) throw DamagedFile{"a block is missing"};
    api::TransactionRow transaction{.position = position,
                                    .id = row.text(0),
                                    .height = {row.integer(1)},
                                    .time = {row.integer(2)},
                                    .wallet = row.text(3),
                                    .action = row.text(4),
                                    .actions = row.integer(5),
                                    .refusal = row.optional_text(6),
                                    .changes = row.integer(7),
                                    .event = row.optional_text(9)};
    auto record = database_.query(
        "SELECT name, key FROM versions CROSS JOIN records ON records.id = record "
        "CROSS JOIN collections ON collections.id = collection WHERE versions.id >= ? "
        "ORDER BY versions.id LIMIT min(?, 3)",
        {row.integer(8), transaction.changes});
    while (record.next()) transaction.records.push_back({record.text(0), record.text(1)});
    return transaction;
}

}  // namespace read_model
