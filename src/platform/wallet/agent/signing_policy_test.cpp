// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/signing_policy.hpp"

#include <gtest/gtest.h>

#include <string>

#include "base/base64url.hpp"
#include "jose/jws.hpp"
#include "ledger/tx.hpp"
#include "tests/keys/test_keys.hpp"

namespace {

using base::Json;

std::string refusal_of(jose::Typ typ, const std::string& payload) {
    return wallet::find_agent_refusal(jose::signing_input(typ, {}, payload)).value_or("");
}

std::string refusal_of_actions(Json::Array actions) {
    return refusal_of(jose::Typ::transaction,
                      ledger::tx_payload({{}, 1, {}, {}, std::move(actions)}));
}

constexpr const char* kReplacement = "the replacement of a key";

TEST(SigningPolicy, AllowsTheTokensOfCommandsButNotThoseOfNodes) {
    using enum jose::Typ;
    for (const auto typ : {transaction, wallet, function, proof, login, contract})
        EXPECT_EQ(refusal_of(typ, "{}"), "") << name(typ);
    for (const auto typ : {block, vote, link, access, reader})
        EXPECT_EQ(refusal_of(typ, "{}"), "a token of this type") << name(typ);
}

// Threat: unlocked-wallet
TEST(SigningPolicy, RefusesANewKeyAmongOtherActionsAndInAProposal) {
    const auto other = Json::object({{"action", "add_note"}, {"text", "set_key"}});
    const auto set_key = ledger::set_key_action({}, "token");
    const auto propose = [](const Json& action) {
        return Json::object({{"action", "propose_change"}, {"actions", Json::Array{action}}});
    };
    EXPECT_EQ(refusal_of_actions({other, propose(other)}), "");
    EXPECT_EQ(refusal_of_actions({other, set_key}), kReplacement);
    EXPECT_EQ(refusal_of_actions({other, propose(set_key)}), kReplacement);
}

TEST(SigningPolicy, ReadsAPayloadLikeANode) {
    const auto refusal = [](const char* text) { return refusal_of(jose::Typ::transaction, text); };
    EXPECT_EQ(refusal(R"( {"actions": [{"action": "set\u005fkey"}]} )"), kReplacement);
    EXPECT_EQ(refusal(R"({"actions":[],"actions":[{"action":"set_key"}]})"),
              "a token whose payload is not valid");
}

TEST(SigningPolicy, RefusesToOfferItsKeyToAnotherWallet) {
    const auto key = test_keys::signer("alice")->key();
    const base::NetworkId network;
    const base::WalletId other;
    const auto refusal = [&](const base::WalletId* new_key_of) {
        return refusal_of(jose::Typ::wallet,
                          ledger::wallet_payload("Alice", key, &network, {}, {}, new_key_of));
    };
    EXPECT_EQ(refusal(nullptr), "");
    EXPECT_EQ(refusal(&other), kReplacement);
}

TEST(SigningPolicy, RefusesWhatIsNotAToken) {
    const auto login = jose::signing_input(jose::Typ::login, {}, "{}");
    for (const auto& text : {std::string{"test"}, std::string{"."}, login + ".more",
                             base::base64url(R"({"alg":"RS256"})") + ".e30"})
        EXPECT_TRUE(wallet::find_agent_refusal(text)) << text;
}

}  // namespace
