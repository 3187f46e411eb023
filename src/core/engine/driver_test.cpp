// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

template <class Kind>
std::ptrdiff_t position_of_effect(const Effects& effects) {
    const auto is_kind = [](const Effect& effect) { return std::holds_alternative<Kind>(effect); };
    return std::ranges::find_if(effects, is_kind) - effects.begin();
}

}  // namespace

TEST(Driver, a_witness_stores_a_checkpoint_and_shows_it_to_clients_before_it_votes) {
    TestNetwork net;
    EngineNetwork nodes{net};
    nodes.add_node("founder", VoteMemory{});
    Effects effects;
    while (nodes.observed.votes_signed == 0) {
        const auto block = net.mine({}).value();
        ASSERT_LT(block->height().value, 20);
        nodes.now = {block->header().iat.seconds};
        effects = nodes.handle(0, BlockMined{block->content});
    }
    EXPECT_LT(position_of_effect<StoreBlock>(effects), position_of_effect<PublishView>(effects));
    EXPECT_LT(position_of_effect<PublishView>(effects), position_of_effect<SignVote>(effects));
}

}  // namespace engine
