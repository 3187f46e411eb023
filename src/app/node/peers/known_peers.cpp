// SPDX-License-Identifier: Apache-2.0
#include "node/peers/known_peers.hpp"

#include <algorithm>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "http/addresses.hpp"
#include "wire/magnet.hpp"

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
    sites_.clear();
    const auto list = base::parse_json(dir_.read_file(kPeersFile, kPeersBytesMax).value_or("[]"));
    if (!list || list->array() == nullptr) return {};
    for (const Json& item : *list->array()) {
        const auto wallet =
            base::id_from_text<base::WalletId>(base::loose::text_or_empty(item, "wallet"));
        if (auto announced = base::loose::text_or_empty(item, "address");
            wallet && engine::is_site_address(announced) && sites_.size() < engine::kSitesMax)
            sites_[*wallet] = std::move(announced);
        const auto* address = item.string();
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
    const auto before = names_;
    for (const auto& address : addresses) {
        if (!has_name(address)) continue;
        std::erase(names_, address);
        if (names_.size() == kNamesMax) names_.erase(names_.begin());
        names_.push_back(address);
    }
    if (names_ != before) write();
}

void KnownPeers::update_sites(const engine::SiteTable& table, const IsRevoked& is_revoked) {
    const auto before = sites_;
    std::erase_if(sites_, [&](const auto& one) { return is_revoked(one.first); });
    for (const auto& [wallet, site] : table.sites()) {
        if (!site.facts) continue;
        sites_.erase(wallet);
        if (wallet != table.own() && !site.facts->address.empty() &&
            sites_.size() < engine::kSitesMax)
            sites_[wallet] = site.facts->address;
    }
    if (sites_ != before) write();
}

std::set<std::string> KnownPeers::list_unconnected_sites(const engine::SiteTable& table) const {
    const auto* own = table.own() ? table.find(*table.own()) : nullptr;
    std::set<std::string> addresses;
    for (const auto& [wallet, address] : sites_)
        if (own == nullptr || !own->facts.value().connections.contains(wallet))
            addresses.insert(address);
    return addresses;
}

std::vector<std::string> KnownPeers::all() const {
    auto list = names_;
    list.insert(list.end(), addresses_.begin(), addresses_.end());
    return list;
}

void KnownPeers::write() const {
    Json::Array list;
    for (const auto& known : all()) list.emplace_back(known);
    for (const auto& [wallet, address] : sites_)
        list.push_back(Json::object({{"address", address}, {"wallet", base::text(wallet)}}));
    base::write_if_space([&] { dir_.write_file(kPeersFile, base::write_json(Json{list}), 0644); });
}

}  // namespace node
