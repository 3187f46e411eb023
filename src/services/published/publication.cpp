// SPDX-License-Identifier: Apache-2.0
#include "published/publication.hpp"

#include <utility>

#include "api/records/private_values.hpp"
#include "api/rights/acceptance.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "ledger/contracts/ownership.hpp"
#include "os/whole_file.hpp"
#include "private_data/acceptances.hpp"
#include "registers/table.hpp"
#include "store/small_file.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

/// The names of these decisions begin with it, and that of no contract does.
constexpr const char* kDecisionPrefix = "published:";

std::string name_decision(const ViewName& name) {
    return kDecisionPrefix + base::hex(base::sha256(name.path()));
}

/// Returns the decision that has switched the view on.  That of an admin ends when the node joins
/// another organisation than the admin's.
std::optional<private_data::Acceptance> find_decision(const engine::View& node,
                                                      const ViewName& name) {
    if (node.acceptances == nullptr) return std::nullopt;
    auto saved = node.acceptances->find(name_decision(name));
    if (!saved || !saved->is_accepted) return std::nullopt;
    const auto own = api::find_node_wallet(node);
    if (!own || own->revoked || (own->staff && !api::find_colleague(node, saved->manager)))
        return std::nullopt;
    return saved;
}

const char* name_state(State state) {
    switch (state) {
        case State::off: return "off";
        case State::outdated: return "outdated";
        case State::on: return "on";
    }
    std::unreachable();
}

}  // namespace

std::string ViewName::path() const {
    return "/published/" + base::percent_encode(collection) + '/' + base::percent_encode(view);
}

std::vector<Publication> Publication::list(const ledger::State& state) {
    std::vector<Publication> all;
    for (Json& record : registers::read_contract_records(state)) {
        const auto shared = std::make_shared<const Json>(std::move(record));
        for (auto& declared : registers::list_published_views(*shared))
            if (const auto owner = ledger::find_collection_owner(state, declared.collection);
                owner && owner->contract == loose::text_or_empty(*shared, "name"))
                all.push_back({shared, std::move(declared)});
    }
    return all;
}

std::optional<Publication> Publication::find(const ledger::State& state, const ViewName& name) {
    const auto record =
        std::make_shared<const Json>(registers::find_owning_contract(state, name.collection));
    for (auto& declared : registers::list_published_views(*record))
        if (declared.collection == name.collection && declared.name == name.view)
            return Publication{record, std::move(declared)};
    return std::nullopt;
}

std::string Publication::token() const { return loose::text_or_empty(*contract, "token"); }

std::int64_t Publication::version() const { return registers::read_version(*contract); }

State Publication::find_state(const engine::View& node) const {
    const auto decision = find_decision(node, name());
    if (!decision) return State::off;
    return decision->token == token() ? State::on : State::outdated;
}

std::optional<std::string> Publication::find_obstacle(const engine::View& node) const {
    const auto own = api::find_node_wallet(node);
    if (!own || own->revoked) return "A node publishes nothing while it has no registered wallet.";
    if (const auto owner = ledger::find_collection_owner(node.tip->state, view.collection);
        owner && owner->has_owned_records && !own->staff)
        return "The records of " + view.collection +
               " belong to organisations, and this node belongs to none. Each organisation can "
               "publish its records on its own node.";
    if (view.private_columns.empty() && !view.has_private_condition) return std::nullopt;
    api::Caller itself;
    itself.wallet = own->id;
    const auto refusal = api::PrivateReader{node, itself, view.collection}.refuse();
    if (!refusal) return std::nullopt;
    return loose::text_or_empty(base::parse_json(refusal->body).value(), "detail");
}

Json Publication::describe(const engine::View& node) const {
    auto item = Json::object({{"collection", view.collection},
                              {"columns", Json::Array(view.columns.begin(), view.columns.end())},
                              {"contract", loose::text_or_empty(*contract, "name")},
                              {"path", name().path()},
                              {"state", name_state(find_state(node))},
                              {"version", version()},
                              {"view", view.name}});
    if (const auto decision = find_decision(node, name())) item.set("by", decision->manager);
    if (const auto obstacle = find_obstacle(node)) item.set("obstacle", *obstacle);
    return item;
}

bool Publication::save_switch(const engine::View& node, const std::string& wallet,
                              bool is_on) const {
    return node.acceptances != nullptr &&
           node.acceptances->save(name_decision(name()), {token(), wallet, is_on});
}

bool may_be_on(const engine::View& node, const ViewName& name) {
    return find_decision(node, name).has_value();
}

void suspend_views(const std::string& home) {
    const auto path = home + private_data::kAcceptancePath;
    const auto saved =
        base::parse_json(os::read_file(path, private_data::kAcceptanceBytesMax).value_or("{}"))
            .value_or(Json{});
    auto decisions = saved;
    for (const auto& [name, item] : loose::members_or_none(saved)) {
        if (!name.starts_with(kDecisionPrefix) || item.members() == nullptr) continue;
        auto suspended = item;
        suspended.set("token", "restored");  // no version of a contract has it
        decisions.set(name, std::move(suspended));
    }
    if (decisions != saved) store::write_small_file(path, base::write_json(decisions));
}

}  // namespace published
