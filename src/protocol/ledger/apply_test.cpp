// SPDX-License-Identifier: Apache-2.0
#include "ledger/apply.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"

namespace ledger {

using namespace chain;  // the test network
using base::Fault;
using base::Json;

namespace {

Json deny(const std::string& reason) {
    return Json::object({{"action", "deny"}, {"text", reason}});
}

}  // namespace

TEST(Actions, no_function_can_have_the_name_of_a_protocol_action) {
    for (const auto& action : protocol_actions())
        EXPECT_TRUE(action.first_version == 1 ? contract::is_reserved_action(action.name)
                                              : !contract::is_name(action.name))
            << action.name;
}

TEST(Transactions, applies_a_transaction_and_returns_its_events) {
    TestNetwork net;
    const auto block = net.mine({net.tx("bob", 1, {note("Zoë Ünal 学生")})});
    ASSERT_TRUE(block.has_value());
    EXPECT_EQ((*block)->state.get({"notes", "k"}), "\"Zoë Ünal 学生\"");
    const auto& receipt = (*block)->receipts.at(0);
    EXPECT_EQ(receipt.status, contract::Status::applied);
    EXPECT_EQ(receipt.events.at(0).text, "Noted");
    EXPECT_GT(receipt.gas, kTxGas);
    const auto bob = base::WalletId{net.key("bob").id().hash};
    EXPECT_EQ(last_seq((*block)->state, bob).seq, 1);
    EXPECT_EQ(last_seq((*block)->state, bob).height, 3);
}

TEST(Transactions, charges_gas_for_each_byte_of_the_token) {
    TestNetwork net;
    const auto payload = tx_payload(
        {net.network(), 1, net.next_time(), {net.next_time().seconds + 600}, {note("x")}});
    const auto sign = [&](const std::string& text) {
        return jose::sign_token(net.signer("bob"), jose::Typ::transaction, text);
    };
    const auto plain = sign(payload);
    const auto padded = sign(payload.substr(0, 1) + std::string(45'000, ' ') + payload.substr(1));
    const auto gas = [&](const std::string& token) {
        return execute(net.chain->tip(), net.next_time(), {token}, chain::OnFault::stop, net.cache)
            ->receipts.at(0)
            .gas;
    };
    EXPECT_EQ(gas(padded) - gas(plain),
              8 * static_cast<std::int64_t>(padded.size() - plain.size()));
}

// Threat: replay
TEST(Transactions, a_refused_call_uses_up_the_seq_and_changes_no_records) {
    TestNetwork net;
    const auto block = net.mine({net.tx("bob", 1, {note("kept?"), deny("no, thanks")})});
    ASSERT_TRUE(block.has_value());
    const auto& receipt = (*block)->receipts.at(0);
    EXPECT_EQ(receipt.status, contract::Status::refused);
    EXPECT_EQ(receipt.message, "no, thanks");
    EXPECT_EQ(receipt.action, 1);
    EXPECT_TRUE(receipt.events.empty());
    EXPECT_FALSE((*block)->state.get({"notes", "k"}).has_value());
    EXPECT_EQ(net.entry_fault(net.tx("bob", 1, {note("again")})), Fault::seq_used);
}

// Threat: replay
TEST(Transactions, refuses_a_wrong_network_time_or_seq) {
    TestNetwork net;
    const auto id = net.network();
    const auto t = net.next_time();
    const base::Time later{t.seconds + 600};
    const auto fault = [&](const TxFields& fields) {
        return net.entry_fault(net.tx("bob", fields));
    };
    EXPECT_EQ(fault({{}, 1, t, later, {note("x")}}), Fault::wrong_network);
    EXPECT_EQ(fault({id, 1, later, later, {note("x")}}), Fault::token_not_yet_valid);
    EXPECT_EQ(fault({id, 1, {kStart}, {kStart + 1}, {note("x")}}), Fault::token_expired);
    EXPECT_EQ(fault({id, 1, t, {t.seconds - 1}, {note("x")}}), Fault::lifetime_too_long);
    EXPECT_EQ(fault({id, 1, t, {t.seconds + kTxLifetimeMax + 1}, {note("x")}}),
              Fault::lifetime_too_long);
    EXPECT_EQ(fault({id, 2, t, later, {note("x")}}), Fault::seq_gap);
    EXPECT_EQ(net.entry_fault(net.tx("carol", 1, {note("x")})), Fault::unknown_wallet);
    EXPECT_EQ(fault({id, 1, t, later, {}}), Fault::payload_value);
    EXPECT_EQ(fault({id, 1, t, later, std::vector<Json>(kActionsMax + 1, note("x"))}),
              Fault::payload_value);
}

TEST(Transactions, refuses_unknown_actions_and_wrong_arguments) {
    TestNetwork net;
    const auto fault = [&](const Json& action) {
        return net.entry_fault(net.tx("bob", 1, {action}));
    };
    EXPECT_EQ(fault(Json::object({{"action", "delete_all"}})), Fault::unknown_action);
    EXPECT_EQ(fault(Json::object({{"action", "note"}})), Fault::bad_arguments);
    EXPECT_EQ(fault(note(std::string(101, 'x'))), Fault::bad_arguments);
    EXPECT_EQ(fault(register_wallet_action(net.wallet_token("carol", true), {})),
              Fault::missing_role);
    std::vector<Json> many(30, register_function_action("a.b.c"));
    EXPECT_EQ(net.entry_fault(net.tx("founder", 5, many)), Fault::fixed_gas);
}

// Threat: forged-token
TEST(Transactions, refuses_a_tampered_token) {
    TestNetwork net;
    const auto token = net.tx("bob", 1, {note("x")});
    const auto other = net.tx("bob", 1, {note("y")});
    const auto mixed = other.substr(0, other.rfind('.')) + token.substr(token.rfind('.'));
    EXPECT_EQ(net.entry_fault(mixed), Fault::bad_signature);
    EXPECT_EQ(net.entry_fault(net.wallet_token("bob")), Fault::wrong_typ);
    EXPECT_EQ(net.entry_fault(std::string(kEntryBytesMax + 1, 'a')), Fault::token_too_large);
    auto tx = parse_tx(token);
    ASSERT_TRUE(tx.has_value());
    EXPECT_EQ(VerifiedTx::verify(*tx, net.key("alice"), net.cache.verifier).fault(),
              Fault::unknown_key);
}

TEST(Transactions, the_cache_of_verified_transactions_limits_the_bytes_of_their_tokens) {
    TestNetwork net;
    std::string newest;
    const auto add = [&](std::int64_t seq) {
        // Only the first one can enter a block, but all have valid signatures.
        const auto payload = tx_payload(
            {net.network(), seq, net.next_time(), {net.next_time().seconds + 600}, {note("x")}});
        newest = jose::sign_token(net.signer("bob"), jose::Typ::transaction,
                                  payload + std::string(48'000, ' '));
        ASSERT_TRUE(verify_tx(newest, net.chain->tip()->state, net.cache).has_value());
    };
    const auto& cached = net.cache.transactions;
    for (std::int64_t seq = 1; seq <= 300; ++seq) {
        add(seq);
        ASSERT_LE(cached.bytes(), VerifiedTxCache::kBytesMax);
        ASSERT_NE(cached.find({base::sha256(newest)}), nullptr);
    }
    EXPECT_GT(cached.bytes(), VerifiedTxCache::kBytesMax - kEntryBytesMax);

    const base::EntryId in_block{base::sha256(newest)};
    net.cache.transactions.mark_in_block(in_block);
    add(301);
    EXPECT_EQ(cached.find(in_block), nullptr);
}

TEST(Transactions, the_cache_of_verified_transactions_counts_the_memory_of_many_small_values) {
    TestNetwork net;
    const Json::Array zeros(20'000, Json{std::int64_t{0}});
    const auto token = net.tx("bob", 9, {Json::object({{"action", "note"}, {"text", zeros}})});
    ASSERT_TRUE(verify_tx(token, net.chain->tip()->state, net.cache).has_value());
    EXPECT_GT(net.cache.transactions.bytes(), zeros.size() * sizeof(Json));
}

TEST(Transactions, the_line_of_a_receipt_is_its_canonical_json) {
    TestNetwork net;
    const auto block = net.mine({net.tx("bob", 1, {note("\"é\\"), note("second")})});
    const auto& receipt = block.value()->receipts.at(0);
    ASSERT_EQ(receipt.events.size(), 2U);
    EXPECT_EQ(receipt_line(receipt), base::write_json(to_json(receipt)));
}

TEST(Transactions, registers_a_wallet_only_with_a_token_signed_by_its_key) {
    TestNetwork net;
    const auto fault = [&](const Json& action) {
        return net.entry_fault(net.tx("founder", 5, {action}));
    };
    const auto register_with = [&](const std::string& token) {
        return register_wallet_action(token, {});
    };
    EXPECT_EQ(fault(register_with(net.wallet_token("carol"))), Fault::registration_network);
    EXPECT_EQ(fault(register_with(net.wallet_token("carol", true, 91))),
              Fault::registration_expired);
    EXPECT_EQ(fault(register_with(net.wallet_token("carol", true, 30, kStart + 90))),
              Fault::registration_expired);
    EXPECT_EQ(fault(register_with(net.wallet_token("bob", true))), Fault::key_used);
    const auto id = net.network();
    const auto signed_by_bob =
        jose::sign_token(net.signer("bob"), jose::Typ::wallet,
                         wallet_payload("carol", net.key("carol"), &id, {kStart}, {kStart + 100}));
    EXPECT_EQ(fault(register_with(signed_by_bob)), Fault::no_possession);
    auto unsorted = register_with(net.wallet_token("carol", true));
    unsorted.set("roles", Json::Array{"miner", "admin"});
    EXPECT_EQ(fault(unsorted), Fault::bad_role);
    unsorted.set("roles", Json::Array{"No Name"});
    EXPECT_EQ(fault(unsorted), Fault::bad_role);
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {register_with(net.wallet_token("carol", true))})}));
    ASSERT_TRUE(net.mine({net.tx("carol", 1, {note("here")})}).has_value());
}

TEST(Transactions, registers_a_function_only_with_a_registered_author_and_a_higher_version) {
    TestNetwork net;
    const auto fault = [&](const Json& payload) {
        return net.entry_fault(net.register_function_tx(payload, 5));
    };
    auto payload = TestNetwork::note_payload(1, false);
    EXPECT_EQ(fault(payload), Fault::old_version);
    payload.set("version", 2);
    auto changed = payload;
    changed.set("name", "set_roles");
    EXPECT_EQ(fault(changed), Fault::reserved_name);
    changed = payload;
    changed.set("collections", Json::Array{"wallets"});
    EXPECT_EQ(fault(changed), Fault::reserved_name);
    changed = payload;
    changed.set("gas_max", 1'000'001);
    EXPECT_EQ(fault(changed), Fault::bad_budget);
    changed = payload;
    changed.set("image", "T0lTQwE");
    EXPECT_EQ(fault(changed), Fault::bad_image);
    changed = payload;
    changed.set("params", Json::object({{"type", "object"}}));
    EXPECT_EQ(fault(changed), Fault::bad_schema);
    const auto by_carol = register_function_action(
        jose::sign_token(net.signer("carol"), jose::Typ::function, base::write_json(payload)));
    EXPECT_EQ(net.entry_fault(net.tx("founder", 5, {by_carol})), Fault::unknown_key);
    ASSERT_TRUE(net.mine({net.register_function_tx(payload, 5)}).has_value());
    const auto& state = net.chain->tip()->state;
    EXPECT_EQ(state.get({"functions", "note"}), "{\"version\":2}");
    EXPECT_TRUE(state.get({"functions", "note@1"}).has_value());
}

TEST(Transactions, retires_a_function_until_a_higher_version_is_registered) {
    TestNetwork net;
    const auto retire = [](const Json& name) {
        return Json::object({{"action", "retire_function"}, {"name", name}});
    };
    const auto fault = [&](const Json& action) {
        return net.entry_fault(net.tx("founder", 5, {action}));
    };
    EXPECT_EQ(net.entry_fault(net.tx("bob", 1, {retire("note")})), Fault::missing_role);
    EXPECT_EQ(fault(Json::object({{"action", "retire_function"}})), Fault::bad_arguments);
    EXPECT_EQ(fault(retire(7)), Fault::bad_arguments);
    EXPECT_EQ(fault(retire("note@1")), Fault::bad_arguments);
    EXPECT_EQ(fault(retire("nobody")), Fault::unknown_action);
    EXPECT_EQ(fault(retire("retire_function")), Fault::unknown_action);
    const auto twice = net.tx("founder", 5, {retire("note"), retire("note")});
    EXPECT_EQ(net.entry_fault(twice), Fault::unknown_action);
    const auto done = net.mine({net.tx("founder", 5, {retire("note")}),
                                net.tx("bob", 1, {note("in force before this block")})});
    ASSERT_TRUE(done.has_value());
    const auto bytes = static_cast<std::int64_t>((*done)->content.entries[0].size());
    EXPECT_EQ((*done)->receipts[0].gas, 100 + 8 * bytes + 1'000);
    EXPECT_EQ((*done)->receipts[1].status, contract::Status::applied);
    EXPECT_EQ((*done)->state.get({"functions", "note"}), "{\"retired\":3,\"version\":1}");
    const auto late = execute(net.chain->tip(), net.next_time(), {net.tx("bob", 2, {note("late")})},
                              chain::OnFault::stop, net.cache);
    ASSERT_EQ(late.fault(), Fault::unknown_action);
    EXPECT_TRUE(late.error().detail.contains("note was retired in block 3")) << late.error().detail;
    // A retired version cannot be registered again.
    EXPECT_EQ(net.entry_fault(net.register_function_tx(TestNetwork::note_payload(1, false), 6)),
              Fault::old_version);
    ASSERT_TRUE(
        net.mine({net.register_function_tx(TestNetwork::note_payload(2, false), 6)}).has_value());
    EXPECT_TRUE(net.mine({net.tx("bob", 2, {note("again")})}).has_value());
}

TEST(Transactions, a_wallet_can_send_from_the_block_after_its_registration_on) {
    TestNetwork net;
    const auto admit =
        net.tx("founder", 5, {register_wallet_action(net.wallet_token("carol", true), {})});
    const auto uses = net.tx("carol", 1, {note("early")});
    const auto done =
        execute(net.chain->tip(), net.next_time(), {admit, uses}, chain::OnFault::stop, net.cache);
    EXPECT_EQ(done.fault(), Fault::unknown_wallet);
    const auto first = net.tx("bob", 1, {note("a")});
    const auto second = net.tx("bob", 2, {note("b")});
    // One block can contain several transactions of a wallet.
    const auto both = net.mine({first, second});
    ASSERT_TRUE(both.has_value());
    EXPECT_EQ((*both)->receipts.size(), 2U);
}

TEST(Transactions, writes_a_receipt_as_canonical_json) {
    Receipt receipt{{base::sha256("x")}, contract::Status::refused, 7, 1, 3, "no", {}, {}};
    EXPECT_EQ(receipt_line(receipt), "{\"action\":1,\"events\":[],\"gas\":7,\"id\":\"" +
                                         base::hex(base::sha256("x")) +
                                         "\",\"message\":\"no\",\"pc\":3,\"status\":1}");
    receipt = {{base::sha256("x")}, {}, 7, 0, 0, {}, {}, {{0, "Noted", 5}}};
    EXPECT_EQ(receipt_line(receipt),
              "{\"events\":[{\"action\":0,\"data\":5,\"text\":\"Noted\"}],\"gas\":7,\"id\":\"" +
                  base::hex(base::sha256("x")) + "\",\"status\":0}");
}

}  // namespace ledger
