// SPDX-License-Identifier: Apache-2.0
#include "engine/sites/site_table.hpp"

#include <algorithm>
#include <bitset>
#include <iterator>
#include <ranges>
#include <utility>
#include <vector>

#include "ledger/witnesses.hpp"

namespace engine {

namespace {

/// The present sites, by their positions.  The search tries each pair of them.
class SiteGraph {
  public:
    using Set = std::bitset<kSitesMax>;

    SiteGraph(const std::map<base::WalletId, Site>& sites, std::size_t voters) : voters_{voters} {
        for (const auto& [wallet, site] : sites) {
            miners_ += site.is_miner ? 1 : 0;
            if (!site.is_present()) continue;
            all_.set(wallets_.size());
            wallets_.push_back(wallet);
            sites_.push_back(&site);
        }
        for (const auto* site : sites_) {
            auto& neighbours = neighbours_.emplace_back();
            for (const auto& wallet : site->neighbours)
                neighbours.set(static_cast<std::size_t>(std::ranges::lower_bound(wallets_, wallet) -
                                                        wallets_.begin()));
        }
    }

    [[nodiscard]] const std::vector<base::WalletId>& wallets() const { return wallets_; }
    [[nodiscard]] Set all() const { return all_; }

    /// Returns true if these sites would suffice if they were connected.  A miner waits for a peer,
    /// unless it is the only one.
    [[nodiscard]] bool suffice(const Set& part) const {
        std::size_t votes = 0;
        bool has_miner = false;
        for (std::size_t index = 0; index < sites_.size(); ++index) {
            if (!part[index]) continue;
            const auto& site = *sites_[index];
            votes += site.would_vote() ? site.voters : 0;
            has_miner = has_miner || (site.is_miner && site.would_mine());
        }
        return has_miner && (miners_ == 1 || part.count() > 1) &&
               ledger::two_thirds(votes, voters_);
    }

    /// Returns true if a connected part of these sites suffices.
    [[nodiscard]] bool work(Set left) const {
        for (std::size_t first = 0; first < sites_.size(); ++first) {
            if (!left[first]) continue;
            const auto part = find_part(first, left);
            if (suffice(part)) return true;
            left &= ~part;
        }
        return false;
    }

  private:
    [[nodiscard]] Set find_part(std::size_t first, const Set& within) const {
        Set part;
        Set visited;
        for (part.set(first); part != visited;)
            for (std::size_t index = 0; index < sites_.size(); ++index)
                if (part[index] && !visited[index]) {
                    visited.set(index);
                    part |= neighbours_[index] & within;
                }
        return part;
    }

    std::size_t voters_;
    std::size_t miners_ = 0;
    Set all_;
    std::vector<base::WalletId> wallets_;  // sorted
    std::vector<const Site*> sites_;
    std::vector<Set> neighbours_;
};

}  // namespace

SiteTable::SiteTable(const SiteReports& reports, const SiteTable& before, base::Time now)
    : own_{reports.own}, sites_{reports.sites}, voters_{reports.voters}, changed_{now} {
    follow_connections(reports);
    is_complete_ = own_ && std::ranges::none_of(sites_ | std::views::values, [](const Site& site) {
                       return site.is_present() && !site.facts;
                   });
    for (auto& [wallet, site] : sites_) {
        if (!site.is_present() && !is_complete_) site.presence = Presence::unknown;
        const auto* earlier = before.find(wallet);
        const bool is_same = earlier != nullptr && earlier->is_at_work() == site.is_at_work();
        const auto absence = reports.absences.find(wallet);
        const bool stays_absent = absence != reports.absences.end() && !site.is_at_work();
        site.since = std::min(now, stays_absent ? absence->second : is_same ? earlier->since : now);
        if (site.facts && !site.protocol_version)
            site.protocol_version = site.facts->protocol_version;
        if (!site.protocol_version && earlier != nullptr)
            site.protocol_version = earlier->protocol_version;
    }
    if (is_complete_) count_failures();
}

std::shared_ptr<const SiteTable> SiteTable::make_empty() {
    static const auto empty = std::make_shared<const SiteTable>();
    return empty;
}

const Site* SiteTable::find(const base::WalletId& wallet) const {
    const auto found = sites_.find(wallet);
    return found == sites_.end() ? nullptr : &found->second;
}

/// The note of a node that is off stays as it was.  So a connection counts only if a present site
/// lists it, and the other end lists it too or sends no notes.
void SiteTable::follow_connections(const SiteReports& reports) {
    std::vector<base::WalletId> unvisited;
    const auto reach = [&](const std::optional<base::WalletId>& from, const base::WalletId& wallet,
                           std::int64_t version) {
        if (from == wallet || (!sites_.contains(wallet) && sites_.size() >= kSitesMax)) return;
        auto& site = sites_[wallet];
        if (from != own_ && site.facts && !site.facts->connections.contains(from.value())) return;
        if (from) {
            site.neighbours.insert(*from);
            sites_.at(*from).neighbours.insert(wallet);
        }
        if (std::exchange(site.presence, Presence::present) == Presence::present) return;
        if (from == own_ || !site.facts) site.protocol_version = version;
        if (site.facts) unvisited.push_back(wallet);
    };
    if (own_) sites_.at(*own_).presence = Presence::present;
    for (const auto& [wallet, version] : reports.connections) reach(own_, wallet, version);
    while (!unvisited.empty()) {
        const auto from = unvisited.back();
        unvisited.pop_back();
        for (const auto& [wallet, version] : sites_.at(from).facts.value().connections)
            if (wallet != own_) reach(from, wallet, version);
    }
}

void SiteTable::count_failures() {
    const SiteGraph graph{sites_, voters_};
    if (!graph.work(graph.all())) return;
    may_fail_ = kFailuresCountedMax;
    const auto count = graph.wallets().size();
    for (std::size_t first = 0; first < count; ++first) {
        const auto left = graph.all().reset(first);
        if (!graph.work(left)) {
            may_fail_ = 0;
            if (graph.suffice(left)) bottlenecks_.insert(graph.wallets()[first]);
        }
        for (auto second = first + 1; second < count && may_fail_ > 1; ++second)
            if (!graph.work(SiteGraph::Set{left}.reset(second))) may_fail_ = 1;
    }
}

bool SiteTable::do_others_finalise() const {
    std::size_t votes = 0;
    for (const auto& [wallet, site] : sites_)
        if (wallet != own_ && site.is_present() && site.would_vote()) votes += site.voters;
    return ledger::two_thirds(votes, voters_);
}

}  // namespace engine
