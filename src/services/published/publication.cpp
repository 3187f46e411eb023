// SPDX-License-Identifier: Apache-2.0
#include "published/publication.hpp"

#include <algorithm>

#include "api/records/private_values.hpp"
#include "api/rights/acceptance.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "registers/catalog.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

/// Says why the node cannot read the private values of the view, or those behind its references.
std::optional<std::string> find_closed_table(const registers::PublishedView& view,
                                             const api::Caller& itself, const engine::View& node) {
    if (view.reads_private())
        if (const auto refusal = api::PrivateReader{node, itself, view.collection}.refuse())
            return loose::text_or_empty(base::parse_json(refusal->body).value(), "detail");
    for (const auto& linked : view.linked)
        if (auto obstacle = find_closed_table(linked, itself, node)) return obstacle;
    return std::nullopt;
}

}  // namespace

std::optional<Publication> Publication::find(const ledger::State& state, const ViewName& wanted) {
    const auto owner = registers::find_owning_register(state, wanted.collection);
    for (const auto& declared : owner->published_views)
        if (declared.collection == wanted.collection && declared.name == wanted.view)
            return Publication{{owner, wanted}, declared};
    return std::nullopt;
}

const registers::Column& Publication::find_column(const registers::TableColumn& step) const {
    const auto& table = contract->table(step.collection);
    const auto derived = std::ranges::find(table.derived, step.name, &registers::Column::name);
    const bool is_stored = table.find(step.name) != nullptr || derived == table.derived.end();
    return is_stored ? table.column(step.name) : *derived;
}

std::optional<std::string> Publication::find_obstacle(const engine::View& node) const {
    if (auto obstacle = find_node_obstacle(node)) return obstacle;
    const auto own = api::find_node_wallet(node).value();
    if (const auto owner = ledger::find_collection_owner(node.tip->state, view.collection);
        owner && owner->has_owned_records && !own.staff)
        return "The records of " + view.collection +
               " belong to organisations, and this node belongs to none. Each organisation can "
               "publish its records on its own node.";
    api::Caller itself;
    itself.wallet = own.id;
    return find_closed_table(view, itself, node);
}

Json Publication::describe(const engine::View& node) const {
    auto item = describe_switch(node);
    item.set("columns", Json::Array(view.columns.begin(), view.columns.end()));
    item.set("view", view.name);
    if (const auto obstacle = find_obstacle(node)) item.set("obstacle", *obstacle);
    return item;
}

}  // namespace published
