// SPDX-License-Identifier: Apache-2.0
#include "sign_on/own_records.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "ledger/functions.hpp"
#include "registers/catalog.hpp"
#include "registers/schema.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the members that an `update` must repeat.  It keeps private values and files by itself.
Json repeat_public_members(const Json& record, const Json& record_schema) {
    auto repeated = Json::object();
    for (const auto& [name, schema] : registers::list_member_schemas(record_schema)) {
        const bool is_kept = registers::has_private_part(schema) ||
                             contract::read_file_limits(schema) ||
                             contract::read_file_limits(loose::member_or_null(schema, "items"));
        if (const Json* value = record.find(name); value != nullptr && !is_kept)
            repeated.set(name, *value);
    }
    return repeated;
}

}  // namespace

OwnRecords::OwnRecords(const ledger::State& state, const std::string& collection)
    : state_{state}, collection_{collection} {
    const auto owner = registers::find_owning_register(state, collection);
    table_ = registers::share_table(owner, collection);
    if (const auto* update = owner->find_action(collection, registers::Verb::update))
        update_ = update->name;
    const auto& account = table_->column(table_->lineage.current_name("account"));
    if (table_->key.size() == 1 && account.type.is(registers::kWalletType) && account.is_unique &&
        account.presence != registers::Presence::always_stored)
        column_ = account.name;
}

std::optional<std::string> OwnRecords::find_mistake(bool is_filled_by_node) const {
    if (column_.empty() || update_.empty())
        return fmt::format("Single sign-on gives nobody a record, because there is no table {} "
                           "with one key column, `account?: wallet unique` and a right to update. "
                           "Correct sign_on_record or the contract.",
                           collection_);
    const auto lets_node = [&](const registers::ColumnRight& right) {
        return right.covers(column_) && right.is_held_with({kLinkingRole}) && !right.needs_reason &&
               !right.needs_own_key;
    };
    if (!is_filled_by_node || std::ranges::any_of(table_->rights.updates, lets_node))
        return std::nullopt;
    return fmt::format("Single sign-on needs a right to give people their records. Add `update {0} "
                       "by {1} if !exists({0});` to the table {2}.",
                       column_, kLinkingRole, collection_);
}

bool OwnRecords::has_reader_among(const std::vector<std::string>& roles) const {
    const registers::Condition own{.column = column_, .variable = registers::Variable::caller};
    return std::ranges::any_of(table_->rights.reads, [&](const registers::ColumnRight& right) {
        return right.is_held_with(roles) && std::ranges::contains(right.where, own);
    });
}

std::optional<RecordLink> OwnRecords::find_link(const std::string& key,
                                                const base::WalletId& wallet) const {
    if (column_.empty() || !contract::is_record_key(key)) return std::nullopt;
    const auto stored =
        table_->lineage.current_form(registers::read_record(state_, {collection_, key}));
    const auto present = loose::text_or_empty(stored, column_);
    if (stored.is_null() || present == base::text(wallet)) return std::nullopt;
    const auto update = ledger::find_function(state_, update_, cache_);
    if (update == nullptr) return std::nullopt;

    using registers::kRecordArgument;
    using registers::kRevisionArgument;
    const Json& params = update->params.document();
    auto record =
        repeat_public_members(stored, registers::find_member_schema(params, kRecordArgument));
    record.set(column_, base::text(wallet));
    auto action =
        Json::object({{"action", update_},
                      {kRecordArgument, std::move(record)},
                      {kRevisionArgument, loose::number_or(stored, kRevisionArgument, 0)}});
    if (!registers::find_member_schema(params, contract::kReadersArgument).is_null())
        action.set(contract::kReadersArgument, Json::Array{});
    return RecordLink{collection_, key, !present.empty(), std::move(action)};
}

}  // namespace sign_on
