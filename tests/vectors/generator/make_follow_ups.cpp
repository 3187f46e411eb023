// SPDX-License-Identifier: Apache-2.0
// Follow-up blocks of protocol version 2: their work, miner, time, window, difficulty and segments.
#include "base/work.hpp"
#include "network.hpp"

namespace vectors {

namespace {

using chain::Header;
using Options = Network::BlockOptions;

void add_first_blocks(VectorFiles& out) {
    add_valid_chain(out, "block 0 of version 2", Network{{}, kStart, {}, 2});
    const auto net = led_by_founder();
    const auto early = net.back_to(2);
    add_next_block(out, "block 3 as a follow-up block", "3.23", early, early.follow_up());
    add_next_block(out, "block 4 as a follow-up block", kValid, net, net.follow_up());
    const auto other = base::sha256("x");
    const auto refuse = [&](const std::string& name, Rule rule, Options options) {
        options.follows_up = true;
        add_next_block(out, "follow-up block: " + name, rule, net, options);
    };
    refuse("it adds no work", "3.22", {.change = [](Header& h) { h.work -= 1; }});
    refuse("it adds 2 to the work", "3.22", {.change = [](Header& h) { h.work += 1; }});
    refuse("it states difficulty 1", "3.07", {.change = [](Header& h) { h.difficulty = 1; }});
    refuse("a time before its parent", "3.12", {.after = -1});
    refuse("another miner", "3.23", {.miner = "alice"});
    refuse("the signature before the leader", "3.11", {.miner = "alice", .signed_by = "founder"});
    refuse("the time before the leader", "3.12", {.miner = "alice", .after = -1});
    refuse("the leader before the entries root", "3.23",
           {.miner = "alice", .change = [&](Header& h) { h.entries_root = other; }});
    add_refused_block(out, "follow-up block: the clock before the leader", "3.13", net,
                      net.block({}, {.miner = "alice", .after = 61, .follows_up = true}),
                      {4, std::nullopt, net.time()});
    add_next_block(out, "a full block with the time of its parent", kValid, net,
                   {.miner = "alice", .after = 0});
}

/// Changes the time of the next block until its work hash meets `difficulty`, but not twice that.
Options with_work(const Network& net, Options options, std::int64_t difficulty) {
    for (;; ++options.after) {
        const auto line = net.block({}, options);
        const auto hash = base::sha256(line.substr(0, line.rfind('.')));
        if (base::meets_difficulty(hash, difficulty) &&
            !base::meets_difficulty(hash, 2 * difficulty))
            return options;
    }
}

void add_attempts(VectorFiles& out) {
    const Options enough{.follows_up = true};
    const Options too_little{.work = false, .follows_up = true};
    ledger::Params params;
    params.difficulty_min = 1'024;
    const auto high = led_by_founder(params);
    add_next_block(out, "a follow-up block with 256 attempts of 1,024", kValid, high,
                   with_work(high, enough, 256));
    add_next_block(out, "a follow-up block with 128 attempts of 1,024", "3.08", high,
                   with_work(high, too_little, 128));
    const Options full{.change = [](Header& h) { h.work += 1'023; }, .follows_up = true};
    add_next_block(out, "a full block with the attempts of a follow-up block", "3.08", high,
                   with_work(high, full, 256));

    params.difficulty_min = 16;
    params.gap_max = 1'000;
    auto low = led_by_founder(params);
    low.mine({}, "founder", 2'000);  // the next block has difficulty_min
    add_next_block(out, "a follow-up block with 16 attempts of 16", kValid, low,
                   with_work(low, enough, 16));
    add_next_block(out, "a follow-up block with 8 attempts of 16", "3.08", low,
                   with_work(low, too_little, 8));

    params.difficulty_min = 1;
    auto one = led_by_founder(params);
    one.mine({}, "founder", 2'000);
    one.mine({}, "alice", 0);
    out.require(one.tip()->header().difficulty == 1, "the block adds 1 to the work");
    add_valid_chain(out, "a block of difficulty 1 is a full block", one);
}

void add_leaders(VectorFiles& out) {
    auto net = led_by_founder();
    net.mine({}, "alice");
    const Options alice{.miner = "alice", .follows_up = true};
    add_next_block(out, "a follow-up block of the new leader", kValid, net, alice);
    add_next_block(out, "a follow-up block of the leader before", "3.23", net, net.follow_up());
    auto removed = net;
    removed.add(removed.block({removed.tx("founder", {set_roles("alice", {}, {"miner"})})}, alice));
    add_next_block(out, "a follow-up block of a leader without the role", "3.09", removed, alice);
    net.add(net.block({net.tx("alice", {set_key(net, "alice", "bob")})}, alice));
    add_next_block(out, "a follow-up block with the old key of the leader", "3.09", net, alice);
    add_next_block(out, "a follow-up block with the new key of the leader", "3.23", net,
                   {.miner = "bob", .follows_up = true});
    add_next_block(out, "a full block with the new key of the leader", kValid, net,
                   {.miner = "bob"});
}

void add_spacing(VectorFiles& out) {
    ledger::Params params;
    params.miner_spacing = 2;
    auto net = led_by_founder(params);
    net.follow({net.tx("founder", {net.admit("bob", {"miner"})})});
    add_valid_chain(out, "miner spacing allows follow-up blocks with two miners", net);
    add_next_block(out, "miner spacing: a follow-up block", "3.10", net, net.follow_up());
    add_next_block(out, "miner spacing: a follow-up block after 600 seconds", "3.10", net,
                   {.after = 600, .follows_up = true});
    add_next_block(out, "no miner spacing for a follow-up block after 601 seconds", kValid, net,
                   {.after = 601, .follows_up = true});
}

/// Requires: the last block is block 15.
void add_sixteenth_block(VectorFiles& out, const Network& net) {
    add_next_block(out, "follow-up block 16 with the time of its parent", "3.12", net,
                   {.after = 0, .follows_up = true});
    add_next_block(out, "full block 16 with the time of its parent", "3.12", net, {.after = 0});
    add_next_block(out, "follow-up block 16 a second later", kValid, net, net.follow_up());
}

/// The witness stops voting, and begins again after the window has ended.
void add_window(VectorFiles& out, std::int64_t interval) {
    const auto name = [&](const char* text) {
        return "checkpoint interval " + std::to_string(interval) + ": " + text;
    };
    auto net = led_by_founder(with_checkpoints(interval));
    const auto follow_with_vote = [](Network& voting, std::int64_t target) {
        voting.follow_to(target);
        voting.follow({voting.vote("founder", target)});
    };
    constexpr std::int64_t kFinal = 4;
    follow_with_vote(net, kFinal);
    follow_with_vote(net, kFinal + interval);
    if (interval == 1) {
        net.follow_to(15);
        add_sixteenth_block(out, net);
    }
    const auto end = kFinal + 4 * interval + 12;
    net.follow_to(end);
    add_valid_chain(out, name("follow-up blocks to the end of the window"), net);
    add_next_block(out, name("a follow-up block after the window"), "3.23", net, net.follow_up());
    const auto vote = net.vote("founder", end);
    add_refused_block(out, name("a follow-up block after the window with a vote"), "3.23", net,
                      net.block({vote}, net.follow_up()), {end + 1});

    net.mine({vote});
    auto resumed = net;
    net.follow_to(end + 2 * interval);
    out.require(net.tip()->finality.final.value == kFinal, "the vote makes nothing final");
    add_valid_chain(out, name("follow-up blocks close to the justified checkpoint"), net);
    add_next_block(out, name("a follow-up block too far from the justified checkpoint"), "3.23",
                   net, net.follow_up());
    follow_with_vote(resumed, end + interval);
    resumed.follow_to(end + 3 * interval + 1);
    add_valid_chain(out, name("follow-up blocks resume after a stall"), resumed);
}

void add_follow_up_difficulty(VectorFiles& out) {
    ledger::Params params;
    params.difficulty_min = 1;
    auto net = led_by_founder(params);
    const auto changed_by = [&](const Options& options) {
        net.add(net.block({}, options));
        return chain::next_difficulty(chain::header_parent(*net.tip()), params) -
               net.tip()->header().difficulty;
    };
    out.require(changed_by({.after = 0, .follows_up = true}) == 0 &&
                    changed_by({.after = 600, .follows_up = true}) == 0,
                "the difficulty is repeated after a follow-up block");
    const auto with_difficulty = [&](std::int64_t gap) {
        const auto last = net.tip()->header();
        const auto difficulty =
            chain::next_difficulty(last.height.next(), last.difficulty, gap, params);
        return Options{.change = [=](Header& h) {
            h.difficulty = difficulty;
            h.work = last.work + static_cast<std::uint64_t>(difficulty);
        }};
    };
    add_next_block(out, "the gap of a follow-up block changes the difficulty", "3.07", net,
                   with_difficulty(600));
    out.require(changed_by({.after = 9}) < 0 && changed_by({.after = 0}) > 0,
                "the difficulty changes after a full block");
    add_next_block(out, "the difficulty follows from a gap of 0", "3.07", net, with_difficulty(0));
    net.follow();
    net.mine();
    add_valid_chain(out, "difficulty after follow-up blocks and full blocks", net);
}

/// Adds follow-up blocks with these gaps, each with a vote for its parent.
void follow_after(Network& net, const std::vector<std::int64_t>& gaps) {
    for (const auto after : gaps)
        net.add(
            net.block({net.vote("founder", net.height())}, {.after = after, .follows_up = true}));
}

void add_follow_up_segments(VectorFiles& out) {
    auto params = with_checkpoints(1);
    params.segment_blocks_max = 3;
    auto net = led_by_founder(params);
    // Segment 1 begins with block 3.  Block 7 is the first that is two seconds later.
    follow_after(net, {0, 0, 1, 1, 0, 0});
    out.require(chain::due_segment(*net.tip()).value().last.value == 7,
                "segment 1 ends with block 7");
    add_next_block(out, "a segment of three blocks and two seconds", kValid, net, net.follow_up());
    add_next_block(out, "a segment of three blocks and two seconds is not named", "3.21", net,
                   {.change = [](Header& h) { h.segment.reset(); }, .follows_up = true});

    params.segment_blocks_max = 1'000;
    params.segment_bytes_max = 4'000;
    auto large = led_by_founder(params);
    follow_after(large, {0, 0, 0, 0, 0, 0});
    out.require(large.tip()->segments.named >= 3, "a segment of follow-up blocks is named");
    add_valid_chain(out, "segments by bytes within a second", large);
}

}  // namespace

void add_follow_ups(VectorFiles& out) {
    add_first_blocks(out);
    add_attempts(out);
    add_leaders(out);
    add_spacing(out);
    add_window(out, 1);
    add_window(out, 2);
    add_follow_up_difficulty(out);
    add_follow_up_segments(out);
}

}  // namespace vectors
