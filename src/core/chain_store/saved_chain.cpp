// SPDX-License-Identifier: Apache-2.0
// A save appends to several files, syncs them, and then replaces the small file `saved`.  A start
// cuts all files back to the height that this file names.  So bytes behind that height are the
// remains of a crash, and a wrong checksum before it is damage.  Without the file, a start could
// not tell the two apart.
#include "chain_store/saved_chain.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "chain_store/saved_format.hpp"

namespace chain_store {

namespace {

constexpr std::string_view kSavePointName = "saved";

std::string with_slow_sum(std::string_view bytes) {
    return std::string{bytes}.append(raw_bytes(ledger::slow_checksum_of(bytes)));
}

SavePoint read_save_point(const StoreFolder& folder) {
    const DerivedFile file{folder, kSavePointName};
    const auto bytes = file.read_unchecked(0, sizeof(SavePoint) + sizeof(ledger::Checksum));
    const auto format = parse_saved_format(bytes).value_or(0);
    if (format < kOldestUsableSavedFormat || format > kSavedFormat) file.throw_damage();
    auto point = from_raw_bytes<SavePoint>(bytes);
    point.format = kSavedFormat;  // of the next save
    return point;
}

void write_save_point(const StoreFolder& folder, const SavePoint& point) {
    disk::replace_file(folder.disk, folder.derived(kSavePointName),
                       with_slow_sum(raw_bytes(point)));
}

void write_first_block(const StoreFolder& folder, const chain::ExecutedBlock& block,
                       const std::vector<chain::BlockSummary>& earlier) {
    SavedChain::remove(folder);
    folder.disk.create_folder(folder.derived());
    FinalBlocks::create(folder, earlier);
    FinalBlocks blocks{folder, block.height(), {block.height().value - 1}};
    blocks.append(block, {});
    blocks.sync();
}

SavePoint first_save_point(const chain::BlockSummary& block) {
    return {kSavedFormat, {}, block.height(), block.height(), 0};
}

/// The archive up to one saved block.
class SavedArchive final : public chain::Archive {
  public:
    SavedArchive(std::shared_ptr<const FinalBlocks> blocks,
                 std::shared_ptr<const SavedStates> states)
        : blocks_{std::move(blocks)}, states_{std::move(states)}, last_{blocks_->last_height()} {}

    [[nodiscard]] base::Height first_height() const override { return blocks_->first_height(); }
    [[nodiscard]] std::optional<base::Height> find(const base::BlockId& id) const override {
        const auto height = blocks_->find(id);
        return height && *height <= last_ ? height : std::nullopt;
    }
    [[nodiscard]] base::BlockId id(base::Height height) const override {
        return blocks_->id(height);
    }
    [[nodiscard]] chain::BlockSummary summary(base::Height height) const override {
        return blocks_->summary(height);
    }
    [[nodiscard]] std::string text(base::Height height) const override {
        return blocks_->text(height);
    }
    [[nodiscard]] chain::ExecutedBlock block(base::Height height) const override {
        return blocks_->block(height);
    }
    [[nodiscard]] std::optional<ledger::State> state(base::Height height) const override {
        return states_->state(height);
    }

  private:
    std::shared_ptr<const FinalBlocks> blocks_;
    std::shared_ptr<const SavedStates> states_;
    base::Height last_;
};

}  // namespace

std::optional<std::int64_t> parse_saved_format(std::string_view bytes) {
    if (bytes.size() < sizeof(std::int64_t) + sizeof(ledger::Checksum) ||
        bytes != with_slow_sum(bytes.substr(0, bytes.size() - sizeof(ledger::Checksum))))
        return std::nullopt;
    return from_raw_bytes<std::int64_t>(bytes);
}

std::unique_ptr<SavedChain> SavedChain::open(const StoreFolder& folder,
                                             const StoreOptions& options) {
    if (!folder.disk.exists(folder.derived(kSavePointName))) return nullptr;
    folder.disk.sync_folder(folder.derived());  // The last process may have been killed before it.
    return std::make_unique<SavedChain>(folder, read_save_point(folder), options);
}

bool SavedChain::has_older_format(const StoreFolder& folder) {
    const auto bytes =
        disk::read_file(folder.disk, folder.derived(kSavePointName), ledger::kPageBytes);
    return parse_saved_format(bytes.value_or("")).value_or(kSavedFormat) < kOldestUsableSavedFormat;
}

void SavedChain::create(const StoreFolder& folder, const chain::ValidBlock& genesis) {
    write_first_block(folder, genesis, {});
    Generations::create(folder.disk, folder.derived(), genesis.id(), genesis.state);
    write_save_point(folder, first_save_point(genesis));
}

void SavedChain::create(const StoreFolder& folder, const SnapshotStart& snapshot) {
    write_first_block(folder, snapshot.block, snapshot.earlier);
    Generations::install(folder.disk, folder.derived(), snapshot.base_path);
    write_save_point(folder, first_save_point(snapshot.block));
}

void SavedChain::remove(const StoreFolder& folder) {
    if (!folder.disk.exists(folder.derived())) return;
    folder.disk.remove(folder.derived(kSavePointName));
    folder.disk.sync_folder(folder.derived());
    for (const auto& name : folder.disk.list(folder.derived()))
        folder.disk.remove(folder.derived(name));
}

SavedChain::SavedChain(const StoreFolder& folder, const SavePoint& point,
                       const StoreOptions& options)
    : folder_{folder},
      pinned_{options.pinned},
      point_{point},
      blocks_{std::make_shared<FinalBlocks>(folder, point.first, point.last)},
      generations_{folder.disk,
                   folder.derived(),
                   point.last,
                   {options.base_changes, folder.reporter_for({}).on_damage}},
      appended_{point.last} {}

void SavedChain::save(const chain::ValidBlock& final, std::uint64_t log_offset) {
    if (final.height() <= point_.last) return;
    check_save_point();  // An operator may have deleted the folder.
    auto next = point_;
    next.pinned = pinned_ ? pinned_->id : base::BlockId{};
    next.last = final.height();
    next.log_offset = log_offset;
    if (std::exchange(has_uncommitted_blocks_, true)) blocks_->drop_uncommitted();
    try {
        append_up_to(final);
        blocks_->sync();
        generations_.sync();
        write_save_point(folder_, next);
    } catch (const disk::NoSpace&) {
        blocks_->drop_uncommitted();  // New blocks need the space more.
        throw;
    }
    has_uncommitted_blocks_ = false;
    point_ = next;
    blocks_->commit(next.last);
}

void SavedChain::append_up_to(const chain::ValidBlock& final) {
    auto previous = blocks_->id(point_.last);
    for (auto height = point_.last.next(); height <= final.height(); height = height.next()) {
        const auto* block = final.ancestor(height);
        JOT_ASSERT(block != nullptr && block->header().prev == previous);
        previous = block->id();
        blocks_->append(*block, block->digests.encode_last_block());
        const bool is_checkpoint = height.value % block->params().checkpoint_interval == 0;
        generations_.append(height, block->id(), is_checkpoint, block->state);
        appended_ = std::max(appended_, height);
    }
}

chain::SavedBlock SavedChain::newest() const {
    const auto states = generations_.saved();
    auto state = states->state(point_.last);
    JOT_ASSERT(state.has_value());
    return {blocks_->id(point_.last), std::move(*state),
            std::make_shared<SavedArchive>(blocks_, states), blocks_->digests()};
}

chain::ValidBlockPtr SavedChain::read_newest_block() const {
    const auto saved = newest();
    auto block =
        std::make_shared<chain::ValidBlock>(blocks_->block(point_.last), nullptr, saved.state);
    // Files that were copied from different nodes can have correct checksums.
    if (saved.state.state_root() != block->header().state_root ||
        saved.state.ledger_root() != block->header().ledger_root)
        folder_.findings->throw_damage({folder_.derived(kSavePointName)});
    block->archive = saved.archive;
    block->entries = blocks_->read_recent_entries();
    block->digests = saved.digests;
    return block;
}

bool SavedChain::may_conflict_with_pinned() const {
    // The validation of the history checks a pinned block below a snapshot.
    if (!pinned_ || pinned_->height < point_.first) return false;
    if (pinned_->height <= point_.last) return blocks_->id(pinned_->height) != pinned_->id;
    // The saved blocks may be final only because of later blocks that a new pin excludes.
    return point_.last > point_.first && pinned_->id != point_.pinned;
}

std::optional<std::int64_t> SavedChain::due_base_bytes() const {
    return appended_ == point_.last ? generations_.due_base_bytes() : std::nullopt;
}

void SavedChain::check_save_point() const { static_cast<void>(read_save_point(folder_)); }

}  // namespace chain_store
