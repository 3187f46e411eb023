// SPDX-License-Identifier: Apache-2.0
#include "chain_store/final_blocks.hpp"

#include <gtest/gtest.h>

#include "base/base64url.hpp"
#include "chain_store/chain_store_fixture.hpp"

namespace chain_store {

namespace {

/// Saves one block that writes rows with twelve private columns.
struct SavedRows : testing::Test {
    static constexpr std::size_t kRows = 60;
    static constexpr std::size_t kValues = 12 * kRows;

    void add_row(const std::string& key, std::size_t columns) {
        auto record = base::Json::object();
        for (std::size_t column = 0; column < columns; ++column) {
            const auto name = "column_" + std::to_string(column);
            auto digest = base::base64url(base::view(base::sha256(key + name)));
            if (column == 0) digest.back() = '!';  // The ledger accepts that.
            record.set(name, contract::sealed_value(digest));
        }
        const ledger::RecordDiff diff{{{"members", key}, base::write_json(record)}};
        find_digest_changes(record, ledger::State{}, diff, receipt.digests, {"club"});
        receipt.changes.insert(*diff.begin());
    }
    void save() {
        const auto body = std::make_shared<chain::BlockBody>(*example.at(0).body);
        body->receipts = {receipt};
        ledger::DigestIndex index;
        index.add_block({0}, {}, body->receipts, ledger::State{});
        const auto entries = index.encode_last_block();
        ledger::DigestIndex::for_each_entry(entries, [this](const auto&...) { ++keys; });
        disk.create_folder("state");
        FinalBlocks::create({disk, ""}, {});
        blocks.emplace(StoreFolder{disk, ""}, base::Height{0}, base::Height{-1});
        blocks->append({example.at(0), body}, entries);
        blocks->commit({0});
    }
    void expect_all_values() const {
        const auto read = blocks->block({0}).receipts.at(0);
        EXPECT_EQ(read.changes, receipt.changes);
        const auto index = blocks->digests();
        for (std::size_t at = 0; const auto& change : receipt.digests) {
            ASSERT_EQ(read.digests.at(at++).digest, change.digest);
            const auto value =
                index.find(index.find_id(change.record, change.digest).value()).value();
            ASSERT_EQ(value.digest, change.digest);
            ASSERT_TRUE(value.organisations.contains("club"));
            // The same transaction has written both records.
            ASSERT_EQ(index.find_id({"members", "0"}, change.digest).has_value(),
                      change.record.key == "0");
        }
    }

    ExampleChain example{0};
    ledger::Receipt receipt;
    disk::MemoryDisk disk;
    std::optional<FinalBlocks> blocks;
    std::size_t keys = 0;
};

TEST_F(SavedRows, need_one_key_and_about_110_bytes_for_each_private_value) {
    for (std::size_t row = 0; row < kRows; ++row) add_row(std::to_string(row), 12);
    save();
    expect_all_values();
    EXPECT_EQ(keys, kValues + kRows);
    EXPECT_LT(disk.open("state/digests")->size(), 64 * kValues);
    EXPECT_LT(disk.open("state/receipts")->size(), 52 * kValues);
}

TEST_F(SavedRows, can_have_hundreds_of_private_values) {
    add_row("0", 300);
    save();
    expect_all_values();
}

TEST_F(SavedRows, report_a_damaged_digest) {
    add_row("0", 1);
    save();
    disk.damage("state/digests", disk.open("state/digests")->size() - sizeof(ledger::Checksum) - 1);
    EXPECT_THROW(expect_all_values(), ledger::DamagedFile);
}

TEST(FinalBlocks, keeps_small_blocks_in_less_than_two_thirds_of_their_encoding) {
    constexpr std::int64_t kHeight = 70;  // more than one group
    const ExampleChain example{kHeight};
    disk::MemoryDisk disk;
    disk.create_folder("state");
    FinalBlocks::create({disk, ""}, {});
    FinalBlocks blocks{StoreFolder{disk, ""}, base::Height{0}, base::Height{-1}};
    for (std::int64_t height = 0; height <= kHeight; ++height)
        blocks.append(example.at(height), "");
    blocks.commit({kHeight});
    std::size_t bytes = 0;
    for (std::int64_t height = 0; height <= kHeight; ++height) {
        const auto encoded =
            encode_summary(example.at(height)) + encode_results(*example.at(height).body);
        const auto read = blocks.block({height});
        ASSERT_EQ(encode_summary(read) + encode_results(*read.body), encoded) << height;
        bytes += encoded.size();
    }
    EXPECT_LT(disk.open("state/receipts")->size(), bytes * 2 / 3);
}

}  // namespace

}  // namespace chain_store
