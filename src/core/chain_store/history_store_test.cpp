// SPDX-License-Identifier: Apache-2.0
#include "chain_store/history_store.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "disk/memory_disk.hpp"

namespace chain_store {
namespace {

class HistoryInStore : public testing::Test {
  protected:
    HistoryInStore() {
        for (int seq = 1; seq <= 12; ++seq)
            EXPECT_TRUE(
                net.mine({net.tx("bob", seq, {chain::note(std::to_string(seq))})}).has_value());
    }
    const chain::ValidBlock& tip() { return *net.chain->tip(); }
    void open() { store.emplace(files, net.chain->genesis(), StoreOptions{.base_changes = 5}); }
    void add_up_to(std::int64_t last) {
        for (auto next = store->last().height().next(); next.value <= last; next = next.next())
            ASSERT_TRUE(store->add(tip().block_at(next).content, net.now).has_value());
    }
    /// Saves block 12 and keeps block 13.  Then opens the store as a node does.
    void expect_handover() {
        add_up_to(12);
        store->save();
        EXPECT_FALSE(store->write_base_step(0));
        while (store->write_base_step(INT64_MAX)) continue;
        store->keep(tip().block_at({13}).content);
        store.reset();
        ChainStore ordinary{files, "", net.chain->genesis()};
        const auto saved = ordinary.take_saved();
        ASSERT_NE(saved, nullptr);
        for (base::Height height; height.value <= 12; height = height.next())
            EXPECT_EQ(saved->text_at(height), tip().text_at(height));
        EXPECT_EQ(ordinary.bases().size(), 1U);
        EXPECT_EQ(ordinary.next_to_replay().value().token.id, tip().id_at({13}));
    }

    chain::TestNetwork net{{.segment_blocks_max = 4}};
    disk::MemoryDisk files;
    std::optional<HistoryStore> store;
};

TEST_F(HistoryInStore, ignores_the_blocks_of_an_interrupted_handover) {
    open();
    add_up_to(5);
    store->save();
    store->keep(net.block_on(net.chain->find(tip().id_at({5})), {}));
    add_up_to(7);
    open();
    EXPECT_EQ(store->last().id(), tip().id_at({5}));
    expect_handover();
}

TEST_F(HistoryInStore, begins_again_if_its_state_was_deleted) {
    open();
    add_up_to(9);
    store->save();
    store.reset();
    ChainStore::delete_derived(files, "");
    open();
    EXPECT_EQ(store->last().height().value, 0);
    add_up_to(2);
    store->save();
    open();
    expect_handover();
}

}  // namespace
}  // namespace chain_store
