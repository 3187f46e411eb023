// SPDX-License-Identifier: Apache-2.0
#include "chain_store/chain_store.hpp"

#include <mutex>
#include <utility>

#include "chain_store/logged_blocks.hpp"
#include "chain_store/saved_chain.hpp"
#include "chain_store/segment_replay.hpp"

namespace chain_store {

namespace {

/// Both members are null if nothing is saved.
struct OpenedChain {
    std::unique_ptr<SavedChain> saved;
    chain::ValidBlockPtr newest;
};

/// Deletes the derived files if they cannot be used.
OpenedChain open_or_discard(const StoreFolder& folder, const base::NetworkId& network,
                            const StoreOptions& options) {
    const auto report = [&](const std::string& reason, bool is_damage) {
        folder.findings->add_repair(
            {reason + " The node rebuilds its state from the blocks.", is_damage});
    };
    if (!folder.path.empty()) folder.disk.create_folder(folder.path);
    try {
        if (SavedChain::has_older_format(folder)) {
            report("An older version of jotchain has saved the state.", false);
        } else if (auto saved = SavedChain::open(folder, options)) {
            auto newest = saved->read_newest_block();
            if (newest->network != network)
                report("The saved state belongs to another network.", false);
            else if (saved->may_conflict_with_pinned())
                report("The saved state does not contain the pinned block.", false);
            else
                return {std::move(saved), std::move(newest)};
        }
    } catch (const ledger::DamagedFile& damage) {
        report(damage.what(), true);
    }
    for (const auto& damage : folder.findings->damage())
        folder.findings->remove_damage(damage.path);
    SavedChain::remove(folder);
    return {};
}

/// What other threads can ask while the store saves.
class StoreStatus {
  public:
    void update(SavedChain& saved) {
        std::vector<OfferedBase> bases;
        for (const auto& stored : saved.generations().bases())
            if (stored.height.value > 0)
                bases.push_back({stored.path, stored.height, stored.block});
        const std::scoped_lock lock{mutex_};
        height_ = saved.point().last;
        bases_ = std::move(bases);
    }
    [[nodiscard]] std::optional<base::Height> height() const {
        const std::scoped_lock lock{mutex_};
        return height_;
    }
    [[nodiscard]] std::vector<OfferedBase> bases() const {
        const std::scoped_lock lock{mutex_};
        return bases_;
    }

  private:
    mutable std::mutex mutex_;
    std::optional<base::Height> height_;
    std::vector<OfferedBase> bases_;
};

/// The position of the background check among the files.
class StoreCheck {
  public:
    /// Returns true at the end of a round.  A round also ends if parts of it throw.
    bool check_next_part(SavedChain& saved, LoggedBlocks& log) {
        switch (stage_) {
            case Stage::states:
                stage_ = Stage::blocks;
                saved.check_save_point();
                if (!saved.generations().check_next_part()) stage_ = Stage::states;
                return false;
            case Stage::blocks:
                if (saved.blocks().check_next_part()) stage_ = Stage::log;
                return false;
            case Stage::log:
                stage_ = Stage::end;
                saved.blocks().publish_segments();
                if (!log.check_next_part(&saved.blocks())) stage_ = Stage::log;
                return false;
            case Stage::end: stage_ = Stage::states;
        }
        return true;
    }

  private:
    enum class Stage : std::uint8_t { states, blocks, log, end };
    Stage stage_ = Stage::states;
};

}  // namespace

struct ChainStore::Parts {
    StoreFolder folder;
    chain::ValidBlockPtr genesis;
    StoreOptions options;
    OpenedChain opened = open_or_discard(folder, genesis->id(), options);
    std::unique_ptr<SavedChain> saved = std::move(opened.saved);  // null before the first save
    SegmentReplay segments{folder, opened.newest ? *opened.newest : *genesis, options.pinned};
    LoggedBlocks log{folder, saved ? saved->point().log_offset : 0};
    StoreStatus status;
    StoreCheck check;

    Parts(StoreFolder place, chain::ValidBlockPtr first, const StoreOptions& given)
        : folder{std::move(place)}, genesis{std::move(first)}, options{given} {}
};

ChainStore::ChainStore(disk::Disk& disk, std::string folder, chain::ValidBlockPtr genesis,
                       const StoreOptions& options)
    : parts_{std::make_unique<Parts>(StoreFolder{disk, std::move(folder)}, std::move(genesis),
                                     options)} {
    if (parts_->saved == nullptr) return;
    parts_->status.update(*parts_->saved);
    try {
        parts_->saved->blocks().publish_segments();
    } catch (const disk::NoSpace&) {  // The node can serve reads, and the next save tries again.
    } catch (const ledger::DamagedFile&) {  // The caller finds it in `damage`.
    }
}

ChainStore::~ChainStore() = default;

void ChainStore::create_from_snapshot(disk::Disk& disk, const std::string& folder,
                                      const SnapshotStart& snapshot) {
    SavedChain::create({disk, folder}, snapshot);
}

void ChainStore::delete_derived(disk::Disk& disk, const std::string& folder) {
    SavedChain::remove({disk, folder});
}

chain::ValidBlockPtr ChainStore::take_saved() { return std::move(parts_->opened.newest); }

std::optional<chain::Block> ChainStore::next_to_replay() {
    if (auto block = parts_->segments.next()) return block;
    return parts_->log.next_to_replay(saved_height().value_or(base::Height{0}));
}

void ChainStore::append(const chain::Block& block) {
    append_unsynced(block);
    sync_appended();
}

void ChainStore::append_unsynced(const chain::Block& block) {
    append_unsynced(block.token.header.height, chain::block_text(block));
}

void ChainStore::append_unsynced(base::Height height, std::string_view lines) {
    parts_->log.append_unsynced(height, lines);
}

void ChainStore::sync_appended() { parts_->log.sync(); }

chain::SavedBlock ChainStore::save(const chain::ValidBlockPtr& final) {
    auto& saved = parts_->saved;
    if (saved == nullptr) {
        SavedChain::create(parts_->folder, *parts_->genesis);
        saved = SavedChain::open(parts_->folder, parts_->options);
        if (saved == nullptr) parts_->folder.findings->throw_damage({parts_->folder.derived()});
    }
    const auto log_offset = parts_->log.offset_above(final->height());
    parts_->log.sync();
    saved->save(*final, log_offset);
    parts_->log.forget_up_to(final->height());
    saved->blocks().publish_segments();
    parts_->status.update(*saved);
    return saved->newest();
}

std::optional<std::int64_t> ChainStore::due_base_bytes() const {
    return parts_->saved ? parts_->saved->due_base_bytes() : std::nullopt;
}

std::optional<chain::SavedBlock> ChainStore::write_base_step() {
    if (!due_base_bytes() || !parts_->saved->generations().write_base_step()) return std::nullopt;
    parts_->status.update(*parts_->saved);
    return parts_->saved->newest();
}

void ChainStore::cancel_base() {
    if (parts_->saved) parts_->saved->generations().cancel_switch();
}

bool ChainStore::delete_previous_base() {
    if (!parts_->saved || !parts_->saved->generations().delete_previous_base()) return false;
    parts_->status.update(*parts_->saved);
    return true;
}

/// The log keeps the segment of the saved block, even if it is complete.  A start must read this
/// block, and can then rebuild without peers if the segment is damaged.
void ChainStore::drop_old_blocks() {
    const auto& saved = parts_->saved;
    if (saved == nullptr) return;
    const auto position = saved->blocks().summary(saved->point().last).segments;
    if (!position.is_known || !damage().empty()) return;
    saved->blocks().publish_segments();
    parts_->log.drop_below(position.first, saved->point().log_offset);
}

bool ChainStore::check_next_part() {
    const auto& saved = parts_->saved;
    if (saved == nullptr) return parts_->log.check_next_part(nullptr);
    saved->generations().close_unused_files();
    try {
        const bool is_last = parts_->check.check_next_part(*saved, parts_->log);
        parts_->status.update(*saved);  // The check deletes a damaged previous base.
        return is_last;
    } catch (const ledger::DamagedFile&) {
        return false;
    }
}

bool ChainStore::replace_segment(const chain::Segment& segment,
                                 const std::string& downloaded_path) {
    return parts_->saved && parts_->saved->blocks().replace_segment(segment, downloaded_path);
}

std::optional<base::Height> ChainStore::saved_height() const { return parts_->status.height(); }

std::vector<Damage> ChainStore::damage() const { return parts_->folder.findings->damage(); }

std::vector<Repair> ChainStore::take_repairs() { return parts_->folder.findings->take_repairs(); }

std::vector<OfferedBase> ChainStore::bases() const { return parts_->status.bases(); }

}  // namespace chain_store
