// SPDX-License-Identifier: Apache-2.0
#include "ledger/base_checker.hpp"
#include "ledger/base_writer.hpp"
#include "ledger/state_fixture.hpp"

namespace ledger {

namespace {

using enum BaseChecker::Verdict;

/// Returns a state in which each stored record has 200 bytes.
State numbered_records(int count) {
    RecordDiff diff;
    for (int i = 0; i < count; ++i)
        diff[{i % 5 == 4 ? "seqs" : "note", std::to_string(1'000 + i)}] = std::string(187, '1');
    return State{}.with(diff);
}

BaseChecker checker_for(const State& state, std::string_view file) {
    return {{{}, {}, state.state_root(), state.ledger_root()}, file.size()};
}

/// Returns the reason of the refusal, or nothing if the file is accepted.
std::string refusal(const State& state, std::string_view file) {
    auto checker = checker_for(state, file);
    EXPECT_NE(checker.check(file), incomplete);
    return checker.reason();
}

/// A base file that a test changes.
struct ForgedBase {
    explicit ForgedBase(const State& original)
        : state{original},
          body{write_base(state, {}, {})},
          footer{stored_value<BaseFooter>(body.substr(body.size() - sizeof footer))} {
        body.resize(body.size() - sizeof footer);
    }
    [[nodiscard]] std::string reason() const {
        return refusal(state, body + std::string{stored_bytes(footer)});
    }

    State state;
    std::string body;
    BaseFooter footer;
};

}  // namespace

TEST(State, equals_a_trie_after_random_blocks_branches_and_bases) {
    RandomChanges random{1};
    std::vector<std::pair<State, NaiveState>> versions(1);
    for (int step = 0; step < 400 && !HasFailure(); ++step) {
        const auto back = random.below(8) == 0 ? random.below(versions.size()) : 0;
        const auto [parent, naive_parent] = versions[versions.size() - 1 - back];
        const auto diff = random.diff(step % 4 == 3 ? 80 : 4);
        const auto naive = naive_parent.with(diff);
        auto state = parent.with(diff);
        if (random.below(6) == 0) state = state.moved_onto(compact(parent));
        naive.expect_same(state, random);
        EXPECT_TRUE(state.protocol_changes() == naive.protocol_changes());
        versions.emplace_back(state, naive);
        if (step % 10 != 0) continue;
        const auto file = write_base(state, {}, {});
        EXPECT_TRUE(file == write_base(State{}.with(naive.records()), {}, {}));
        EXPECT_EQ(refusal(state, file), "");
        EXPECT_EQ(state.version().footer().records, naive.records().size());
    }
}

TEST(State, shrinks_from_a_base_to_nothing) {
    RandomChanges random{2};
    RecordDiff all;
    while (all.size() < 50) all[random.key()] = "1";
    auto naive = NaiveState{}.with(all);
    auto state = compact(State{}.with(all));
    for (const auto& [key, text] : all) {
        naive = naive.with({{key, std::nullopt}});
        state = state.with({{key, std::nullopt}});
        naive.expect_same(state, random);
    }
    EXPECT_EQ(write_base(state, {}, {}).size(), sizeof(BaseFooter));
    EXPECT_EQ(refusal(state, write_base(state, {}, {})), "");
}

TEST(State, reads_and_frees_a_chain_of_100000_steps) {
    auto state = State{}.with({{{"notes", "first"}, "1"}});
    for (int i = 0; i < 100'000; ++i) {
        state = state.with({});
        ASSERT_EQ(state.get({"notes", "first"}), "1");
    }
    EXPECT_FALSE(state.check_files_again());
}

// Threat: crafted-keys
TEST(State, holds_the_longest_names_in_the_deepest_tree_and_a_large_text) {
    const RecordKey longest{std::string(64, 'c'), std::string(128, 'o')};
    RecordDiff diff{{longest, std::string(1 << 20, '1')}};
    for (std::size_t bit = 0; bit < 8 * longest.key.size(); ++bit) {
        auto key = longest;
        key.key[bit / 8] = static_cast<char>('o' ^ (1 << (bit % 8)));
        diff[key] = "1";
    }
    const auto state = State{}.with(diff);
    EXPECT_EQ(state.with({{longest, "2"}}).get(longest), "2");
    EXPECT_EQ(compact(state).get(longest)->size(), 1U << 20U);
    EXPECT_EQ(state.collection(longest.collection).size(), diff.size());
    EXPECT_EQ(state.get({"notes", std::string(1'000, 'k')}), std::nullopt);
    EXPECT_EQ(refusal(state, write_base(state, {}, {})), "");
}

TEST(BaseWriter, finds_a_record_or_leaf_that_does_not_match_the_roots) {
    const auto state = numbered_records(30);
    for (const std::uint64_t offset : {100UL, ForgedBase{state}.footer.leaf_at(3) + 40}) {
        auto file = write_base(state, {}, {});
        file[offset] ^= 1;
        EXPECT_THROW(compact(state_of_base(file, nullptr)), DamagedFile);
    }
}

TEST(BaseChecker, accepts_a_file_that_arrives_byte_by_byte) {
    const auto state = numbered_records(60);
    const auto file = write_base(state, {}, {});
    auto checker = checker_for(state, file);
    for (auto offset = file.size(); offset > 0; --offset)
        ASSERT_EQ(checker.check(file.substr(offset)), incomplete);
    EXPECT_EQ(checker.check(file), accepted);
}

// Threat: forged-base
TEST(BaseChecker, refuses_any_changed_byte_soon_after_it_has_arrived) {
    const auto state = numbered_records(25);
    const auto footer = ForgedBase{state}.footer;
    ASSERT_TRUE(footer.forks > 0 && footer.index_entries > 1);
    const auto genuine = write_base(state, {}, {});
    for (std::size_t at = 0; at < genuine.size(); ++at) {
        auto file = genuine;
        file[at] = static_cast<char>(file[at] ^ (1 << (at % 7)));
        std::uint64_t arrived_from = 0;
        for (const auto section : {footer.leaf_at(0), footer.fork_at(0)})
            if (at >= section) arrived_from = section;
        ASSERT_EQ(checker_for(state, file).check(file.substr(arrived_from)), refused) << at;
        ASSERT_NE(refusal(state, genuine.substr(0, at)), "");
    }
}

// Threat: forged-base
TEST(BaseChecker, refuses_genuine_records_that_are_missing_or_repeated) {
    const ForgedBase genuine{numbered_records(30)};
    auto forged = genuine;
    forged.footer.record_bytes -= 200;
    forged.body.erase(forged.footer.record_bytes, 200);
    EXPECT_EQ(forged.reason(), "The file lacks records, or has bytes that belong to none.");
    for (const std::size_t offset : {200U, 4'000U}) {  // within a page, and across two pages
        forged = genuine;
        forged.body.replace(offset, 200, genuine.body, offset + 200, 200);
        EXPECT_EQ(forged.reason(), "The records are not in order.");
    }
}

// Threat: forged-base
TEST(BaseChecker, refuses_other_encodings_of_the_same_records) {
    ForgedBase forged{numbered_records(30)};
    forged.body.erase(forged.footer.index_entry_at(1), sizeof(BaseIndexEntry));
    forged.body.erase(forged.footer.name_at(9), 9);
    forged.footer.index_entries = 1;
    forged.footer.name_bytes = 9;
    EXPECT_EQ(forged.reason(), "The index does not match the records.");

    forged = ForgedBase{numbered_records(4)};
    auto& root = forged.footer.trees[kContractTree];
    auto fork = compact(forged.state).version().tree().read_sides(root, 0);
    for (auto& side : fork) {
        const auto first = forged.footer.leaf_at(side.position());
        side.hash = *hash_group(forged.body.substr(first, side.kind() * sizeof(StoredLeaf)), 1);
    }
    forged.body += stored_bytes(fork);
    root = Subtree::at(forged.footer.forks++, Subtree::kBaseFork, root.hash);
    EXPECT_EQ(forged.reason(), "A fork has too few leaves.");
}

// Threat: forged-base
TEST(BaseChecker, refuses_equal_leaves_as_an_empty_tree_and_sizes_that_overflow) {
    ForgedBase forged{State{}};
    forged.footer.records = std::uint64_t{1} << 58U;
    EXPECT_EQ(forged.reason(), "The footer does not describe a base file of this size.");
    forged.footer.records = 2;
    forged.footer.trees[kContractTree] = Subtree::at(0, 2);
    forged.body.assign(2 * sizeof(StoredLeaf), 'x');
    EXPECT_EQ(forged.reason(), "A leaf does not match the roots.");
}

}  // namespace ledger
