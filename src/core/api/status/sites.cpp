// SPDX-License-Identifier: Apache-2.0
#include "api/status/sites.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <ranges>
#include <tuple>
#include <utility>

#include "api/status/wallet_names.hpp"
#include "base/loose_json.hpp"
#include "base/waits.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/witnesses.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::int64_t kMissedSeconds = 120;   // a restart or an upgrade takes less
constexpr std::int64_t kSettlingSeconds = 30;  // until all notes show a change

bool lacks_votes(const engine::Site& site) {
    return site.voters > 0 && site.presence != engine::Presence::unknown && !site.is_at_work();
}

/// The node has other messages about its own votes.
bool is_missed_witness(const base::WalletId& wallet, const engine::View& view) {
    const auto& site = *view.sites->find(wallet);
    return wallet != view.sites->own() && lacks_votes(site) &&
           view.now.seconds - site.since.seconds >= kMissedSeconds;
}

const char* name_presence(engine::Presence presence) {
    switch (presence) {
        case engine::Presence::present: return "present";
        case engine::Presence::absent: return "absent";
        case engine::Presence::unknown: return "unknown";
    }
    std::unreachable();
}

const char* name_way(const base::WalletId& wallet, const engine::View& view, const NodeInfo& info) {
    const char* way = "others";
    for (const auto& peer : info.peers) {
        const auto member = view.members.find({peer.connection});
        if (member == view.members.end() || member->second.wallet != wallet) continue;
        if (!peer.is_tunnel) return "direct";
        way = "https";
    }
    return way;
}

Json describe_site(const ledger::Wallet& wallet, const engine::Site& site, const engine::View& view,
                   const NodeInfo& info) {
    const std::vector neighbours(site.neighbours.begin(), site.neighbours.end());
    auto json = Json::object({{"connections", ledger::ids_to_json(neighbours)},
                              {"miner", site.is_miner},
                              {"mines", site.is_miner && site.is_present() && site.would_mine()},
                              {"missed", is_missed_witness(wallet.id, view)},
                              {"name", wallet.name},
                              {"own", wallet.id == view.sites->own()},
                              {"presence", name_presence(site.presence)},
                              {"since", site.since.seconds},
                              {"votes", site.voters > 0 && site.is_present() && site.would_vote()},
                              {"wallet", base::text(wallet.id)},
                              {"witness", site.voters > 0 || wallet.has_role("witness")}});
    if (wallet.staff) json.set("organisation", wallet.organisation());
    if (site.is_present() && wallet.id != view.sites->own())
        json.set("way", name_way(wallet.id, view, info));
    if (site.facts || wallet.id == view.sites->own())
        json.set("release", site.facts ? site.facts->release : info.version);
    if (site.protocol_version) json.set("protocol_version", *site.protocol_version);
    return json;
}

/// The table assumes that a miner waits for a peer, because no note says otherwise.
std::optional<std::int64_t> count_reserve(const engine::View& view, const NodeInfo& info) {
    const auto& table = *view.sites;
    if (table.may_fail() || !info.alone || !table.is_complete()) return table.may_fail();
    const auto& own = *table.find(table.own().value());
    const bool suffices = own.is_miner && own.would_mine() && own.would_vote() &&
                          ledger::two_thirds(own.voters, view.tip->finality.voters.size());
    return suffices ? std::optional<std::int64_t>{0} : std::nullopt;
}

}  // namespace

Json describe_sites(const engine::View& view, const NodeInfo& info) {
    Json::Array sites;
    for (const auto& [id, site] : view.sites->sites())
        if (const auto wallet = ledger::find_wallet(view.tip->state, id))
            sites.push_back(describe_site(*wallet, site, view, info));
    std::ranges::stable_sort(sites, {}, [](const Json& site) {
        return std::tuple{base::loose::text_or_empty(site, "organisation"),
                          base::loose::text_or_empty(site, "name")};
    });
    auto json =
        Json::object({{"complete", view.sites->is_complete()}, {"sites", std::move(sites)}});
    if (const auto count = count_reserve(view, info)) json.set("may_fail", *count);
    return json;
}

bool has_just_left(const engine::View& view, const base::WalletId& wallet) {
    const auto left = view.departures.find(wallet);
    return left != view.departures.end() &&
           base::seconds_since(left->second, view.now) <= kSettlingSeconds;
}

const engine::Site* find_running_site(const engine::View& view, const base::WalletId& wallet) {
    const auto* site = view.sites->find(wallet);
    return site != nullptr && site->is_present() && !has_just_left(view, wallet) ? site : nullptr;
}

std::vector<base::WalletId> list_missed_witnesses(const engine::View& view) {
    std::vector<base::WalletId> missed;
    for (const auto& wallet : view.sites->sites() | std::views::keys)
        if (is_missed_witness(wallet, view)) missed.push_back(wallet);
    return missed;
}

std::size_t count_lacking_voters(const engine::View& view) {
    std::size_t count = 0;
    for (const auto& site : view.sites->sites() | std::views::values)
        if (lacks_votes(site)) count += site.voters;
    return count;
}

std::string warn_of_missed_witnesses(const engine::View& view) {
    std::vector<base::WalletId> absent;
    std::vector<base::WalletId> silent;
    for (const auto& wallet : list_missed_witnesses(view))
        (view.sites->find(wallet)->is_present() ? silent : absent).push_back(wallet);
    if (absent.empty() && silent.empty()) return {};
    const auto name = [&view](const char* how, const std::vector<base::WalletId>& wallets) {
        return wallets.empty()
                   ? ""
                   : fmt::format("These witnesses have been {} for more than two minutes: {}. ",
                                 how, list_wallet_names(view.tip->state, wallets));
    };
    return fmt::format("{}{}{}Ask their operators to {}.", name("absent", absent),
                       name("unable to vote", silent),
                       view.sites->may_fail() == 0 ? "The next failure can stop the network. " : "",
                       silent.empty() ? "start or connect their nodes" : "run `jotchain status`");
}

std::vector<base::WalletId> list_bottlenecks(const engine::View& view) {
    const auto& table = *view.sites;
    if (base::seconds_since(table.changed(), view.now) < kSettlingSeconds) return {};
    return {table.bottlenecks().begin(), table.bottlenecks().end()};
}

}  // namespace api
