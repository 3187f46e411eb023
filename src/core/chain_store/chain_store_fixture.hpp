// SPDX-License-Identifier: Apache-2.0
// For tests: a chain in memory, and a node without a network that stores the same blocks.
#pragma once
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "chain/test_network.hpp"
#include "chain_store/block_encoding.hpp"
#include "chain_store/chain_store.hpp"
#include "contract/disclosure.hpp"
#include "disk/memory_disk.hpp"

namespace chain_store {

/// A chain with segments of 7 blocks, votes, refused transactions, private values and a second
/// witness.
class ExampleChain : public chain::TestNetwork {
  public:
    explicit ExampleChain(std::int64_t height, std::int64_t version = 1)
        : TestNetwork{{.segment_blocks_max = 7}, version} {
        JOT_ASSERT(mine({tx("founder", 5, {set_roles("bob", {"witness"})}),
                         register_function_tx(private_note_payload(), 6)})
                       .has_value());
        grow_to(height);
    }

    void grow_to(std::int64_t height, const std::string& miner = "founder") {
        while (tip().height().value < height) {
            const auto seq = tip().height().value - 2;
            auto action = chain::note("no");
            if (seq % 5 == 0)
                action.set("action", "deny");
            else
                action.set("text", contract::sealed_value(base::text(tip().id())));
            std::vector entries{tx("alice", seq, {action})};
            if (tip().height().value % 4 == 0)
                for (const char* who : {"founder", "bob"}) entries.push_back(vote(who, tip()));
            JOT_ASSERT(mine(entries, miner).has_value());
        }
    }
    [[nodiscard]] const chain::ValidBlock& tip() const { return *chain->tip(); }
    [[nodiscard]] const chain::ValidBlock& at(std::int64_t height) const {
        return *tip().ancestor({height});
    }

  private:
    /// Like `note`, but `text` is a private value.
    static base::Json private_note_payload() {
        const auto object_with = [](const std::string& name, const base::Json& schema) {
            return base::Json::object({{"additionalProperties", false},
                                       {"properties", base::Json::object({{name, schema}})},
                                       {"type", "object"}});
        };
        const auto item = object_with("...", base::Json::object({{"type", "string"}}));
        auto payload = note_payload(2, false);
        payload.set("params",
                    object_with("text", base::Json::object({{"items", item}, {"type", "array"}})));
        return payload;
    }
};

/// Uses a store as a node does, but on one thread.
struct StoringNode {
    ExampleChain& example;
    ChainStore store;
    chain::Chain chain;
    std::optional<base::Height> saved_at_start = store.saved_height();
    int replayed = 0;

    StoringNode(disk::Disk& disk, ExampleChain& source,
                std::optional<ledger::Checkpoint> pinned = {}, const std::string& folder = "")
        : example{source},
          store{disk, folder, source.chain->genesis(), {pinned, 20}},
          chain{source.chain->genesis(), pinned} {
        if (const auto saved = store.take_saved()) chain.resume_at(saved);
        while (auto block = store.next_to_replay()) {
            ++replayed;
            static_cast<void>(chain.add(std::move(*block), example.now, example.cache));
            if (chain.final()->parent != nullptr) save();
        }
    }

    [[nodiscard]] std::int64_t height() const { return chain.tip()->height().value; }
    void add(const chain::Block& block) {
        store.append(block);
        JOT_ASSERT(chain.add(block, example.now, example.cache).has_value());
    }
    void save() {
        chain.use_saved(store.save(chain.final()));
        while (store.due_base_bytes())
            if (const auto saved = store.write_base_step()) chain.use_saved(*saved);
        store.drop_old_blocks();
    }
    void catch_up() {
        for (save(); height() < example.tip().height().value; save())
            add(example.at(height() + 1).content);
    }
    void check_all() {
        while (!store.check_next_part()) continue;
    }

    /// Compares the blocks from `first` on with those of the example.
    void expect_example(std::int64_t first = 0) const {
        const auto& tip = *chain.tip();
        ASSERT_EQ(tip.id(), example.tip().id());
        for (auto number = first; number <= height(); ++number) {
            const auto& expected = example.at(number);
            const auto block = tip.block_at({number});
            EXPECT_EQ(chain.find_height(expected.id()), base::Height{number});
            EXPECT_EQ(chain::block_text(block.content), chain::block_text(expected.content));
            EXPECT_EQ(encode_results(*block.body), encode_results(*expected.body));
            EXPECT_TRUE(first > 0 || encode_summary(block) == encode_summary(expected));
        }
    }
    void expect_intact() {
        check_all();
        for (const auto& damage : store.damage()) ADD_FAILURE() << damage.path;
        for (const auto& repair : store.take_repairs())
            EXPECT_FALSE(repair.is_damage) << repair.message;
    }
};

}  // namespace chain_store
