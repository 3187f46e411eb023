// SPDX-License-Identifier: Apache-2.0
#include "private_data/exchange.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "lang/compiler.hpp"
#include "private_data/store_fixture.hpp"
#include "private_data/submission.hpp"

namespace private_data {

using base::Fault;
using base::Json;

namespace {

constexpr std::int64_t kDay = 24 * 60 * 60;
constexpr const char* kContract = R"(version 1;
type Person { name: private string(1..20); }
collection students: Person;
collection alumni: Person;
action enrol(name: private string(1..20)) { students["k"] = { name }; }
action graduate() { alumni["k"] = students["k"]; delete students["k"]; }
action copy() { alumni["k"] = students["k"]; }
action replace(name: private string(1..20)) { alumni["k"] = { name }; delete students["k"]; }
action erase() { delete students["k"]; delete alumni["k"]; }
)";

/// The nodes share one chain.  The founder and alice may read students, bob may read alumni.
struct PrivateData : testing::Test {
    struct Node {
        std::string wallet;
        wire::PeerId id;
        std::set<Node*> peers = {};
        disk::MemoryDisk disk{0};
        std::optional<Store> store = {};
        std::unique_ptr<Exchange> exchange = {};
        chain::ValidBlockPtr old_tip = {};  // set while the node lags behind
        std::shared_ptr<const Snapshot> operator->() const { return exchange->snapshot(); }
        std::string log() { return disk::read_file(disk, kLogFile, SIZE_MAX).value(); }
        /// A space and the ciphertext follow the id.  The note of a deletion ends with the id.
        bool has(const ValueId& value) {
            return log().contains(value.hex().substr(0, kNameDigits) + ' ');
        }
    };

    PrivateData() {
        std::vector<Json> actions{
            net.set_roles("founder", {"admin", "miner", "witness", "reads_students"}),
            net.set_roles("alice", {"miner", "reads_students"}),
            net.set_roles("bob", {"reads_alumni"})};
        const auto contract = lang::compile(kContract);
        for (const auto& action : contract.value().actions) {
            auto payload = lang::payload(action, "");
            payload.set("iat", 0);
            actions.push_back(testnet::register_function(net.signer("founder"), payload));
        }
        mine(actions);
        for (auto* node : nodes) start(*node);
    }

    std::string mine(std::vector<Json> actions) {
        const auto token = net.tx("founder", ++seq, std::move(actions));
        EXPECT_EQ(net.mine({token}).value()->receipts.at(0).status, contract::Status::applied);
        return token;
    }
    std::string call(const char* action) { return mine({Json::object({{"action", action}})}); }
    Json with_name(const char* action) const {
        return Json::object({{"action", action}, {"name", contract::sealed_value(name.digest)}});
    }
    ValueId submit(Node& node) {
        const auto token = mine({with_name("enrol")});
        apply_output(node, node.exchange->submit(1, token, {&name, 1}, situation(node)));
        return ledger::value_id({base::sha256(token)}, name.digest);
    }

    void start(Node& node) {
        const std::string key(32, node.wallet[0]);
        node.exchange.reset();
        node.store.emplace(open_test_store(node.disk, {}, key[0]));
        node.exchange = std::make_unique<Exchange>(net.key(node.wallet).id(), *node.store,
                                                   make_test_keys(key[0]), random);
        node.exchange->set_token(reader_token(node.wallet, key, now));
        run(1);
    }
    std::string reader_token(const std::string& wallet, std::string key, base::Time time) {
        return jose::sign_token(
            net.signer(wallet), jose::Typ::reader,
            reader_payload(net.network(), jose::agreement_jwk(jose::Secret{key}), time));
    }
    void connect(Node& a, Node& b) {
        a.peers.insert(&b);
        b.peers.insert(&a);
        run(10);
    }
    static void disconnect(Node& node) {
        for (auto* peer : std::exchange(node.peers, {})) peer->peers.erase(&node);
    }
    void run(int seconds) {
        for (; seconds > 0; --seconds, ++now.seconds)
            for (auto* node : nodes)
                if (node->exchange) apply_output(*node, node->exchange->tick(situation(*node)));
    }
    Situation situation(const Node& node) {
        const auto tip = node.old_tip ? node.old_tip : net.chain->tip();
        Situation result{
            tip, final ? final : tip, now, net.cache, {}, [](const auto&) { return nullptr; }};
        for (const auto* peer : node.peers)
            result.members[peer->id] = {
                net.cache.wallets.find_by_key(tip->state, net.key(peer->wallet).id()),
                peer->old_tip == node.old_tip,
                (peer->old_tip ? peer->old_tip : net.chain->tip())->height()};
        return result;
    }
    void apply_output(Node& node, const Output& output) {
        if (output.writes_store) node.store->write();
        for (const auto& answer : output.answers) is_saved = answer.is_saved;
        for (const auto& [to, message] : output.messages) {
            auto& peer = *nodes.at(to.value);
            const auto bytes = wire::encode(message);
            if (const auto* what = std::get_if<wire::PrivateMessage>(&message))
                requests += std::holds_alternative<wire::GetPrivate>(*what) ? 1 : 0;
            if (bytes.contains(name.text)) have_seen.insert(peer.wallet);
            const auto decoded = wire::decode(bytes).value();
            if (const auto* what = std::get_if<wire::PrivateMessage>(&decoded);
                what && peer.exchange)
                apply_output(peer, peer.exchange->receive(node.id, *what, situation(peer)));
        }
    }

    chain::TestNetwork net;
    std::int64_t seq = 4;
    base::Time now{chain::kStart + 100};
    chain::ValidBlockPtr final;  // null: the tip
    jose::RandomBytes random = [this](std::size_t size) {
        return std::string{base::view(seed = base::sha256(base::view(seed))).substr(0, size)};
    };
    base::Hash seed{};
    contract::Disclosure name = contract::make_disclosure(random(16), "Zoë");
    Node founder{"founder", {0}};
    Node alice{"alice", {1}};
    Node bob{"bob", {2}};
    const std::vector<Node*> nodes{&founder, &alice, &bob};
    std::optional<bool> is_saved;
    int requests = 0;                 // for missing values
    std::set<std::string> have_seen;  // the plain disclosure, in a message
};

}  // namespace

TEST_F(PrivateData, a_value_that_was_cleared_before_its_first_copy_needs_none) {
    submit(founder);
    EXPECT_EQ(founder->only_here, 1);
    call("erase");
    final = net.chain->tip();
    run(5);
    EXPECT_EQ(founder->only_here, 0);
    EXPECT_EQ(founder->count, 1);
}

// Threat: private-gossip, lost-values
TEST_F(PrivateData, a_value_is_saved_when_a_second_reader_has_it) {
    connect(founder, alice);
    connect(founder, bob);
    const auto id = submit(founder);
    EXPECT_EQ(is_saved, true);
    EXPECT_TRUE(alice.has(id));
    run(10);
    EXPECT_EQ(have_seen, std::set<std::string>{"alice"});
    EXPECT_EQ(bob->deposits, 0);
}

TEST_F(PrivateData, a_silent_reader_delays_the_answer_and_the_copy_follows_after_a_restart) {
    connect(founder, alice);
    alice.exchange.reset();
    submit(founder);
    EXPECT_FALSE(is_saved.has_value());
    run(kHandOverSeconds + 1);
    EXPECT_EQ(is_saved, false);
    start(founder);
    EXPECT_EQ(founder->only_here, 1);
    start(alice);
    run(5);
    EXPECT_EQ(founder->only_here, 0);
    EXPECT_EQ(alice->count, 1);
}

// Threat: private-gossip, lost-values
TEST_F(PrivateData, a_member_without_the_role_keeps_an_encrypted_deposit_for_30_days) {
    connect(alice, bob);
    disconnect(alice);
    connect(founder, bob);
    submit(founder);
    EXPECT_EQ(is_saved, true);
    disconnect(founder);
    now.seconds += 29 * kDay;
    start(bob);
    connect(alice, bob);
    run(60);
    EXPECT_EQ(alice->count, 1);
    EXPECT_TRUE(have_seen.empty());
    disconnect(alice);
    const auto with_those_of_alice = bob->deposits;
    now.seconds += kDay;
    run(1);
    EXPECT_EQ(bob->deposits, with_those_of_alice - 2) << "one for each reader";
}

// Threat: lost-values
TEST_F(PrivateData, a_node_renews_its_deposits_before_they_expire) {
    founder.exchange->set_circumstances({.has_backup = true});
    connect(founder, bob);
    submit(founder);
    for (int hours = 0; hours < 70 * 24; hours += 7) {
        now.seconds += std::int64_t{7} * 3'600;
        run(2);
        ASSERT_EQ(bob->deposits, 1);
        ASSERT_EQ(founder->only_here, 0);
    }
    disconnect(bob);
    now.seconds += kConfirmedSeconds;
    run(kHandOverSeconds + 1);
    EXPECT_EQ(founder->only_here, 1);
    EXPECT_TRUE(founder->lacks_copies);
}

// Threat: lost-values
TEST_F(PrivateData, a_deposit_counts_only_while_a_node_that_can_open_it_outlives_this_disk) {
    connect(alice, bob);
    disconnect(alice);
    connect(founder, bob);
    now.seconds += kConfirmedSeconds;
    submit(founder);
    EXPECT_EQ(is_saved, false);
    start(alice);
    connect(alice, bob);
    EXPECT_EQ(founder->only_here, 0);
}

// Threat: lost-values
TEST_F(PrivateData, the_copy_of_a_member_that_has_lost_its_role_is_replaced_by_a_deposit) {
    connect(founder, alice);
    submit(founder);
    mine({net.set_roles("alice", {"miner"})});
    run(5);
    EXPECT_EQ(founder->only_here, 1);
    founder.exchange->set_circumstances({.has_backup = true});
    run(1);
    EXPECT_EQ(founder->only_here, 0);
    EXPECT_EQ(alice->deposits, 1);
}

TEST_F(PrivateData, confirmations_survive_a_restart_although_the_values_are_not_written_again) {
    connect(founder, alice);
    const auto id = submit(founder);
    const auto line = founder->values.find_value(id)->line;
    for (int round = 0; round < 8; ++round) {
        now.seconds += kAskKeeperSeconds;
        run(3);
    }
    disconnect(alice);
    start(founder);
    EXPECT_EQ(founder->only_here, 0);
    EXPECT_EQ(founder->values.find_value(id)->line.offset, line.offset);
}

TEST_F(PrivateData, a_member_without_the_role_forwards_the_request_of_a_new_reader) {
    connect(founder, alice);
    submit(founder);
    disconnect(alice);
    alice.disk.remove(kLogFile);
    start(alice);
    connect(founder, bob);
    connect(alice, bob);
    EXPECT_EQ(alice->count, 1);
    // Alice cannot know who has answered, so she deposits the value for both readers.
    EXPECT_EQ(bob->deposits, 2);
    EXPECT_FALSE(have_seen.contains("bob"));
}

TEST_F(PrivateData, a_moved_value_has_the_readers_of_its_new_collection) {
    submit(founder);
    call("graduate");
    connect(founder, bob);
    connect(founder, alice);
    now.seconds += 8 * kDay;
    run(1);
    EXPECT_EQ(have_seen, std::set<std::string>{"bob"});
    EXPECT_EQ(bob->count, 1);
    EXPECT_EQ(alice->missing, 0);
}

// Threat: copied-digest
TEST_F(PrivateData, a_copied_digest_and_one_from_the_arguments_open_nothing) {
    connect(founder, bob);
    for (const auto& action : {Json::object({{"action", "copy"}}), with_name("replace")}) {
        const auto id = submit(founder);
        mine({action});
        run(10);
        apply_output(founder, founder.exchange->receive(bob.id, wire::GetPrivate{{id}, {}},
                                                        situation(founder)));
        EXPECT_TRUE(have_seen.empty());
        call("erase");
    }
}

// Threat: false-value
TEST_F(PrivateData, a_false_value_and_a_deposit_without_a_transaction_are_not_stored) {
    const auto id = submit(founder);
    connect(alice, bob);
    run(10);
    const auto log = alice.log();
    const std::vector<wire::PrivateItem> items{
        {id, {}, {}, contract::make_disclosure(random(16), "Eve").text},
        {{base::sha256("unknown")}, {}, {base::sha256("reader")}, "a.b.c.d.e"}};
    apply_output(alice, alice.exchange->receive(bob.id, wire::PutPrivate{items}, situation(alice)));
    apply_output(alice,
                 alice.exchange->receive(bob.id, wire::PrivateItems{items}, situation(alice)));
    EXPECT_EQ(alice.log(), log);
    EXPECT_EQ(alice->missing, 1);
}

// Threat: deleted-value
TEST_F(PrivateData, a_value_is_deleted_when_its_removal_is_final_and_seven_days_old) {
    connect(founder, alice);
    const auto id = submit(founder);
    const auto before = net.chain->tip();
    call("erase");
    now.seconds += 6 * kDay;
    run(2);
    EXPECT_EQ(founder->count, 1);
    EXPECT_EQ(founder->cleared, 1);
    final = before;
    now.seconds += kDay;
    run(2);
    EXPECT_EQ(founder->count, 1);
    EXPECT_EQ(founder->deleted_up_to, before->height());
    final = nullptr;
    run(2);
    EXPECT_FALSE(founder.has(id) || alice.has(id));
    EXPECT_EQ(founder->deleted_by_members.at({net.key("alice").id().hash}),
              net.chain->tip()->height());
}

// Threat: lost-values
TEST_F(PrivateData, missing_blocks_and_a_lost_role_delete_nothing) {
    const auto before = net.chain->tip();
    submit(alice);
    mine({net.set_roles("alice", {"miner"})});
    now.seconds += 400 * kDay;
    run(1);
    alice.old_tip = before;
    start(alice);
    EXPECT_EQ(alice->count, 1);
}

TEST_F(PrivateData, the_value_of_a_lost_transaction_is_deleted_when_no_block_can_contain_it) {
    const auto token = net.tx("founder", seq + 1, {with_name("enrol")});
    apply_output(founder, founder.exchange->submit(1, token, {&name, 1}, situation(founder)));
    net.now = now = {now.seconds + 9 * kDay};
    run(1);
    EXPECT_EQ(founder->count, 1);
    ASSERT_TRUE(net.add(net.block_on(net.chain->tip(), {}, "founder", 2 * kDay)));
    run(1);
    EXPECT_EQ(founder->count, 0);
}

// Threat: deleted-value
TEST_F(PrivateData, a_restored_backup_serves_nothing_before_it_has_caught_up) {
    connect(founder, alice);
    const auto id = submit(founder);
    founder.old_tip = net.chain->tip();
    call("erase");
    now.seconds += 8 * kDay;
    start(founder);
    EXPECT_EQ(founder->deleted_by_members.at({net.key("alice").id().hash}), base::Height{});
    have_seen.clear();
    apply_output(founder, founder.exchange->receive(alice.id, wire::GetPrivate{{id}, {}},
                                                    situation(founder)));
    EXPECT_TRUE(have_seen.empty());
    founder.old_tip = nullptr;
    run(1);
    EXPECT_TRUE(founder->is_current);
    EXPECT_EQ(founder->count, 0);
}

TEST_F(PrivateData, a_member_that_may_read_less_is_not_believed_directly_after_a_start) {
    connect(founder, alice);
    submit(founder);
    disconnect(alice);
    start(alice);
    EXPECT_TRUE(alice->has_just_started);
    run(10);
    EXPECT_FALSE(alice->is_current || alice->has_just_started);
    connect(alice, bob);
    EXPECT_FALSE(alice->is_current);
    EXPECT_TRUE(alice->has_just_started) << "clients wait while a member can still confirm";
    run(30);
    EXPECT_TRUE(alice->is_current);
}

// Threat: lost-values
TEST_F(PrivateData, removing_and_adding_a_digest_in_one_block_keeps_the_value) {
    const auto id = submit(founder);
    mine({Json::object({{"action", "erase"}}), with_name("enrol")});
    now.seconds += 8 * kDay;
    run(1);
    EXPECT_EQ(*net.chain->tip()->digests.find_id({"students", "k"}, name.digest), id);
    EXPECT_EQ(founder->count, 1);
    EXPECT_EQ(founder->missing, 0);
    call("erase");
    run(1);
    EXPECT_EQ(founder->count, 0);
}

TEST_F(PrivateData, a_deeply_nested_value_of_a_peer_is_not_stored) {
    name = contract::make_disclosure(
        random(16), *base::parse_json(std::string(31, '[') + std::string(31, ']')));
    connect(founder, alice);
    submit(founder);
    EXPECT_EQ(alice->count, 0);
}

TEST_F(PrivateData, a_reorganisation_ends_the_search_for_a_value) {
    const auto before = net.chain->tip();
    submit(founder);
    connect(alice, bob);
    EXPECT_EQ(alice->missing, 1);
    alice.old_tip = before;
    run(5);
    EXPECT_EQ(alice->missing, 0);
}

TEST_F(PrivateData, members_that_never_have_the_same_tip_exchange_their_keys) {
    bob.old_tip = net.chain->tip();
    ASSERT_TRUE(net.mine({}).has_value());
    connect(founder, bob);
    EXPECT_FALSE(bob->deleted_by_members.contains({net.key("founder").id().hash}));
    for (int second = 0; second < 3; ++second) {
        bob.old_tip = net.chain->tip();
        ASSERT_TRUE(net.mine({}).has_value());
        run(1);
    }
    EXPECT_TRUE(bob->deleted_by_members.contains({net.key("founder").id().hash}));
    EXPECT_TRUE(founder->deleted_by_members.contains({net.key("bob").id().hash}));
}

TEST_F(PrivateData, blocks_that_are_saved_between_two_ticks_do_not_restart_the_search) {
    submit(founder);
    connect(alice, bob);
    run(600);  // the pauses between the requests are long now
    requests = 0;
    for (int second = 0; second < 10; ++second) {
        for (int i = 0; i < 3; ++i) ASSERT_TRUE(net.mine({}).has_value());
        final = net.chain->tip();
        alice.old_tip = nullptr;
        alice.exchange->read_new_blocks(situation(alice));
        alice.old_tip =
            chain::copy_block(*final, {final->id(), final->state, nullptr, final->digests});
        run(1);
    }
    EXPECT_EQ(alice->missing, 1);
    EXPECT_LE(requests, 1);
}

TEST_F(PrivateData, a_damaged_value_is_fetched_again_without_a_restart) {
    connect(founder, alice);
    const auto id = submit(founder);
    alice.disk.damage(kLogFile, alice->values.find_value(id)->line.offset + 100);
    run(2);
    EXPECT_EQ(alice.store->damaged_lines(), 1);
    EXPECT_EQ(alice->values.read_disclosure(id), name.text);
}

TEST_F(PrivateData, values_that_nobody_delivers_do_not_stop_the_search_for_the_others) {
    constexpr std::size_t kKept = 8;
    std::set<ValueId> ids;
    auto tip = chain::copy_block(*net.chain->tip(), net.chain->tip()->parent);
    for (int i = 0; i < 30; ++i) {
        const base::EntryId transaction{base::sha256(std::to_string(i))};
        const ledger::DigestChange change{{}, {"students", std::to_string(i)}, name.digest};
        std::const_pointer_cast<chain::ValidBlock>(tip)->digests.apply(transaction, {&change, 1},
                                                                       now);
        ids.insert(ledger::value_id(transaction, name.digest));
    }
    const Values values{*alice.store};
    MissingValues missing{values, kKept};
    missing.update(tip, alice.exchange->own_wallet(situation(alice)));
    std::set<ValueId> asked;
    for (int second = 0; second < 200; ++second, ++now.seconds) {
        missing.continue_search();
        ASSERT_LE(missing.count(), kKept);
        for (const auto& id : missing.take_due(now)) asked.insert(id);
    }
    EXPECT_EQ(asked, ids);
}

TEST_F(PrivateData, a_submission_needs_exactly_the_disclosures_of_its_new_digests) {
    const auto tx = *ledger::parse_tx(mine({with_name("enrol")}));
    const auto check = [&](const std::vector<contract::Disclosure>& disclosures) {
        const auto& tip = *net.chain->tip();
        return check_submission(tx, disclosures, tip.digests, tip.state, net.cache);
    };
    EXPECT_TRUE(check({name}));
    EXPECT_EQ(check({}).fault(), Fault::missing_disclosure);
    EXPECT_EQ(check({name, contract::make_disclosure(random(16), "Eve")}).fault(),
              Fault::bad_disclosure);
}

// Threat: deposit-flood
TEST_F(PrivateData, each_wallet_has_its_own_limits_for_deposits_and_reader_tokens) {
    constexpr std::int64_t kLimit = 1 << 20;
    auto& store = *founder.store;
    Deposits deposits{store};
    deposits.set_limit(kLimit);
    const auto add = [&](const char* wallet) {
        return deposits.add({{base::sha256(random(32))}, {}, {}, std::string(20'000, 'x')},
                            {base::sha256(wallet)}, now);
    };
    while (add("malicious")) ASSERT_LE(store.totals().deposits * 20'000, kLimit);
    EXPECT_TRUE(add("honest"));

    disk::MemoryDisk disk;
    auto empty = open_test_store(disk);
    Readers readers{empty};
    for (int i = 0; i < 10; ++i)
        readers.add(reader_token("bob", random(32), now), situation(alice));
    readers.add(reader_token("carol", random(32), now), situation(alice));
    readers.add(reader_token("alice", random(32), {now.seconds + kDay}), situation(alice));
    EXPECT_EQ(std::ssize(readers.all(situation(alice))), kReadersPerWallet);
    now.seconds += kReaderLifetimeMax;
    EXPECT_TRUE(readers.all(situation(alice)).empty());
}

TEST_F(PrivateData, deposits_of_earlier_values_leave_space_for_current_ones) {
    Deposits deposits{*founder.store};
    deposits.set_limit(1 << 20);
    const auto fill = [&](bool is_kept) {
        int added = 0;
        while (deposits.add({{base::sha256(random(32))}, {}, {}, std::string(20'000, 'x')}, {}, now,
                            is_kept))
            ++added;
        return added;
    };
    const int kept = fill(true);
    EXPECT_GT(kept, 0);
    EXPECT_GE(fill(false) * 4, kept);
}

}  // namespace private_data
