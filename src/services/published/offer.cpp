// SPDX-License-Identifier: Apache-2.0
#include "published/offer.hpp"

#include <optional>
#include <utility>

#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "ledger/protocol_version.hpp"
#include "os/whole_file.hpp"
#include "private_data/acceptances.hpp"
#include "store/small_file.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

/// The names of these decisions begin with it, and that of no contract does.
constexpr const char* kDecisionPrefix = "published:";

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

std::string name_decision(const ViewName& name) {
    return kDecisionPrefix + base::hex(base::sha256(name.path()));
}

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

State Offer::find_state(const engine::View& node) const {
    const auto decision = find_decision(node, name);
    if (!decision) return State::off;
    return decision->token == contract->token ? State::on : State::outdated;
}

Json Offer::describe_switch(const engine::View& node) const {
    auto item = Json::object({{"collection", name.collection},
                              {"contract", contract->name},
                              {"path", name.path()},
                              {"state", name_state(find_state(node))},
                              {"version", contract->version}});
    if (const auto decision = find_decision(node, name)) item.set("by", decision->manager);
    return item;
}

bool Offer::save_switch(const engine::View& node, const std::string& wallet, bool is_on) const {
    return node.acceptances != nullptr &&
           node.acceptances->save(name_decision(name), {contract->token, wallet, is_on, is_on});
}

std::optional<std::string> find_node_obstacle(const engine::View& node) {
    if (const auto own = api::find_node_wallet(node); !own || own->revoked)
        return "A node publishes nothing while it has no registered wallet.";
    if (!ledger::supports_protocol(node.tip->rules.version))
        return "This node does not learn of corrections and erasures until it is upgraded, because "
               "the network uses a newer protocol version.";
    return std::nullopt;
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
        suspended.set("token", kRestoredToken);
        suspended.erase("renewable");
        decisions.set(name, std::move(suspended));
    }
    if (decisions != saved) store::write_small_file(path, base::write_json(decisions));
}

}  // namespace published
