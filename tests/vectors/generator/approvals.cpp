// SPDX-License-Identifier: Apache-2.0
#include "approvals.hpp"

namespace vectors {

Network three_admins(std::int64_t version) {
    Network net{{}, kStart, {}, version};
    net.mine({net.tx("founder",
                     {register_function(note_payload()), net.admit("alice", {"admin", "miner"}),
                      net.admit("bob", {"admin"}), net.admit("carol", {"registrar"})})});
    net.mine();
    return net;
}

std::string mine_action(Network& net, const std::string& who, const Json& action) {
    auto entry = net.tx(who, {action});
    net.mine({entry});
    return entry;
}

Network add_approval(VectorFiles& out, const std::string& name, Network net, const std::string& who,
                     const std::string& proposal, Outcome outcome) {
    if (outcome == Outcome::refused) {
        add_refused_entry(out, name, "5.21", net, net.try_tx(who, {approve(proposal)}));
        return net;
    }
    out.chain_prefix("before " + name, net.text());  // other approvals can share this file
    mine_action(net, who, approve(proposal));
    const bool is_open =
        net.tip()->state.get({"changes", base::hex(base::sha256(proposal))}).has_value();
    if (is_open != (outcome == Outcome::open))
        out.report_error(name + (is_open ? ": the change stays open" : ": the change is applied"));
    add_valid_chain(out, name, net);
    return net;
}

}  // namespace vectors
