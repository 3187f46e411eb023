// SPDX-License-Identifier: Apache-2.0
#include "chain/verify.hpp"

#include <deque>
#include <utility>

#include "chain/genesis.hpp"
#include "chain/prepared_entries.hpp"

namespace chain {

using base::Refusal;

namespace {

/// The validated blocks of a file.  Only one thread uses it while it grows.
class FileArchive final : public Archive {
  public:
    void add(const BlockSummary& block, std::string_view lines) {
        blocks_.push_back({block, lines});
    }

    base::Height first_height() const override { return {0}; }
    std::optional<base::Height> find(const base::BlockId& wanted) const override {
        for (const auto& item : blocks_)
            if (item.summary.id() == wanted) return item.summary.height();
        return std::nullopt;
    }
    base::BlockId id(base::Height height) const override { return at(height).summary.id(); }
    BlockSummary summary(base::Height height) const override { return at(height).summary; }
    std::string text(base::Height height) const override { return std::string{at(height).lines}; }
    ExecutedBlock block(base::Height height) const override {
        auto lines = at(height).lines;
        return {summary(height), std::make_shared<BlockBody>(BlockBody{*read_next_block(lines)})};
    }
    std::optional<ledger::State> state(base::Height) const override { return std::nullopt; }

  private:
    struct Item {
        BlockSummary summary;
        std::string_view lines;
    };
    const Item& at(base::Height height) const {
        return blocks_.at(static_cast<std::size_t>(height.value));
    }

    std::deque<Item> blocks_;
};

/// A block that was read but is not validated yet.
struct UpcomingBlock {
    base::RuleResult<Block> block;
    std::string_view lines;
    std::unique_ptr<PreparedEntries> entries = nullptr;
};

/// Removes a block from the text.  Starts to verify it with the keys of `tip`, unless that is null.
UpcomingBlock read_upcoming_block(std::string_view& text, const ValidBlockPtr& tip,
                                  ledger::ValidationCache& cache) {
    const auto before = text;
    UpcomingBlock next{read_next_block(text), before};
    next.lines.remove_suffix(text.size());
    if (next.block && tip != nullptr)
        next.entries = std::make_unique<PreparedEntries>(next.block->entries, tip->state, cache);
    return next;
}

base::RuleResult<ValidBlockPtr> validate_upcoming_block(UpcomingBlock next,
                                                        const FileSummary& summary, base::Time now,
                                                        ledger::ValidationCache& cache) {
    if (!next.block) {
        const auto where = "block " + std::to_string(summary.blocks);
        const auto& why = next.block.error();
        return Refusal{why.fault, why.detail.empty() ? where : where + ": " + why.detail};
    }
    if (summary.tip == nullptr) return validate_genesis(*next.block, cache);
    return validate_block(summary.tip, std::move(*next.block), now, cache,
                          {.entries = next.entries.get()});
}

void add_to_summary(FileSummary& summary, ValidBlockPtr block) {
    summary.tip = std::move(block);
    ++summary.blocks;
    const auto& receipts = summary.tip->receipts;
    summary.entries += std::ssize(receipts);
    summary.signatures += 1 + std::ssize(receipts);
    for (const auto& receipt : receipts) {
        summary.gas += receipt.gas;
        ++(receipt.status == contract::Status::applied ? summary.applied : summary.failed);
    }
}

}  // namespace

base::RuleResult<FileSummary> verify_file(std::string_view text, base::Time now,
                                          ledger::ValidationCache& cache, Ancestors ancestors) {
    FileSummary summary;
    const auto archive = std::make_shared<FileArchive>();
    std::deque<UpcomingBlock> upcoming;
    upcoming.push_back(read_upcoming_block(text, nullptr, cache));
    for (; !upcoming.empty(); upcoming.pop_front()) {
        if (!text.empty()) upcoming.push_back(read_upcoming_block(text, summary.tip, cache));
        const auto lines = upcoming.front().lines;
        const auto added =
            validate_upcoming_block(std::move(upcoming.front()), summary, now, cache);
        if (!added) return added.error();
        const ValidBlock& block = **added;
        add_to_summary(summary, *added);
        if (ancestors == Ancestors::in_memory) continue;
        archive->add(block, lines);
        summary.tip = copy_block(block, {block.id(), block.state, archive, block.digests});
    }
    return summary;
}

}  // namespace chain
