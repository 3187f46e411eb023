// SPDX-License-Identifier: Apache-2.0
#include "node/known_peers.hpp"

#include <algorithm>

#include "base/json.hpp"
#include "wire/magnet.hpp"

namespace node {

using base::Json;

namespace {

constexpr const char* kPeersFile = "peers.json";
constexpr std::size_t kAddressesMax = 32;
constexpr std::size_t kPeersBytesMax = 64 * 1024;

}  // namespace

const std::vector<std::string>& KnownPeers::load() {
    addresses_.clear();
    const auto list = base::parse_json(dir_.read_file(kPeersFile, kPeersBytesMax).value_or("[]"));
    if (!list || list->array() == nullptr) return addresses_;
    for (const Json& address : *list->array())
        if (address.string() != nullptr && wire::is_host_port(*address.string()) &&
            addresses_.size() < kAddressesMax)
            addresses_.push_back(*address.string());
    return addresses_;
}

void KnownPeers::add(const std::string& address) {
    const bool is_known = std::ranges::find(addresses_, address) != addresses_.end();
    if (is_known || addresses_.size() == kAddressesMax) return;
    addresses_.insert(addresses_.begin(), address);
    write();
}

void KnownPeers::add_useful(const std::string& address) {
    if (!addresses_.empty() && addresses_.back() == address) return;
    std::erase(addresses_, address);
    if (addresses_.size() == kAddressesMax) addresses_.erase(addresses_.begin());
    addresses_.push_back(address);
    write();
}

void KnownPeers::write() const {
    Json::Array list;
    for (const auto& known : addresses_) list.emplace_back(known);
    dir_.write_file(kPeersFile, base::write_json(Json{std::move(list)}), 0644);
}

}  // namespace node
