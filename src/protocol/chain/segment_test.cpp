// SPDX-License-Identifier: Apache-2.0
#include "chain/segment.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "base/torrent.hpp"
#include "chain/test_network.hpp"

namespace chain {

using base::Fault;
using base::Height;

namespace {

ledger::Params segments_of(std::int64_t blocks, std::int64_t bytes = 64 * 1024 * 1024) {
    ledger::Params params;
    params.segment_blocks_max = blocks;
    params.segment_bytes_max = bytes;
    return params;
}

const ValidBlockPtr& tip(TestNetwork& net) { return net.chain->tip(); }

/// Mines a block.  If the tip is a checkpoint, the block contains the founder's vote for it.
void mine_with_vote(TestNetwork& net) {
    const auto& on = tip(net);
    std::vector<std::string> votes;
    if (on->height().value % on->params().checkpoint_interval == 0)
        votes.push_back(net.vote("founder", *on));
    ASSERT_TRUE(net.mine(votes).has_value());
}

void mine_with_votes_to(TestNetwork& net, std::int64_t height) {
    while (tip(net)->height().value < height) mine_with_vote(net);
}

void extend_to(TestNetwork& net, std::int64_t height) {
    while (tip(net)->height().value < height) ASSERT_TRUE(net.mine({}).has_value());
}

std::string text_of(TestNetwork& net, std::int64_t first, std::int64_t last) {
    std::string text;
    for (auto height = first; height <= last; ++height)
        text += block_text(tip(net)->ancestor({height})->content);
    return text;
}

/// Returns the rule that a next block with this `segment` breaks, or `end_` if it is valid.
Fault with_segment(TestNetwork& net, const std::optional<base::TorrentId>& segment) {
    auto block = net.block_on(tip(net), {});
    block.token.header.segment = segment;
    const auto added = validate_block(
        tip(net), net.make_block(block.token.header, block.entries, "founder"), net.now, net.cache);
    return added ? Fault::end_ : added.fault();
}

}  // namespace

TEST(Segment, file_names_have_at_least_six_digits) {
    EXPECT_EQ(segment_name(0), "blocks-000000.txt");
    EXPECT_EQ(segment_name(1'234'567), "blocks-1234567.txt");
    for (const std::int64_t number : {0, 7, 999'999, 1'000'000})
        EXPECT_EQ(segment_number(segment_name(number)), number);
    for (const char* name : {"blocks.txt", "blocks-.txt", "blocks-00000.txt", "blocks-0000000.txt",
                             "blocks-00000a.txt", "blocks--00001.txt", "blocks-000000.txt2",
                             "blocks-000000.torrent", "blocks-00000000000000000000.txt", ""})
        EXPECT_FALSE(segment_number(name).has_value()) << name;
}

TEST(Segment, has_the_same_id_if_it_is_hashed_in_steps) {
    TestNetwork net{segments_of(10)};
    auto last = tip(net);
    for (auto height = last->height().next(); height.value < 20; height = height.next()) {
        BlockSummary summary = *last;
        summary.token.header.height = height;
        ++summary.token.header.iat.seconds;
        auto body = std::make_shared<BlockBody>();
        body->content = {summary.token, {std::string(400'000, static_cast<char>(height.value))}};
        summary.segments = segment_position(body->content, last.get(), last->params());
        if (height.value == 16) summary.segments.hashed = nullptr;  // as after a start
        last = std::make_shared<ValidBlock>(ExecutedBlock{summary, body}, last, last->state);
    }
    EXPECT_NE(last->segments.hashed, nullptr);
    for (const std::int64_t number : {0, 1}) {
        const auto segment = find_segment(*last, number).value();
        const auto text = segment_text(*last, segment);
        EXPECT_EQ(segment.id, base::torrent_v2(segment_name(number), text).id);
    }
}

TEST(Segment, ends_with_the_block_that_reaches_segment_blocks_max) {
    TestNetwork net{segments_of(5)};
    mine_with_votes_to(net, 9);
    EXPECT_EQ(find_segment(*tip(net)->ancestor({3}), 0), std::nullopt);
    for (const std::int64_t number : {0, 1}) {
        const auto segment = find_segment(*tip(net), number);
        ASSERT_TRUE(segment.has_value());
        EXPECT_EQ(segment->first, Height{5 * number});
        EXPECT_EQ(segment->last, Height{5 * number + 4});
        const auto text = text_of(net, 5 * number, 5 * number + 4);
        EXPECT_EQ(segment_text(*tip(net), *segment), text);
        EXPECT_EQ(segment->id, base::torrent_v2(segment_name(number), text).id);
    }
    EXPECT_EQ(find_segment(*tip(net), 2), std::nullopt);
    EXPECT_EQ(find_segment(*tip(net), -1), std::nullopt);
}

TEST(Segment, ends_with_the_block_that_reaches_segment_bytes_max) {
    TestNetwork net;
    const auto bytes_max = static_cast<std::int64_t>(text_of(net, 0, 2).size()) + 100;
    TestNetwork limited{segments_of(1'000, bytes_max)};
    mine_with_votes_to(limited, 12);
    const auto segment = find_segment(*tip(limited), 0);
    ASSERT_TRUE(segment.has_value());
    const auto bytes = [&](std::int64_t last) {
        return static_cast<std::int64_t>(text_of(limited, 0, last).size());
    };
    EXPECT_GE(bytes(segment->last.value), bytes_max);
    EXPECT_LT(bytes(segment->last.value - 1), bytes_max);
    EXPECT_EQ(tip(limited)->ancestor(segment->last.next())->segments.first, segment->last.next());
}

TEST(Segment, is_named_only_by_the_first_block_after_it_is_final) {
    TestNetwork net{segments_of(4)};  // blocks 0 to 3; block 4 is final in the state after block 9
    mine_with_votes_to(net, 9);
    ASSERT_EQ(tip(net)->ancestor({8})->finality.final, Height{0});
    ASSERT_EQ(tip(net)->finality.final, Height{4});
    for (std::int64_t height = 0; height <= 9; ++height)
        EXPECT_FALSE(tip(net)->ancestor({height})->header().segment.has_value()) << height;
    const auto due = due_segment(*tip(net));
    ASSERT_TRUE(due.has_value());
    EXPECT_EQ(due->last, Height{3});
    EXPECT_EQ(with_segment(net, std::nullopt), Fault::wrong_segment);           // missing
    EXPECT_EQ(with_segment(net, {{base::sha256("x")}}), Fault::wrong_segment);  // another hash
    const auto second = find_segment(*tip(net), 1);
    ASSERT_TRUE(second.has_value());
    EXPECT_EQ(with_segment(net, second->id), Fault::wrong_segment);  // out of order
    mine_with_vote(net);
    EXPECT_EQ(tip(net)->header().segment, due->id);
    EXPECT_EQ(due_segment(*tip(net)), std::nullopt);
    EXPECT_EQ(with_segment(net, due->id), Fault::wrong_segment);     // twice
    EXPECT_EQ(with_segment(net, second->id), Fault::wrong_segment);  // too early
    EXPECT_EQ(with_segment(net, std::nullopt), Fault::end_);
}

TEST(Segment, several_due_segments_are_named_one_after_the_other) {
    TestNetwork net{segments_of(2)};
    extend_to(net, 12);
    mine_with_votes_to(net, 17);  // 12 is final by the votes for it and for 16
    ASSERT_EQ(tip(net)->finality.final, Height{12});
    for (std::int64_t number = 0; number < 6; ++number) {
        const auto due = due_segment(*tip(net));
        ASSERT_TRUE(due.has_value());
        EXPECT_EQ(due->number, number);
        EXPECT_EQ(with_segment(net, find_segment(*tip(net), number + 1)->id), Fault::wrong_segment);
        ASSERT_TRUE(net.mine({}).has_value());
        EXPECT_EQ(tip(net)->header().segment, due->id);
    }
    EXPECT_EQ(due_segment(*tip(net)), std::nullopt);
}

TEST(Segment, block_1_names_a_segment_that_contains_only_block_0) {
    TestNetwork net{segments_of(1)};
    EXPECT_EQ(tip(net)->ancestor({1})->header().segment,
              base::torrent_v2("blocks-000000.txt", text_of(net, 0, 0)).id);
    EXPECT_FALSE(tip(net)->header().segment.has_value());
}

TEST(Segment, refuses_a_segment_in_upper_case_hex) {
    TestNetwork net;
    auto header = net.block_on(tip(net), {}).token.header;
    header.segment = {base::sha256("x")};
    const auto member = ",\"segment\":\"" + base::hex(base::sha256("x")) + '"';
    EXPECT_NE(payload(header).find(base::hex(header.history_root) + '"' + member + ",\"nonce\""),
              std::string::npos);
    const auto read = parse_block_token(net.make_block_token(header, "founder"));
    ASSERT_TRUE(read.has_value());
    EXPECT_EQ(read->header.segment, header.segment);
    auto upper = payload(header);
    std::ranges::transform(upper, upper.begin(), [](char c) { return c == 'b' ? 'B' : c; });
    const auto token = jose::sign_token(net.signer("founder"), jose::Typ::block, upper);
    EXPECT_EQ(parse_block_token(token).fault(), Fault::block_shape);
}

}  // namespace chain
