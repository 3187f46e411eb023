// SPDX-License-Identifier: Apache-2.0
#include "chain_store/chain_store.hpp"

#include <random>

#include "chain/proof_token.hpp"
#include "chain_store/chain_store_fixture.hpp"
#include "chain_store/derived_file.hpp"
#include "chain_store/id_index.hpp"

namespace chain_store {

namespace {

using base::Height;

/// The last final block is 20, which ends the third segment.  At the height 29 it is 24.
constexpr std::int64_t kTip = 26;

class StoredChain : public testing::Test {
  protected:
    void fill() { StoringNode{disk, example}.catch_up(); }
    std::string read(const std::string& path) {
        return disk::read_file(disk, path, 1 << 24).value();
    }
    void copy_to(disk::MemoryDisk& other) {
        for (const auto& path : disk.files()) {
            other.create_folder(disk::folder_of(path));
            other.create(path)->append(read(path));
        }
    }
    /// The node must have all blocks without `state/` and without a peer.
    void expect_rebuild(disk::MemoryDisk& home) {
        ChainStore::delete_derived(home, "");
        StoringNode node{home, example};
        node.expect_example();
        node.expect_intact();
    }

    ExampleChain example{kTip};
    disk::MemoryDisk disk{1 << 20};
};

TEST_F(StoredChain, answers_like_a_chain_in_memory_before_and_after_a_restart) {
    const auto& expected = example.tip();
    ASSERT_EQ(expected.finality.voters.size(), 2U);
    for (int start = 0; start < 2; ++start) {
        StoringNode node{disk, example};
        EXPECT_EQ(node.replayed, start * (kTip - 20));
        node.catch_up();
        node.expect_example();
        node.expect_intact();
        const auto& tip = *node.chain.tip();
        EXPECT_EQ(tip.ancestor({19}), nullptr);
        EXPECT_EQ(node.chain.find_height({base::sha256("unknown")}), std::nullopt);
        EXPECT_EQ(tip.find_entry(example.at(4).receipts[0].id)->height, Height{4});
        EXPECT_EQ(tip.block_at({4}).receipts[0].events, example.at(4).receipts[0].events);
        EXPECT_EQ(tip.block_at({8}).receipts[0].message, "no");
        EXPECT_TRUE(chain::prove(tip, example.at(0), tip.block_at({18}), 0).value() ==
                    chain::prove(expected, example.at(0), example.at(18), 0).value());
        EXPECT_TRUE(
            chain::prove(tip, example.at(0), example.at(20), {{"notes", "k"}}).value() ==
            chain::prove(expected, example.at(0), example.at(20), {{"notes", "k"}}).value());
        const auto& change = example.at(5).receipts[0].digests.at(0);
        const auto value = tip.digests.find_id(change.record, change.digest, {5});
        ASSERT_TRUE(value.has_value());
        EXPECT_EQ(tip.digests.find(*value)->removed, example.at(6).header().iat);
    }
}

TEST_F(StoredChain, writes_segments_and_drops_their_blocks_from_the_log) {
    fill();
    for (const int number : {0, 1, 2})
        EXPECT_EQ(read("segments/" + base::segment_name(number)),
                  segment_text(example.tip(), find_segment(example.tip(), number).value()));
    EXPECT_FALSE(read("blocks.log").contains(example.tip().text_at({13})));
    EXPECT_TRUE(read("blocks.log").contains(example.tip().text_at({14})));
    expect_rebuild(disk);
    EXPECT_EQ(disk.list("segments").size(), 3U);
}

TEST_F(StoredChain, keeps_a_competing_branch_across_a_save_and_a_restart) {
    const auto rival =
        *example.add(example.block_on(example.chain->find(example.at(22).id()), {}, "alice"));
    const auto child = example.block_on(rival, {});
    {
        StoringNode node{disk, example};
        for (std::int64_t height = 1; height <= kTip; ++height)
            node.add(example.at(height).content);
        node.add(rival->content);
        node.save();
        node.add(child);
    }
    const StoringNode node{disk, example};
    EXPECT_NE(node.chain.find(child.token.id), nullptr);
    node.expect_example();
}

// Threat: stored-old-branch
TEST_F(StoredChain, leaves_saved_blocks_and_segments_that_conflict_with_the_pinned_block) {
    fill();
    ExampleChain other{9};
    other.grow_to(18, "alice");
    const ledger::Checkpoint pinned{{10}, other.at(10).id()};
    {
        StoringNode node{disk, other, pinned};
        EXPECT_EQ(node.height(), 9);
        node.catch_up();
    }
    for (const int height : {22, 30}) {
        StoringNode node{disk, other, pinned};
        node.expect_example();
        other.grow_to(height);
        node.catch_up();
        node.expect_intact();
        ChainStore::delete_derived(disk, "");
    }
    StoringNode{disk, other, pinned}.expect_example();
    EXPECT_TRUE(disk.exists("segments/blocks-000001.txt.replaced"));
}

TEST_F(StoredChain, rebuilds_once_for_a_new_pinned_block_above_the_saved_one) {
    fill();
    const auto replayed_with_pin = [&](std::int64_t height) {
        return StoringNode{disk, example, {{{height}, example.at(height).id()}}}.replayed;
    };
    EXPECT_EQ(replayed_with_pin(3), kTip - 20);
    EXPECT_GE(replayed_with_pin(22), kTip);
    EXPECT_EQ(replayed_with_pin(22), kTip - 20);
}

// Threat: lost-final-blocks
TEST_F(StoredChain, loses_nothing_if_the_power_fails_between_any_two_writes) {
    example = ExampleChain{17};
    fill();
    std::mt19937_64 random{1};
    for (std::uint64_t writes = 0; writes < disk.writes() && !HasFailure(); ++writes) {
        SCOPED_TRACE(writes);
        disk::MemoryDisk home{1 << 20};
        home.cut_power_after(writes);
        std::optional<StoringNode> node;
        EXPECT_THROW(node.emplace(home, example).catch_up(), disk::PowerCut);
        const auto logged = node ? node->height() : 0;
        const auto saved = node ? node->store.saved_height() : std::nullopt;
        node.reset();
        home.restart([&](std::uint64_t bound) { return writes % 3 == 0 ? 0 : random() % bound; });
        node.emplace(home, example);
        EXPECT_GE(node->saved_at_start, saved);
        EXPECT_GE(node->height(), logged);
        node->catch_up();
        node->expect_intact();
    }
}

// Threat: lost-final-blocks
TEST_F(StoredChain, finds_and_repairs_a_damaged_byte_in_each_file) {
    example.grow_to(29);
    fill();
    for (const auto& path : disk.files()) {
        const auto original = read(path);
        if (original.empty()) continue;
        for (const auto offset : {std::size_t{0}, original.size() / 3, original.size() - 1}) {
            SCOPED_TRACE(path + " at " + std::to_string(offset));
            disk::MemoryDisk home{1 << 20};
            copy_to(home);
            StoringNode node{home, example};
            home.damage(path, offset);
            node.check_all();
            const auto found = node.store.damage();
            if (path.starts_with("segments/")) {
                ASSERT_EQ(found.size(), 1U);
                EXPECT_FALSE(node.store.replace_segment(found[0].segment.value(), path));
                home.create("download")->append(original);
                EXPECT_TRUE(node.store.replace_segment(*found[0].segment, "download"));
                node.expect_intact();
            } else if (path == "blocks.log") {
                EXPECT_TRUE(node.store.take_repairs().at(0).is_damage);
                if (offset + 1 == original.size()) node.store.append(example.tip().content);
                expect_rebuild(home);
            } else if (home.exists(path)) {  // The previous base is simply deleted.
                EXPECT_TRUE(found.size() == 1 && !found[0].segment);
            }
        }
    }
}

TEST_F(StoredChain, does_not_complete_a_segment_that_was_damaged_while_it_grew) {
    example.grow_to(29);
    {
        StoringNode node{disk, example};
        node.catch_up();
        disk.damage("state/blocks-000003.txt", 100);
        example.grow_to(33);
        EXPECT_THROW(node.catch_up(), ledger::DamagedFile);
        EXPECT_FALSE(disk.exists("segments/blocks-000003.txt"));
    }
    expect_rebuild(disk);
}

TEST_F(StoredChain, reports_a_missing_segment_to_its_reader_and_keeps_the_state) {
    fill();
    disk.remove("segments/blocks-000001.txt");
    StoringNode node{disk, example};
    EXPECT_EQ(node.saved_at_start, Height{20});
    EXPECT_THROW(static_cast<void>(node.chain.tip()->block_at({9})), ledger::DamagedFile);
    EXPECT_EQ(node.store.damage().at(0).segment, find_segment(example.tip(), 1));
}

TEST_F(StoredChain, rebuilds_if_a_file_that_the_start_needs_is_damaged) {
    fill();
    for (const std::string path : {"state/saved", "state/index", "state/receipts", "state/digests",
                                   "state/current", "segments/blocks-000002.txt"}) {
        disk.damage(path, read(path).size() - 9);
        StoringNode node{disk, example};
        EXPECT_TRUE(node.store.take_repairs().at(0).message.contains(path)) << path;
        node.expect_example();
        node.expect_intact();
    }
}

TEST_F(StoredChain, rebuilds_a_state_of_an_older_format_without_a_warning) {
    fill();
    const std::string format{raw_bytes(std::int64_t{1})};
    disk::replace_file(disk, "state/saved",
                       format + std::string{base::view(base::sha256(format)).substr(0, 8)});
    StoringNode node{disk, example};
    EXPECT_FALSE(node.store.take_repairs().at(0).is_damage);
    node.expect_example();
}

TEST_F(StoredChain, writes_the_final_blocks_to_a_log_that_was_deleted) {
    example.grow_to(29);
    fill();
    disk.remove("blocks.log");
    {
        StoringNode node{disk, example};
        EXPECT_EQ(node.height(), 24);
        node.catch_up();
        node.expect_intact();
    }
    StoringNode{disk, example}.expect_example();
    expect_rebuild(disk);
}

// Threat: lost-final-blocks
TEST_F(StoredChain, continues_after_each_write_that_a_full_disk_refuses) {
    StoringNode node{disk, example};
    int refusals = 0;
    for (std::uint64_t capacity = 0;; capacity += 500) {
        disk.set_capacity(capacity);
        try {
            node.catch_up();
            break;
        } catch (const disk::NoSpace&) {
            if (++refusals % 16 != 0) continue;
            disk::MemoryDisk restarted{1 << 20};
            copy_to(restarted);
            StoringNode{restarted, example}.expect_intact();
        }
    }
    EXPECT_GT(refusals, 100);
    node.expect_example();
    node.expect_intact();
    EXPECT_EQ(node.store.bases().size(), 2U);
    EXPECT_TRUE(node.store.delete_previous_base());
    EXPECT_EQ(node.store.bases().size(), 1U);
    disk.set_capacity(0);
    EXPECT_EQ(StoringNode(disk, example).height(), kTip);
}

TEST_F(StoredChain, follows_the_chain_from_a_snapshot) {
    fill();
    const auto offered = StoringNode{disk, example}.store.bases().back();
    const auto first = offered.height.value;
    chain::BlockSummary summary = example.at(first);
    summary.segments = {};
    summary.segments.is_known = false;
    SnapshotStart start{offered.path, {summary, example.at(first).body}, {}};
    for (auto height = first - 4; height < first; ++height)
        start.earlier.push_back(example.at(height));
    ChainStore::create_from_snapshot(disk, "snapshot", start);
    StoringNode{disk, example, {}, "snapshot"}.catch_up();
    StoringNode node{disk, example, {}, "snapshot"};
    node.expect_example(first);
    node.expect_intact();
    const auto& tip = *node.chain.tip();
    EXPECT_EQ(tip.first_height(), offered.height);
    EXPECT_EQ(node.chain.find_height(tip.id_at({first - 1})), Height{first - 1});
    EXPECT_THROW(static_cast<void>(tip.block_at({first - 1})), chain::BeforeSnapshot);
    EXPECT_THROW(static_cast<void>(tip.summary_at({1})), chain::BeforeSnapshot);
    EXPECT_FALSE(disk.exists("snapshot/segments"));
}

TEST_F(StoredChain, refuses_an_encoding_that_is_too_short_or_too_long) {
    const auto bytes = encode_results(*example.at(5).body);
    for (std::size_t size = 0; size < bytes.size(); ++size)
        EXPECT_FALSE(decode_results(bytes.substr(0, size)));
    EXPECT_FALSE(decode_results(bytes + 'x'));
}

TEST(IdIndex, finds_ids_in_all_tables_and_notices_a_damaged_one) {
    disk::MemoryDisk disk;
    disk.create_folder("state");
    static_cast<void>(disk.create("state/ids"));
    const auto id_at = [](std::uint64_t position) {
        return base::BlockId{base::sha256(raw_bytes(position))};
    };
    constexpr auto kCount = (2 * IdIndex::kTableBlocks) + 10;
    for (const auto committed : {std::uint64_t{0}, IdIndex::kTableBlocks + 5, kCount}) {
        IdIndex index{{disk, ""}};
        index.open(committed);
        index.extend(kCount, id_at);
        std::size_t wrong = 0;
        for (std::uint64_t position = 0; position < kCount; ++position) {
            ASSERT_EQ(std::ranges::count(index.candidates(id_at(position)), position), 1);
            wrong += index.candidates(id_at(kCount + position)).size();
        }
        EXPECT_LT(wrong, 5U);
    }
    disk.damage("state/ids", 70'000);
    IdIndex index{{disk, ""}};
    index.open(kCount);
    EXPECT_THROW(static_cast<void>(index.candidates(id_at(0))), ledger::DamagedFile);
}

}  // namespace

}  // namespace chain_store
