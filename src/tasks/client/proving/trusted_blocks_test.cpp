// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/proving/trusted_blocks.hpp"

namespace client {

namespace {

using testing::HasSubstr;

const base::NetworkId& our_network() {
    static const base::NetworkId id{base::sha256("ours")};
    return id;
}

ledger::Checkpoint make_pin(std::int64_t height, std::string_view block) {
    return {{height}, base::BlockId{base::sha256(block)}};
}

chain::CheckedProof proof_from(const ledger::Checkpoint& start) {
    chain::CheckedProof proof{};
    proof.proof.network = our_network();
    proof.start = start;
    return proof;
}

TEST(TrustedBlocks, a_proof_needs_the_network_or_the_pin_with_which_it_begins) {
    const auto from_genesis = proof_from(make_pin(0, "ours"));
    EXPECT_EQ(explain_distrust(from_genesis, {our_network(), {}}), "");
    EXPECT_THAT(explain_distrust(from_genesis, {}), HasSubstr("which network you trust"));
    EXPECT_THAT(explain_distrust(from_genesis, {base::NetworkId{base::sha256("other")}, {}}),
                HasSubstr("the proof is for the network"));

    const auto from_pin = proof_from(make_pin(40, "published"));
    EXPECT_EQ(explain_distrust(from_pin, {{}, make_pin(40, "published")}), "");
    EXPECT_THAT(explain_distrust(from_pin, {{}, make_pin(40, "other")}),
                HasSubstr("a different block 40"));
    EXPECT_THAT(explain_distrust(from_pin, {our_network(), {}}), HasSubstr("--pin 40.ID"));
}

TEST(TrustedBlocks, a_pin_without_votes_does_not_prove_the_network) {
    const auto pin = make_pin(40, "published");
    EXPECT_FALSE(is_network_proven(proof_from(pin), {{}, pin}));
    EXPECT_TRUE(is_network_proven(proof_from(pin), {our_network(), pin}));
}

}  // namespace

}  // namespace client
