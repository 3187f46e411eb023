// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry_rights.hpp"

#include <algorithm>
#include <utility>

#include "api/records/record_filters.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/wallet_rights.hpp"
#include "base/loose_json.hpp"
#include "registers/catalog.hpp"

namespace inbox {

namespace {

bool proves_filter(const EntryPart& part, const registers::Table& table,
                   const registers::Condition& filter) {
    const auto wanted = api::list_filter_values(filter);
    if (!wanted || (filter.op != registers::Operator::eq && filter.op != registers::Operator::in))
        return false;
    return std::ranges::any_of(
        table.lineage.stored_names(filter.column), [&](const std::string& name) {
            const auto* value = part.values.find(name);
            return value != nullptr &&
                   std::ranges::contains(*wanted, registers::write_compared_value(*value));
        });
}

/// Asks the rights about a new record that has only the values of the entry.
bool may_read_columns(const api::ReadRights& rights, const registers::Table& table,
                      const EntryPart& part) {
    const auto describe_cell = [](bool is_for_owner) {
        return api::CellFacts{.has_common = !is_for_owner, .has_own = is_for_owner};
    };
    api::RecordFacts record;
    api::RuleSet passed;
    if (rights.is_partial()) {
        record.cells.assign(rights.columns().description.columns.size(),
                            describe_cell(part.is_for_owner));
        for (std::size_t i = 0; const auto& rule : rights.rules())
            passed[i++] =
                !rule.has_links() && std::ranges::all_of(rule.filters, [&](const auto& filter) {
                    return proves_filter(part, table, filter);
                });
    }
    return std::ranges::all_of(base::loose::members_or_none(part.values), [&](const auto& value) {
        const auto column = table.lineage.find_column(value.name);
        const bool was_private = std::ranges::contains(part.private_columns, value.name);
        if (!was_private && !table.column(column).has_private_part()) return true;
        const auto cell = describe_cell(was_private ? part.is_for_owner : table.is_for_owner());
        if (cell.has_own ? rights.reads_own() : rights.reads_common()) return true;
        const auto number = passed.any() ? rights.columns().find_number(column) : std::nullopt;
        return number && rights.opens(record, passed, *number, cell);
    });
}

}  // namespace

EntryRights::EntryRights(const engine::View& node, const api::Caller& caller, api::Queries& queries)
    : node_{node},
      caller_{caller},
      queries_{queries},
      wallet_{api::find_caller_wallet(node, caller)},
      is_colleague_{wallet_ && api::find_colleague(node, base::text(wallet_->id))},
      oversees_node_{wallet_ && api::oversees_node(node, *wallet_)} {}

const EntryRights::Access& EntryRights::find_access(const std::string& name) {
    if (!by_collection_.contains(name)) {
        auto create = api::find_create_right(node_, name);
        if (create && !create->condition.empty()) create.reset();
        by_collection_.emplace(name, Access{registers::find_table(node_.tip->state, name),
                                            {node_, caller_, name, &queries_},
                                            std::move(create)});
    }
    return by_collection_.at(name);
}

Sight EntryRights::find_sight(const Entry& entry) {
    if (!wallet_ || wallet_->revoked) return Sight::nothing;
    const auto parts = list_parts(entry);
    const auto& create = find_access(entry.sent.collection).create;
    const bool was_owned = !entry.organisation.empty();
    const auto is_owned = [this](const EntryPart& part) { return table_of(part).is_owned; };
    if (((was_owned || std::ranges::any_of(parts, is_owned)) && !is_colleague_) ||
        (was_owned && wallet_->organisation() != entry.organisation) ||
        !(create ? create->is_held_with(wallet_->roles) : oversees_node_))
        return Sight::nothing;
    const auto is_readable = [this](const EntryPart& part) {
        const auto& access = find_access(part.collection);
        return may_read_columns(access.reading, *access.table, part);
    };
    if (std::ranges::all_of(parts, is_readable)) return Sight::values;
    return create ? Sight::nothing : Sight::number;
}

}  // namespace inbox
