// SPDX-License-Identifier: Apache-2.0
#include "sim/leader_attackers.hpp"

#include <string>
#include <vector>

#include "sim/attackers.hpp"
#include "testnet/testnet.hpp"

namespace sim {

EquivocatingLeader::EquivocatingLeader(SimNetwork& network, Node& node) {
    node.on_nonce = [this, &network, &node](const chain::Draft& draft) {
        const auto one = testnet::make_block(draft, node.signer());
        const auto interval = node.view().tip->params().checkpoint_interval;
        if (!draft.is_follow_up || draft.header.height.value % interval != 0) {
            node.add_mined_block(one);
            return;
        }
        ++pairs_;
        const auto other = vary_draft(draft, draft.entries, node, cache_, 2);
        node.announce_to(one, [](const std::string& name) { return std::stoi(name) % 2 == 0; });
        node.announce_to(other, [](const std::string& name) { return std::stoi(name) % 2 == 1; });
        // The node would announce only one of them, and to all peers.
        network.schedule(200 * kMilliseconds, [&node, one, other] {
            node.add_mined_block(one);
            node.add_mined_block(other);
        });
    };
}

CensoringLeader::CensoringLeader(Node& node) : node_{node} {
    node.on_nonce = [this](chain::Draft draft) {
        std::erase_if(draft.entries,
                      [](const auto& entry) { return !ledger::is_vote_token(entry); });
        node_.add_mined_block(vary_draft(draft, draft.entries, node_, cache_));
    };
}

void CensoringLeader::race(SimNetwork& network) {
    network.schedule(kSeconds / chain::kBlocksPerSecondMax, [this, &network] { race(network); });
    const auto tip = node_.view().tip;
    const auto& params = tip->params();
    // Near the end of its window it waits for votes, so that finality moves the window.
    const auto lead_max = chain::follow_up_window(params) - 3 * params.checkpoint_interval - 2;
    if (node_.view().pending_count == 0 || tip->miner() != node_.signer().key().id() ||
        !chain::allows_follow_up(*tip) ||
        tip->height().value - tip->finality.final.value > lead_max)
        return;
    auto draft = node_.draft_full_block();
    chain::make_follow_up(draft);
    node_.finish_draft(draft);
}

}  // namespace sim
