// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/unfinal_memory.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

/// An engine whose limit any block exceeds.
struct UnfinalMemoryTest : testing::Test {
    UnfinalMemoryTest() {
        for (const std::int64_t height : {1, 2})
            step(BlockRestored{net.chain->tip()->ancestor({height})->content});
    }
    Effects step(Event event) {
        auto effects = engine.step(std::move(event), net.next_time());
        view = find_effect<PublishView>(effects)->view;
        return effects;
    }
    void mine_up_to(std::int64_t height, bool with_votes) {
        while (net.chain->tip()->height().value < height) {
            const auto& tip = *net.chain->tip();
            std::vector<std::string> votes;
            if (with_votes && tip.height().value % 4 == 0)
                votes.push_back(net.vote("founder", tip));
            step(BlockRestored{net.mine(votes).value()->content});
        }
    }
    std::optional<Fault> submit(const std::string& token) {
        const auto effects = step(TokenSubmitted{1, token});
        const auto* refusal = std::get_if<base::Refusal>(&find_effect<Reply>(effects)->answer);
        return refusal == nullptr ? std::nullopt : std::optional{refusal->fault};
    }

    TestNetwork net;
    Engine engine{{.miner = std::nullopt, .unfinal_bytes_max = 1}, net.chain->genesis()};
    std::shared_ptr<const View> view;
};

}  // namespace

// Threat: stalled-finality-memory
TEST_F(UnfinalMemoryTest, at_the_limit_only_protocol_actions_of_admins_are_accepted) {
    mine_up_to(12, false);
    const auto in_time = net.tx("alice", 1, {chain::note("x")});
    EXPECT_EQ(submit(in_time), std::nullopt);
    mine_up_to(13, false);
    EXPECT_EQ(submit(in_time), std::nullopt) << "a repeat must not look like a failure";
    const auto too_late = net.tx("bob", 1, {chain::note("x")});
    EXPECT_EQ(submit(too_late), Fault::finality_stalled);
    EXPECT_EQ(submit(net.tx("founder", 5, {chain::note("x")})), Fault::finality_stalled);
    EXPECT_EQ(submit(net.tx("founder", 5, {net.set_roles("bob", {"witness"})})), std::nullopt);
    step(PeerUp{{1}});
    step(PeerMessage{{1}, weak_hello(net)});
    step(PeerMessage{{1}, wire::Entries{{too_late}}});
    EXPECT_EQ(view->pending_count, 2U);

    const auto bytes = view->unfinal_bytes;
    mine_up_to(21, true);
    EXPECT_LT(view->unfinal_bytes, bytes);
    EXPECT_EQ(submit(too_late), std::nullopt);
}

}  // namespace engine
