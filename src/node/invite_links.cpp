// SPDX-License-Identifier: Apache-2.0
#include "node/invite_links.hpp"

#include "api/node_info.hpp"
#include "node/http_api.hpp"

namespace node {

void InviteLinks::make(const base::TorrentId& genesis, const std::string& name,
                       const Options& options, int port) {
    magnet = {genesis, name, options.announce, options.trackers};
    if (!magnet.peers.empty()) return;
    for (const auto& address : addresses_of(options.listen))
        magnet.peers.push_back(address + ':' + std::to_string(port));
}

void InviteLinks::set_final(const engine::View* view) {
    if (view == nullptr || view->final == nullptr || view->final->height().value == 0) return;
    magnet.final = wire::FinalBlock{view->final->height(), view->final->id()};
}

std::string InviteLinks::link_with_note() const {
    if (!wire::works_only_locally(magnet)) return link();
    return link() + '\n' + api::kLocalLinkNote;
}

std::string InviteLinks::v1_link(const std::vector<std::string>& api_urls) const {
    auto with_trackers = magnet;
    for (const auto& url : api_urls) with_trackers.trackers.push_back(url + "/announce");
    return wire::write_v1_magnet(genesis_v1, with_trackers);
}

}  // namespace node
