// SPDX-License-Identifier: Apache-2.0
#include "chain_store/generations.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "chain_store/next_base.hpp"

namespace chain_store {

namespace {

std::string read_current_file(const GenerationFolder& folder) {
    const auto path = folder.path_of(CurrentGeneration::kName);
    return disk::read_file(folder.disk(), path, kSummedBytes<CurrentGeneration> + 1).value_or("");
}

/// Requires: the files of the generation are synced.
void write_current_file(const GenerationFolder& folder, const CurrentGeneration& current) {
    folder.disk().sync_folder(folder.path());
    disk::replace_file(folder.disk(), folder.path_of(CurrentGeneration::kName),
                       write_summed(current));
}

void remove_current_file(const GenerationFolder& folder) {
    folder.disk().remove(folder.path_of(CurrentGeneration::kName));
    folder.disk().sync_folder(folder.path());
}

void remove_other_generations(const GenerationFolder& folder, const CurrentGeneration& current) {
    const auto height = current.present.height;
    std::set<std::string> needed{CurrentGeneration::kName, step_index_name(height)};
    const auto keep = [&](const std::string& name) {
        needed.insert({name, name + SummedFile::kSuffix});
    };
    keep(base_file_name(height));
    keep(state_log_name(height));
    if (current.previous.height.value > 0) keep(base_file_name(current.previous.height));
    for (const auto& name : folder.disk().list(folder.path())) {
        const bool is_ours = name.starts_with("base-") || name.starts_with("log-") ||
                             name.starts_with(CurrentGeneration::kName);
        if (is_ours && !needed.contains(name)) folder.disk().remove(folder.path_of(name));
    }
}

/// The base before the current one, which is kept only for peers that still download it.  Nothing
/// depends on it, so it is deleted if it is damaged.
class PreviousBase {
  public:
    PreviousBase(disk::Disk& disk, const std::string& folder) : folder_{disk, {folder}} {}

    void open(const BaseDescription& base) {
        file_.reset();
        checked_bytes_ = 0;
        if (base.height.value == 0) return;
        name_ = base_file_name(base.height);
        try {
            file_.emplace(folder_, name_, base.end);
        } catch (const ledger::DamagedFile&) {
            remove();
        }
    }
    [[nodiscard]] bool exists() const { return file_.has_value(); }
    void remove() {
        file_.reset();
        for (const auto& name : {name_, name_ + SummedFile::kSuffix})
            folder_.disk().remove(folder_.path_of(name));
    }
    /// Returns false if no part was left in this round.
    bool check_next_part(std::uint64_t bytes) {
        if (!file_ || checked_bytes_ == file_->size()) return false;
        try {
            checked_bytes_ += file_->read_pages(checked_bytes_, bytes).size();
        } catch (const ledger::DamagedFile&) {
            remove();
        }
        return true;
    }
    void begin_next_round() { checked_bytes_ = 0; }

  private:
    GenerationFolder folder_;  // reports no damage
    std::string name_;
    std::optional<SummedFile> file_;
    std::uint64_t checked_bytes_ = 0;
};

}  // namespace

struct Generations::Parts {
    Parts(disk::Disk& disk, const std::string& path, GenerationOptions chosen)
        : options{std::move(chosen)},
          folder{disk, {path, options.on_damage}},
          previous{disk, path} {}

    GenerationOptions options;
    GenerationFolder folder;
    PreviousBase previous;
    CurrentGeneration current;
    std::unique_ptr<Generation> present;
    std::optional<NextGeneration> next;
};

void Generations::create(disk::Disk& disk, const std::string& folder, const base::BlockId& genesis,
                         const ledger::State& state) {
    GenerationFolder files{disk, {folder}};
    remove_current_file(files);
    NextBase first{files, state, {0}, genesis};
    while (!first.write_step(GenerationOptions{}.step_bytes)) {
    }
    write_current_file(files, {first.description()});
}

void Generations::install(disk::Disk& disk, const std::string& folder,
                          const std::string& base_path) {
    GenerationFolder files{disk, {folder}};
    const auto file = disk.open(base_path);
    constexpr auto kFooterBytes = sizeof(ledger::BaseFooter);
    if (file == nullptr || file->size() < kFooterBytes) ledger::DamageReporter{base_path}.report();
    const auto footer = ledger::stored_value<ledger::BaseFooter>(
        file->read_at(file->size() - kFooterBytes, kFooterBytes));
    remove_current_file(files);
    const auto name = base_file_name(footer.height);
    const BaseDescription installed{footer.height, footer.block,
                                    SummedFile::write_sums(files, name, *file)};
    Generation::create_log(files, installed, footer.records);
    file->sync();
    // The file is moved last, so that the call can be repeated after a full disk.
    write_current_file(files, {installed});
    disk.rename(base_path, files.path_of(name));
    disk.sync_folder(folder);
    disk.sync_folder(disk::folder_of(base_path));
}

Generations::Generations(disk::Disk& disk, const std::string& folder, base::Height committed,
                         GenerationOptions options)
    : parts_{std::make_unique<Parts>(disk, folder, std::move(options))} {
    const auto current = read_summed<CurrentGeneration>(read_current_file(parts_->folder));
    if (!current || current->magic != CurrentGeneration::kMagic ||
        committed < current->present.height)
        parts_->folder.reporter_for(CurrentGeneration::kName).report();
    // The previous process may have been killed between renaming `current` and syncing that.
    disk.sync_folder(folder);
    parts_->current = *current;
    parts_->present = std::make_unique<Generation>(parts_->folder, current->present, committed);
    parts_->previous.open(current->previous);
    remove_other_generations(parts_->folder, *current);
}

Generations::~Generations() = default;

void Generations::append(base::Height height, const base::BlockId& block, bool is_checkpoint,
                         const ledger::State& state) {
    const auto& last = parts_->present->last_appended();
    if (height <= last.height) return;
    const auto& step = state.version().footer();
    auto schedule = last.schedule;
    schedule.changes += step.changes;
    if (is_checkpoint) schedule.pass_checkpoint(height, step.records, parts_->options.base_changes);
    parts_->present->append({height, block, schedule}, state);
}

void Generations::sync() {
    close_unused_files();
    parts_->present->sync();
}

std::shared_ptr<const SavedStates> Generations::saved() const { return parts_->present->saved(); }

bool Generations::is_base_due() const {
    return parts_->present->last_synced().schedule.due > parts_->current.present.height;
}

std::optional<std::int64_t> Generations::due_base_bytes() const {
    if (!is_base_due()) return std::nullopt;
    const auto& next = parts_->next;
    const auto& last = parts_->present->last_synced();
    const auto state = *saved()->state(next ? next->height() : last.schedule.due);
    const auto later_steps = last.log_end.size - state.version().log().size();
    const auto estimate = ledger::estimate_base_bytes(state) + later_steps;
    // A fifth more leaves room for checksums, temporary files and new blocks.
    const auto written = std::min(estimate, next ? next->written_bytes() : 0);
    return static_cast<std::int64_t>((estimate - written) * 6 / 5);
}

bool Generations::write_base_step() {
    if (!is_base_due()) return false;
    try {
        if (!parts_->next) parts_->next.emplace(parts_->folder, *parts_->present);
        auto complete = parts_->next->write_step(parts_->options.step_bytes);
        if (complete == nullptr) return false;
        const CurrentGeneration current{complete->description(), parts_->current.present};
        write_current_file(parts_->folder, current);
        parts_->next.reset();
        parts_->current = current;
        parts_->present = std::move(complete);
    } catch (const std::exception&) {
        cancel_switch();
        throw;
    }
    parts_->previous.open(parts_->current.previous);
    remove_other_generations(parts_->folder, parts_->current);
    return true;
}

void Generations::cancel_switch() {
    parts_->next.reset();
    remove_other_generations(parts_->folder, parts_->current);
    close_unused_files();
}

std::vector<StoredBase> Generations::bases() const {
    const auto describe = [&](const BaseDescription& base) {
        const auto path = parts_->folder.path_of(base_file_name(base.height));
        return StoredBase{path, base.height, base.block};
    };
    std::vector<StoredBase> stored{describe(parts_->current.present)};
    if (parts_->previous.exists()) stored.push_back(describe(parts_->current.previous));
    return stored;
}

bool Generations::delete_previous_base() {
    if (!parts_->previous.exists()) return false;
    parts_->previous.remove();
    close_unused_files();
    return true;
}

bool Generations::check_next_part() {
    close_unused_files();
    if (parts_->previous.check_next_part(parts_->options.step_bytes)) return false;
    if (!parts_->present->check_next_part(parts_->options.step_bytes)) return false;
    parts_->previous.begin_next_round();
    if (read_current_file(parts_->folder) != write_summed(parts_->current))
        parts_->folder.reporter_for(CurrentGeneration::kName).report();
    return true;
}

void Generations::close_unused_files() { parts_->folder.close_unused_files(); }

}  // namespace chain_store
