// SPDX-License-Identifier: Apache-2.0
// tests/foreign/outsiders_vouch.py tests time stamps, with `openssl ts` as the authority.
#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "disk/memory_disk.hpp"
#include "vouchers/consistency.hpp"
#include "vouchers/voucher_exchange.hpp"

namespace vouchers {
namespace {

using base::Json;

// A checkpoint of a jotchain network that sigsum-witness 0.11.2 has cosigned.
constexpr const char* kSigsumLog =
    "sigsum.org/v1/tree/14984bb4ff7d7c03bdf62516f63346121c33b29a6cc170172783fa5c4f98d6e4";
constexpr const char* kSigsumWitness =
    "sigsum.org/v1/witness/0ec748ecaadc49bb147e80bef01ef33a24fc012b7fe72ea147d42c854780d9f2";

TEST(SignedNote, verifies_the_cosignature_of_a_stock_witness) {
    const std::string origin = kSigsumLog;
    const std::string name = kSigsumWitness;
    const auto log = NoteKey::parse(
        origin + "+c9427f4e+AdCoqzLIW1h0MRBjcbR/4lxB72sq3WXEtDesXqtdg0lT", NoteKey::Kind::log);
    const auto witness = NoteKey::parse(
        name + "+18d19ddc+BD7rX+HqUDcmAugQrMwJCz/x7oqcvQRYpGrN44E4cwvW", NoteKey::Kind::witness);
    const auto text =
        origin + "\n28\ncxcQF1OXpJRU+atNLZ5PRt5jITbWEpsSNXy8abHy+No=\n\n— " + origin +
        " yUJ/TmXC3CyFvuB9YrKO42itqkhjgxWvCoQhmBwRqfdl+YQtuPLvdbJKqf1pBP3PR3dFIg3srcG6EIG/"
        "ZSXz7QUTpQw=\n— " +
        name +
        " GNGd3AAAAABrL0TIP/kXR6eBSgeFal4Rc1BxEB2bTn2gbTFrgfOb+mIpzMY19pTQucedWDlgid/"
        "v6Ub9Dk7nV925P0coNtd38UN6Dg==\n";
    auto note = Note::parse(text);
    ASSERT_TRUE(log && witness && note);
    EXPECT_EQ(note->text(), text);
    EXPECT_EQ(find_signature(*note, *log).value(), base::Time{0});
    EXPECT_EQ(find_signature(*note, *witness).value(), base::Time{0x6b2f44c8});
    EXPECT_FALSE(NoteKey::parse(witness->text(), NoteKey::Kind::log));
    ++note->size;
    EXPECT_FALSE(find_signature(*note, *log));
    EXPECT_FALSE(find_signature(*note, *witness));
    for (std::size_t size = 0; size < text.size(); ++size)
        if (const auto cut = Note::parse(text.substr(0, size))) {
            EXPECT_LT(cut->signatures.size(), 2U);
        }
}

struct Signer {
    Signer(const std::string& name, NoteKey::Kind kind)
        : seed{base::view(base::sha256(name))}, key{public_key_of(name, kind, seed)} {}
    std::string seed;
    NoteKey key;
};

std::string witness_line(const std::string& name) {
    return "witness " + name + ' ' + Signer{name, NoteKey::Kind::witness}.key.text() + '\n';
}

TEST(WitnessPolicy, a_quorum_is_met_when_its_last_needed_witness_has_signed) {
    const auto policy = WitnessPolicy::parse("# three\n" + witness_line("a") + witness_line("b") +
                                             witness_line("c") +
                                             "group ab any a\tb\n\ngroup top all ab c\nquorum top");
    ASSERT_TRUE(policy) << policy.error();
    EXPECT_EQ(policy->quorum_time({{"a", {1}}, {"b", {2}}}), std::nullopt);
    EXPECT_EQ(policy->quorum_time({{"a", {9}}, {"b", {2}}, {"c", {5}}}), base::Time{5});
}

TEST(WitnessPolicy, names_the_line_of_a_mistake) {
    const auto twin = "witness b " + Signer{"a", NoteKey::Kind::witness}.key.text();
    for (const std::string line : {"quorum b", "group g 2 a", "group g 0 a", "group g 2 a a",
                                   "group a any a", "log x", "witness b", "hello", twin.c_str()}) {
        const auto policy = WitnessPolicy::parse(witness_line("a") + line + "\nquorum a\n");
        ASSERT_FALSE(policy) << line;
        EXPECT_TRUE(policy.error().starts_with("Line 2: ")) << policy.error();
    }
    EXPECT_FALSE(WitnessPolicy::parse(witness_line("a")));
}

class Vouchers : public testing::Test {
  protected:
    Vouchers() { grow(20); }

    void grow(std::int64_t final) {
        while (tip().finality.final.value < final) {
            const bool is_checkpoint =
                tip().height().value % tip().params().checkpoint_interval == 0;
            std::vector<std::string> votes;
            if (is_checkpoint) votes.push_back(net.vote("founder", tip()));
            ASSERT_TRUE(net.mine(votes));
        }
    }
    [[nodiscard]] const chain::ValidBlock& tip() const { return *net.chain->tip(); }
    [[nodiscard]] ledger::Checkpoint block(std::int64_t height) const {
        return {{height}, tip().id_at({height})};
    }

    /// The time of the cosignature is the height.
    [[nodiscard]] Voucher cosigned(std::int64_t height, const std::string& name = "a") const {
        const Signer witness{name, NoteKey::Kind::witness};
        const auto tree = tree_up_to(tip(), {height});
        Note note{log.key.name, tree.size, tree.root};
        sign_note(note, log.key, log.seed);
        sign_note(note, witness.key, witness.seed, {height});
        return check_voucher(checkpoint_content(note, log.key, witness.key), tip(), {height})
            .value();
    }

    /// Passes messages until one side has no answer.
    void exchange(VoucherFile& from, VoucherExchange& receiver) const {
        VoucherExchange sender{from, "receiver"};
        auto message = receiver.receive(VoucherExchange::offer(from), tip());
        for (bool to_sender = true; message; to_sender = !to_sender)
            message = (to_sender ? sender : receiver).receive(base::write_json(*message), tip());
    }

    chain::TestNetwork net;
    Signer log{"log.example", NoteKey::Kind::log};
    disk::MemoryDisk disk;
    VoucherFile file{disk};
    Supplier own{true, "own"};
};

TEST_F(Vouchers, each_tree_is_consistent_with_each_later_one_and_with_no_other) {
    for (std::int64_t size = 1; size <= 20; ++size)
        for (std::int64_t old_size = 1; old_size <= size; ++old_size) {
            const auto old = tree_up_to(tip(), {old_size - 1});
            const auto now = tree_up_to(tip(), {size - 1});
            auto proof = prove_consistency(tip(), old_size, size);
            EXPECT_TRUE(is_consistent(old, now, proof)) << old_size << ' ' << size;
            EXPECT_FALSE(is_consistent({old_size, base::sha256("")}, now, proof));
            EXPECT_FALSE(is_consistent(old, {size, base::sha256("")}, proof));
            proof.emplace_back();
            EXPECT_FALSE(is_consistent(old, now, proof));
        }
    EXPECT_EQ(tree_up_to(tip(), {11}).root, tip().summary_at({12}).header().history_root);
}

TEST_F(Vouchers, a_cosignature_counts_only_for_its_history_and_for_a_log_of_the_policy) {
    const auto policy_for = [](const NoteKey& key) {
        const auto text = "log " + key.text() + '\n' + witness_line("a") + "quorum a\n";
        return Outsiders{"", WitnessPolicy::parse(text).value()};
    };
    const Json list{Json::Array{voucher_in_proof(cosigned(12), tip(), {5}),
                                voucher_in_proof(cosigned(5), tip(), {5})}};
    EXPECT_EQ(check_vouchers(list, block(5), policy_for(log.key))->quorum_time, base::Time{5});
    EXPECT_FALSE(check_vouchers(list, {{5}, block(6).id}, policy_for(log.key)));
    const Signer other{"other.example", NoteKey::Kind::log};
    const auto foreign = check_vouchers(list, block(5), policy_for(other.key));
    EXPECT_EQ(foreign->quorum_time, std::nullopt);
    EXPECT_EQ(foreign->other_checkpoints, 2U);
    EXPECT_FALSE(check_voucher(cosigned(12).content, tip(), {11}));
}

TEST_F(Vouchers, the_file_finds_the_earliest_of_each_source_that_is_in_the_chain) {
    auto abandoned = cosigned(7);
    abandoned.block.id = block(8).id;
    for (const auto& voucher : {cosigned(15), abandoned, cosigned(4), cosigned(9)})
        file.add(voucher, own);
    file.add(cosigned(6, "b"), {false, "member"});
    const auto found = VoucherFile{disk}.find(tip(), {5});
    ASSERT_EQ(found.size(), 2U);
    EXPECT_EQ(found[0].block, block(9));
    EXPECT_EQ(found[1].by, "b");
    EXPECT_TRUE(file.find(tip(), {16}).empty());
}

TEST_F(Vouchers, a_member_cannot_displace_the_sources_of_the_node) {
    for (int i = 0; i < 20; ++i) file.add(cosigned(5, std::to_string(i)), {false, "member"});
    file.add(cosigned(9), own);
    const auto found = file.find(tip(), {5});
    ASSERT_EQ(found.size(), kProofVouchersMax);
    EXPECT_EQ(found[0].by, "a");
}

TEST_F(Vouchers, members_replace_a_line_that_a_crash_has_cut) {
    disk::MemoryDisk other_disk;
    VoucherFile other{other_disk};
    for (auto* one : {&file, &other})
        for (const int height : {3, 6, 9}) one->add(cosigned(height), own);
    const auto raw = disk.open(kVoucherFile);
    raw->truncate(raw->size() - 10);
    VoucherFile reopened{disk};
    EXPECT_EQ(reopened.count(), 2U);
    VoucherExchange receiver{reopened, "sender"};
    exchange(other, receiver);
    EXPECT_EQ(VoucherFile{disk}.count(), 3U);
}

TEST_F(Vouchers, a_node_takes_a_voucher_when_its_block_is_final) {
    disk::MemoryDisk other_disk;
    VoucherFile other{other_disk};
    other.add(cosigned(tip().height().value), own);
    VoucherExchange receiver{file, "sender"};
    exchange(other, receiver);
    EXPECT_EQ(file.count(), 0U);
    grow(tip().height().value);
    exchange(other, receiver);
    EXPECT_EQ(file.count(), 1U);
}

TEST_F(Vouchers, a_node_takes_nothing_more_from_a_member_that_has_forged_one) {
    disk::MemoryDisk other_disk;
    VoucherFile other{other_disk};
    auto forged = cosigned(6);
    forged.content = cosigned(7).content;
    for (const auto& voucher : {cosigned(3), forged, cosigned(9)}) other.add(voucher, own);
    VoucherExchange receiver{file, "sender"};
    for (const char* message : {"", "[]", R"({"get":0})", R"({"ids":7,"index":0})"})
        EXPECT_FALSE(receiver.receive(message, tip()));
    exchange(other, receiver);
    exchange(other, receiver);
    EXPECT_EQ(file.count(), 1U);
}

}  // namespace
}  // namespace vouchers
