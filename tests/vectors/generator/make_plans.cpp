// SPDX-License-Identifier: Apache-2.0
// Plans of `set_params`: the switch to version 2, and the notice in version 2.  A plan needs 64
// blocks, so each function makes one long chain whose last blocks vary.
#include "approvals.hpp"
#include "functions.hpp"
#include "ledger/protocol.hpp"

namespace vectors {

namespace {

ledger::Plan plan_of(const Network& net) { return ledger::read_plan(net.tip()->state).value(); }

/// Three changes are open while the network switches.
void add_switch(VectorFiles& out) {
    auto net = three_admins();
    const auto upgrade = propose({set_params(json(R"({"protocol_version":2})"))});
    mine_action(net, "bob", approve(mine_action(net, "founder", upgrade)));
    const auto first = plan_of(net).from.value;
    const auto promotion = propose({set_roles("carol", {"admin"})});
    const auto by_old_key = net.tx("bob", {promotion});
    net.mine({by_old_key, net.tx("bob", {set_key(net, "bob", "dave")})});
    net.replace_key("bob", "dave");
    const auto by_new_key = mine_action(net, "dave", promotion);
    const auto by_founder =
        mine_action(net, "founder", propose({set_params(json(R"({"gap_max":20})"))}));
    net.mine_to(first - 4);
    net.mine({net.vote("founder", net.height())});  // so that the window allows follow-up blocks
    net.mine();

    add_next_block(out, "a follow-up block before the switch", "3.22", net, {.follows_up = true});
    add_next_block(out, "the time of the parent before the switch", "3.12", net, {.after = 0});
    add_approval(out, "the approval of a replaced key before the switch", net, "founder",
                 by_old_key, Outcome::applied);

    net.mine({net.tx("founder", {note("the last of version 1")})});
    add_next_block(out, "a follow-up block is the first of version 2", kValid, net, net.follow_up(),
                   {net.try_tx("founder", {note("in the same second")})});
    add_approval(out, "the approval of a replaced key after the switch", net, "founder", by_old_key,
                 Outcome::open);
    add_approval(out, "version 1 has not recorded the key of an approval", net, "founder",
                 by_new_key, Outcome::open);
    add_approval(out, "a change of version 1 is applied in version 2", net, "alice", by_founder,
                 Outcome::applied);
    net.mine({}, "founder", 90 * kDay);
    add_approval(out, "the proposer cannot apply a change of version 1 alone", net, "founder",
                 by_founder, Outcome::refused);
}

void add_not_before(VectorFiles& out) {
    ledger::Params params;
    params.interval_seconds = 3;
    params.future_seconds_max = 7;
    auto net = led_by_founder(params);
    mine_action(net, "founder",
                set_params(json(R"({"future_seconds_max":1,"interval_seconds":1})"), 70));
    const auto notice = [&] { return plan_of(net).not_before.value().seconds - net.time(); };
    out.require(notice() == 70 * 3 + 7, "the notice follows from params/now");
    add_valid_chain(out, "a plan with not_before", net);
    net.mine({net.tx("founder", {set_params(json(R"({"gap_max":20})"))})}, "founder", notice());
    out.require(notice() == 64 * 3 + 7, "the notice begins again");
    add_valid_chain(out, "a second plan in the block that reaches not_before", net);
}

/// No client knows version 5, so rule 3.20 shows the first block to which the plan applies.
void add_notice(VectorFiles& out) {
    ledger::Params params;
    params.interval_seconds = 1;
    Network net{params, kStart, {}, 4};
    mine_action(net, "founder", set_params(json(R"({"protocol_version":5})")));
    const auto plan = plan_of(net);
    const auto mine_at = [&](Network& chain, std::int64_t seconds_early) {
        chain.mine({}, "founder", plan.not_before.value().seconds - seconds_early - chain.time());
    };
    while (net.height() < plan.from.value - 3) net.mine({}, "founder", 1);
    out.chain_file("a plan for version 5", net.text());

    auto slow = net;
    mine_at(slow, 0);
    slow.mine();
    add_valid_chain(out, "a plan waits for its height", slow);
    add_next_block(out, "an unknown protocol version", "3.20", slow, {});
    add_refused_block(out, "order: protocol version before everything", "3.20", slow,
                      slow.block({}, {.change = [](chain::Header& h) { h.height = {1}; }}),
                      {plan.from.value});

    for (const std::int64_t seconds_early : {3, 2, 1, 0}) mine_at(net, seconds_early);
    add_valid_chain(out, "a plan waits for its time", net);
    add_next_block(out, "a plan applies after the block that reaches not_before", "3.20", net, {});
}

/// A plan changes two limits between two follow-up blocks of the same second.
void add_new_limits(VectorFiles& out) {
    auto params = with_checkpoints(1);
    params.difficulty_min = 1;
    Network net{params, kStart, {}, 2};
    const auto changes =
        json(R"({"block_gas_max":1000000,"difficulty_min":16,"tx_gas_max":650000})");
    net.mine(
        {net.tx("founder", {register_function(endless_function(600'000)), set_params(changes)})});
    net.mine_to(plan_of(net).from.value - 3);
    net.mine({net.vote("founder", net.height())});
    const auto burn = Json::object({{"action", "burn"}});
    net.follow(
        {net.tx("founder", {burn}), net.tx("founder", {burn}), net.vote("founder", net.height())});
    out.require(net.tip()->header().difficulty < 16 && net.tip()->params().difficulty_min == 16,
                "the plan applies to the next block");
    add_next_block(out, "difficulty_min rises after a follow-up block", kValid, net,
                   net.follow_up());
    add_next_block(out, "a vote in a second that exceeds a lowered limit", kValid, net,
                   net.follow_up(), {net.vote("founder", net.height())});
    add_next_block(out, "a transaction in a second that exceeds a lowered limit", "3.24", net,
                   net.follow_up(), {net.try_tx("founder", {set_roles("founder", {})})});
}

}  // namespace

void add_plans(VectorFiles& out) {
    add_switch(out);
    add_not_before(out);
    add_notice(out);
    add_new_limits(out);
}

}  // namespace vectors
