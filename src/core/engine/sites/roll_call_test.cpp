// SPDX-License-Identifier: Apache-2.0
#include "engine/sites/roll_call.hpp"

#include <gtest/gtest.h>

#include "base/loose_json.hpp"
#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

/// The founder's engine.  Alice is connected, and the test sends her messages.
struct RollCallTest : testing::Test {
    static constexpr wire::PeerId kAlice{1};
    static constexpr wire::PeerId kOther{2};
    TestNetwork net;
    base::Time now{chain::kStart + 100};
    std::optional<Engine> engine{
        std::in_place, Options{.miner = {}, .site = SiteIdentity{net.key("founder").id(), "1.8.0"}},
        net.chain->genesis()};
    std::shared_ptr<const View> view;
    std::vector<SiteNote> own_notes;
    std::map<wire::PeerId, std::vector<std::string>> sent;  // the tokens

    RollCallTest() { start(); }
    void start() {
        for (const std::int64_t height : {1, 2})
            step(BlockRestored{net.chain->tip()->ancestor({height})->content});
        connect(kAlice, "alice");
        tick();
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }
    void step(Event event) {
        for (auto& effect : engine.value().step(std::move(event), now)) {
            if (const auto* published = std::get_if<PublishView>(&effect)) view = published->view;
            if (const auto* message = std::get_if<SendSiteMessage>(&effect))
                for (auto& token :
                     base::loose::list_texts(base::parse_json(message->text).value(), "notes"))
                    sent[message->peer].push_back(std::move(token));
            if (const auto* note = std::get_if<SignNote>(&effect)) {
                auto token =
                    jose::sign_token(net.signer("founder"), jose::Typ::link, note->payload);
                own_notes.push_back(parse_site_note(token, net.network()).value());
                step(NoteSigned{std::move(token)});
            }
        }
    }
    void tick(std::int64_t seconds = 1) {
        for (; seconds > 0; --seconds, ++now.seconds) step(Tick{});
    }
    void connect(wire::PeerId peer, const std::string& who) {
        step(PeerUp{peer});
        if (!who.empty()) {
            LinkSigner link{net.signer(who), net.network(), {}};
            step(PeerMessage{peer, wire::Identity{link.renew(now).value()}});
        }
        step(PeerMessage{peer, hello_of(net)});
    }
    std::string sign(const std::string& who, std::int64_t counter, const std::string& release) {
        return jose::sign_token(net.signer(who), jose::Typ::link,
                                write_site_payload(net.network(), counter, {release}));
    }
    void receive(const std::string& token, wire::PeerId from = kAlice) {
        const auto message = base::Json::object({{"notes", base::Json::Array(1, token)}});
        step(SiteMessage{from, base::write_json(message)});
        tick();
    }
    std::string release_of(const std::string& who) {
        const auto* site = view->sites->find(id(who));
        return site != nullptr && site->facts ? site->facts->release : "";
    }
};

}  // namespace

TEST_F(RollCallTest, signs_after_a_change_and_once_a_minute_but_at_most_every_ten_seconds) {
    ASSERT_EQ(own_notes.size(), 1U);
    connect(kOther, "bob");
    tick(kNoteSeconds - 1);
    EXPECT_EQ(own_notes.size(), 1U);
    tick(kNoteRenewalSeconds);
    ASSERT_EQ(own_notes.size(), 2U);
    EXPECT_EQ(own_notes.back().facts.connections.size(), 2U);
    EXPECT_EQ(sent[kAlice].back(), own_notes.back().jws.token);
    tick(kNoteRenewalSeconds);
    EXPECT_EQ(own_notes.size(), 3U);
}

TEST_F(RollCallTest, a_neighbour_cannot_keep_a_stopped_node_present) {
    const auto send_note = [&](const std::string& who, const std::string& neighbour,
                               std::int64_t age) {
        const SiteFacts facts{.release = "1.8.0", .connections = {{id(neighbour), 4}}};
        receive(jose::sign_token(net.signer(who), jose::Typ::link,
                                 write_site_payload(net.network(), now.seconds - age, facts)));
    };
    const auto is_bob_present = [&] {
        send_note("alice", "bob", 0);
        return view->sites->find(id("bob"))->is_present();
    };
    send_note("bob", "alice", 3'600);
    EXPECT_FALSE(is_bob_present()) << "an old note does not count after a start either";
    send_note("bob", "alice", 0);
    EXPECT_TRUE(is_bob_present());
    tick(kNoteLifeSeconds);
    EXPECT_FALSE(is_bob_present());
}

TEST_F(RollCallTest, a_witness_whose_last_vote_is_above_the_chain_reports_that_it_waits) {
    const auto report = [&](const VoteMemory& last_vote) {
        const auto key = net.key("founder").id();
        Options options{.miner = {}, .site = SiteIdentity{key, "1.8.0"}};
        options.witnesses.push_back({key, last_vote});
        engine.emplace(std::move(options), net.chain->genesis());
        start();
        return own_notes.back().facts.voting;
    };
    EXPECT_EQ(report(VoteMemory{}), SiteVoting::yes);
    EXPECT_EQ(report({{0}, {40}}), SiteVoting::waits);
}

TEST_F(RollCallTest, keeps_and_forwards_only_a_higher_counter) {
    connect(kOther, "bob");
    const auto newer = sign("alice", 7, "0.9.0");
    receive(newer);
    receive(sign("alice", 6, "1.8.0"));
    EXPECT_EQ(release_of("alice"), "0.9.0");
    EXPECT_EQ(sent[kOther], std::vector{newer});
    EXPECT_EQ(std::ranges::count(sent[kAlice], newer), 0);
}

TEST_F(RollCallTest, repeats_what_the_counters_of_a_peer_lack) {
    receive(sign("bob", 7, "1.8.0"));
    sent.clear();
    const auto counters = base::Json::object({{base::text(id("bob")), 7}});
    step(SiteMessage{kAlice, base::write_json(base::Json::object({{"counters", counters}}))});
    tick();
    EXPECT_EQ(sent[kAlice], std::vector{own_notes.back().jws.token});
}

TEST_F(RollCallTest, continues_above_its_own_note_from_an_earlier_start) {
    receive(sign("founder", now.seconds + 1'000, "1.8.0"));
    tick(kNoteSeconds);
    EXPECT_GT(own_notes.back().counter, now.seconds + 900);
}

TEST_F(RollCallTest, a_stranger_neither_gets_nor_gives_notes) {
    connect(kOther, "");
    receive(sign("bob", 7, "1.8.0"), kOther);
    receive(sign("alice", 7, "1.8.0"));
    EXPECT_EQ(release_of("bob"), "");
    EXPECT_TRUE(sent[kOther].empty());
}

TEST_F(RollCallTest, ignores_a_peer_after_a_forged_note) {
    const auto real = sign("bob", 7, "1.8.0");
    const auto other = sign("alice", 7, "1.8.0");
    receive(real.substr(0, real.rfind('.')) + other.substr(other.rfind('.')));
    receive(real);
    EXPECT_EQ(release_of("bob"), "");
}

TEST_F(RollCallTest, a_note_is_neither_a_link_token_nor_valid_elsewhere) {
    const auto token = sign("bob", 7, "1.8.0");
    EXPECT_FALSE(ledger::parse_link_token(token, net.network(), {}).has_value());
    EXPECT_FALSE(parse_site_note(token, base::NetworkId{}).has_value());
    EXPECT_FALSE(parse_site_note(sign("bob", 7, "<b>"), net.network()).has_value());
    EXPECT_FALSE(parse_site_note(sign("bob", 0, "1.8.0"), net.network()).has_value());
}

}  // namespace engine
