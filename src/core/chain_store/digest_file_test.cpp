// SPDX-License-Identifier: Apache-2.0
#include "chain_store/digest_file.hpp"

#include <gtest/gtest.h>

#include <random>
#include <tuple>

#include "contract/disclosure.hpp"
#include "disk/memory_disk.hpp"
#include "ledger/apply.hpp"

namespace chain_store {

namespace {

using ledger::DigestChange;
using ledger::DigestIndex;
using ledger::Receipt;

/// Writes, moves and removes one digest in three records.
struct DigestHistory : testing::Test {
    Receipt make_transaction() {
        Receipt receipt;
        receipt.id.hash = receipt.sender.hash = base::sha256(std::to_string(random()));
        ledger::RecordDiff diff{{records[random() % 3], std::nullopt}};
        if (random() % 4 > 0) diff[records[random() % 3]] = base::write_json(sealed);
        find_digest_changes(random() % 2 == 0 ? sealed : base::Json{}, state, diff,
                            receipt.digests);
        state = state.with(diff);
        return receipt;
    }
    /// Writes many other values, so that the file saves its index.
    Receipt make_import() {
        Receipt receipt;
        receipt.id.hash = base::sha256(std::to_string(random()));
        for (int i = 0; i < 3'000; ++i)
            receipt.digests.push_back(
                {DigestChange::Kind::written, {"other", receipt.id.hex()}, std::to_string(i)});
        return receipt;
    }
    static auto members_of(const ledger::PrivateValue& value) {
        return std::tie(value.transaction, value.sender, value.collections, value.removed);
    }

    std::mt19937 random{1};
    std::vector<ledger::RecordKey> records{{"people", "a"}, {"people", "b"}, {"alumni", "a"}};
    std::string digest = std::string(contract::kDigestLength, 'A');
    base::Json sealed = contract::sealed_value(digest);
    ledger::State state;
};

TEST_F(DigestHistory, the_index_in_memory_and_that_on_the_disk_answer_like_each_earlier_one) {
    disk::MemoryDisk disk;
    const StoreFolder folder{disk, ""};
    disk.create_folder(folder.derived());
    static_cast<void>(disk.create(folder.derived(DigestFile::kName)));
    std::optional<DigestFile> file{folder};
    std::vector<DigestIndex> earlier;
    DigestIndex index;
    DigestIndex saved;
    for (std::int64_t height = 0; height < 300; ++height) {
        std::vector<Receipt> receipts;
        for (auto left = random() % 5; left > 0; --left) receipts.push_back(make_transaction());
        if (height % 40 == 0) receipts.push_back(make_import());
        for (auto* each : {&index, &saved})
            each->add_block({height}, {height * 10}, receipts, state);
        earlier.push_back(index);
        const auto before = file->file().size();
        const auto end = file->append(saved.encode_last_block()).end();
        if (height % 7 != 0) continue;
        if (height % 5 == 0) file.emplace(folder);
        file->commit(before);
        saved = saved.moved_onto(file->committed());
        if (height % 2 == 0) file->commit(end);
    }
    EXPECT_GT(disk.files().size(), 1U);
    for (base::Height height; const auto& then : earlier) {
        for (const auto& record : records)
            for (const auto* now : {&index, &saved})
                ASSERT_EQ(now->find_id(record, digest, height), then.find_id(record, digest));
        height = height.next();
    }
    const auto ids = index.list_values({}, SIZE_MAX);
    ASSERT_GT(ids.size(), 24'050U);
    EXPECT_EQ(saved.list_values({}, SIZE_MAX), ids);
    EXPECT_EQ(saved.list_values(ids[100], 500), std::vector(&ids[100], &ids[600]));
    for (const auto& id : ids)
        ASSERT_TRUE(members_of(saved.find(id).value()) == members_of(index.find(id).value()));
    EXPECT_THROW(DigestIndex::for_each_entry("\1\1", {}), ledger::DamagedFile);
}

}  // namespace

}  // namespace chain_store
