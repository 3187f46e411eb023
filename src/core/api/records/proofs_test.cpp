// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "api/node_fixture.hpp"
#include "chain/proof_token.hpp"

namespace api {

using base::Json;

namespace {

/// Signs the payload that this request returns, and checks the proof.
chain::CheckedProof request_proof(TestNode& node, const std::string& path,
                                  const std::string& query = "") {
    const auto answer = node.get(path, query);
    EXPECT_EQ(answer.status, 200) << path << query << answer.body;
    auto& bob = node.net.signer("bob");
    const auto token =
        jose::sign_token(bob, jose::Typ::proof,
                         chain::proof_payload(*base::parse_json(answer.body), bob.key(), {1}));
    jose::Verifier verifier;
    auto proof = chain::check_proof(token, verifier);
    EXPECT_TRUE(proof.has_value()) << path << query;
    return std::move(*proof);
}

}  // namespace

TEST(Respond, proves_records_missing_records_and_transactions) {
    TestNode node;
    const auto entry = node.view->tip->receipts.at(0);
    node.make_final(8);
    const auto values = [&](const std::string& path, const std::string& query = "") {
        std::map<std::string, std::optional<std::string>> found;
        const auto proof = request_proof(node, path, query).proof;
        for (const auto& record : std::get<std::vector<chain::RecordProof>>(proof.facts))
            found[record.key.collection + '/' + record.key.key] = record.text;
        return found;
    };
    using Values = std::map<std::string, std::optional<std::string>>;
    EXPECT_EQ(values("/v1/proofs/notes/k"), (Values{{"notes/k", "\"Zoë\""}}));
    EXPECT_EQ(values("/v1/proofs/notes/k", "at=2"), (Values{{"notes/k", std::nullopt}}));
    EXPECT_EQ(values("/v1/proofs", "record=notes/k&record=notes%2Fa%2Fb&at=final&start=4"),
              (Values{{"notes/a/b", std::nullopt}, {"notes/k", "\"Zoë\""}}));
    const auto receipt = request_proof(node, "/v1/proofs/" + entry.id.hex());
    EXPECT_EQ(std::get<chain::ReceiptProof>(receipt.proof.facts).line, ledger::receipt_line(entry));
}

TEST(Respond, begins_proofs_with_the_block_that_the_verifier_knows) {
    TestNode node;
    node.make_final(8);
    const auto& tip = *node.view->tip;
    for (const std::int64_t start : {0, 3, 8}) {
        const auto proof =
            request_proof(node, "/v1/proofs/notes/k", "start=" + std::to_string(start));
        EXPECT_EQ(proof.start, (ledger::Checkpoint{{start}, tip.ancestor({start})->id()}));
    }
}

TEST(Respond, refuses_to_prove_what_is_not_final_or_does_not_exist) {
    TestNode node;
    const auto entry = node.view->tip->receipts.at(0).id.hex();
    EXPECT_EQ(node.get("/v1/proofs/" + entry).status, 409);
    node.make_final(8);
    std::string many;
    for (std::size_t i = 0; i <= chain::kProofRecordsMax; ++i) many += "&record=notes/k";
    for (const auto& [path, query, status] : std::vector<std::tuple<std::string, std::string, int>>{
             {"/v1/proofs/notes/k", "at=9", 409},
             {"/v1/proofs/notes/k", "start=9", 409},
             {"/v1/succession", "from=9", 409},
             {"/v1/proofs/notes/k", "at=x", 400},
             {"/v1/proofs/notes/k", "at=-1", 400},
             {"/v1/proofs/notes/k", "at=", 400},
             {"/v1/proofs/notes/k", "start=x", 400},
             {"/v1/succession", "from=x", 400},
             {"/v1/proofs", "", 400},
             {"/v1/proofs", "record=notes", 400},
             {"/v1/proofs", "record=notes/%zz", 400},
             {"/v1/proofs", many, 400},
             {"/v1/proofs", "record=notes/", 404},
             {"/v1/proofs", "record=notes/k&record=note/k", 404},
             {"/v1/proofs/No/k", "", 404},
             {"/v1/proofs/abc", "", 400},
             {"/v1/proofs/" + std::string(64, '0'), "", 404}})
        EXPECT_EQ(node.get(path, query).status, status) << path << query;
}

TEST(Respond, shows_the_succession_of_witnesses_from_a_final_block_on) {
    TestNode node;
    node.make_final(8);
    const auto all = *base::parse_json(node.get("/v1/succession").body);
    EXPECT_TRUE(base::has_members(all, {"final", "keys", "start", "steps"}));
    const Json& last = all.find("steps")->array()->back();
    EXPECT_EQ(*last.find("source")->find("height"), Json{8});
    const auto none = *base::parse_json(node.get("/v1/succession", "from=8").body);
    EXPECT_TRUE(base::has_members(none, {"start"}));
}

}  // namespace api
