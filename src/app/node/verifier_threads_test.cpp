// SPDX-License-Identifier: Apache-2.0
#include "node/verifier_threads.hpp"

#include <gtest/gtest.h>

#include "chain/prepared_entries.hpp"
#include "chain/test_network.hpp"
#include "chain/verify.hpp"

namespace node {
namespace {

using base::Fault;

class VerifyingAhead : public testing::Test {
  protected:
    static ledger::Params short_segments() {
        ledger::Params params;
        params.segment_blocks_max = 8;
        return params;
    }
    std::vector<std::string> notes(const std::string& who) {
        std::vector<std::string> tokens;
        for (int seq = 1; seq <= 35; ++seq) tokens.push_back(net.tx(who, seq, {chain::note(who)}));
        return tokens;
    }
    /// Makes a signed block with these entries, even if they are not valid.
    chain::Block block_with(const std::vector<std::string>& entries, const char* miner = "alice") {
        auto header = net.block_on(net.chain->tip(), entries).token.header;
        header.entries_count = std::ssize(entries);
        header.entries_root = chain::merkle_root(entries);
        return net.make_block(header, entries, miner);
    }
    /// Validates the chain and this text.  Expects the same result with and without threads.
    base::RuleResult<chain::FileSummary> verify(const std::string& rest) {
        const auto& tip = *net.chain->tip();
        const auto text = chain::segment_text(tip, {0, {0}, tip.height(), {}}) + rest;
        ledger::ValidationCache plain;
        const auto expected = chain::verify_file(text, net.now, plain);
        for (const std::size_t count : {0U, 3U}) {
            VerifierThreads threads{count};
            ledger::ValidationCache cache;
            cache.verifiers = &threads;
            const auto result = chain::verify_file(text, net.now, cache, chain::Ancestors::in_file);
            EXPECT_EQ(result.has_value(), expected.has_value());
            if (result && expected) {
                EXPECT_EQ(result->tip->segments.complete_id, expected->tip->segments.complete_id);
                EXPECT_EQ(cache.verifier.count(), plain.verifier.count());
                EXPECT_LT(cache.transactions.bytes(), plain.transactions.bytes());
            } else if (!result && !expected) {
                EXPECT_EQ(result.error(), expected.error());
            }
        }
        return expected;
    }

    chain::TestNetwork net{short_segments()};
};

TEST_F(VerifyingAhead, accepts_known_keys_and_keys_that_the_previous_block_has_registered) {
    for (const char* who : {"alice", "bob"}) ASSERT_TRUE(net.mine(notes(who)));
    while (!net.chain->tip()->segments.complete_id) ASSERT_TRUE(net.mine({}));
    EXPECT_EQ(verify("").value().entries, 4 + 70);
}

TEST_F(VerifyingAhead, moves_only_pending_transactions_with_valid_signatures_to_the_cache) {
    auto tokens = notes("bob");
    char& in_signature = tokens[20][tokens[20].size() - 10];
    in_signature = in_signature == 'A' ? 'B' : 'A';
    tokens[30] = "junk";
    for (const std::size_t count : {0U, 3U}) {
        VerifierThreads threads{count};
        ledger::ValidationCache cache;
        cache.verifiers = &threads;
        chain::PreparedEntries prepared{tokens, net.chain->tip()->state, cache};
        for (std::size_t i = 0; i < tokens.size(); ++i) {
            EXPECT_EQ(prepared.move_to_cache(i, cache), i != 30);
            EXPECT_EQ(cache.transactions.find(prepared.id(i)) != nullptr, i != 20 && i != 30);
        }
    }
}

// Threat: forged-block
TEST_F(VerifyingAhead, reports_the_first_broken_rule) {
    ASSERT_TRUE(net.mine({}));
    auto entries = notes("bob");
    char& in_signature = entries[20][entries[20].size() - 10];
    in_signature = in_signature == 'A' ? 'B' : 'A';
    entries[30] = "junk";
    EXPECT_EQ(verify(chain::block_text(block_with(entries)) + "junk").fault(),
              Fault::bad_signature);
    std::swap(entries[1], entries[2]);
    EXPECT_EQ(verify(chain::block_text(block_with(entries))).fault(), Fault::seq_gap);
}

// Threat: forged-block
TEST_F(VerifyingAhead, refuses_a_key_that_the_previous_block_has_replaced) {
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {net.set_key("bob", "carol")})}));
    EXPECT_EQ(verify(chain::block_text(block_with(notes("bob")))).fault(), Fault::unknown_wallet);
}

// Threat: forged-block
TEST_F(VerifyingAhead, verifies_nothing_in_the_block_of_a_stranger) {
    VerifierThreads threads{1};
    ledger::ValidationCache cache;
    cache.verifiers = &threads;
    const auto entries = notes("bob");
    EXPECT_FALSE(net.chain->add(block_with(entries, "dave"), net.now, cache));
    EXPECT_EQ(cache.verifier.count(), 0);
    EXPECT_TRUE(net.chain->add(block_with(entries), net.now, cache));
    EXPECT_EQ(cache.verifier.count(), 1 + 35);
}

}  // namespace
}  // namespace node
