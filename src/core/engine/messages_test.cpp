// SPDX-License-Identifier: Apache-2.0
// What an engine does with messages of a peer that is malicious, broken or slow.
#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"
#include "ledger/limits.hpp"
#include "ledger/protocol_version.hpp"

namespace engine {

using chain::note;

namespace {

constexpr wire::PeerId kPeer{99};

/// The `hello` of a peer that claims to have a better chain, so the node asks it for headers.
wire::Hello strong_hello(TestNetwork& net) {
    return {net.network(), {9}, net.chain->tip()->work() + 10'000, {base::sha256("x")}, {}, {}, {}};
}

/// Returns why a node disconnects a peer that sends these messages, or nullopt if it does not.
std::optional<Fault> disconnect_reason(TestNetwork& net,
                                       const std::vector<wire::Message>& messages) {
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.handle(node, PeerUp{kPeer});
    for (const auto& message : messages) nodes.receive(node, kPeer, message);
    const auto& reasons = nodes.observed.disconnect_reasons;
    return reasons.empty() ? std::nullopt : std::optional{reasons.front()};
}

}  // namespace

TEST(Engine, disconnects_a_peer_for_messages_that_no_honest_peer_sends) {
    TestNetwork net;
    const auto hello = strong_hello(net);
    EXPECT_EQ(disconnect_reason(net, {hello}), std::nullopt);
    auto other_network = hello;
    other_network.network = {base::sha256("another")};
    EXPECT_EQ(disconnect_reason(net, {other_network}), Fault::wrong_chain);
    EXPECT_EQ(disconnect_reason(net, {hello, wire::Head{"junk", {}}}), Fault::token_parts);
    EXPECT_EQ(disconnect_reason(net, {hello, wire::Entries{{"junk"}}}), Fault::token_parts);

    auto header = net.block_on(net.chain->tip(), {}).token.header;
    const auto without_work = net.make_block(header, {}, "founder", false).token.jws.token;
    EXPECT_EQ(disconnect_reason(net, {hello, wire::Headers{{without_work}, false}}),
              Fault::no_work);
    EXPECT_EQ(disconnect_reason(net, {hello, wire::Head{without_work, {}}}), Fault::no_work);
    header.state_root = base::sha256("another state");
    const auto wrong_state = net.make_block(header, {}, "founder").token.jws.token;
    EXPECT_EQ(disconnect_reason(net, {hello, wire::Head{wrong_state, {}}}),
              Fault::wrong_state_root);

    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.handle(node, PeerUp{kPeer});
    nodes.handle(node, InvalidMessage{kPeer});
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::bad_message});
}

TEST(Engine, disconnects_a_peer_after_several_answers_that_nobody_asked_for) {
    TestNetwork net;
    const auto expect_limit = [&](std::vector<wire::Message> messages,
                                  const wire::Message& answer) {
        messages.insert(messages.end(), kFaultsMax - 1, answer);
        EXPECT_EQ(disconnect_reason(net, messages), std::nullopt) << "packet loss could explain it";
        messages.push_back(answer);
        EXPECT_EQ(disconnect_reason(net, messages), Fault::bad_message);
    };
    expect_limit({strong_hello(net)}, wire::Blocks{});
    expect_limit({strong_hello(net), wire::Headers{}}, wire::Headers{});
}

TEST(Engine, disconnects_a_peer_that_repeatedly_does_not_answer) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.handle(node, PeerUp{kPeer});
    for (int i = 0; i < kFaultsMax; ++i) {
        EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
        nodes.receive(node, kPeer, strong_hello(net));
        nodes.now.seconds += kAnswerSeconds + 1;
        nodes.handle(node, Tick{});
    }
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::bad_message});
}

TEST(Engine, ignores_and_later_disconnects_a_peer_that_sends_no_hello) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.handle(node, PeerUp{kPeer});
    const wire::Inv inv{{base::EntryId{base::sha256("x")}}};
    EXPECT_FALSE(has_effect<SendMessage>(nodes.receive(node, kPeer, inv)));
    nodes.now.seconds += kHelloSeconds;
    nodes.handle(node, Tick{});
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
    nodes.now.seconds += 1;
    nodes.handle(node, Tick{});
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::bad_message});
}

TEST(Engine, keeps_peers_whose_blocks_have_an_unknown_protocol_version) {
    const auto highest = ledger::highest_protocol_version();
    TestNetwork net{{}, highest};
    const auto change =
        base::Json::object({{"action", "set_params"},
                            {"after", ledger::kNoticeBlocks},
                            {"changes", base::Json::object({{"protocol_version", highest + 1}})}});
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {change})}).has_value());
    while (net.chain->tip()->rules.version == highest) ASSERT_TRUE(net.mine({}).has_value());
    EngineNetwork nodes{net};
    nodes.now = net.chain->tip()->header().iat;
    const auto node = nodes.add_node();
    nodes.restore_blocks(node, 3);
    ASSERT_EQ(nodes.view(node).tip->id(), net.chain->tip()->id());
    nodes.connect_peer(node, kPeer, strong_hello(net));
    nodes.receive(node, kPeer, wire::Head{"a block of the next version", {}});
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
    auto other_network = strong_hello(net);
    other_network.network = {base::sha256("another")};
    nodes.receive(node, kPeer, other_network);
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::wrong_chain});
}

TEST(Engine, pauses_only_for_a_peer_that_proves_its_own_wallet) {
    TestNetwork net;
    const auto own_key = net.key("founder").id();
    Engine engine{{.miner = own_key, .alone = true, .wallet_key = own_key}, net.chain->genesis()};
    for (const std::int64_t height : {1, 2})
        engine.step(BlockRestored{net.chain->tip()->ancestor({height})->content}, net.now);
    wire::PeerId peer{0};
    const auto receive_token = [&](const char* wallet, const char* for_tls_key) {
        ++peer.value;
        engine.step(PeerUp{peer, base::sha256("of the peer")}, net.now);
        LinkSigner link{net.signer(wallet), net.network(), base::sha256(for_tls_key)};
        return engine.step(PeerMessage{peer, wire::Identity{*link.renew(net.now)}}, net.now);
    };
    const auto is_paused = [](const Effects& effects) {
        return find_effect<PublishView>(effects)->view->pauses.has(Pause::second_copy);
    };
    const auto member = receive_token("bob", "of the peer");
    EXPECT_TRUE(has_effect<SetPeerWallet>(member) && !is_paused(member));
    const auto replayed = receive_token("founder", "of the node before its restart");
    EXPECT_TRUE(has_effect<Disconnect>(replayed) && !is_paused(replayed));
    const auto copy = receive_token("founder", "of the peer");
    EXPECT_TRUE(has_effect<StoreSecondCopy>(copy) && is_paused(copy));
    EXPECT_FALSE(has_effect<Disconnect>(copy)) << "the copy must get our token too";
    EXPECT_TRUE(is_paused(engine.step(PeerDown{peer}, net.now)));
}

// Otherwise, a peer could keep the node busy, or use up the allowance of the wallet.
TEST(Engine, does_not_execute_a_failed_transaction_again_for_a_peer) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.connect_peer(node, kPeer, weak_hello(net));
    const auto iat = net.chain->tip()->header().iat;
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    const auto payload = ledger::tx_payload({net.network(), 1, iat, {iat.seconds + 600}, {deny}});
    const auto failing = jose::sign_token(net.signer("alice"), jose::Typ::transaction,
                                          payload + std::string(48'000, ' '));
    for (int i = 0; i < 100; ++i) nodes.receive(node, kPeer, wire::Entries{{failing}});
    const wire::Inv inv{{base::EntryId{base::sha256(failing)}}};
    EXPECT_TRUE(sent_messages(nodes.receive(node, kPeer, inv)).empty());
    nodes.receive(node, kPeer, wire::Entries{{net.tx("alice", 1, {note("x")})}});
    EXPECT_EQ(nodes.view(node).pending_count, 1U) << "the wallet was charged only once";
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
}

TEST(Engine, downloads_a_whole_block_if_its_missing_entries_do_not_arrive) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    nodes.connect_peer(node, kPeer, weak_hello(net));
    const auto tx = net.tx("bob", 1, {note("x")});
    const auto block = net.block_on(net.chain->tip(), {tx});
    const auto& token = block.token.jws.token;
    const base::EntryId id{base::sha256(tx)};
    EXPECT_EQ(sent_messages(nodes.receive(node, kPeer, wire::Head{token, {id}})),
              (std::vector<wire::Message>{wire::Get{{id}}}));
    nodes.now.seconds += kEntriesSeconds;
    EXPECT_TRUE(sent_messages(nodes.handle(node, Tick{})).empty());
    nodes.now.seconds += 1;
    const auto questions = sent_messages(nodes.handle(node, Tick{}));
    ASSERT_EQ(questions.size(), 1U);
    EXPECT_TRUE(std::holds_alternative<wire::GetHeaders>(questions[0]));
    nodes.receive(node, kPeer, wire::Headers{{token}, false});
    nodes.receive(node, kPeer, wire::Blocks{block.token.id, 0, {token, tx}});
    EXPECT_EQ(nodes.view(node).tip->id(), block.token.id);
}

namespace {

std::vector<std::string> block_lines(const std::string& token, std::vector<std::string> entries) {
    entries.insert(entries.begin(), token);
    return entries;
}

std::vector<base::EntryId> ids_of(const std::vector<std::string>& entries) {
    std::vector<base::EntryId> ids;
    for (const auto& entry : entries) ids.push_back({base::sha256(entry)});
    return ids;
}

}  // namespace

// The id of a block does not depend on the entries that a peer sends with it.  So a malicious peer
// must not be able to make a node refuse a valid block.
TEST(Engine, accepts_a_valid_block_after_refusing_a_copy_with_wrong_entries) {
    TestNetwork net;
    std::vector<std::string> entries;
    for (std::int64_t seq = 1; seq <= 70; ++seq) entries.push_back(net.tx("bob", seq, {note("x")}));
    const auto block = net.block_on(net.chain->tip(), entries);
    ASSERT_EQ(block.entries, entries);
    const auto& token = block.token.jws.token;
    auto swapped = entries;
    std::swap(swapped.front(), swapped.back());
    const std::vector<std::string> too_large(70, std::string(ledger::kEntryBytesMax, 'x'));
    struct Case {
        Fault fault;
        std::vector<wire::Message> messages;  // of the malicious peer
    };
    const std::vector<Case> cases{
        {Fault::wrong_entries_root, {wire::Head{token, ids_of(swapped)}, wire::Entries{entries}}},
        {Fault::wrong_entries_root,
         {wire::Headers{{token}, false},
          wire::Blocks{block.token.id, 0, block_lines(token, swapped)}}},
        {Fault::block_too_large,
         {wire::Headers{{token}, false},
          wire::Blocks{block.token.id, 0, block_lines(token, too_large)}}}};
    const wire::PeerId malicious{98};
    const wire::PeerId honest{99};
    for (const auto& [fault, messages] : cases) {
        EngineNetwork nodes{net};
        const auto node = nodes.add_node();
        nodes.connect_peer(node, malicious, strong_hello(net));
        nodes.connect_peer(node, honest, strong_hello(net));
        for (const auto& message : messages) nodes.receive(node, malicious, message);
        EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{fault});
        EXPECT_EQ(nodes.view(node).tip->height().value, 2);
        nodes.receive(node, honest, wire::Head{token, ids_of(entries)});
        nodes.receive(node, honest, wire::Entries{entries});
        EXPECT_EQ(nodes.view(node).tip->id(), block.token.id);
        EXPECT_EQ(nodes.observed.disconnect_reasons.size(), 1U) << "the honest peer stays";
    }
}

}  // namespace engine
