// SPDX-License-Identifier: Apache-2.0
// Engines whose old blocks are not in memory, and engines that pause.
#include <gtest/gtest.h>

#include "engine/peers/answers.hpp"
#include "engine/sync/files_fixture.hpp"

namespace engine {

namespace {

constexpr wire::PeerId kOtherNode{99};

/// The archive of a node that has started from a snapshot.  It has no block before `snapshot`, and
/// the summaries of the last eight.
class SnapshotArchive final : public chain::Archive {
  public:
    explicit SnapshotArchive(const chain::ValidBlock& snapshot) : snapshot_{snapshot} {}
    base::Height first_height() const override { return snapshot_.height(); }
    std::optional<base::Height> find(const base::BlockId&) const override { return {}; }
    base::BlockId id(base::Height height) const override { return summary(height).id(); }
    chain::BlockSummary summary(base::Height height) const override {
        if (height.value + 8 < first_height().value) throw chain::BeforeSnapshot{height};
        return snapshot_.summary_at(height);
    }
    std::string text(base::Height height) const override { throw chain::BeforeSnapshot{height}; }
    chain::ExecutedBlock block(base::Height height) const override {
        throw chain::BeforeSnapshot{height};
    }
    std::optional<ledger::State> state(base::Height) const override { return {}; }

  private:
    const chain::ValidBlock& snapshot_;
};

/// The chain has a transaction in block 3 and ends with block 21.  Block 16 is final.
class DiskEvents : public testing::Test {
  protected:
    DiskEvents() {
        EXPECT_TRUE(net.mine({old_tx}).has_value());
        grow_to(net, 21);
    }
    const chain::ValidBlock& block(std::int64_t height) {
        return *net.chain->tip()->ancestor({height});
    }
    std::size_t add_saved_node() {
        const auto node = nodes.add_node();
        nodes.restore_blocks(node, 3);
        nodes.node(node).save();
        return node;
    }
    std::size_t add_snapshot_node() {
        auto snapshot = std::make_shared<chain::ValidBlock>(block(16), nullptr, block(16).state);
        snapshot->archive = std::make_shared<SnapshotArchive>(block(16));
        snapshot->segments.is_known = false;
        snapshot->entries = chain::RecentEntries{{17}};
        nodes.saved = snapshot;
        const auto node = nodes.add_node();
        nodes.saved = nullptr;
        return node;
    }
    /// Returns the `hello` of a peer that every node asks for headers.
    wire::Hello better_hello() {
        auto hello = hello_of(net);
        hello.work += 1;
        hello.head = {base::sha256("a better block")};
        return hello;
    }
    template <class Answer>
    Answer ask(std::size_t node, wire::Message question) {
        return std::get<Answer>(
            sent_messages(nodes.receive(node, kOtherNode, std::move(question))).at(0));
    }
    bool has_tip(std::size_t node) { return nodes.view(node).tip->id() == net.chain->tip()->id(); }
    void TearDown() override { EXPECT_TRUE(nodes.observed.disconnect_reasons.empty()); }

    TestNetwork net{segments_of(5)};
    std::string old_tx = net.tx("bob", 1, {chain::note("old")});
    EngineNetwork nodes{net};
};

Fault fault_of_reply(const Effects& effects) {
    return std::get<base::Refusal>(find_effect<Reply>(effects)->answer).fault;
}

}  // namespace

TEST_F(DiskEvents, saving_frees_the_old_blocks_and_disturbs_neither_pool_nor_miner) {
    nodes.alone = true;
    const auto node = nodes.add_node("alice");
    nodes.restore_blocks(node, 3);
    const auto token = net.tx("bob", 2, {chain::note("pending")});
    ASSERT_TRUE(has_effect<StartMining>(nodes.handle(node, TokenSubmitted{1, token})));
    const std::weak_ptr old_final = nodes.view(node).final;
    const auto effects = nodes.node(node).save();
    EXPECT_TRUE(old_final.expired());
    EXPECT_FALSE(has_effect<RequestDraft>(effects) || has_effect<StopMining>(effects));
    EXPECT_EQ(nodes.view(node).pending.find(base::sha256(token))->arrival, 0U);
    nodes.handle(node, TokenSubmitted{2, net.tx("bob", 3, {chain::note("next")})});
    nodes.mine_block(node);
    EXPECT_EQ(nodes.view(node).tip->content.entries.size(), 2U);
}

// Threat: old-block-requests
TEST_F(DiskEvents, answers_from_the_archive_and_charges_the_peer_even_for_an_empty_answer) {
    const auto node = add_saved_node();
    nodes.connect_peer(node, kOtherNode, weak_hello(net));
    const wire::GetHeaders headers{{{base::sha256("unknown")}, block(6).id(), net.network()}};
    EXPECT_EQ(ask<wire::Headers>(node, headers), answer(headers, *net.chain));
    EXPECT_EQ(nodes.node(node).last_work().archive_reads, 2 + 9);
    for (const std::int64_t from : {0, 1, 2}) {
        const wire::GetBlocks blocks{{block(3).id(), block(15).id(), block(17).id()}, from};
        EXPECT_EQ(ask<wire::Blocks>(node, blocks), answer(blocks, *net.chain));
        EXPECT_GT(nodes.node(node).last_work().archive_bytes, std::ssize(old_tx));
        EXPECT_GT(nodes.node(node).last_work().price(), Work{}.price());
    }
}

// Threat: damaged-state
TEST_F(DiskEvents, checks_the_state_again_before_it_accepts_its_own_block) {
    nodes.alone = true;
    const auto index = nodes.add_node("alice");
    nodes.restore_blocks(index, 3);
    auto& node = nodes.node(index);
    node.save();
    node.handle(TokenSubmitted{1, net.tx("bob", 2, {chain::note("pending")})});
    ASSERT_TRUE(node.draft.has_value());
    const std::string sums = "state/log-0.sums";
    const auto size = disk::read_file(node.disk, sums, 1 << 20).value().size();
    for (std::size_t offset = 0; offset < size; ++offset) node.disk.damage(sums, offset);
    EXPECT_THROW(node.mine_block(), ledger::DamagedFile);
}

// Threat: damaged-state
TEST_F(DiskEvents, checks_the_state_again_before_it_makes_a_draft) {
    const auto index = add_saved_node();
    auto& node = nodes.node(index);
    const auto tip = node.view().tip;
    const std::string sums = "state/log-0.sums";
    const auto size = disk::read_file(node.disk, sums, 1 << 20).value().size();
    const auto tx = net.tx("bob", 2, {chain::note("pending")});
    net.block_on(tip, {tx});
    for (std::size_t offset = 0; offset < size; ++offset) node.disk.damage(sums, offset);
    EXPECT_THROW(net.block_on(tip, {tx}), ledger::DamagedFile);
}

TEST_F(DiskEvents, uses_a_draft_whose_parent_was_replaced_by_a_copy) {
    nodes.alone = true;
    const auto index = nodes.add_node("alice");
    nodes.restore_blocks(index, 3);
    auto& node = nodes.node(index);
    node.handle(TokenSubmitted{1, net.tx("bob", 2, {chain::note("drafted")})});
    node.save();
    ASSERT_TRUE(node.draft.has_value());
    node.mine_block();
    const auto& state = node.view().tip->state;
    EXPECT_EQ(state.get({"notes", "k"}), R"("drafted")");
    EXPECT_TRUE(state.check_files_again());  // it reads the saved files
}

TEST_F(DiskEvents, leaves_out_a_damaged_block_and_goes_on) {
    const auto node = add_saved_node();
    nodes.node(node).disk.damage("segments/" + chain::segment_name(1), 10);
    nodes.connect_peer(node, kOtherNode, weak_hello(net));
    EXPECT_TRUE(ask<wire::Blocks>(node, wire::GetBlocks{{block(5).id()}}).lines.empty());
    EXPECT_FALSE(ask<wire::Blocks>(node, wire::GetBlocks{{block(10).id()}}).lines.empty());
    EXPECT_FALSE(has_effect<ShareFile>(nodes.handle(node, ExportRequested{1, {0}, {21}})));
    nodes.handle(node, ExportRequested{2, {10}, {12}});
    EXPECT_EQ(nodes.file(node, "blocks.txt"), text_of_blocks(net, 10, 12));
}

// Threat: old-block-requests
TEST_F(DiskEvents, ignores_old_blocks_and_transactions_that_a_peer_or_the_disk_repeats) {
    for (const auto node : {add_saved_node(), add_snapshot_node()}) {
        nodes.connect_peer(node, kOtherNode, better_hello());
        nodes.receive(node, kOtherNode, answer(wire::GetHeaders{{net.network()}}, *net.chain));
        for (std::int64_t height = 0; height <= 16; ++height)
            EXPECT_TRUE(
                sent_messages(nodes.receive(node, kOtherNode, announcement_of(block(height))))
                    .empty());
        nodes.receive(node, kOtherNode, wire::Get{{{base::sha256(old_tx)}}});
        nodes.receive(node, kOtherNode, wire::Entries{{old_tx, net.vote("founder", block(4))}});
        nodes.handle(node, TransactionRestored{old_tx});
        nodes.restore_blocks(node, 1);
        EXPECT_FALSE(
            has_effect<LogLine>(nodes.read_file(node, "blocks.txt", text_of_blocks(net, 0, 21))));
        EXPECT_TRUE(has_tip(node));
        EXPECT_FALSE(nodes.view(node).last_refusal.has_value());
        EXPECT_EQ(nodes.view(node).pending_count + nodes.view(node).lost->size(), 0U);
    }
}

TEST_F(DiskEvents, restores_a_lost_transaction_with_the_height_of_its_reverted_block) {
    const auto node = add_snapshot_node();
    nodes.handle(
        node, TransactionRestored{net.tx("bob", 1, {chain::note("lost")}), true, base::Height{3}});
    EXPECT_EQ(nodes.view(node).lost->at(0)->height, base::Height{3});
}

TEST_F(DiskEvents, does_not_blame_a_peer_whose_branch_leaves_an_archived_block) {
    const auto node = add_saved_node();
    const auto other = net.block_on(block(7).parent, {}, "alice", 2);
    nodes.connect_peer(node, kOtherNode, better_hello());
    nodes.receive(node, kOtherNode, wire::Headers{{other.token.jws.token}});
    EXPECT_EQ(nodes.view(node).last_refusal.value().why.fault, Fault::below_final);
}

TEST_F(DiskEvents, checks_a_download_that_repeats_archived_blocks_while_it_saves) {
    const auto node = nodes.add_node();
    nodes.restore_blocks(node, 3, 13);
    const auto text = text_of_blocks(net, 0, 21);
    auto hello = hello_of(net);
    hello.files = {{"blocks.txt", base::torrent_v2("blocks.txt", text).id, {0}, {21}}};
    nodes.handle(node, ExportRequested{1, {0}, {1}});  // so the node does not keep the download
    ASSERT_TRUE(has_effect<DownloadFile>(nodes.connect_peer(node, kOtherNode, hello)));
    for (auto& event : file_events("blocks.txt", text, hello.files[0].id)) {
        nodes.node(node).save();
        nodes.handle(node, std::move(event));
    }
    EXPECT_TRUE(has_tip(node));
    EXPECT_FALSE(nodes.view(node).last_refusal.has_value());
}

TEST_F(DiskEvents, syncs_the_blocks_of_a_file_once_and_before_it_shows_them) {
    const auto effects =
        nodes.node(nodes.add_node())
            .handle_all(file_events(chain::segment_name(0), text_of_blocks(net, 3, 6)));
    std::vector<bool> syncs;
    for (std::size_t i = 0; i < position_of<PublishView>(effects); ++i)
        if (const auto* stored = std::get_if<StoreBlock>(&effects[i]))
            syncs.push_back(stored->must_sync);
    EXPECT_EQ(syncs, (std::vector{false, false, false, true}));
}

TEST_F(DiskEvents, offers_restored_segments_without_sharing_them_again) {
    const auto first = add_saved_node();
    nodes.saved = nodes.view(first).final;
    const auto node = nodes.add_node();
    nodes.handle(node, SegmentsRestored{{*chain::find_segment(block(16), 0)}});
    const auto effects =
        nodes.handle(node, BlockSaved{{block(16).id(), nodes.saved->state, nodes.saved->archive,
                                       nodes.saved->digests}});
    EXPECT_FALSE(has_effect<ShareFile>(effects));
    EXPECT_EQ(nodes.view(node).files, std::vector{nodes.view(first).files.at(0)});
}

TEST_F(DiskEvents, a_peer_behind_a_snapshot_neither_blames_that_node_nor_waits_for_it) {
    const auto snapshot = add_snapshot_node();
    const auto full = add_saved_node();
    const auto behind = nodes.add_node();
    nodes.connect(snapshot, full);
    nodes.connect(snapshot, behind);
    nodes.run_seconds(10 * kHelloIntervalSeconds);
    EXPECT_TRUE(has_tip(snapshot));
    EXPECT_EQ(fault_of_reply(nodes.handle(snapshot, ExportRequested{1, {0}, {21}})),
              Fault::unknown_parent);
    nodes.connect(behind, full);
    nodes.run_until_idle();
    EXPECT_TRUE(has_tip(behind));
}

TEST_F(DiskEvents, takes_no_blocks_during_a_pause_and_catches_up_after_the_last_one) {
    const auto full = add_saved_node();
    const auto node = nodes.add_node();
    nodes.handle(node, PauseChanged{Pause::low_disk});
    nodes.handle(node, PauseChanged{Pause::saving_behind});
    nodes.connect(node, full);
    nodes.run_seconds(60);
    EXPECT_EQ(fault_of_reply(nodes.handle(node, TokenSubmitted{1, old_tx})), Fault::low_disk_space);
    nodes.handle(node, PauseChanged{Pause::low_disk, false});
    nodes.run_seconds(60);
    EXPECT_EQ(nodes.view(node).tip->height().value, 2);
    nodes.handle(node, PauseChanged{Pause::saving_behind, false});
    nodes.run_until_idle();
    EXPECT_TRUE(has_tip(node));
}

TEST_F(DiskEvents, a_download_waits_for_saving_but_not_for_disk_space) {
    const auto node = nodes.add_node();
    auto hello = hello_of(net);
    hello.files = {offer_of(*chain::find_segment(block(16), 0))};
    ASSERT_TRUE(has_effect<DownloadFile>(nodes.connect_peer(node, kOtherNode, hello)));
    nodes.handle(node, PauseChanged{Pause::saving_behind});
    nodes.run_seconds(60);
    EXPECT_TRUE(has_effect<RemoveFile>(nodes.handle(node, PauseChanged{Pause::low_disk})));
    nodes.handle(node, PauseChanged{Pause::saving_behind, false});
    EXPECT_TRUE(has_effect<DownloadFile>(nodes.handle(node, PauseChanged{Pause::low_disk, false})));
}

TEST_F(DiskEvents, follows_the_chain_without_mining_or_voting_until_its_history_is_validated) {
    const auto node = nodes.add_node("founder", VoteMemory{});
    nodes.handle(node, PauseChanged{Pause::unvalidated_history});
    grow_to(net, 24);
    nodes.connect(node, add_saved_node());
    nodes.run_seconds(20);
    nodes.handle(node, TokenSubmitted{1, net.tx("bob", 2, {chain::note("pending")})});
    EXPECT_TRUE(has_tip(node));
    EXPECT_EQ(nodes.view(node).pending_count, 1U);
    EXPECT_FALSE(nodes.view(node).is_mining);
    EXPECT_EQ(nodes.observed.votes_signed, 0);
    const auto effects = nodes.handle(node, PauseChanged{Pause::unvalidated_history, false});
    EXPECT_TRUE(has_effect<StartMining>(effects) && has_effect<SignVote>(effects));
}

}  // namespace engine
