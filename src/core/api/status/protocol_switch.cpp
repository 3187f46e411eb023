// SPDX-License-Identifier: Apache-2.0
#include "api/status/protocol_switch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <vector>

#include "api/status/advice.hpp"
#include "api/status/advice/mining_advice.hpp"
#include "api/status/change_warnings.hpp"
#include "api/status/sites.hpp"
#include "api/status/wallet_names.hpp"
#include "base/time_text.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"

namespace api {

using base::Json;

namespace {

using WalletIds = std::vector<base::WalletId>;

/// Returns the last value that the actions give to a parameter.
std::optional<std::int64_t> find_new_value(const Json::Array& actions, const char* name) {
    std::optional<std::int64_t> last;
    for (const Json& action : actions)
        if (const auto* value = find_parameter(action, "changes", name)) last = *value;
    return last;
}

/// Returns the highest protocol version of each wallet, as far as it is known.  If a wallet has
/// several nodes, the oldest program counts.  What a peer says is newer than the roll call.
std::map<base::WalletId, std::int64_t> find_program_versions(const engine::View& view,
                                                             const NodeInfo& info) {
    std::map<base::WalletId, std::int64_t> versions;
    if (const auto own = find_own_wallet(view, info))
        versions[own->id] = ledger::highest_protocol_version();
    for (const auto& peer : info.peers) {
        const auto member = view.members.find({peer.connection});
        if (member == view.members.end()) continue;
        auto& version =
            versions.emplace(member->second.wallet, peer.protocol_version).first->second;
        version = std::min(version, peer.protocol_version);
    }
    for (const auto& [wallet, site] : view.sites->sites())
        if (site.protocol_version) versions.try_emplace(wallet, *site.protocol_version);
    return versions;
}

/// `text` has {} for the names of the wallets.
Json warn_of_wallets(const char* code, fmt::format_string<std::string> text, const WalletIds& ids,
                     const ledger::State& state) {
    std::string names;
    Json::Array wallets;
    for (const auto& id : ids) {
        names += (names.empty() ? "" : ", ") + name_of_wallet(state, id);
        wallets.emplace_back(base::text(id));
    }
    auto warning = make_warning(code, fmt::format(text, std::move(names)));
    warning.set("wallets", std::move(wallets));
    return warning;
}

Json::Array warn_of_programs(std::int64_t version, const engine::View& view, const NodeInfo& info) {
    const auto& state = view.tip->state;
    const auto versions = find_program_versions(view, info);
    const auto is_ready = [&](const base::WalletId& id) {
        const auto found = versions.find(id);
        return found != versions.end() && found->second >= version;
    };
    const auto miners = ledger::wallets_with_role(state, "miner");
    const auto witnesses = ledger::wallets_with_role(state, "witness");
    std::set<base::WalletId> all{miners.begin(), miners.end()};
    all.insert(witnesses.begin(), witnesses.end());
    for (const auto& id : view.sites->sites() | std::views::keys) all.insert(id);
    for (const auto& id : versions | std::views::keys) all.insert(id);
    WalletIds older;
    WalletIds unseen;
    for (const auto& id : all)
        if (!is_ready(id)) (versions.contains(id) ? older : unseen).push_back(id);

    Json::Array warnings;
    if (!older.empty())
        warnings.push_back(warn_of_wallets(
            "older_programs",
            "These nodes still run an older program: {}. Upgrade them, or they stop.", older,
            state));
    if (!unseen.empty())
        warnings.push_back(
            warn_of_wallets("unseen_programs",
                            "This node does not reach these nodes, so it cannot see which "
                            "program they run: {}. Ask their operators.",
                            unseen, state));
    const auto ready = static_cast<std::size_t>(std::ranges::count_if(witnesses, is_ready));
    if (std::ranges::none_of(miners, is_ready) || !ledger::two_thirds(ready, witnesses.size()))
        warnings.push_back(make_warning(
            "too_few_programs",
            "Without them, nothing becomes final after the switch: that needs a miner and two "
            "thirds of the witnesses."));
    return warnings;
}

}  // namespace

Json::Array warn_of_switch(const Json::Array& actions, const engine::View& view,
                           const NodeInfo& info) {
    const auto& tip = *view.tip;
    const auto plan = ledger::read_plan(tip.state);
    const auto& planned = plan ? plan->rules : tip.rules;
    const auto version = find_new_value(actions, "protocol_version");
    if (version && !ledger::supports_protocol(*version)) return {};  // see warn_of_parameters
    const bool is_switch = version > tip.rules.version;
    auto warnings = is_switch ? warn_of_programs(*version, view, info) : Json::Array{};
    if (version.value_or(planned.version) < 2) return warnings;

    if (is_switch && *version == 3)
        warnings.push_back(make_warning(
            "trails",
            "Each existing record becomes the first entry of a trail, so the first block of "
            "version 3 takes longer. Statements show only the changes from then on."));
    const bool begins_follow_ups = is_switch && tip.rules.version < 2;
    const auto spacing = find_new_value(actions, "miner_spacing");
    if ((begins_follow_ups || spacing) && spacing.value_or(planned.params.miner_spacing) > 1)
        warnings.push_back(make_warning(
            "miner_spacing",
            "With three or more miners, a miner_spacing above 1 excludes follow-up blocks, so "
            "finality is as slow as in version 1. For fast finality, set miner_spacing=1."));
    if (const auto interval = planned.params.checkpoint_interval; begins_follow_ups && interval > 1)
        warnings.push_back(make_warning(
            "checkpoint_interval",
            fmt::format("checkpoint_interval stays {}, because it cannot change. So a write needs "
                        "more blocks than in a new network, which uses 1.",
                        interval)));
    return warnings;
}

std::string older_programs_advice(const engine::View& view, const NodeInfo& info) {
    const auto& tip = *view.tip;
    const auto plan = ledger::read_plan(tip.state);
    const auto version = plan ? plan->rules.version : tip.rules.version;
    if (version < 2 || !ledger::supports_protocol(version)) return {};
    WalletIds older;
    for (const auto& [id, highest] : find_program_versions(view, info))
        if (highest < version &&
            (is_connected_member(view, id) || find_running_site(view, id) != nullptr))
            if (const auto wallet = ledger::find_wallet(tip.state, id);
                wallet && (wallet->has_role("miner") || wallet->has_role("witness")))
                older.push_back(id);
    if (older.empty()) return {};
    const auto start = plan && version > tip.rules.version
                           ? ' ' + describe_start(plan->from, plan->not_before)
                           : "";
    return fmt::format("The network uses protocol version {}{}, under which an older program can "
                       "neither mine nor vote. These miners and witnesses still run an older "
                       "program: {}. Upgrade their nodes.",
                       version, start, list_wallet_names(tip.state, older));
}

std::string describe_start(base::Height from, std::optional<base::Time> not_before) {
    if (!not_before) return fmt::format("from block {} on", from.value);
    return fmt::format("from {} on, but not before block {}", base::utc_text(*not_before),
                       from.value);
}

}  // namespace api
