// SPDX-License-Identifier: Apache-2.0
// The same approvals in both protocol versions.  Version 2 stops two abuses that version 1 allows,
// and keeps the uses that honest admins need.
#include "approvals.hpp"

namespace vectors {

namespace {

using enum Outcome;

constexpr std::int64_t kAbsence = 90 * kDay;

/// Adds approvals to a chain of one version.
struct VersionVectors {
    VectorFiles& out;
    std::int64_t version;

    Network add(const std::string& name, const Network& net, const std::string& who,
                const std::string& proposal, Outcome in_version_1, Outcome in_version_2) const {
        return add_approval(out, "version " + std::to_string(version) + ": " + name, net, who,
                            proposal, version == 1 ? in_version_1 : in_version_2);
    }
};

Json remove_admin(const std::string& who) { return set_roles(who, {}, {"admin"}); }
Json appoint_carol() { return set_roles("carol", {"admin"}); }

/// The admin `who`, whose current key has the name `old_key`, replaces this key.
void replace_key(Network& net, const std::string& who, const std::string& old_key,
                 const std::string& new_key) {
    mine_action(net, old_key, set_key(net, who, new_key));
    net.replace_key(old_key, new_key);
}

/// The founder has three proposals that nobody approves for 90 days.
void add_old_proposals(const VersionVectors& vectors) {
    auto net = three_admins(vectors.version);
    const auto removal = net.tx("founder", {propose({remove_admin("bob")})});
    const auto appointment = net.tx("founder", {propose({appoint_carol()})});
    const auto takeover = net.tx("founder", {propose({set_roles("alice", {}, {"miner"})})});
    net.mine({removal, appointment, takeover, net.tx("alice", {note("in the same block")})});
    auto early = net;
    early.mine({}, "founder", kAbsence - 6);  // the next block is 5 seconds later
    net.mine({}, "founder", kAbsence - 5);

    const auto removed =
        vectors.add("the other admins are absent", net, "founder", removal, applied, applied);
    vectors.add("the other admins are absent for a second less", early, "founder", removal, refused,
                refused);
    vectors.add("two proposals in a row", removed, "founder", takeover, applied, applied);
    auto appointed = net;
    mine_action(appointed, "founder", approve(appointment));
    vectors.add("an admin was appointed seconds ago", appointed, "founder", takeover, applied,
                refused);

    const auto after_change_of_alice = [&](const Json::Array& actions) {
        auto active = net;
        const auto change = active.tx("alice", {propose(actions)});
        active.mine({change, active.tx("founder", {approve(change)})});
        return active;
    };
    vectors.add("the last active admin has handed over",
                after_change_of_alice({appoint_carol(), remove_admin("alice")}), "founder",
                takeover, applied, refused);
    vectors.add("the last active admin has left", after_change_of_alice({remove_admin("alice")}),
                "founder", takeover, applied, refused);
}

/// A thief, whose wallet is that of carol, signs with the key of bob.  Then bob replaces the key.
void add_stolen_key(const VersionVectors& vectors) {
    auto net = three_admins(vectors.version);
    const auto change = mine_action(net, "bob", propose({appoint_carol()}));
    replace_key(net, "bob", "bob", "dave");
    const auto one =
        vectors.add("the approval of a thief and one more", net, "founder", change, applied, open);
    const auto again =
        vectors.add("an admin approves again with a new key", net, "dave", change, refused, open);
    auto old = net;
    old.mine({}, "founder", kAbsence);
    old = vectors.add("the proposal of a thief after 90 days", old, "dave", change, applied, open);
    if (vectors.version == 1) return;

    const auto add = [&](const char* name, const Network& before, const char* who,
                         Outcome outcome) {
        vectors.add(name, before, who, change, outcome, outcome);
    };
    add("two approvals besides that of a thief", one, "alice", applied);
    add("an approval with a new key and one more", again, "founder", applied);
    add("two approvals with the same new key", again, "dave", refused);
    add("the proposer approves twice with a new key after 90 days", old, "dave", applied);
    auto third = again;
    replace_key(third, "bob", "dave", "erin");
    add("an approval with a second key that is replaced too", third, "founder", open);
}

/// Four admins need three approvals, so the record of a change can list two keys.
void add_approval_records(VectorFiles& out) {
    auto net = three_admins(2);
    mine_action(net, "bob", approve(mine_action(net, "founder", propose({appoint_carol()}))));
    replace_key(net, "bob", "bob", "dave");
    replace_key(net, "carol", "carol", "erin");
    const auto change = mine_action(net, "dave", propose({remove_admin("alice")}));
    net = add_approval(out, "version 2: a change with two keys", net, "erin", change, open);
    const auto removal = net.tx("founder", {propose({remove_admin("bob")})});
    net.mine({removal, net.tx("alice", {approve(removal)}), net.tx("erin", {approve(removal)})});
    replace_key(net, "carol", "erin", "frank");
    add_approval(out, "version 2: approvals that do not count are removed", net, "founder", change,
                 open);
}

}  // namespace

void add_approvals_by_version(VectorFiles& out) {
    for (const std::int64_t version : {1, 2}) {
        add_old_proposals({out, version});
        add_stolen_key({out, version});
    }
    add_approval_records(out);
}

}  // namespace vectors
