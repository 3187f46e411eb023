// SPDX-License-Identifier: Apache-2.0
// A network with 64 admins and 64 witnesses, and the roles that no wallet may lose.
#include "network.hpp"

namespace vectors {

namespace {

/// Returns a network in which 64 wallets have the roles admin and witness.  Bob has no roles.
Network full_network() {
    Network net;
    std::vector<std::string> entries{net.tx("founder", {net.admit("bob", {})})};
    for (int transaction = 0; transaction < 3; ++transaction) {
        std::vector<Json> actions;
        for (int i = 0; i < 21; ++i)
            actions.push_back(
                net.admit("member " + std::to_string(transaction * 21 + i), {"admin", "witness"}));
        entries.push_back(net.tx("founder", actions));
    }
    net.mine(entries);
    return net;
}

}  // namespace

/// All in block 2, where the founder needs no approval.
void add_full_roles(VectorFiles& out) {
    const auto net = full_network();
    add_valid_chain(out, "64 admins and witnesses", net);
    const auto bob_mines = set_roles("bob", {"miner"}, {});
    const auto founder_does_not = set_roles("founder", {}, {"miner"});
    struct Case {
        const char* name;
        Rule rule;
        std::vector<Json> actions;
    };
    for (const auto& [name, rule, actions] : std::vector<Case>{
             {"register_wallet of a 65th admin", "5.16", {net.admit("alice", {"admin"})}},
             {"register_wallet of a 65th witness", "5.16", {net.admit("alice", {"witness"})}},
             {"set_roles for a 65th admin", "5.16", {set_roles("bob", {"admin"})}},
             {"set_roles for a 65th witness", "5.16", {set_roles("bob", {"witness"})}},
             {"restore_wallet of a 65th admin",
              "5.16",
              {wallet_action("revoke_wallet", "member 0"), net.admit("alice", {"admin"}),
               wallet_action("restore_wallet", "member 0")}},
             {"order: the key before the number of admins",
              "5.06",
              {net.admit("founder", {"admin"})}},
             {"order: the number of admins before the last miner",
              "5.16",
              {bob_mines, founder_does_not, set_roles("bob", {"admin"}, {"miner"})}},
             {"order: the last miner before the number of witnesses",
              "5.15",
              {bob_mines, founder_does_not, set_roles("bob", {"witness"}, {"miner"})}}})
        add_refused_entry(out, name, rule, net, net.try_tx("founder", actions));
}

}  // namespace vectors
