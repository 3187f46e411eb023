// SPDX-License-Identifier: Apache-2.0
// Who may mine the next block: miner_spacing, and what follows a long time without a block.
#include "network.hpp"

namespace vectors {

namespace {

/// Returns a network with the miners founder, alice, bob and carol, whose last block is block 2.
Network four_miners(std::int64_t miner_spacing) {
    ledger::Params params;
    params.miner_spacing = miner_spacing;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {"miner"}), net.admit("bob", {"miner"}),
                                 net.admit("carol", {"miner"}), net.admit("dave", {"witness"})})});
    net.mine();
    return net;
}

void add_turns(VectorFiles& out) {
    auto five = four_miners(3);
    five.mine({five.tx("founder", {set_roles("dave", {"miner"})})});
    for (const char* who : {"alice", "bob", "founder", "alice"}) five.mine({}, who);
    add_valid_chain(out, "miners take turns", five);
    add_refused_block(out, "miner spacing", "3.10", five, five.block({}, {.miner = "founder"}),
                      {8});
    add_refused_block(out, "miner spacing: twice in a row", "3.10", five,
                      five.block({}, {.miner = "alice"}), {8});
    // With three miners, it is at most two.
    auto three = five;
    three.mine({three.tx("founder", {set_roles("dave", {}, {"miner"}),
                                     wallet_action("revoke_wallet", "carol")})},
               "bob");
    three.mine({}, "alice");
    three.mine({}, "bob");
    three.mine({}, "alice");
    add_valid_chain(out, "miner spacing of half of the miners", three);
    add_refused_block(out, "miner spacing of half of the miners: twice in a row", "3.10", three,
                      three.block({}, {.miner = "alice"}), {12});
}

void add_time_without_blocks(VectorFiles& out) {
    auto net = four_miners(2);
    net.mine({}, "alice");
    // The rule compares wallets: a new key does not help.
    net.mine({net.tx("bob", {set_key(net, "bob", "erin")})}, "bob");
    add_refused_block(out, "miner spacing: with a new key", "3.10", net,
                      net.block({}, {.miner = "erin"}), {5});
    add_refused_block(out, "miner spacing: after 600 seconds", "3.10", net,
                      net.block({}, {.miner = "erin", .after = 600}), {5});
    net.mine({}, "erin", 601);
    add_valid_chain(out, "no miner spacing after 601 seconds", net);
    add_refused_block(out, "a witness mines after a day", "3.09", net,
                      net.block({}, {.miner = "dave", .after = kDay}), {6});
    net.mine({net.tx("founder", {net.admit("frank", {"registrar"})})});
    add_refused_block(out, "a wallet without roles for it mines after a day and a second", "3.09",
                      net, net.block({}, {.miner = "frank", .after = kDay + 1}), {7});
    net.mine({}, "dave", kDay + 1);
    add_valid_chain(out, "a witness mines after a day and a second", net);
    add_refused_block(out, "a witness mines the next block, too", "3.09", net,
                      net.block({}, {.miner = "dave"}), {8});
}

}  // namespace

void add_miners(VectorFiles& out) {
    add_turns(out);
    add_time_without_blocks(out);
}

}  // namespace vectors
