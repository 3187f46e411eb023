// SPDX-License-Identifier: Apache-2.0
// Transactions that break a rule of chapter 4, or that contain unknown actions or wrong arguments.
#include "functions.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

ledger::TxFields changed(ledger::TxFields next_fields,
                         const std::function<void(ledger::TxFields&)>& change) {
    change(next_fields);
    return next_fields;
}

void add_envelopes(VectorFiles& out) {
    const Network net;
    const auto roles = set_roles("founder", {"admin", "miner"}, {"registrar"});  // no change
    const auto valid = net.next_fields("founder", {roles});
    const auto add = [&](const char* name, Rule rule, const std::string& entry) {
        add_refused_entry(out, name, rule, net, entry);
    };
    add("an entry that is no token", "2.02", "x");
    add("an entry that is a wallet token", "2.04", net.wallet_token("alice"));
    add("an entry with a changed signature", "2.09",
        with_wrong_signature(net.tx("founder", valid)));
    add("an entry without actions", "2.06",
        net.tx("founder", changed(valid, [](auto& i) { i.actions.clear(); })));
    add("an entry of an unknown wallet", "4.01", net.tx("alice", valid));
    add("for another network", "4.02",
        net.tx("founder", changed(valid, [](auto& i) { i.network = {base::sha256("x")}; })));
    add("a skipped seq", "4.06", net.tx("founder", changed(valid, [](auto& i) { i.seq = 2; })));
    add("order: wallet before network", "4.01",
        net.tx("alice", changed(valid, [](auto& i) { i.network = {base::sha256("x")}; })));
    add("order: lifetime before seq", "4.03",
        net.tx("founder", changed(valid, [](auto& i) { i.seq = 2, i.exp = {i.iat.seconds - 1}; })));
    const auto once = net.tx("founder", valid);
    const auto admitted = net.try_tx("founder", {net.admit("alice", {})});
    const auto pair = [&](const char* name, Rule rule, const std::string& first,
                          const std::string& second) {
        add_refused_block(out, name, rule, net, net.block({first, second}), {1, 1});
    };
    pair("an entry twice in a block", "4.07", once, once);
    pair("a seq twice in a block", "4.07", once, admitted);
    pair("a wallet that the same block registers", "4.01", admitted,
         net.try_tx("alice", {note("x")}));
    auto next = net;
    next.mine({next.tx("founder", {roles})});
    add_refused_entry(out, "an entry that is already in the chain", "4.07", next, once);
}

/// Revoked wallets and replaced keys.
void add_former_wallets(VectorFiles& out) {
    Network net;
    net.mine({net.tx("founder", {net.admit("alice", {}), net.admit("bob", {}),
                                 register_function(note_payload())})});
    net.mine({net.tx("founder",
                     {wallet_action("revoke_wallet", "alice"), set_key(net, "bob", "carol")})});
    auto restored = net;
    restored.mine({restored.tx("founder", {wallet_action("restore_wallet", "alice")})});
    add_refused_entry(out, "a wallet restored twice", "5.14", restored,
                      restored.try_tx("founder", {wallet_action("restore_wallet", "alice")}));
    restored.mine({restored.tx("alice", {note("x")})});
    add_valid_chain(out, "a restored wallet", restored);
    add_refused_entry(out, "an entry of a revoked wallet", "4.01", net,
                      net.try_tx("alice", {note("x")}));
    add_refused_entry(out, "an entry signed with a replaced key", "4.01", net,
                      net.try_tx("bob", {note("x")}));
    const auto by_founder = [&](const char* name, Rule rule, const Json& action) {
        add_refused_entry(out, name, rule, net, net.try_tx("founder", {action}));
    };
    by_founder("roles for a revoked wallet", "5.14", set_roles("alice", {}));
    by_founder("a wallet revoked twice", "5.14", wallet_action("revoke_wallet", "alice"));
    by_founder("a key for a revoked wallet", "5.14", set_key(net, "alice", "dave"));
    by_founder("a replaced key is registered again", "5.06", net.admit("bob", {}));
    by_founder("a key that another wallet has", "5.06", set_key(net, "bob", "carol"));
    const base::WalletId founder{key("founder").id().hash};
    const auto for_bob = *set_key(net, "bob", "dave").find("token")->string();
    by_founder("set_key with the token of a new wallet", "5.23",
               ledger::set_key_action(founder, net.wallet_token("dave")));
    by_founder("set_key with the new key of another wallet", "5.23",
               ledger::set_key_action(founder, for_bob));
    by_founder("register_wallet with the new key of a wallet", "5.23",
               ledger::register_wallet_action(for_bob, {}));
    by_founder("a wallet token without aud at height 3", "5.08",
               ledger::register_wallet_action(net.wallet_token("dave", false), {}));
    by_founder("a function signed with a replaced key", "2.08",
               register_function(note_payload(2), "bob"));
    by_founder("a function of a revoked wallet", "2.08",
               register_function(note_payload(2), "alice"));
}

void add_calls_of(VectorFiles& out) {
    Network net;
    auto limited = note_payload();
    limited.set("name", "limited");
    limited.set("roles", json(R"(["registrar","teacher"])"));
    net.mine({net.tx("founder", {register_function(note_payload(3)), register_function(limited),
                                 net.admit("alice", {"admins", "student"})})});
    const auto add = [&](const char* name, Rule rule, const char* who, std::vector<Json> actions) {
        add_refused_entry(out, name, rule, net, net.try_tx(who, std::move(actions)));
    };
    const auto text = [](const char* action, Json value) {
        return Json::object({{"action", action}, {"text", std::move(value)}});
    };
    add("an unknown action", "5.01", "alice", {text("delete_all", "x")});
    add("an action with an invalid name", "5.01", "alice", {text("note@3", "x")});
    add("a reserved action", "5.01", "founder", {text("rotate_epoch", "x")});
    add("the role admin is missing", "5.02", "alice", {set_roles("alice", {"admin"})});
    add("set_key for another wallet", "5.02", "alice", {set_key(net, "founder", "bob")});
    add("a role of the function is missing", "5.02", "founder", {text("limited", "x")});
    add("an argument of another type", "5.03", "alice", {text("note", 1)});
    add("an argument is missing", "5.03", "alice", {Json::object({{"action", "note"}})});
    auto more = note("x");
    more.set("more", 1);
    add("an unknown argument", "5.03", "alice", {more});
    add("a string too long", "5.03", "alice", {note(std::string(101, 'a'))});
    add("the second action is refused", "5.03", "alice", {note("x"), text("note", 1)});
    add("order: the role before the arguments", "5.02", "founder", {text("limited", 1)});
    add("order: the first action first", "5.03", "alice", {text("note", 1), text("delete", "x")});
    add("order: all names before any action runs", "5.01", "founder",
        {set_roles("founder", {}), text("delete", "x")});
    const auto again = net.try_tx("founder", {register_function(note_payload(3))});
    add_refused_entry(out, "a function version is registered again", "5.10", net, again);
    add_refused_entry(out, "an older function version", "5.10", net,
                      net.try_tx("founder", {register_function(note_payload(2))}));
    auto later = net;
    const auto registered = later.tx("founder", {register_function(note_payload(1, true))});
    add_refused_block(
        out, "a function that the same block registers", "5.01", net,
        net.block(
            {registered, net.try_tx("alice", {Json::object({{"action", "deny"}, {"text", "x"}})})}),
        {2, 1});
    const auto retire = Json::object({{"action", "retire_function"}, {"name", "note"}});
    net.mine({net.tx("founder", {retire})});
    add("a retired function", "5.01", "alice", {note("x")});
    add("a function retired twice", "5.01", "founder", {retire});
    add("a retired function version is registered again", "5.10", "founder",
        {register_function(note_payload(3))});
}

}  // namespace

void add_refused_entries(VectorFiles& out) {
    add_envelopes(out);
    add_former_wallets(out);
    add_calls_of(out);
}

}  // namespace vectors
