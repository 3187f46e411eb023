// SPDX-License-Identifier: Apache-2.0
#include "api/status/second_copy_status.hpp"

#include <algorithm>

#include "api/status/advice.hpp"

namespace api {

namespace {

bool is_second_copy_connected(const engine::View& view, const NodeInfo& info) {
    const auto own = find_own_wallet(view, info);
    return own && std::ranges::any_of(view.members, [&](const auto& peer_and_member) {
               return peer_and_member.second.wallet == own->id;
           });
}

}  // namespace

std::string second_copy_advice(const engine::View& view, const NodeInfo& info) {
    if (!view.pauses.has(engine::Pause::second_copy)) return {};
    const auto address = info.second_copy.empty() ? "" : " (" + info.second_copy + ')';
    return "This node does not mine or vote, because it has met another node with the same wallet" +
           address + ". That node is " +
           (is_second_copy_connected(view, info) ? "still connected" : "not connected now") +
           ". Stop one of the two permanently, and run `jotchain resume` on the other. If you have "
           "not started a second node, somebody has stolen the key: replace it with `jotchain "
           "wallet set-key`.";
}

base::Json second_copy_document(const engine::View& view, const NodeInfo& info) {
    return base::Json::object(
        {{"address", info.second_copy}, {"connected", is_second_copy_connected(view, info)}});
}

}  // namespace api
