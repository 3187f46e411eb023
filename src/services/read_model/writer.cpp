// SPDX-License-Identifier: Apache-2.0
#include "read_model/writer.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "api/functions/functions.hpp"
#include "api/records/lists.hpp"
#include "api/records/old_blocks.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/limits.hpp"
#include "ledger/trails/entry.hpp"
#include "ledger/trails/head.hpp"
#include "read_model/histories.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"
#include "registers/catalog.hpp"
#include "registers/parser/parser.hpp"
#include "text/normal_form.hpp"

namespace read_model {

static_assert(ledger::kBlockEntriesCeiling < kPositionsPerBlock);

namespace {

constexpr std::size_t kCommitBytes = 16 << 20;
constexpr std::size_t kRowBytes = 500;

SqlValue text_or_null(const std::optional<std::string>& text) {
    return text ? SqlValue{*text} : SqlValue{};
}

/// Roughly the memory that the changes of a block need until they are committed.
std::size_t bytes_of_changes(const chain::ExecutedBlock& block) {
    std::size_t bytes = kRowBytes * (4 + block.receipts.size());
    for (const auto& receipt : block.receipts)
        for (const auto& [key, text] : receipt.changes)
            bytes += kRowBytes + (text ? text->size() : 0);
    return bytes;
}

bool has_records_or_trail(const ledger::State& state, const std::string& name) {
    if (state.get(ledger::trail_key(name))) return true;
    bool is_found = false;
    state.for_each_from({name, ""}, [&](auto collection, auto /*key*/, auto /*text*/) {
        is_found = collection == name;
        return false;
    });
    return is_found;
}

}  // namespace

Writer::Writer(const std::string& path, std::uint64_t reserve_bytes)
    : log_path_{path + "-wal"},
      reserve_bytes_{reserve_bytes},
      database_{path, Database::Mode::write} {
    database_.execute(
        "PRAGMA journal_mode = WAL;"
        "PRAGMA synchronous = NORMAL;"       // a power cut loses the newest commits, not the file
        "PRAGMA secure_delete = OFF;"        // the file has no private values
        "PRAGMA temp_store = MEMORY;"        // /tmp can be on the full disk
        "PRAGMA cache_size = -32768;"        // KiB
        "PRAGMA wal_autocheckpoint = 8192;"  // pages
        "PRAGMA journal_size_limit = 33554432;");
    const auto version = database_.find_integer("PRAGMA user_version");
    if (version == 0) {
        database_.execute(
            ("BEGIN; PRAGMA user_version = " + std::to_string(kSchemaVersion) + ';' + kSchema)
                .c_str());
        database_.run("INSERT INTO terms VALUES (?)", {terms_version()});
        database_.run("COMMIT");
    } else if (version != kSchemaVersion) {
        throw DamagedFile{"another version of jotchain has written it"};
    }
    if (!database_.find_integer("SELECT 1 FROM terms WHERE version = ?", {terms_version()}))
        throw DamagedFile{"the rules for search and order have changed, with jotchain or with ICU"};
}

base::Height Writer::advance(const chain::ValidBlock& tip) {
    database_.run("BEGIN IMMEDIATE");
    const auto fork = find_fork(tip);
    check_beginning(tip, fork);
    follow_contracts(tip.state);
    undo_above(fork);
    next_version_ = *database_.find_integer("SELECT max(id) FROM stored_versions") + 1;
    const auto height = fork.next() < api::first_with_receipts(tip) ? copy_first_state(tip)
                                                                    : add_blocks_above(fork, tip);
    index_.write();
    outdated_.write();
    commit();
    return height;
}

void Writer::follow_contracts(const ledger::State& state) {
    const auto texts = registers::list_contract_texts(state);
    if (contracts_ && std::ranges::equal(*contracts_, texts)) return;
    auto tables = registers::list_tables(state);
    for (auto row = database_.query("SELECT name FROM collections WHERE description != 'null'");
         row.next();)
        tables.try_emplace(row.text(0), std::make_shared<const registers::Table>());
    hidden_.clear();
    for (const auto& [name, table] : tables) {
        const auto id = find_or_add_collection(name).id;
        const bool was_hidden = read_description(database_, id)->is_hidden;
        const bool is_hidden = table->is_hidden;
        if (is_hidden ? database_.find_integer("SELECT 1 FROM records WHERE collection = ?", {id})
                            .has_value()
                      : was_hidden && has_records_or_trail(state, name))
            throw DamagedFile{"a contract has changed which collections are hidden"};
        if (is_hidden) hidden_.insert(name);
        const auto owner = ledger::find_collection_owner(state, name);
        const auto contract = ledger::contract_key(owner ? owner->contract : "");
        const auto described =
            owner && !owner->part.empty() ? ledger::description_part_key(owner->part) : contract;
        index_.describe(id,
                        registers::extract_table(registers::read_record(state, described), name));
        outdated_.describe(id, name, contract, *table);
        erased_cells_.describe(id, name, contract, table);
    }
    contracts_.emplace(texts.begin(), texts.end());
}

void Writer::check_beginning(const chain::ValidBlock& tip, base::Height fork) {
    const auto first = database_.find_integer("SELECT height FROM blocks ORDER BY height");
    if (!first && !first_state_ && database_.find_integer("SELECT id FROM versions"))
        throw DamagedFile{"it has only a part of a snapshot"};
    if ((first > 0 || first_state_) && tip.first_height().value == 0)
        throw DamagedFile{"the node now has the history before its snapshot"};
    if (first && fork.next() < api::first_with_receipts(tip))
        throw DamagedFile{"it ends before the snapshot of the node"};
}

base::Height Writer::copy_first_state(const chain::ValidBlock& tip) {
    if (!first_state_) {
        auto height = tip.first_height();
        // A newer base may have replaced the snapshot.  The oldest block in memory is final too.
        if (!tip.state_at(height))
            for (const auto* block = &tip; block != nullptr; block = block->parent.get())
                height = block->height();
        first_state_ = FirstState{tip.summary_at(height), tip.state_at(height).value()};
    }
    const auto height = first_state_->block.height();
    ledger::RecordDiff records;
    std::size_t bytes = 0;
    first_state_->state.for_each_from(
        first_state_->next, [&](auto collection, auto key, auto text) {
            records[{std::string{collection}, std::string{key}}] = text;
            bytes += kRowBytes + text.size();
            return bytes < kCommitBytes;
        });
    add_changes(height.next().value * kPositionsPerBlock - 1, records);
    if (bytes >= kCommitBytes) {
        first_state_->next = records.rbegin()->first;  // adding it again has no effect
        return {-1};
    }
    add_block_row(first_state_->block, 1);
    first_state_.reset();
    return height;
}

base::Height Writer::add_blocks_above(base::Height height, const chain::ValidBlock& tip) {
    const auto beginning = ledger::read_trails_beginning(tip.state);
    for (std::size_t bytes = 0; height < tip.height() && bytes < kCommitBytes;) {
        height = height.next();
        const auto block = tip.block_at(height);
        trails_.begin_block(height, beginning);
        add_block(block);
        bytes += bytes_of_changes(block);
    }
    return height;
}

void Writer::add_sorting(std::int64_t collection, const std::set<std::string>& members) {
    database_.run("BEGIN IMMEDIATE");
    index_.add_sorting(collection, members);
    commit();
}

void Writer::commit() {
    database_.run("COMMIT");
    renew_reserve();
}

/// The reserve must not take the last free space.
bool Writer::has_space_for_reserve() const {
    std::error_code ignored;
    return std::filesystem::space(log_path_, ignored).available >= 2 * reserve_bytes_;
}

void Writer::renew_reserve() {
    if (reserve_bytes_ > 0 && has_space_for_reserve()) database_.reserve_log(reserve_bytes_);
}

void Writer::shrink_log() {
    constexpr std::uintmax_t kIdleLogBytesMax = 1 << 20;
    std::error_code error;
    if (std::filesystem::file_size(log_path_, error) <= kIdleLogBytesMax || error ||
        !has_space_for_reserve())
        return;
    database_.truncate_log();  // this frees the reserve
    renew_reserve();
}

base::Height Writer::find_fork(const chain::ValidBlock& tip) {
    auto row = database_.query(
        "SELECT height, id FROM blocks WHERE height BETWEEN ? AND ? ORDER BY height DESC",
        {tip.first_height().value, tip.height().value});
    while (row.next())
        if (tip.id_at({row.integer(0)}).hex() == row.view(1)) return {row.integer(0)};
    return {-1};
}

/// Without its newest versions, a record is what it was before.
void Writer::undo_above(base::Height height) {
    const auto first = database_.find_integer(
        "SELECT first_version FROM blocks WHERE height > ? ORDER BY height", {height.value});
    if (!first) return;
    constexpr std::int64_t kUndoneVersionsMax = 200'000;  // their records are kept in memory
    if (database_.find_integer("SELECT max(id) - ? FROM stored_versions", {*first}) >
        kUndoneVersionsMax)
        throw DamagedFile{"too many of its blocks are not in the chain"};
    std::vector<std::int64_t> records;
    for (auto row = database_.query("SELECT record, key, value FROM latest WHERE record IN "
                                    "(SELECT record FROM versions WHERE id >= ?)",
                                    {*first});
         row.next();) {
        records.push_back(row.integer(0));
        outdated_.note(row.integer(0));
        index_.update(row.integer(0), row.text(1), row.optional_text(2), std::nullopt);
    }
    database_.run("DELETE FROM stored_versions WHERE id >= ?", {*first});
    for (const auto record : records)
        if (auto row = database_.query("SELECT key, value FROM latest WHERE record = ?", {record});
            row.next())
            index_.update(record, row.text(0), std::nullopt, row.optional_text(1));
    trails_.undo_above(height);
    erased_cells_.undo_from(height.next().value * kPositionsPerBlock);
    database_.run("DELETE FROM erasures WHERE position >= ?",
                  {height.next().value * kPositionsPerBlock});
    database_.run("DELETE FROM transactions WHERE position >= ?",
                  {height.next().value * kPositionsPerBlock});
    database_.run("DELETE FROM entries WHERE position >= ?",
                  {height.next().value * kPositionsPerBlock});
    database_.run("DELETE FROM blocks WHERE height > ?", {height.value});
}

void Writer::add_block_row(const chain::BlockSummary& block, std::int64_t first_version) {
    database_.run(
        "INSERT INTO blocks VALUES (?, ?, ?, ?)",
        {block.height().value, block.id().hex(), block.header().iat.seconds, first_version});
}

void Writer::add_block(const chain::ExecutedBlock& block) {
    add_block_row(block, next_version_);
    // The protocol also changes records without a transaction, and can revert the change of one.
    auto rest = block.body->protocol_changes;
    const auto first = block.height().value * kPositionsPerBlock;
    for (auto position = first; const auto& receipt : block.receipts) {
        // If such a record is not in `rest`, the block ends with the text that it had before.
        for (const auto& [key, text] : receipt.changes)
            if (contract::is_protocol_collection(key.collection) &&
                api::is_in_read_model(key.collection) && !rest.contains(key))
                rest[key] = find_or_add_record(key).text;
        if (is_transaction(receipt)) add_transaction(position, receipt);
        database_.run("INSERT INTO entries VALUES (?, ?)", {position, id_start(receipt.id)});
        ++position;
    }
    add_changes(first + kPositionsPerBlock - 1, rest);
}

void Writer::add_transaction(std::int64_t position, const ledger::Receipt& receipt) {
    const auto first_version = next_version_;
    const auto& authorship = receipt.authorship;
    add_changes(position, receipt.changes, &authorship);
    add_erasures(position, authorship);
    std::optional<std::string> proposer;
    std::optional<std::string> approvals;
    if (authorship.proposer) {
        proposer = base::text(*authorship.proposer);
        approvals = ledger::write_approvals(authorship);
    }
    std::optional<std::string> refusal;
    if (receipt.status != contract::Status::applied)
        refusal = receipt.message.empty() ? api::failure_reason(receipt) : receipt.message;
    database_.run(
        "INSERT INTO transactions VALUES (?, ?, ?, ?, ?, ?, ?, ?, CAST(? AS BLOB), ?, ?, ?)",
        {position, receipt.id.hex(), base::text(receipt.sender), receipt.first_action,
         receipt.actions, text_or_null(refusal), first_version, next_version_ - first_version,
         base::view(authorship.secret), text_or_null(proposer), text_or_null(approvals),
         base::write_json(*ledger::to_json(receipt).find("events"))});
}

void Writer::add_changes(std::int64_t position, const ledger::RecordDiff& changes,
                         const ledger::Authorship* authorship) {
    for (const auto& [key, text] : changes) {
        if (!api::is_in_read_model(key.collection) || hidden_.contains(key.collection)) continue;
        auto [record, before] = find_or_add_record(key);
        if (before == text) continue;
        std::optional<std::string> actions;
        if (authorship != nullptr) actions = ledger::write_actions(*authorship, key);
        if (authorship != nullptr && ledger::has_trail(key.collection, key.key))
            trails_.add(
                {.collection = record / kRecordsPerCollection,
                 .position = position,
                 .key = key.key,
                 .version = next_version_,
                 .owner_before = before ? SqlValue{ledger::find_owner(*before)} : SqlValue{}});
        const auto patch =
            before && text ? make_version_patch(database_, record, *text) : std::nullopt;
        erased_cells_.add({record, position, before, text, actions});
        index_.update(record, key.key, std::move(before), text);
        outdated_.note(record);
        database_.run("INSERT INTO stored_versions VALUES (?, ?, ?, ?, ?, ?)",
                      {next_version_++, record, position, text_or_null(actions),
                       patch ? SqlValue{patch->text} : text_or_null(text),
                       patch ? SqlValue{patch->base} : SqlValue{}});
    }
}

void Writer::add_erasures(std::int64_t position, const ledger::Authorship& authorship) {
    for (std::int64_t number = 0; const auto& action : authorship.actions)
        for (const auto& erasure : action.erasures) {
            if (hidden_.contains(erasure.record.collection)) continue;
            const auto collection = find_or_add_collection(erasure.record.collection).id;
            database_.run("INSERT INTO erasures VALUES (?, ?, ?, ?, ?, ?)",
                          {position, number, collection, erasure.record.key,
                           ledger::write_erased(erasure), ledger::write_actions(action)});
            trails_.add({.collection = collection,
                         .position = position,
                         .key = erasure.record.key,
                         .erasure = number++,
                         .owner_before = erasure.owner});
        }
}

Writer::Collection& Writer::find_or_add_collection(const std::string& name) {
    if (const auto known = collections_.find(name); known != collections_.end())
        return known->second;
    database_.run("INSERT OR IGNORE INTO collections (name) VALUES (?)", {name});
    const auto id =
        database_.find_integer("SELECT id FROM collections WHERE name = ?", {name}).value();
    const auto first = id * kRecordsPerCollection;
    const auto next = database_.find_integer(
        "SELECT id + 1 FROM records WHERE id >= ? AND id < ? ORDER BY id DESC",
        {first, first + kRecordsPerCollection});
    return collections_[name] = {id, next.value_or(first)};
}

Writer::CurrentRecord Writer::find_or_add_record(const ledger::RecordKey& key) {
    auto& collection = find_or_add_collection(key.collection);
    if (const auto id = database_.find_integer(
            "SELECT id FROM records WHERE collection = ? AND key = ?", {collection.id, key.key}))
        return {*id, current_text(*id)};
    database_.run("INSERT INTO records VALUES (?, ?, ?)",
                  {collection.next_record, collection.id, key.key});
    database_.run("INSERT INTO looks VALUES (?, ?)",
                  {text::look_alike_key(key.key), collection.next_record});
    return {collection.next_record++, std::nullopt};
}

std::optional<std::string> Writer::current_text(std::int64_t record) {
    auto row = database_.query("SELECT value FROM versions WHERE record = ? ORDER BY position DESC",
                               {record});
    return row.next() ? row.optional_text(0) : std::nullopt;
}

}  // namespace read_model
