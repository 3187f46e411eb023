// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry_rights.hpp"

#include <algorithm>

#include "api/records/record_filters.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/wallet_rights.hpp"
#include "base/loose_json.hpp"

namespace inbox {

namespace {

bool proves_filter(const Entry& entry, const registers::Table& table,
                   const api::RecordQuery::Filter& filter) {
    const auto wanted = api::list_filter_values(filter);
    if (!wanted || (filter.op != api::FilterOperator::eq && filter.op != api::FilterOperator::in))
        return false;
    return std::ranges::any_of(table.stored_names(filter.member), [&](const std::string& name) {
        const auto* value = entry.sent.values.find(name);
        return value != nullptr && std::ranges::count(*wanted, api::write_filter_value(*value)) > 0;
    });
}

/// Asks the rights about a new record that has only the values of the entry.
bool may_read_columns(const api::ReadRights& rights, const registers::Table& table,
                      const Entry& entry) {
    if (table.is_for_owner ? rights.reads_own() : rights.reads_common()) return true;
    const api::CellFacts private_cell{.has_common = !table.is_for_owner,
                                      .has_own = table.is_for_owner};
    api::RecordFacts record;
    api::RuleSet passed;
    if (rights.is_partial()) {
        record.cells.assign(rights.columns().description.members.size(), private_cell);
        for (std::size_t i = 0; const auto& rule : rights.rules())
            passed[i++] =
                rule.paths.empty() && std::ranges::all_of(rule.filters, [&](const auto& filter) {
                    return proves_filter(entry, table, filter);
                });
    }
    return std::ranges::all_of(
        base::loose::members_or_none(entry.sent.values), [&](const auto& value) {
            const auto column = table.find_column(value.name);
            if (!table.has_private_part(column) &&
                std::ranges::count(entry.private_columns, value.name) == 0)
                return true;
            const auto number = passed.any() ? rights.columns().find_number(column) : std::nullopt;
            return number && rights.opens(record, passed, *number, private_cell);
        });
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
    return right && right->condition.empty() ? right->is_held_with(wallet_->roles)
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
    return access.may_add && may_read_columns(access.reading, access.table, entry);
}

}  // namespace inbox
