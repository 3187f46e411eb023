// SPDX-License-Identifier: Apache-2.0
// The API and the read model on a chain whose final blocks are in a store.
#include "api/records/old_blocks.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <future>

#include "api/events/event_cursor.hpp"
#include "api/functions/functions.hpp"
#include "api/respond.hpp"
#include "api/status/attention.hpp"
#include "chain_store/chain_store_fixture.hpp"
#include "disk/memory_disk.hpp"
#include "private_data/values.hpp"
#include "read_model/read_model.hpp"

namespace read_model {

using base::Json;
using chain_store::StoringNode;

namespace {

/// The API for one chain, without HTTP.
class ChainApi {
  public:
    ChainApi(const chain::Chain& chain, const std::string& path)
        : view_{view_of(chain)}, model_{path, view_, [](const std::string&) {}} {}

    std::string get_text(const std::string& path, const std::string& query = "") {
        const api::Request request{"GET", path, query, "", "127.0.0.1", "127.0.0.1:1", true};
        return api::answer_if_readable([&] { return respond(request); }).body;
    }
    Json get(const std::string& path, const std::string& query = "") {
        return *base::parse_json(get_text(path, query));
    }
    Json code_of(const std::string& path, const std::string& query = "") {
        const auto answer = get(path, query);
        return answer.find("code") ? *answer.find("code") : Json{};
    }
    std::string read_events(const std::string& query) {
        api::EventIndex index;
        index.update(view_, 0);
        api::EventCursor cursor{api::parse_event_request(query).value(), *view_, 0};
        std::string events;
        while (const auto text = cursor.read(index)) events += *text;
        return events;
    }
    std::string read_attention() {
        ledger::ValidationCache cache;
        api::KeyReplacements replacements;
        api::ContractReviews contracts;
        return api::answer_attention("", *view_, view_->tip->header().iat, {}, cache, refusals_,
                                     replacements, contracts)
            .body;
    }

  private:
    static std::shared_ptr<const engine::View> view_of(const chain::Chain& chain) {
        auto view = std::make_shared<engine::View>();
        view->genesis = chain.genesis();
        view->tip = chain.tip();
        view->final = chain.final();
        view->blocks = chain.blocks();
        return view;
    }
    api::Response respond(const api::Request& request) {
        const auto outcome = api::respond(request, *view_, {});
        if (const auto* response = std::get_if<api::Response>(&outcome)) return *response;
        for (int attempt = 0;; ++attempt) {
            const auto promise = std::make_shared<std::promise<api::Response>>();
            auto future = promise->get_future();
            model_.ask(request, std::get<api::Query>(outcome),
                       [promise](api::Response done) { promise->set_value(std::move(done)); });
            if (auto done = future.get(); done.status != 503 || attempt == 20) return done;
        }
    }

    std::shared_ptr<const engine::View> view_;
    ReadModel model_;
    api::RefusalSearch refusals_;
};

struct OldBlocks : testing::Test {
    explicit OldBlocks(std::int64_t version = 1) : example{34, version} {
        std::filesystem::create_directories(folder);
        StoringNode{disk, example}.catch_up();
    }
    ~OldBlocks() override { std::filesystem::remove_all(folder); }

    /// Creates the store in the folder "snapshot", and returns the height of its block.
    std::int64_t create_snapshot() {
        const auto offered = StoringNode{disk, example}.store.bases().back();
        const auto& block = example.at(offered.height.value);
        chain::BlockSummary summary = block;
        summary.segments = {};
        summary.segments.is_known = false;
        const auto body = std::make_shared<chain::BlockBody>(chain::BlockBody{block.content});
        chain_store::SnapshotStart start{offered.path, {summary, body}, {}};
        for (int below = 4; below > 0; --below)
            start.earlier.push_back(example.at(offered.height.value - below));
        chain_store::ChainStore::create_from_snapshot(disk, "snapshot", start);
        return offered.height.value;
    }
    std::string entry_at(std::int64_t height) const {
        return example.at(height).receipts.back().id.hex();
    }

    std::string folder = testing::TempDir() + "old_blocks_" + std::to_string(getpid());
    chain_store::ExampleChain example;
    disk::MemoryDisk disk;
    std::string all_events = "collection=notes&wallet=" + base::text(example.key("alice").id()) +
                             "&last_event_id=" + example.at(1).id().hex() + ".0.0.0";
};

TEST_F(OldBlocks, give_the_same_answers_as_blocks_in_memory) {
    const StoringNode node{disk, example};
    // As on a long chain, memory has no old entries.
    const_cast<chain::ValidBlock&>(*node.chain.tip()).entries =
        chain::RecentEntries{base::Height{30}};
    ChainApi saved{node.chain, folder + "/saved.db"};
    ChainApi memory{*example.chain, folder + "/memory.db"};
    const auto compare = [&](const std::string& path, const std::string& query = "") {
        const auto answer = saved.get(path, query);
        EXPECT_EQ(answer.find("code"), nullptr) << path;
        EXPECT_EQ(base::write_json(answer), base::write_json(memory.get(path, query))) << path;
    };
    for (const std::int64_t height : {3, 5, 8, 20}) {
        compare("/v1/blocks/" + example.at(height).id().hex());
        compare("/v1/transactions/" + entry_at(height));
        compare("/v1/proofs/" + entry_at(height));
        for (const char* path : {"/v1/records/notes", "/v1/records/wallets", "/v1/succession"})
            compare(path, "at=" + std::to_string(height));
    }
    for (const char* path : {"/v1/blocks", "/v1/history/notes/k", "/v1/transactions"})
        compare(path);
    EXPECT_NE(saved.get("/v1/transactions/" + entry_at(8)).find("failure"), nullptr);
    EXPECT_EQ(saved.read_events(all_events), memory.read_events(all_events));
    for (int i = 0; i < 2; ++i) EXPECT_EQ(saved.read_attention(), memory.read_attention());
    EXPECT_EQ(saved.code_of("/v1/proofs/notes/k", "at=5"), Json{"state_not_kept"});
}

TEST_F(OldBlocks, are_missing_after_a_snapshot_until_the_history_is_there) {
    const auto first = create_snapshot();
    StoringNode newcomer{disk, example, {}, "snapshot"};
    const auto& tip = newcomer.chain.tip();
    for (const bool catches_up : {false, true}) {
        if (catches_up) newcomer.catch_up();
        ChainApi early{newcomer.chain, folder + "/a.db"};
        const auto history = early.get("/v1/history/notes/k");
        ASSERT_NE(history.find("begins_at"), nullptr) << base::write_json(history);
        EXPECT_EQ(*history.find("begins_at"), Json{first});
        EXPECT_NE(history.find("versions")->array()->back().find("from_snapshot"), nullptr);
        for (const char* path : {"/v1/blocks", "/v1/blocks/0", "/v1/records/wallets"})
            EXPECT_EQ(early.code_of(path), Json{}) << path;
        for (const char* path : {"/v1/blocks/5", "/v1/records/notes", "/v1/proofs/notes/k"})
            EXPECT_EQ(early.code_of(path, "at=1"), Json{"before_snapshot"}) << path;
        for (const auto height : {first - 1, first})
            EXPECT_EQ(early.code_of("/v1/transactions/" + entry_at(height)), Json{"not_indexed"});
        EXPECT_TRUE(early.read_events(all_events).starts_with("event: reset"));
        EXPECT_TRUE(early.read_attention().contains(R"("truncated":true)"));
        EXPECT_EQ(api::function_document(*tip, "note", 0).value().find("token"), nullptr);
    }
    EXPECT_FALSE(private_data::must_delete({}, {}, *tip, *tip, example.now));
    // The state of the snapshot is gone by now.
    EXPECT_EQ(ChainApi(newcomer.chain, folder + "/b.db").code_of("/v1/records/notes"), Json{});
    ChainApi complete{*example.chain, folder + "/a.db"};
    EXPECT_EQ(complete.code_of("/v1/records/notes", "at=5"), Json{});
}

struct OldTrails : OldBlocks {
    OldTrails() : OldBlocks{3} {}
};

TEST_F(OldTrails, are_the_same_from_the_disk_and_missing_after_a_snapshot) {
    const auto first = create_snapshot();
    {
        const StoringNode newcomer{disk, example, {}, "snapshot"};
        ChainApi early{newcomer.chain, folder + "/a.db"};
        EXPECT_EQ(early.code_of("/v1/trails/notes"), Json{"before_snapshot"});
        EXPECT_EQ(early.code_of("/v1/records/notes", "at=2023-11-14T22:13:22Z"),
                  Json{"before_snapshot"});
        EXPECT_EQ(*early.get("/v1/change-log").find("begins_at"), Json{first});
    }
    const StoringNode node{disk, example};
    ChainApi saved{node.chain, folder + "/a.db"};
    ChainApi memory{*example.chain, folder + "/memory.db"};
    for (const char* path : {"/v1/trails/notes", "/v1/trails/wallets", "/v1/change-log"}) {
        EXPECT_TRUE(saved.get_text(path).contains(R"("actions":[{)")) << path;
        EXPECT_EQ(saved.get_text(path), memory.get_text(path)) << path;
    }
}

// Threat: old-block-queries
TEST_F(OldBlocks, are_read_only_up_to_the_limit_of_a_request) {
    const StoringNode node{disk, example};
    api::LimitedBlocks blocks{*node.chain.tip(), 1};
    EXPECT_NE(blocks.read({5}), nullptr);
    EXPECT_EQ(blocks.read({6}), nullptr);
    EXPECT_NE(blocks.read({node.height()}), nullptr);
}

TEST_F(OldBlocks, cause_an_error_without_a_path_if_they_are_damaged) {
    ChainApi{*example.chain, folder + "/a.db"}.get("/v1/collections");
    const StoringNode node{disk, example};
    ChainApi damaged{node.chain, folder + "/a.db"};
    ASSERT_EQ(damaged.code_of("/v1/collections"), Json{});
    for (const auto& path : disk.files())
        if (path.contains("segments/")) disk.damage(path, 10);
    for (const char* path : {"/v1/blocks", "/v1/history/notes/k"}) {
        const auto text = base::write_json(damaged.get(path));
        EXPECT_TRUE(text.contains("is damaged") && !text.contains("segments")) << text;
    }
}

}  // namespace

}  // namespace read_model
