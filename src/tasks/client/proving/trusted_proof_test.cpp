// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "client/errors.hpp"
#include "client/node_fixture.hpp"
#include "client/proofs.hpp"
#include "client/proving/final_block.hpp"
#include "client/proving/proof_content.hpp"
#include "client/proving/proof_renewal.hpp"
#include "client/proving/proven_records.hpp"
#include "client/proving/trusted_proof.hpp"
#include "client/user_files.hpp"
#include "tests/support/temporary_folder.hpp"

namespace client {
namespace {

using testing::HasSubstr;
using testing::ThrowsMessage;

/// Block 3 writes the record notes/k, and block 8 is final.
struct Proving : testing::Test {
    Proving() {
        EXPECT_TRUE(net.mine({net.tx("bob", 1, {chain::note("a")})}));
        while (tip().height().value < 13) {
            std::vector<std::string> votes;
            if (tip().height().value % 4 == 0) votes.push_back(net.vote("founder", tip()));
            EXPECT_TRUE(net.mine(votes));
        }
    }
    [[nodiscard]] const chain::ValidBlock& tip() const { return *net.chain->tip(); }
    [[nodiscard]] std::string pin(std::int64_t height) const {
        return pin_text({{height}, tip().ancestor({height})->id()});
    }
    [[nodiscard]] base::Json payload(std::int64_t start = 0) const {
        const auto proof =
            chain::prove(tip(), *tip().ancestor({start}), *tip().ancestor({8}), {{"notes", "k"}});
        return proof ? chain::to_json(*proof) : base::Json{};
    }
    std::string token(std::int64_t start = 0) {
        return jose::sign_token(net.signer("alice"), jose::Typ::proof,
                                chain::proof_payload(payload(start), net.key("alice"), net.now));
    }
    [[nodiscard]] std::string refusal(const std::string& text) const {
        const auto checked = check_trusted_proof(trust, home.path(), text);
        return checked ? "" : checked.error();
    }

    chain::TestNetwork net;
    TemporaryFolder home;
    TrustOptions trust;
    std::string other_id = base::hex(base::sha256("other"));
    FakeNode fake;
};

TEST_F(Proving, a_proof_is_believed_only_for_the_network_that_the_user_names) {
    EXPECT_THAT(refusal(token()), HasSubstr("which network you trust"));
    trust.network = other_id;
    EXPECT_THAT(refusal(token()), HasSubstr("the proof is for the network"));
    trust.network = net.network().hex();
    const auto checked = check_trusted_proof(trust, home.path(), token());
    ASSERT_TRUE(checked);
    EXPECT_TRUE(checked->proves_network);
    EXPECT_EQ(checked->proof.block.header.height.value, 8);
}

TEST_F(Proving, the_data_directory_names_the_network_unless_an_option_does) {
    const auto first = read_proof("p", token()).content.proof.start;
    write_text(home / "registration_blocks.txt", first + '\n');
    EXPECT_EQ(refusal(token()), "");
    trust.network = other_id;
    EXPECT_THAT(refusal(token()), HasSubstr("the proof is for the network"));
}

TEST_F(Proving, a_proof_that_begins_with_a_pin_needs_this_pin) {
    trust.network = net.network().hex();
    EXPECT_THAT(refusal(token(8)), HasSubstr("--pin 8.ID"));
    trust.network.clear();
    trust.pin = "8." + other_id;
    EXPECT_THAT(refusal(token(8)), HasSubstr("a different block 8"));
    trust.pin = pin(8);
    const auto checked = check_trusted_proof(trust, home.path(), token(8));
    ASSERT_TRUE(checked);
    EXPECT_FALSE(checked->proves_network);
}

TEST_F(Proving, a_changed_signature_and_a_foreign_disclosure_are_refused) {
    trust.network = net.network().hex();
    auto changed = token();
    auto& letter = changed[changed.size() - 10];
    letter = letter == 'A' ? 'B' : 'A';
    EXPECT_THAT(refusal(changed), HasSubstr("signature"));
    const auto foreign = contract::make_disclosure(std::string(contract::kSaltBytes, 's'), "Eve");
    EXPECT_THAT(refusal(contract::write_sd_jwt({token(), {foreign}})), HasSubstr("bad_disclosure"));
    EXPECT_THAT(refusal(token() + "~!~"), HasSubstr("bad_disclosure"));
}

TEST_F(Proving, required_vouchers_must_be_in_the_proof) {
    trust.network = net.network().hex();
    trust.vouchers.requires_stamp = true;
    EXPECT_THAT(refusal(token()), HasSubstr("No authority"));
    trust.vouchers.requires_stamp = false;
    trust.vouchers.requires_witnesses = true;
    EXPECT_THAT(refusal(token()), HasSubstr("have not cosigned"));
}

TEST_F(Proving, a_node_must_prove_the_requested_block_from_the_trusted_one) {
    fake.answers["/v1/succession?from=0&at=8"] = base::write_json(payload());
    fake.answers["/v1/succession?from=0&at=7"] = base::write_json(payload());
    const auto prove = [&](const std::string& network, std::int64_t height) {
        const CheckTrust typed{network, {}};
        return prove_final_block(fake.node, find_trusted_start(typed, home.path()), typed,
                                 {height});
    };
    EXPECT_EQ(prove(net.network().hex(), 8).id, tip().ancestor({8})->id());
    EXPECT_THAT([&] { prove(other_id, 8); },
                ThrowsMessage<RefusedError>(HasSubstr("not the one that you trust")));
    EXPECT_THAT([&] { prove(net.network().hex(), 7); },
                ThrowsMessage<RefusedError>(HasSubstr("a different proof")));
    EXPECT_THROW(prove("", 8), UsageError);
}

TEST_F(Proving, a_renewal_keeps_the_facts_and_begins_with_the_pin) {
    const auto old = read_proof("p", token()).content;
    auto answer = payload(8);
    answer.set("records", base::Json::Array{});
    fake.answers["/v1/succession?from=8&at=8"] = base::write_json(answer);
    EXPECT_EQ(request_renewal(fake.node, old, parse_pin(pin(8))), payload(8));
}

TEST_F(Proving, a_node_confirms_a_record_without_history_by_the_block_id) {
    trust.network = net.network().hex();
    auto proof = check_trusted_proof(trust, home.path(), token()).value().proof;
    std::get<std::vector<chain::RecordProof>>(proof.proof.facts).at(0).key.collection = "finality";
    const auto with_id = [](const std::string& id) { return R"({"id":")" + id + R"("})"; };
    fake.answers["/v1/network"] = with_id(net.network().hex());
    fake.answers["/v1/status"] = R"({"height":13})";
    fake.answers["/v1/blocks/8"] = with_id(proof.block.id.hex());
    EXPECT_EQ(find_contradiction(fake.node, proof), "");
    fake.answers["/v1/blocks/8"] = with_id(other_id);
    EXPECT_EQ(find_contradiction(fake.node, proof), "the block id");
}

TEST_F(Proving, a_record_that_is_not_final_yet_is_not_proven_absent) {
    const ProofSubject subject{{{"notes", "new"}}, "final", {}};
    EXPECT_NO_THROW(check_newest(fake.node, subject, payload()));
    fake.answers["/v1/state/notes/new"] = R"("b")";
    EXPECT_THAT([&] { check_newest(fake.node, subject, payload()); },
                ThrowsMessage<RefusedError>(HasSubstr("not final yet")));
}

}  // namespace
}  // namespace client
