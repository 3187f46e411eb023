// SPDX-License-Identifier: Apache-2.0
#include "backup/increment_writer.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <span>
#include <utility>

#include "backup/stream.hpp"
#include "base/no_space.hpp"
#include "chain_store/block_records.hpp"
#include "client/clock.hpp"
#include "private_data/store.hpp"

namespace backup {

using private_data::kLogFile;

namespace {

constexpr std::size_t kRepeatedIncrements = 7;
constexpr std::int64_t kRepeatedBytesMax = 32 << 20;
/// People read all day, so reads alone cause an increment only after this time.
constexpr std::int64_t kReadsWaitSeconds = 600;

/// Goes back to what the node still has, after a reorganisation or a compaction of the log.
Position fit_position(Position position, const chain::ValidBlock& tip, const os::File& log) {
    if (position.height > tip.height() || position.height < tip.first_height() ||
        tip.id_at(position.height) != position.block)
        position.height = std::clamp(position.final, tip.first_height(), tip.height());
    if (!log.is_open() || !position.values.fits(log)) position.values = {};
    return position;
}

bool has_new_transactions(const chain::ValidBlock& tip, base::Height sent) {
    if (sent == tip.height()) return false;
    return tip.last_transaction > sent ||
           tip.summary_at(std::max(tip.finality.final, tip.first_height())).last_transaction >
               tip.summary_at(sent).finality.final;
}

/// Returns the files that are new, changed or deleted.
FileNames compare_stamps(const FileStamps& before, const FileStamps& after) {
    FileStamps different;
    std::ranges::set_symmetric_difference(before, after, std::inserter(different, different.end()));
    const auto names = std::views::keys(different);
    return {names.begin(), names.end()};
}

bool causes_increment(const std::string& name) {
    const auto* row = store::find_node_file(name);
    return row != nullptr && row->copying == store::Copying::on_change;
}

}  // namespace

IncrementWriter::IncrementWriter(std::string home, Base base, GetTip get_tip)
    : home_{std::move(home)},
      base_{std::move(base)},
      get_tip_{std::move(get_tip)},
      path_{read_sent_path(home_, base_)} {
    auto files = read_base_files(home_, base_);
    for (const auto& one : path_) files.insert(one.files.begin(), one.files.end());
    files_ = std::make_shared<const FileNames>(std::move(files));
}

const Position& IncrementWriter::position_after(std::size_t count) const {
    return count == 0 ? base_.position : path_.at(count - 1).position;
}

Position IncrementWriter::find_confirmed() const {
    return fit_position(position_after(path_.size()), *get_tip_(), open_home_file(home_, kLogFile));
}

bool IncrementWriter::has_changes() {
    const auto tip = get_tip_();
    const auto log = open_home_file(home_, kLogFile);
    const auto sent = fit_position(position_after(path_.size()), *tip, log);
    return has_new_transactions(*tip, sent.height) ||
           (log.is_open() && has_private_changes(log, sent.values)) || !find_new_files().empty() ||
           std::ranges::any_of(compare_stamps(sent.stamps, find_whole_files().stamp()),
                               causes_increment) ||
           (client::now().seconds - sent.time.seconds >= kReadsWaitSeconds &&
            find_reads_end(home_) != sent.reads);
}

FileNames IncrementWriter::find_new_files() {
    auto names = attachments_.find(*files_);
    for (const auto& [name, row] : store::list_home(home_))
        if (row->copying == store::Copying::once && !files_->contains(name)) names.insert(name);
    return names;
}

/// Reduces `kept` by the number of increments that the next one repeats.
SentIncrement IncrementWriter::plan_next(std::size_t& kept) const {
    SentIncrement next;
    const auto log = open_home_file(home_, kLogFile);
    for (std::int64_t bytes = 0; kept >= kRepeatedIncrements; ++next.level) {
        const auto first = kept - kRepeatedIncrements;
        const auto repeated = std::span{path_}.subspan(first, kRepeatedIncrements);
        for (const auto& one : repeated) bytes += one.bytes;
        // The node can repeat only what it still has.
        const auto can_repeat = [&](const SentIncrement& one) {
            return one.level == next.level && one.position.final <= get_tip_()->height() &&
                   one.position.values.fits(log) &&
                   std::ranges::all_of(one.files, [this](const std::string& name) {
                       return std::filesystem::exists(home_ + '/' + name);
                   });
        };
        if (bytes > kRepeatedBytesMax || !position_after(first).values.fits(log) ||
            !std::ranges::all_of(repeated, can_repeat))
            break;
        for (const auto& one : repeated) next.files.insert(one.files.begin(), one.files.end());
        kept = first;
    }
    return next;
}

WholeFiles IncrementWriter::find_whole_files() const {
    return {home_, find_contents(home_).has_machine_config};
}

FileStamps IncrementWriter::write_small_files(std::size_t kept, Output& output,
                                              BackupManifest& manifest) const {
    const auto whole = find_whole_files();
    auto stamps = whole.stamp();
    const auto changed = compare_stamps(position_after(kept).stamps, stamps);
    // The daily backup reports a file that the node cannot read.  It must not hold up the blocks.
    whole.copy(
        [&](const auto& entry) {
            return changed.contains(entry.name) && whole.is_readable(entry.name);
        },
        output, manifest);
    const auto names = std::views::keys(stamps);
    manifest.present.emplace(names.begin(), names.end());
    return stamps;
}

void IncrementWriter::write_changes(std::size_t kept, SentIncrement& next, Output& output) {
    const auto& from = position_after(kept);
    BackupManifest manifest{client::now(), {}, true, {}};
    const auto copy_file = [&](const std::string& name, const os::File& file) {
        next.files.insert(name);
        manifest.files.push_back(output.copy(name, file));
    };
    const auto find_files = [&] {
        auto names = find_new_files();
        std::erase_if(names,
                      [&next](const std::string& name) { return next.files.contains(name); });
        return names;
    };
    for (const auto& name : std::exchange(next.files, {}))  // those of the repeated increments
        if (const auto file = open_home_file(home_, name); file.is_open()) copy_file(name, file);
    // These come before the blocks, or an accepted entry of the inbox could be in neither.
    auto stamps = write_small_files(kept, output, manifest);
    chain::ValidBlockPtr tip;
    const auto values = copy_erasable_data(
        {home_, from.values, Deletions::copy, [&] { tip = get_tip_(); }, find_files, copy_file},
        output, manifest);
    const auto sent = fit_position(from, *tip, {});
    manifest.height = tip->height();
    next.position = {manifest.created, tip->height(), tip->id(), tip->finality.final, values};
    next.position.attempts = copy_attempt_lines(home_, from.attempts, output, manifest);
    manifest.files.push_back(output.write("blocks.log", [&](const Sink& to) {
        for (auto height = sent.height.next(); height <= tip->height(); height = height.next()) {
            const auto lines = tip->text_at(height);
            to(chain_store::make_record_frame(lines) + lines);
        }
    }));
    next.position.reads = copy_read_lines(home_, from.reads, output, manifest);
    next.position.stamps = std::move(stamps);
    output.write_lists(manifest);
    next.bytes = manifest.total_bytes();
}

void IncrementWriter::write(const Store& store) {
    auto kept = path_.size();
    auto next = plan_next(kept);
    const auto now = client::now();
    next.name = make_writer_name();
    next.order = std::max(now.seconds, path_.empty() ? 0 : path_.back().order + 1);
    store({{},
           base_.name,
           next.name,
           kept == 0 ? "" : path_[kept - 1].name,
           next.order,
           now,
           steps_.begin()},
          [&](const Sink& to) {
              StreamOutput output{to};
              write_changes(kept, next, output);
          });
    steps_.finish();
    if (!next.files.empty()) {
        auto files = *files_;
        files.insert(next.files.begin(), next.files.end());
        files_ = std::make_shared<const FileNames>(std::move(files));
    }
    path_.resize(kept);
    path_.push_back(std::move(next));
    base::write_if_space([this] { write_sent_path(home_, base_, path_); });
}

}  // namespace backup
