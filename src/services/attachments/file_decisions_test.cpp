// SPDX-License-Identifier: Apache-2.0
// Which files a node learns of, and when their copies count.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "attachments/chain_scanner.hpp"
#include "attachments/file_row.hpp"
#include "chain/test_network.hpp"
#include "contract/file_schema.hpp"

namespace attachments {

namespace {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

constexpr std::int64_t kHour = 3'600;

/// A chain whose function `note` stores a file.  The tests tell files by their sizes.
struct Scanning : testing::Test {
    Scanning() {
        auto payload = chain::TestNetwork::note_payload(2, false);
        auto params = *payload.find("params");
        params.set("properties", Json::object({{"text", contract::make_file_schema({100})}}));
        payload.set("params", params);
        start = net.mine({net.register_function_tx(payload, 5)}).value();
    }

    chain::ValidBlockPtr attach_on(const chain::ValidBlockPtr& parent, const char* who, int size) {
        const std::string zeros(64, '0');
        const auto value = Json::object(
            {{"@file", zeros}, {"name", "a"}, {"sha256", zeros}, {"size", size}, {"type", "a/b"}});
        const auto token = net.tx(who, 1, {Json::object({{"action", "note"}, {"text", value}})});
        return net.add(net.block_on(parent, {token})).value();
    }

    /// Returns the size of each file, and whether it is final.
    std::vector<std::pair<std::int64_t, bool>> scan(const chain::ValidBlockPtr& tip,
                                                    const chain::ValidBlockPtr& final) {
        findings = scanner.scan(*tip, *final);
        EXPECT_TRUE(scanner.is_current());
        std::vector<std::pair<std::int64_t, bool>> found;
        found.reserve(findings.namings.size());
        for (const auto& naming : findings.namings)
            found.emplace_back(naming.value.file.bytes, naming.is_final);
        return found;
    }

    chain::TestNetwork net;
    chain::ValidBlockPtr start;
    ChainScanner scanner{std::nullopt};
    Findings findings;
};

/// The archive of a node that has started from a snapshot of this height.
struct EmptyArchive final : chain::Archive {
    explicit EmptyArchive(base::Height snapshot) : first{snapshot} {}
    [[nodiscard]] base::Height first_height() const override { return first; }
    [[nodiscard]] std::optional<base::Height> find(const base::BlockId& /*id*/) const override {
        return std::nullopt;
    }
    [[nodiscard]] base::BlockId id(base::Height height) const override {
        throw chain::BeforeSnapshot{height};
    }
    [[nodiscard]] chain::BlockSummary summary(base::Height height) const override {
        throw chain::BeforeSnapshot{height};
    }
    [[nodiscard]] std::string text(base::Height height) const override {
        throw chain::BeforeSnapshot{height};
    }
    [[nodiscard]] chain::ExecutedBlock block(base::Height height) const override {
        throw chain::BeforeSnapshot{height};
    }
    [[nodiscard]] std::optional<ledger::State> state(base::Height /*height*/) const override {
        return std::nullopt;
    }
    base::Height first;
};

}  // namespace

TEST_F(Scanning, reports_a_file_at_once_and_again_when_its_block_is_final) {
    const auto tip = attach_on(start, "bob", 7);
    EXPECT_THAT(scan(tip, start), ElementsAre(Pair(7, false)));
    EXPECT_THAT(scan(tip, start), IsEmpty());
    EXPECT_THAT(scan(tip, tip), ElementsAre(Pair(7, true)));
    scanner = ChainScanner{scanner.position()};
    EXPECT_THAT(scan(tip, tip), IsEmpty());
}

TEST_F(Scanning, lets_a_start_read_no_file_and_few_records_again) {
    const auto add_records = [&](const chain::ValidBlockPtr& parent, int count) {
        const auto empty = net.add(net.block_on(parent, {})).value();
        const auto body = std::make_shared<chain::BlockBody>(*empty->body);
        auto& changes = body->receipts.emplace_back().changes;
        for (int key = 0; key < count; ++key) changes[{"notes", std::to_string(key)}] = "{}";
        return std::make_shared<chain::ValidBlock>(chain::ExecutedBlock{*empty, body}, parent,
                                                   empty->state);
    };
    const auto must_save_after = [&](const chain::ValidBlockPtr& final) {
        scan(final, final);
        return findings.must_save_position;
    };
    const auto with_file = attach_on(start, "bob", 7);
    EXPECT_FALSE(must_save_after(start));
    EXPECT_TRUE(must_save_after(with_file));
    const auto first = add_records(with_file, 1'200);
    EXPECT_FALSE(must_save_after(first));
    const auto second = add_records(first, 1'200);
    EXPECT_TRUE(must_save_after(second));
    EXPECT_FALSE(must_save_after(second));
}

TEST_F(Scanning, follows_a_reorganisation_and_a_pin_of_another_chain) {
    const auto one = attach_on(start, "bob", 7);
    const auto other = attach_on(start, "bob", 8);
    EXPECT_THAT(scan(one, start), ElementsAre(Pair(7, false)));
    EXPECT_THAT(scan(other, start), ElementsAre(Pair(8, false)));
    EXPECT_THAT(scan(other, other), ElementsAre(Pair(8, true)));
    EXPECT_FALSE(findings.has_left_chain);
    EXPECT_THAT(scan(one, one), ElementsAre(Pair(7, true)));
    EXPECT_TRUE(findings.has_left_chain);
}

TEST_F(Scanning, reads_the_records_of_a_snapshot) {
    const auto old = attach_on(start, "bob", 7);
    const auto next = attach_on(old, "alice", 8);
    const auto snapshot = chain::copy_block(
        *old, {old->id(), old->state, std::make_shared<EmptyArchive>(old->height()), old->digests});
    const auto tip = chain::copy_block(*next, snapshot);
    EXPECT_THAT(scan(snapshot, snapshot), ElementsAre(Pair(7, false)));
    EXPECT_THAT(scan(tip, tip), ElementsAre(Pair(8, false)));
    EXPECT_FALSE(scanner.position()) << "The whole chain must be read when it has arrived.";
}

TEST(FileRows, rely_on_a_copy_for_a_day_and_renew_it_before) {
    FileRow row{.file = {}, .is_stored = true, .is_wanted = true, .is_named = true};
    EXPECT_EQ(review(row, 0, false), Ask::nobody);
    EXPECT_EQ(row.due, kNever);
    confirm_copy(row, "ann", 0);
    confirm_copy(row, "ben", 1);
    EXPECT_EQ(row.keeper, "ann");
    EXPECT_EQ(review(row, 1, true), Ask::nobody);
    EXPECT_EQ(row.due, 6 * kHour);
    EXPECT_EQ(review(row, 6 * kHour, true), Ask::keeper);
    EXPECT_EQ(review(row, (24 * kHour) - 1, true), Ask::everybody);
    EXPECT_EQ(row.kind, FileKind::saved);
    EXPECT_EQ(review(row, row.due, true), Ask::everybody);
    EXPECT_EQ(row.kind, FileKind::only_here);
    confirm_copy(row, "ben", 24 * kHour);
    settle(row, 24 * kHour);
    EXPECT_EQ(row.kind, FileKind::saved);
}

TEST(FileRows, are_cache_only_while_another_node_keeps_the_file) {
    FileRow row{.file = {}, .is_stored = true, .is_named = true, .keeper = "ann"};
    settle(row, 0);
    EXPECT_EQ(row.kind, FileKind::cached);
    settle(row, 24 * kHour);
    EXPECT_EQ(row.kind, FileKind::only_here);
}

TEST(FileRows, ask_for_a_file_that_never_arrives_about_once_an_hour) {
    FileRow row{.file = {}, .is_wanted = true, .is_named = true};
    int questions = 0;
    for (std::int64_t now = 0; now < 24 * kHour; now = row.due)
        questions += review(row, now, true) == Ask::everybody ? 1 : 0;
    EXPECT_GE(questions, 24);
    EXPECT_LE(questions, 40);
}

}  // namespace attachments
