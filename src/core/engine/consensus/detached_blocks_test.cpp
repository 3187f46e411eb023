// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/detached_blocks.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

TEST(DetachedBlocks, returns_a_block_after_its_parent_was_added) {
    TestNetwork net;
    for (int i = 0; i < 3; ++i) ASSERT_TRUE(net.mine({}).has_value());
    const auto block = [&](std::int64_t height) {
        return net.chain->tip()->ancestor({height})->content;
    };
    DetachedBlocks detached;
    detached.add(block(5));
    detached.add(block(4));
    EXPECT_FALSE(detached.take_next().has_value());
    detached.parent_added(block(3).token.id);
    EXPECT_EQ(detached.take_next()->token.id, block(4).token.id);
    EXPECT_FALSE(detached.take_next().has_value());
    detached.parent_added(block(4).token.id);
    EXPECT_EQ(detached.take_next()->token.id, block(5).token.id);
    EXPECT_TRUE(detached.empty());
}

TEST(Engine, downloads_only_the_damaged_block_of_its_log) {
    TestNetwork net;
    for (int i = 0; i < 4; ++i) ASSERT_TRUE(net.mine({}).has_value());
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.restore_blocks(node, 3, 3);
    nodes.restore_blocks(node, 5, 6);
    EXPECT_EQ(nodes.view(node).tip->height().value, 3);
    nodes.connect_peer(node, {1}, weak_hello(net));
    nodes.connect_peer(node, {2}, weak_hello(net));
    const auto& damaged = net.chain->tip()->ancestor({4})->content.token.jws.token;
    const auto effects = nodes.receive(node, {1}, wire::Head{damaged, {}});
    EXPECT_EQ(nodes.view(node).tip->height().value, 6);
    const auto stored = std::ranges::count_if(
        effects, [](const Effect& effect) { return std::holds_alternative<StoreBlock>(effect); });
    EXPECT_EQ(stored, 1) << "the other blocks are on the disk";
    const auto heads = std::ranges::count_if(sent_messages(effects), [](const auto& message) {
        return std::holds_alternative<wire::Head>(message);
    });
    EXPECT_EQ(heads, 2) << "each peer hears only of the newest block";
}

}  // namespace engine
