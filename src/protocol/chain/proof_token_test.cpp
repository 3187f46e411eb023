// SPDX-License-Identifier: Apache-2.0
#include "chain/proof_token.hpp"

#include <gtest/gtest.h>

#include <functional>

#include "chain/test_network.hpp"
#include "ledger/members.hpp"

namespace chain {

using base::Fault;
using base::Json;

namespace {

const ledger::RecordKey kNote{"notes", "k"};

/// A chain with three transactions in block 3, in which the founder votes for each checkpoint.
struct ProofFixture {
    TestNetwork net;
    jose::Verifier verifier;

    ProofFixture() {
        const auto mined = net.mine({net.tx("bob", 1, {note("Zoë")}), net.tx("bob", 2, {note("b")}),
                                     net.tx("alice", 1, {note("c")})});
        EXPECT_TRUE(mined.has_value() && (*mined)->receipts.size() == 3);
        for (int i = 0; i < 3; ++i) vote({"founder"});
    }
    [[nodiscard]] const ValidBlock& tip() const { return *net.chain->tip(); }
    [[nodiscard]] const ValidBlock& at(std::int64_t height) const {
        return *tip().ancestor({height});
    }
    [[nodiscard]] std::int64_t final() const { return tip().finality.final.value; }

    /// Mines up to the next checkpoint, and a block with the votes that these keys can sign for it.
    void vote(const std::vector<std::string>& keys) {
        const auto checkpoint = tip().height().value / 4 * 4 + 4;
        while (tip().height().value < checkpoint) ASSERT_TRUE(net.mine({}).has_value());
        std::vector<std::string> votes;
        for (const auto& key : keys) votes.push_back(net.vote(key, tip()));
        ASSERT_TRUE(net.mine(votes).has_value());
    }
    void submit(const std::string& who, Json action) {
        const base::WalletId id{net.key(who).id().hash};
        const auto seq = ledger::last_seq(tip().state, id).seq + 1;
        ASSERT_EQ((*net.mine({net.tx(who, seq, {std::move(action)})}))->receipts.size(), 1U);
    }
    Json prove_note(std::int64_t height, std::int64_t start = 0) {
        const auto made = prove(tip(), at(start), at(height), {kNote});
        EXPECT_TRUE(made.has_value()) << height;
        return to_json(*made);
    }
    std::string sign(const Json& proof, const std::string& who = "alice") {
        return jose::sign_token(net.signer(who), jose::Typ::proof,
                                proof_payload(proof, net.key(who), {kStart}));
    }
    base::RuleResult<CheckedProof> check(const Json& proof) {
        return check_proof(sign(proof), verifier);
    }
    /// Returns the rule that the proof breaks after a change.
    Fault fault(Json proof, const std::function<void(Json&)>& change) {
        change(proof);
        const auto checked = check(proof);
        EXPECT_FALSE(checked.has_value());
        return checked ? Fault::end_ : checked.fault();
    }
};

/// Returns a function that sets a member.  In the path, a number is the index in a list.
std::function<void(Json&)> set(std::vector<std::string> path, Json value) {
    return [path, value](Json& json) {
        const std::vector<std::string> rest{path.begin() + 1, path.end()};
        if (json.array() != nullptr) {
            auto list = *json.array();
            auto& item = list.at(std::stoul(path[0]));
            if (rest.empty())
                item = value;
            else
                set(rest, value)(item);
            json = Json(std::move(list));
            return;
        }
        if (rest.empty()) return json.set(path[0], value);
        Json inner = *json.find(path[0]);
        set(rest, value)(inner);
        json.set(path[0], inner);
    };
}

}  // namespace

TEST(ProofToken, proofs_of_records_absences_and_receipts_can_be_written_and_read) {
    ProofFixture fixture;
    const auto bob = base::text(fixture.net.key("bob").id());
    for (const auto& made : {prove(fixture.tip(), fixture.at(0), fixture.at(3), {kNote}),
                             prove(fixture.tip(), fixture.at(0), fixture.at(2), {kNote}),
                             prove(fixture.tip(), fixture.at(0), fixture.at(4),
                                   {kNote, {"wallets", bob}, {"keys", bob}, {"notes", "none"}}),
                             prove(fixture.tip(), fixture.at(0), fixture.at(0), {kNote}),
                             prove(fixture.tip(), fixture.at(0), fixture.at(3), 0),
                             prove(fixture.tip(), fixture.at(8), fixture.at(3), 2)}) {
        ASSERT_TRUE(made.has_value());
        const auto checked = fixture.check(to_json(*made));
        ASSERT_TRUE(checked.has_value()) << checked.error().detail;
        EXPECT_EQ(checked->proof, *made);
        EXPECT_TRUE(is_trusted(
            *checked, {fixture.net.network(), ledger::Checkpoint{{8}, fixture.at(8).id()}}));
    }
}

TEST(ProofToken, a_block_that_is_not_final_cannot_be_proven) {
    ProofFixture fixture;
    const auto& above = fixture.at(fixture.final() + 1);
    EXPECT_FALSE(prove(fixture.tip(), fixture.at(0), above, {kNote}).has_value());
}

TEST(ProofToken, is_trusted_only_if_it_begins_with_a_block_that_the_verifier_knows) {
    ProofFixture fixture;
    const NetworkTrust network{fixture.net.network(), std::nullopt};
    const NetworkTrust pinned{network.network, ledger::Checkpoint{{8}, fixture.at(8).id()}};
    const auto from_genesis = fixture.check(fixture.prove_note(3));
    const auto from_pin = fixture.check(fixture.prove_note(3, 8));
    ASSERT_TRUE(from_genesis.has_value() && from_pin.has_value());
    EXPECT_TRUE(is_trusted(*from_genesis, network));
    EXPECT_FALSE(is_trusted(*from_pin, network));
    EXPECT_TRUE(is_trusted(*from_pin, pinned));
    EXPECT_FALSE(is_trusted(*from_genesis, {fixture.at(1).id(), std::nullopt}));
    EXPECT_FALSE(is_trusted(*from_pin, {fixture.at(1).id(), pinned.pin}));
}

TEST(ProofToken, verifies_records_of_three_eras_although_all_witnesses_were_replaced_twice) {
    ProofFixture fixture;
    auto& net = fixture.net;
    const std::vector<std::string> all{"founder", "alice", "bob", "carol"};
    std::vector<std::int64_t> eras{3};
    const auto wait_for_witness = [&](const std::string& who) {
        const std::vector<base::KeyId> only{net.key(who).id()};
        for (int i = 0; i < 30 && fixture.tip().finality.voters != only; ++i) fixture.vote(all);
        ASSERT_EQ(fixture.tip().finality.voters, only);
        fixture.submit("bob", note("era " + who));
        eras.push_back(fixture.tip().height().value);
        fixture.vote(all);
        fixture.vote(all);
    };
    fixture.submit("founder", net.set_roles("alice", {"miner", "witness"}));
    fixture.submit("founder", net.set_roles("founder", {"admin", "miner"}));
    wait_for_witness("alice");
    // The second replacement is a new key of the same wallet.
    fixture.submit("alice", net.set_key("alice", "carol"));
    wait_for_witness("carol");
    for (const auto height : eras)
        for (const std::int64_t start : {std::int64_t{0}, fixture.final()}) {
            const auto checked = fixture.check(fixture.prove_note(height, start));
            ASSERT_TRUE(checked.has_value()) << height << ": " << checked.error().detail;
            EXPECT_EQ(checked->block.header.height.value, height);
        }
    EXPECT_GT(fixture.check(fixture.prove_note(eras.back()))->proof.steps.size(), 2U);
}

TEST(ProofToken, refuses_a_proof_with_a_changed_member_by_its_rule) {
    ProofFixture fixture;
    const auto record = fixture.prove_note(3);
    const auto absent = fixture.prove_note(2);
    const auto receipt = to_json(*prove(fixture.tip(), fixture.at(0), fixture.at(3), 1));
    const auto other_block = Json{fixture.at(5).content.token.jws.token};
    const auto other_path = Json(Json::Array(1, Json{std::string(64, '0')}));
    const auto other_hash = Json{std::string(64, 'f')};
    const auto founder = base::text(fixture.net.key("founder").id());
    struct Case {
        const char* name;
        const Json& good;
        std::function<void(Json&)> change;
        Fault fault;
    };
    const auto without = [](const char* name) { return [name](Json& json) { json.erase(name); }; };
    for (const auto& c : std::vector<Case>{
             {"value", record, set({"records", "0", "value"}, "another"), Fault::bad_proof},
             {"key", record, set({"records", "0", "key"}, "j"), Fault::bad_proof},
             {"collection", record, set({"records", "0", "collection"}, "votes"), Fault::bad_proof},
             {"no name", record, set({"records", "0", "collection"}, "No"), Fault::payload_value},
             {"path", record, set({"records", "0", "path"}, other_path), Fault::bad_proof},
             {"shared", record, set({"records", "0", "shared"}, 1), Fault::payload_value},
             {"history's block", record, set({"history", "block"}, other_block), Fault::bad_proof},
             {"history's path", record, set({"history", "path"}, other_path), Fault::bad_proof},
             {"final", record, set({"final"}, other_block), Fault::bad_proof},
             {"start", record, set({"start", "block"}, other_block), Fault::bad_proof},
             {"start's record", record, set({"start", "finality", "restarts"}, 1),
              Fault::bad_proof},
             {"step's source", record, set({"steps", "0", "source", "id"}, other_hash),
              Fault::bad_signature},
             {"step's interval", record, set({"steps", "0", "target", "height"}, 12),
              Fault::bad_proof},
             {"step's record", record, set({"steps", "0", "finality", "final"}, 1),
              Fault::bad_signature},
             {"no signatures", record, set({"steps", "0", "signatures"}, Json::object()),
              Fault::bad_proof},
             {"signature", record, set({"steps", "0", "signatures", founder}, "AAAA"),
              Fault::bad_signature},
             {"no keys", record, set({"keys"}, Json(Json::Array{})), Fault::bad_proof},
             {"both kinds", record, set({"receipt"}, *receipt.find("receipt")),
              Fault::payload_members},
             {"no kind", record, without("records"), Fault::payload_members},
             {"no steps", record, without("steps"), Fault::payload_members},
             {"unknown", record, set({"more"}, 1), Fault::payload_members},
             {"no block", record, set({"history", "block"}, "x"), Fault::token_parts},
             {"no records", record, set({"records"}, Json(Json::Array{})), Fault::payload_value},
             {"absent", absent, set({"history", "block"}, *record.find("history")->find("block")),
              Fault::bad_proof},
             {"index", receipt, set({"receipt", "index"}, 0), Fault::bad_proof},
             {"line", receipt, set({"receipt", "line", "gas"}, 1), Fault::bad_proof},
             {"entry", receipt, set({"receipt", "entry"}, "x"), Fault::bad_proof},
             {"entry's path", receipt, set({"receipt", "entry_path"}, other_path),
              Fault::bad_proof}})
        EXPECT_EQ(fixture.fault(c.good, c.change), c.fault) << c.name;
    const auto genesis = fixture.prove_note(0);
    EXPECT_EQ(fixture.fault(genesis, set({"network"}, fixture.at(1).id().hex())), Fault::bad_proof);
}

TEST(ProofToken, refuses_a_signature_that_does_not_match_the_key_in_the_payload) {
    ProofFixture fixture;
    const auto proof = fixture.prove_note(3);
    const auto signed_with = [&](const char* member, const Json& value) {
        auto payload = *base::parse_json(proof_payload(proof, fixture.net.key("alice"), {kStart}));
        payload.set(member, value);
        const auto token = jose::sign_token(fixture.net.signer("alice"), jose::Typ::proof,
                                            base::write_json(payload));
        return check_proof(token, fixture.verifier).fault();
    };
    EXPECT_EQ(signed_with("iss", base::text(fixture.net.key("bob").id())), Fault::payload_value);
    EXPECT_EQ(signed_with("jwk", jose::to_jwk(fixture.net.key("bob"))), Fault::payload_value);
    EXPECT_EQ(signed_with("jwk", "x"), Fault::payload_value);
    auto token = fixture.sign(proof);
    token[token.size() - 9] = token[token.size() - 9] == 'A' ? 'B' : 'A';
    EXPECT_EQ(check_proof(token, fixture.verifier).fault(), Fault::bad_signature);
    EXPECT_EQ(check_proof(fixture.net.tx("bob", 3, {}), fixture.verifier).fault(),
              Fault::wrong_typ);
}

}  // namespace chain
