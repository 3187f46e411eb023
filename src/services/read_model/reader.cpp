// SPDX-License-Identifier: Apache-2.0
#include "read_model/reader.hpp"

#include <algorithm>
#include <memory>
#include <ranges>
#include <utility>

#include "ledger/trails/entry.hpp"
#include "read_model/change_log.hpp"
#include "read_model/conversions.hpp"
#include "read_model/erased_cells.hpp"
#include "read_model/histories.hpp"
#include "read_model/linked/derived_cells.hpp"
#include "read_model/linked/link_conditions.hpp"
#include "read_model/linked/title_search.hpp"
#include "read_model/pages.hpp"
#include "read_model/row_rules.hpp"
#include "read_model/schema.hpp"
#include "read_model/search/choice_search.hpp"
#include "read_model/similar_keys.hpp"
#include "read_model/terms.hpp"
#include "read_model/totals.hpp"
#include "read_model/trails.hpp"
#include "registers/catalog.hpp"

namespace read_model {

namespace {

/// The only check for a text that cannot be compared with the chain.
bool is_json_or_deleted(const std::optional<std::string>& text) {
    return !text || base::parse_json(*text).has_value();
}

const ledger::Receipt* find_receipt(const chain::ExecutedBlock& block, std::int64_t position) {
    const auto index = static_cast<std::size_t>(position % kPositionsPerBlock);
    return index < block.receipts.size() ? &block.receipts[index] : nullptr;
}

/// Names all members at once, so that the index reads each record only one more time.
void name_needed_members(const api::RecordQuery& query, PrivateTermsMissing& missing) {
    missing.members.insert(query.sort);
    for (const auto& filter : query.filters)
        missing.members.insert(filter.column.substr(0, filter.column.find('.')));
    if (!query.search.empty()) missing.members.clear();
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

base::Height Reader::first_height() {
    return {*database_.find_integer("SELECT min(height) FROM blocks")};
}

std::int64_t Reader::find_collection(const std::string& name) {
    if (const auto known = collections_.find(name); known != collections_.end())
        return known->second;
    return collections_[name] =
               database_.find_integer("SELECT id FROM collections WHERE name = ?", {name})
                   .value_or(0);
}

Collection Reader::open_collection(const api::RecordQuery& query) {
    const auto id = find_collection(query.collection);
    const bool has_terms = (query.reads_private || query.reads_own || query.partial_rights) &&
                           private_index_ != nullptr;
    const auto* terms = has_terms ? private_index_->find(id) : nullptr;
    Collection collection{database_,     id, terms, query.reads_private, query.reads_own,
                          query.may_read};
    if (const auto* rights = query.partial_rights)
        collection.rules = std::make_shared<RowRules>(
            collection, *rights,
            PathSelector{*rights, database_, height_, std::bind_front(&Reader::open_wholly, this)});
    return collection;
}

Collection Reader::open_wholly(const std::string& name) {
    return open_collection({.collection = name,
                            .reads_private = true,
                            .reads_own = true,
                            .may_read = [](const ledger::ValueId&) { return true; }});
}

std::set<std::string> Reader::list_linked_keys(const std::string& collection,
                                               const api::ReadRights& rights,
                                               const api::ReadRule& rule) {
    const auto table = open_wholly(collection);
    const PathSelector paths{rights, database_, height_,
                             std::bind_front(&Reader::open_wholly, this)};
    std::set<std::string> keys;
    for (const auto record : paths.select(table, rule).value_or(RecordIds{}))
        keys.insert(table.read_key(record));
    return keys;
}

template <class Result>
Result Reader::read_linked(const api::RecordQuery& query,
                           const std::function<Result(const Collection&)>& read) {
    auto collection = open_collection(query);
    LinkedTables tables{*this, query, std::bind_front(&Reader::open_collection, this)};
    if (query.searches_titles) {
        collection.searches.emplace_back(
            std::bind_front(find_by_titles, std::ref(tables), query.collection));
        collection.list_unsearched_links =
            std::bind_front(list_with_unsearched_titles, std::ref(tables), query.collection);
    }
    if (!query.search.empty()) {
        const ChoiceSearch choices{*registers::find_table(block_.state, query.collection)};
        collection.searches.emplace_back(
            std::bind_front(&ChoiceSearch::find, choices, std::cref(collection)));
    }
    std::optional<DerivedCells> derived;
    if (query.today && !collection.description->derived.empty()) {
        collection.description =
            std::make_shared<const registers::Table>(collection.description->with_derived());
        collection.derived = &derived.emplace(
            tables, query,
            registers::find_owning_register(block_.state, query.collection)->formulas,
            collection.description->list_names(registers::Origin::derived));
    }
    std::optional<LinkConditions> links;
    if (!query.links.empty()) collection.links = &links.emplace(tables, query);
    try {
        return read(collection);
    } catch (PrivateTermsMissing& missing) {
        if (missing.collection == collection.id) name_needed_members(query, missing);
        throw;
    } catch (const TooManyCells&) {
        return std::unexpected{api::QueryRefusal{
            "This request needs more than " + std::to_string(CellBudget::kCellsMax) +
            " cells for derived columns or titles. Add a filter on a stored column, or search for "
            "longer words."}};
    }
}

const chain::ExecutedBlock* Reader::read_block(base::Height height) {
    if (height.value < 0 || height > height_) throw DamagedFile{"a row belongs to no block"};
    return height < api::first_with_receipts(block_) ? nullptr : blocks_.read(height);
}

bool Reader::may_be_text_after(base::Height height, const ledger::RecordKey& key,
                               const std::optional<std::string>& text) {
    const auto* block = read_block(height);
    if (block == nullptr || (height.value > 0 && height == first_height()))
        return is_json_or_deleted(text);
    if (const auto& changes = block->body->protocol_changes; changes.contains(key))
        return changes.at(key) == text;
    for (const auto& receipt : block->receipts | std::views::reverse) {
        if (!receipt.changes.contains(key)) continue;
        // The block has changed such a record back, and only an earlier block has its text.
        if (contract::is_protocol_collection(key.collection)) return is_json_or_deleted(text);
        return receipt.changes.at(key) == text;
    }
    return false;
}

bool Reader::may_be_in_chain(const ledger::RecordKey& key, const api::RecordVersion& version) {
    if (version.transaction.empty()) return may_be_text_after(version.height, key, version.text);
    const auto* block = read_block(version.height);
    if (block == nullptr) return is_json_or_deleted(version.text);
    const auto* receipt = find_receipt(*block, version.position);
    return receipt && receipt->changes.contains(key) && receipt->changes.at(key) == version.text &&
           base::text(receipt->sender) == version.wallet &&
           ledger::write_actions(receipt->authorship, key) == version.actions;
}

void Reader::check_rows(const std::string& collection, const api::RecordPage& page,
                        base::Height at) {
    const auto state = block_.state_at(at);
    // Most old records have not changed since, so the newest state saves reading their blocks.
    std::vector<const api::RecordPage::Row*> others;
    for (const auto& row : page.rows)
        if ((state ? *state : block_.state).get({collection, row.key}) != row.text)
            others.push_back(&row);
    std::ranges::sort(others, {}, &api::RecordPage::Row::height);
    for (const auto* row : others)
        if (state || !may_be_text_after(row->height, {collection, row->key}, row->text))
            throw DamagedFile{"a record differs from the chain"};
}

std::optional<chain::EntryPosition> Reader::find_entry(const base::EntryId& id) {
    auto row = database_.query("SELECT position FROM entries WHERE id_start = ?", {id_start(id)});
    while (row.next()) {
        const auto position = row.integer(0);
        const base::Height height{position / kPositionsPerBlock};
        if (position < 0 || height > height_) throw DamagedFile{"an entry belongs to no block"};
        const auto block = api::read_executed_block(block_, height);
        const auto* receipt = find_receipt(block, position);
        if (receipt == nullptr || id_start(receipt->id) != id_start(id))
            throw DamagedFile{"an entry differs from the chain"};
        if (receipt->id == id)
            return chain::EntryPosition{height, static_cast<int>(position % kPositionsPerBlock)};
    }
    return std::nullopt;
}

std::vector<api::CollectionInfo> Reader::list_collections() {
    std::vector<api::CollectionInfo> collections;
    auto row = database_.query("SELECT name, count, id FROM collections ORDER BY name");
    while (row.next()) {
        collections.push_back({row.text(0), row.integer(1)});
        for (const auto& [name, member] : read_members(database_, row.integer(2)))
            if (!is_key(name) && !is_items(name))
                collections.back().members.push_back(
                    {name, member.is_private && !member.is_public});
    }
    return collections;
}

std::expected<api::RecordPage, api::QueryRefusal> Reader::list_records(
    const api::RecordQuery& query) {
    const auto at = query.at.value_or(height_);
    if (at < first_height()) throw chain::BeforeSnapshot{at};
    if (at > height_)
        return std::unexpected{
            api::QueryRefusal{"There is no block " + std::to_string(query.at->value) +
                              " yet. The newest one is " + std::to_string(height_.value) + '.'}};
    return read_linked<std::expected<api::RecordPage, api::QueryRefusal>>(
        query, [&](const Collection& collection) { return read_checked_page(collection, query); });
}

std::expected<api::RecordPage, api::QueryRefusal> Reader::read_checked_page(
    const Collection& collection, const api::RecordQuery& query) {
    const auto at = query.at.value_or(height_);
    const auto conversions =
        query.at ? read_conversions(collection, query.collection, block_.state, at) : std::nullopt;
    auto page = read_page(collection, query, conversions ? &*conversions : nullptr);
    if (!page) return page;
    check_rows(query.collection, *page, at);
    if (has_erased_cells(database_, collection.id))
        for (auto& row : page->rows)
            row.erased = read_model::read_erased_names(database_,
                                                       collection.find_record(row.key).value(), at);
    if (conversions)
        for (auto& row : page->rows) {
            row.text = base::write_json(
                collection.description->converted_form(parse_members(row.text), *conversions));
            row.erased = add_converted_names(std::move(row.erased), *conversions);
        }
    if (collection.derived != nullptr)
        for (auto& row : page->rows) row.derived = collection.derived->describe(row.key);
    return page;
}

std::expected<api::RecordPage, api::QueryRefusal> Reader::list_keys(const api::RecordQuery& query) {
    return read_linked<std::expected<api::RecordPage, api::QueryRefusal>>(
        query, [&](const Collection& collection) { return read_keys(collection, query); });
}

std::function<bool(const base::Json&)> Reader::make_record_test(const api::RecordQuery& query) {
    auto described = read_description(database_, find_collection(query.collection));
    auto made = make_filters(database_, query, *described);
    return [description = std::move(described), filters = std::move(made)](const auto& record) {
        return std::ranges::all_of(filters, [&](const SortKeyFilter& filter) {
            return filter.passes(record, *description);
        });
    };
}

std::expected<api::Totals, api::QueryRefusal> Reader::compute_totals(
    const api::TotalsQuery& query) {
    const auto release = [this] {
        if (std::exchange(private_index_, nullptr) != nullptr && release_index_) release_index_();
    };
    const auto read = [&](const Collection& collection) {
        try {
            return read_totals(collection, query, release);
        } catch (PrivateTermsMissing& missing) {
            if (missing.collection != collection.id) throw;
            missing.members.insert(query.of.begin(), query.of.end());
            if (query.group) missing.members.insert(query.group->member);
            throw;
        }
    };
    return read_linked<std::expected<api::Totals, api::QueryRefusal>>(query.records, read);
}

std::vector<api::SimilarKey> Reader::find_similar_keys(const std::string& text) {
    std::vector<api::SimilarKey> keys;
    for (auto& key : list_similar_keys(database_, text)) {
        const bool exists = block_.state.get(key).has_value();
        keys.push_back({std::move(key), exists});
    }
    return keys;
}

std::vector<std::string> Reader::list_all_keys(const std::string& collection) {
    std::vector<std::string> keys;
    auto row = database_.query("SELECT key FROM records WHERE collection = ?",
                               {find_collection(collection)});
    while (row.next()) keys.push_back(row.text(0));
    return keys;
}

std::vector<api::RecordVersion> Reader::list_versions(const ledger::RecordKey& key,
                                                      std::int64_t before, std::int64_t limit) {
    std::vector<api::RecordVersion> versions;
    auto row = database_.query(
        "SELECT position, height, time, value, transaction_id, wallet, action, actions, proposer, "
        "approvals FROM history WHERE collection = ? AND key = ? AND position < ? ORDER BY "
        "position DESC LIMIT ?",
        {key.collection, key.key, before, limit});
    while (row.next()) {
        versions.push_back({row.integer(0),
                            {row.integer(1)},
                            {row.integer(2)},
                            row.optional_text(3),
                            row.text(4),
                            row.text(5),
                            row.text(6),
                            row.text(7),
                            row.text(8),
                            row.text(9)});
        if (!may_be_in_chain(key, versions.back()))
            throw DamagedFile{"a version of a record differs from the chain"};
    }
    return versions;
}

api::RecordEntries Reader::list_entries(const ledger::RecordKey& key, base::Height last,
                                        bool with_erasures) {
    auto found = read_record_writes(database_, key, last);
    if (with_erasures) add_record_erasures(database_, key, last, found);
    return found;
}

registers::ErasedNames Reader::read_erased_names(const ledger::RecordKey& key,
                                                 std::int64_t position) {
    if (!has_erased_cells(database_, find_collection(key.collection))) return {};
    return read_model::read_erased_names(database_, key, position);
}

private_data::OpenedRecord Reader::find_opened(const ledger::RecordKey& key,
                                               const chain::ValidBlock& tip) {
    const auto* records =
        private_index_ != nullptr ? private_index_->find(find_collection(key.collection)) : nullptr;
    if (records == nullptr || !records->outdated.empty()) return {};
    const auto text = tip.state.get(key);
    if (tip.id() != block_.id() || tip.height() != height_) {
        const auto state = tip.contains(block_) ? block_.state_at(height_) : std::nullopt;
        if (!state || state->get(key) != text) return {};
    }
    return text ? records->values.find(key.key, *text) : private_data::OpenedRecord{};
}

api::RecordPage Reader::list_mentions(const api::MentionQuery& query) {
    return read_mentions(database_, find_collection(query.collection), query);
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
    for (auto offset = query.offset; std::ssize(transactions) < query.limit && row.next();)
        if (offset-- <= 0) transactions.push_back(read_transaction(row.integer(0)));
    return transactions;
}

base::Height Reader::find_height(base::Time time) {
    // No block is older than its parent.
    const auto heights = std::views::iota(first_height().value, height_.next().value);
    const auto later = std::ranges::partition_point(heights, [&](std::int64_t height) {
        return database_.find_integer("SELECT time FROM blocks WHERE height = ?", {height}) <=
               time.seconds;
    });
    return {later == heights.end() ? height_.value : *later - 1};
}

api::ChangeLogPage Reader::list_logged_changes(const api::ChangeLogQuery& query) {
    return read_change_log(database_, *this, query);
}

std::int64_t Reader::count_trail(const std::string& name, base::Height height) {
    return count_trail_entries(database_, find_collection(name), height);
}

std::string Reader::read_trail(const api::TrailQuery& query) {
    return read_trail_lines(database_, block_, find_collection(query.name), query);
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
