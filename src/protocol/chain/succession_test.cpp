// SPDX-License-Identifier: Apache-2.0
// Each test makes the steps that an attacker would need, signed with the keys that the attacker
// has.
#include "chain/succession.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace chain {

using base::Fault;
using base::Height;

namespace {

struct SuccessionTest : testing::Test {
    base::KeyId id(const char* who) { return net.key(who).id(); }

    /// The text of a record `finality/now`.
    std::string record(std::vector<const char*> witnesses, std::vector<const char*> voters,
                       std::int64_t changed = 0, std::int64_t restarts = 0) {
        const auto ids = [&](const std::vector<const char*>& names) {
            std::vector<base::KeyId> sorted;
            for (const char* name : names) sorted.push_back(id(name));
            std::ranges::sort(sorted);
            return sorted;
        };
        const ledger::State empty;
        ledger::Overlay changes{&empty};
        ledger::write_finality(changes,
                               {{0}, {0}, {changed}, 4, restarts, ids(voters), ids(witnesses), {}});
        return std::string{*changes.get({"finality", "now"})};
    }
    SuccessionStep step(std::int64_t source, std::string finality,
                        const std::vector<const char*>& signers, std::int64_t interval = 4) {
        const auto block = [](std::int64_t height) {
            return ledger::Checkpoint{{height}, {base::sha256(std::to_string(height))}};
        };
        SuccessionStep made{block(source), block(source + interval), std::move(finality), {}};
        const auto payload = ledger::vote_payload(net.network(), made.source, made.target,
                                                  base::sha256(made.finality));
        for (const char* who : signers) {
            keys.emplace(id(who), net.key(who));
            made.signatures[id(who)] =
                net.signer(who).sign(jose::signing_input(jose::Typ::vote, id(who), payload));
        }
        return made;
    }
    /// Follows the steps from block 0, whose witness is the founder.  Returns the rule that the
    /// last one breaks.
    std::optional<Fault> fault_of_last(const std::vector<SuccessionStep>& steps) {
        auto succession = Succession::begin(net.network(), {0}, record({"founder"}, {"founder"}));
        EXPECT_TRUE(succession.has_value());
        for (std::size_t i = 0; i < steps.size(); ++i) {
            const auto followed = succession->follow(steps[i], keys, verifier);
            if (i + 1 == steps.size())
                return followed ? std::nullopt : std::optional{followed.fault()};
            EXPECT_TRUE(followed.has_value()) << i;
        }
        return std::nullopt;
    }

    TestNetwork net;
    jose::Verifier verifier;
    Keys keys;
};

}  // namespace

TEST_F(SuccessionTest, the_witnesses_of_one_time_confirm_the_next_ones) {
    const auto to_alice = step(8, record({"alice"}, {"founder"}, 8), {"founder"});
    EXPECT_EQ(fault_of_last({to_alice, step(12, record({"alice"}, {"alice"}, 8), {"alice"})}),
              std::nullopt);
    EXPECT_EQ(fault_of_last({to_alice, step(12, record({"alice"}, {"alice"}, 8), {"founder"})}),
              Fault::bad_proof)
        << "the founder is no longer a witness";
}

TEST_F(SuccessionTest, nobody_can_appoint_themselves) {
    EXPECT_EQ(fault_of_last({step(8, record({"carol"}, {"carol"}), {"carol"})}), Fault::bad_proof);
}

TEST_F(SuccessionTest, the_voters_of_the_present_list_must_have_signed_too) {
    EXPECT_EQ(
        fault_of_last({step(8, record({"founder"}, {"founder", "alice", "bob"}), {"founder"})}),
        Fault::bad_proof);
}

TEST_F(SuccessionTest, refuses_a_list_that_was_replaced_without_votes) {
    EXPECT_EQ(fault_of_last({step(8, record({"founder"}, {"founder"}, 0, 1), {"founder"})}),
              Fault::bad_proof);
}

TEST_F(SuccessionTest, refuses_votes_that_do_not_make_the_source_final) {
    EXPECT_EQ(fault_of_last({step(8, record({"founder"}, {"founder"}), {"founder"}, 8)}),
              Fault::bad_proof);
}

TEST_F(SuccessionTest, does_not_adopt_a_list_that_is_not_final_yet) {
    const auto early = step(8, record({"alice"}, {"founder"}, 10), {"founder"});
    EXPECT_EQ(fault_of_last({early, step(12, record({"alice"}, {"alice"}, 10), {"alice"})}),
              Fault::bad_proof);
    EXPECT_EQ(fault_of_last({early, step(12, record({"alice"}, {"founder"}, 10), {"founder"})}),
              std::nullopt);
}

TEST_F(SuccessionTest, a_step_does_not_lead_back_to_earlier_witnesses) {
    const auto both = step(8, record({"founder", "alice"}, {"founder"}, 8), {"founder"});
    const auto alice = step(16, record({"alice"}, {"founder", "alice"}, 16), {"founder", "alice"});
    const auto back = step(12, record({"founder"}, {"alice"}, 8), {"alice"});
    EXPECT_EQ(fault_of_last({both, alice, back}), Fault::bad_proof);
}

// Threat: forged-proof
TEST_F(SuccessionTest, refuses_a_forged_signature_and_a_missing_key) {
    auto forged = step(8, record({"founder"}, {"founder"}), {"founder"});
    forged.signatures.begin()->second.back() ^= 1;
    EXPECT_EQ(fault_of_last({forged}), Fault::bad_signature);
    const auto good = step(8, record({"founder"}, {"founder"}), {"founder"});
    keys.clear();
    EXPECT_EQ(fault_of_last({good}), Fault::bad_proof);
}

TEST_F(SuccessionTest, refuses_a_malformed_record) {
    for (const char* text : {"", "{}", "[]", R"({"voters":1})"})
        EXPECT_FALSE(Succession::begin(net.network(), {0}, text).has_value()) << text;
    EXPECT_EQ(fault_of_last({step(8, "{}", {"founder"})}), Fault::bad_proof);
}

}  // namespace chain
