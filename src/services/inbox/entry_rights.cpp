// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry_rights.hpp"

#include <algorithm>

#include "api/rights/acceptance.hpp"
#include "api/rights/wallet_rights.hpp"
#include "base/loose_json.hpp"

namespace inbox {

namespace {

bool is_unconditional(const registers::ColumnRight& right) {
    return right.where.empty() && right.condition.empty();
}

bool may_read_column(const api::ReadRights& rights, const std::string& column, bool is_for_owner) {
    if (is_for_owner ? rights.reads_own() : rights.reads_common()) return true;
    const auto number = rights.is_partial() ? rights.columns().find_number(column) : std::nullopt;
    if (!number) return false;
    api::RuleSet passed;
    for (std::size_t i = 0; i < rights.rules().size(); ++i)
        passed[i] = is_unconditional(rights.rules()[i].right);
    return rights.opens({}, passed, *number,
                        {.has_common = !is_for_owner, .has_own = is_for_owner});
}

}  // namespace

EntryRights::EntryRights(const engine::View& node, const api::Caller& caller, api::Queries& queries)
    : node_{node},
      caller_{caller},
      queries_{queries},
      wallet_{api::find_caller_wallet(node, caller)} {}

bool EntryRights::may_add(const std::string& collection, const registers::Table& table) const {
    if (!wallet_ || wallet_->revoked) return false;
    if (table.is_owned && !api::find_colleague(node_, base::text(wallet_->id))) return false;
    const auto right = api::find_create_right(node_, collection);
    return right && is_unconditional(*right) ? right->is_held_with(wallet_->roles)
                                             : api::oversees_node(node_, *wallet_);
}

const EntryRights::Access& EntryRights::find_access(const Entry& entry) {
    const auto& name = entry.sent.collection;
    if (!by_collection_.contains(name)) {
        const auto table = registers::describe_collection(node_.tip->state, name);
        by_collection_.emplace(
            name, Access{table, {node_, caller_, name, &queries_}, may_add(name, table)});
    }
    return by_collection_.at(name);
}

bool EntryRights::may_see(const Entry& entry) {
    const auto& access = find_access(entry);
    const auto is_readable = [&](const base::JsonMember& value) {
        const auto column = access.table.find_column(value.name);
        return may_read_column(access.reading, column, access.table.is_for_owner) ||
               (!access.table.has_private_part(column) &&
                std::ranges::count(entry.private_columns, value.name) == 0);
    };
    return access.may_add &&
           std::ranges::all_of(base::loose::members_or_none(entry.sent.values), is_readable);
}

}  // namespace inbox
