// SPDX-License-Identifier: Apache-2.0
#include "api/admission/look_index.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include "api/records/old_blocks.hpp"

namespace api {

namespace {

/// Beyond this, reading the tables again is probably faster than reading the blocks.
constexpr std::int64_t kFollowedBlocksMax = 256;

std::size_t hash_look(const std::string& look) { return std::hash<std::string>{}(look); }

}  // namespace

std::vector<registers::Identifier> list_stored_identifiers(
    const registers::Table& table, const registers::IdentifierColumns& columns,
    const std::string& key, std::string_view text) {
    if (!columns.needs_record()) return columns.list(key, {});
    return columns.list(key, table.lineage.current_form(base::parse_json(text).value()));
}

void LookIndex::update(const engine::View& view, const Tables& tables) {
    const std::scoped_lock lock{update_mutex_};
    follow(view);
    for (const auto& [collection, table] : tables)
        if (const auto known = tables_.find(collection);
            known == tables_.end() || (known->second != table && table->is_declared))
            read_table(view.tip->state, collection, table);
}

void LookIndex::follow(const engine::View& view) {
    const auto& tip = *view.tip;
    const auto is_in_chain = [&tip](base::Height height) {
        return height <= tip.height() && height >= tip.first_height();
    };
    const bool continues = is_in_chain(last_.height) && tip.id_at(last_.height) == last_.id;
    auto height = continues ? last_.height : std::min(final_, view.final->height());
    if (tip.height().value - height.value > kFollowedBlocksMax ||
        height.next() < first_with_receipts(tip)) {
        tables_.clear();
        const std::scoped_lock lock{keys_mutex_};
        keys_.clear();
    }
    while (!tables_.empty() && height < tip.height()) {
        height = height.next();
        if (const auto* block = tip.ancestor(height))
            add_block(block->receipts);
        else
            add_block(tip.block_at(height).receipts);
    }
    last_ = {.height = tip.height(), .id = tip.id()};
    final_ = view.final->height();
}

void LookIndex::add_block(const std::vector<ledger::Receipt>& receipts) {
    for (const auto& [collection, table] : tables_) {
        const registers::IdentifierColumns columns{*table};
        for (const auto& receipt : receipts)
            for (const auto& [record, text] : receipt.changes)
                if (text && record.collection == collection)
                    for (const auto& one :
                         list_stored_identifiers(*table, columns, record.key, *text))
                        add(record, one.look);
    }
}

void LookIndex::read_table(const ledger::State& state, const std::string& collection,
                           const registers::SharedTable& table) {
    const registers::IdentifierColumns columns{*table};
    Keys keys;
    state.for_each_from({collection, ""}, [&](auto name, auto key, auto text) {
        if (name != collection) return false;
        for (const auto& one : list_stored_identifiers(*table, columns, std::string{key}, text))
            keys.emplace(hash_look(one.look), key);
        return true;
    });
    tables_[collection] = table;
    const std::scoped_lock lock{keys_mutex_};
    keys_[collection].swap(keys);
}

void LookIndex::add(const ledger::RecordKey& record, const std::string& look) {
    const std::scoped_lock lock{keys_mutex_};
    const auto keys = keys_.find(record.collection);
    if (keys == keys_.end()) return;
    const auto [first, end] = keys->second.equal_range(hash_look(look));
    if (std::none_of(first, end, [&](const auto& one) { return one.second == record.key; }))
        keys->second.emplace(hash_look(look), record.key);
}

std::vector<std::string> LookIndex::find(const std::string& collection,
                                         const std::string& look) const {
    // The loop reads each of these records, and a client can make many with one look.
    constexpr std::ptrdiff_t kHintsMax = 16;
    const std::scoped_lock lock{keys_mutex_};
    const auto keys = keys_.find(collection);
    if (keys == keys_.end()) return {};
    const auto [first, end] = keys->second.equal_range(hash_look(look));
    return std::ranges::subrange{first, end} | std::views::take(kHintsMax) | std::views::values |
           std::ranges::to<std::vector>();
}

}  // namespace api
