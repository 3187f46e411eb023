// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <gtest/gtest.h>

#include "api/respond.hpp"
#include "base/torrent.hpp"
#include "chain/test_network.hpp"
#include "engine/engine.hpp"

namespace api {

/// A chain with one note, as the HTTP API of a node shows it.
struct TestNode {
    chain::TestNetwork net;
    engine::Engine engine{{}, net.chain->genesis()};
    std::shared_ptr<const engine::View> view;
    NodeInfo info;

    TestNode() {
        EXPECT_TRUE(net.mine({net.tx("bob", 1, {chain::note("Zoë")})}).has_value());
        for (std::int64_t h = 1; h <= 3; ++h) restore(*net.chain->tip()->ancestor({h}));
        info.torrent_files = std::make_shared<api::TorrentTexts>(api::TorrentTexts{
            {"a.torrent", std::make_shared<std::string>(base::torrent_v2("a", "content").text)}});
    }
    void restore(const chain::ValidBlock& block) {
        const auto effects = engine.step(engine::BlockRestored{block.content}, net.now);
        view = std::get<engine::PublishView>(effects.back()).view;
    }
    /// Mines blocks with the founder's votes until the block at this height is final.  Shows them
    /// without the engine.
    void make_final(std::int64_t height) {
        while (net.chain->tip()->finality.final.value < height) {
            const auto& tip = *net.chain->tip();
            const bool is_checkpoint = tip.height().value % 4 == 0;
            const auto votes =
                is_checkpoint ? std::vector{net.vote("founder", tip)} : std::vector<std::string>{};
            ASSERT_TRUE(net.mine(votes).has_value());
        }
        auto next = *view;
        next.tip = net.chain->tip();
        view = std::make_shared<const engine::View>(std::move(next));
    }
    [[nodiscard]] Outcome send(const Request& request) const {
        return respond(request, *view, info);
    }
    [[nodiscard]] Response get(const std::string& path, const std::string& query = "") const {
        return request("GET", path, query);
    }
    [[nodiscard]] Response request(const std::string& method, const std::string& path,
                                   const std::string& query = "") const {
        const auto outcome = send({method, path, query, "", "127.0.0.1", "127.0.0.1:1", true});
        EXPECT_TRUE(std::holds_alternative<Response>(outcome)) << path;
        return std::get<Response>(outcome);
    }
};

}  // namespace api
