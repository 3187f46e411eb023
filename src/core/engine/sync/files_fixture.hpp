// SPDX-License-Identifier: Apache-2.0
// For tests: chains with final blocks, and files of their blocks.
#pragma once
#include "engine/engine_fixture.hpp"

namespace engine {

inline ledger::Params segments_of(std::int64_t blocks) {
    ledger::Params params;
    params.segment_blocks_max = blocks;
    return params;
}

/// Mines blocks up to this height.  The founder votes for each checkpoint.
inline void grow_to(TestNetwork& net, std::int64_t height) {
    while (net.chain->tip()->height().value < height) {
        const auto& tip = net.chain->tip();
        std::vector<std::string> votes;
        if (tip->height().value % tip->params().checkpoint_interval == 0)
            votes.push_back(net.vote("founder", *tip));
        ASSERT_TRUE(net.mine(votes).has_value());
    }
}

inline std::string text_of_blocks(TestNetwork& net, std::int64_t first, std::int64_t last) {
    std::string text;
    for (auto height = first; height <= last; ++height)
        text += chain::block_text(net.chain->tip()->ancestor({height})->content);
    return text;
}

/// A peer offers a file, and the node downloads it.  Returns the effects of its content.
inline Effects download(EngineNetwork& nodes, std::size_t node, TestNetwork& net,
                        const wire::FileOffer& file, const std::string& text) {
    auto hello = hello_of(net);
    hello.files = {file};
    EXPECT_TRUE(has_effect<DownloadFile>(nodes.connect_peer(node, {99}, hello)));
    return nodes.read_file(node, file.name, text, file.id);
}

}  // namespace engine
