// SPDX-License-Identifier: Apache-2.0
#include "node/peers/known_peers.hpp"

#include <algorithm>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "http/addresses.hpp"
#include "wire/magnet.hpp"
#include "wire/tunnels.hpp"

namespace node {

using base::Json;

namespace {

constexpr const char* kPeersFile = "peers.json";
constexpr std::size_t kAddressesMax = 32;
constexpr std::size_t kNamesMax = 8;
constexpr std::size_t kPeersBytesMax = std::size_t{256} * 1024;

bool has_name(const std::string& address) {
    return wire::is_host_port(address) && !http::parse_ip_address(address);
}

}  // namespace

std::vector<std::string> KnownPeers::load() {
    names_.clear();
    addresses_.clear();
    origins_.clear();
    sites_.clear();
    const auto list = base::parse_json(dir_.read_file(kPeersFile, kPeersBytesMax).value_or("[]"));
    if (!list || list->array() == nullptr) return {};
    for (const Json& item : *list->array()) {
        namespace loose = base::loose;
        if (const auto wallet =
                base::id_from_text<base::WalletId>(loose::text_or_empty(item, "wallet")))
            add_site(*wallet,
                     {loose::text_or_empty(item, "address"), loose::text_or_empty(item, "origin"),
                      loose::number_or(item, "absent_since", 0)});
        const auto* address = item.string();
        if (address != nullptr && wire::is_https_origin(*address) && origins_.size() < kNamesMax)
            origins_.push_back(*address);
        if (address == nullptr || !wire::is_host_port(*address)) continue;
        (has_name(*address) ? names_ : addresses_).push_back(*address);
    }
    names_.resize(std::min(names_.size(), kNamesMax));
    addresses_.resize(std::min(addresses_.size(), kAddressesMax));
    return all();
}

void KnownPeers::add(const std::string& address) {
    if (has_name(address)) return add_names({address});
    const bool is_known = std::ranges::find(addresses_, address) != addresses_.end();
    if (is_known || addresses_.size() == kAddressesMax) return;
    addresses_.insert(addresses_.begin(), address);
    write();
}

void KnownPeers::add_member(const std::string& address) {
    if (!addresses_.empty() && addresses_.back() == address) return;
    std::erase(addresses_, address);
    if (addresses_.size() == kAddressesMax) addresses_.erase(addresses_.begin());
    addresses_.push_back(address);
    write();
}

void KnownPeers::add_names(const std::vector<std::string>& addresses) {
    const auto before = all();
    const auto origins_before = origins_;
    for (const auto& address : addresses) {
        const bool is_origin = wire::is_https_origin(address);
        if (!is_origin && !has_name(address)) continue;
        auto& list = is_origin ? origins_ : names_;
        std::erase(list, address);
        if (list.size() == kNamesMax) list.erase(list.begin());
        list.push_back(address);
    }
    if (all() != before || origins_ != origins_before) write();
}

void KnownPeers::add_site(const base::WalletId& wallet, Site site) {
    if (!engine::is_site_address(site.address)) site.address.clear();
    if (!wire::is_https_origin(site.origin)) site.origin.clear();
    sites_.erase(wallet);
    if (site != Site{} && sites_.size() < engine::kSitesMax) sites_[wallet] = std::move(site);
}

void KnownPeers::update_sites(const engine::SiteTable& table, const IsRevoked& is_revoked) {
    const auto before = sites_;
    std::erase_if(sites_, [&](const auto& one) { return is_revoked(one.first); });
    for (const auto& [wallet, site] : table.sites()) {
        if (wallet == table.own()) continue;
        const auto known = sites_.find(wallet);
        auto next = known == sites_.end() ? Site{} : known->second;
        if (site.facts) next = {site.facts->address, site.facts->origin};
        next.absent_since = site.voters > 0 && !site.is_at_work() ? site.since.seconds : 0;
        add_site(wallet, std::move(next));
    }
    if (sites_ != before) write();
}

std::set<std::string> KnownPeers::list_sites_except(
    const std::set<base::WalletId>& connected) const {
    std::set<std::string> addresses;
    for (const auto& [wallet, site] : sites_)
        if (!site.address.empty() && !connected.contains(wallet)) addresses.insert(site.address);
    return addresses;
}

OriginChoice::Origins KnownPeers::list_origins() const {
    OriginChoice::Origins origins{{origins_.begin(), origins_.end()}};
    for (const auto& [wallet, site] : sites_)
        if (!site.origin.empty()) origins.announced[wallet] = site.origin;
    return origins;
}

std::map<base::WalletId, base::Time> KnownPeers::list_absences() const {
    std::map<base::WalletId, base::Time> absences;
    for (const auto& [wallet, site] : sites_)
        if (site.absent_since > 0) absences[wallet] = {site.absent_since};
    return absences;
}

bool KnownPeers::is_empty() const {
    return all().empty() && origins_.empty() && list_sites_except({}).empty() &&
           list_origins().announced.empty();
}

std::vector<std::string> KnownPeers::all() const {
    auto list = names_;
    list.insert(list.end(), addresses_.begin(), addresses_.end());
    return list;
}

void KnownPeers::write() const {
    Json::Array list;
    for (const auto& known : all()) list.emplace_back(known);
    for (const auto& origin : origins_) list.emplace_back(origin);
    for (const auto& [wallet, site] : sites_) {
        auto& item = list.emplace_back(Json::object(
            {{"address", site.address}, {"origin", site.origin}, {"wallet", base::text(wallet)}}));
        if (site.absent_since > 0) item.set("absent_since", site.absent_since);
    }
    base::write_if_space([&] { dir_.write_file(kPeersFile, base::write_json(Json{list}), 0644); });
}

}  // namespace node
