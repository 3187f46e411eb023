// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/erasable_data.hpp"

#include <map>
#include <vector>

#include "backup/parts/whole_files.hpp"
#include "client/errors.hpp"
#include "private_data/store.hpp"

namespace backup {

namespace {

constexpr int kCopyRoundsMax = 1'000;
constexpr std::size_t kHeldFilesMax = 128;  // each needs a descriptor

[[noreturn]] void refuse_overtaken_backup() {
    throw client::RefusedError{
        "The node has erased values or files faster than the backup could follow. Try again."};
}

class ErasableCopy {
  public:
    explicit ErasableCopy(const ErasableData& data) : data_{data} {}

    LogPosition write(Output& output, BackupManifest& manifest) {
        for (const auto& name : data_.find_files())
            if (const auto file = open(name); file.is_open()) data_.copy_file(name, file);
        log_ = open(private_data::kLogFile);
        if (data_.from.fits(log_)) position_ = data_.from;
        if (log_.is_open())
            manifest.files.push_back(output.write(private_data::kLogFile, [this](const Sink& to) {
                copy_new_lines(to);
                run_rounds(to);
            }));
        else
            run_rounds({});
        for (auto& [name, held] : late_files_) {
            const auto file = held.is_open() ? std::move(held) : open(name);
            if (!file.is_open()) refuse_overtaken_backup();
            data_.copy_file(name, file);
        }
        // Otherwise a power failure could put other lines in front of this position.
        return log_.is_open() && log_.sync_data() ? position_ : LogPosition{};
    }

  private:
    [[nodiscard]] os::File open(const std::string& name) const {
        return open_home_file(data_.home, name);
    }

    void run_rounds(const Sink& to) {
        for (int round = 0; round < kCopyRoundsMax; ++round) {
            const auto before = list_change_times();
            data_.choose_blocks();
            hold_late_files();
            if (before == list_change_times() && (!log_.is_open() || copy_new_lines(to))) return;
        }
        refuse_overtaken_backup();
    }

    [[nodiscard]] std::vector<std::filesystem::file_time_type> list_change_times() const {
        const attachments::FileFolder folder{data_.home};
        std::vector<std::filesystem::file_time_type> times(attachments::kSubfolders);
        for (int number = 0; auto& time : times) time = folder.find_change_time(number++);
        return times;
    }

    /// They must wait for the end of the log.  An open file stays readable if the node deletes it.
    void hold_late_files() {
        late_files_.clear();
        for (const auto& name : data_.find_files())
            late_files_.emplace(name, late_files_.size() < kHeldFilesMax ? open(name) : os::File{});
    }

    /// Returns false if a value may have vanished.
    bool copy_new_lines(const Sink& to) {
        const bool is_whole = copy_private_lines(log_, position_, data_.deletions, to);
        if (!is_replaced(log_, data_.home)) return is_whole;
        log_ = open(private_data::kLogFile);
        position_ = {};
        return false;
    }

    const ErasableData& data_;
    os::File log_;
    LogPosition position_;
    std::map<std::string, os::File> late_files_;
};

}  // namespace

FileNames NewAttachments::find(const FileNames& known) {
    FileNames names;
    for (int number = 0; number < attachments::kSubfolders; ++number) {
        auto& subfolder = subfolders_.at(static_cast<std::size_t>(number));
        const auto changed = folder_.find_change_time(number);
        const bool is_same = std::exchange(subfolder.changed, changed) == changed;
        if (is_same && subfolder.is_known) continue;
        subfolder.is_known = false;
        const auto count = names.size();
        for (const auto& file : folder_.list(number))
            if (auto name = attachments::relative_path(file); !known.contains(name))
                names.insert(std::move(name));
        // Two changes can have the same time, so only a second look settles it.
        subfolder.is_known = is_same && names.size() == count;
    }
    return names;
}

LogPosition copy_erasable_data(const ErasableData& data, Output& output, BackupManifest& manifest) {
    return ErasableCopy{data}.write(output, manifest);
}

}  // namespace backup
