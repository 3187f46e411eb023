// SPDX-License-Identifier: Apache-2.0
#include "read_log/log_writer.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <functional>
#include <system_error>

#include "os/whole_file.hpp"
#include "read_log/day_files.hpp"

namespace read_log {

using base::Json;

namespace {

// Beyond these limits, the writer forgets.  It then repeats a line, or leaves out a file's record.
constexpr std::size_t kRememberedKeysMax = 500'000;
constexpr std::size_t kRememberedFilesMax = 50'000;

}  // namespace

void LogWriter::resume(base::Time now, bool is_restored) {
    const std::scoped_lock lock{mutex_};
    Gap gap{.until = now, .is_restore = is_restored};
    try {
        if (!is_restored && !has_unfinished_write(home_, now)) return;
        gap.from = find_last_line_time(home_, now);
    } catch (const std::system_error&) {
        gap.from = {};
    }
    pending_ = gap;
}

std::optional<Gap> LogWriter::find_pending_gap() const {
    const std::scoped_lock lock{mutex_};
    return pending_;
}

void LogWriter::record(api::ReadNotes& notes, const std::string& wallet, std::string_view way,
                       base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto slot = now.seconds / kSlotSeconds;
    if (std::exchange(slot_, slot) != slot || recorded_.size() > kRememberedKeysMax)
        recorded_.clear();
    follow_files(notes);
    const auto input_way = way == "list" || way == "record" ? "derived" : way;
    std::string lines;
    for (const auto& [subject, keys] : notes.keys()) {
        auto line = Json::object({{"collection", subject.collection},
                                  {"wallet", wallet},
                                  {"way", subject.is_input ? input_way : way}});
        line.set("columns", Json::Array(subject.columns.begin(), subject.columns.end()));
        lines += write_new_lines(std::move(line), keys, now);
    }
    if (lines.empty()) return;
    try {
        append_pending_gap(now);
        append(lines, now);
    } catch (const std::system_error&) {  // `flush` meets the cause again, and reports it
        recorded_.clear();
        ++unrecorded_;
        is_failing_ = true;
        const auto gap = pending_.value_or(Gap{now, now});
        pending_ = {std::min(gap.from, now), std::max(gap.until, now), gap.unrecorded + 1,
                    gap.is_restore};
    }
}

void LogWriter::follow_files(api::ReadNotes& notes) {
    if (!notes.files().empty() && files_.size() > kRememberedFilesMax) files_.clear();
    for (const auto& [root, cell] : notes.files()) files_[root] = cell;
    if (notes.download().empty()) return;
    const auto known = files_.find(notes.download());
    if (known == files_.end()) return notes.add({});
    const auto& cell = known->second;
    notes.add({cell.record.collection, {cell.column}}, cell.record.key);
}

std::string LogWriter::write_new_lines(Json line, std::vector<std::string> keys, base::Time now) {
    std::ranges::sort(keys);  // the order of the answer can be that of a private column
    const std::hash<std::string> hash;
    const auto subject = hash(base::write_json(line));
    line.set("at", now.seconds);
    std::string lines;
    const auto add_line = [&](Json::Array part) {
        line.set("keys", std::move(part));
        lines += base::write_json(line) + '\n';
    };
    Json::Array fresh;
    for (const auto& key : keys) {
        if (!recorded_.insert(subject ^ hash(key)).second) continue;
        if (key.empty())
            add_line({});
        else
            fresh.emplace_back(key);
        if (std::ssize(fresh) == kLineKeysMax) add_line(std::exchange(fresh, {}));
    }
    if (!fresh.empty()) add_line(std::move(fresh));
    return lines;
}

void LogWriter::append_pending_gap(base::Time now) {
    if (!pending_) return;
    append(write_gap_line(*pending_, now), now);
    pending_.reset();
    is_failing_ = false;
}

void LogWriter::append(std::string_view lines, base::Time now) {
    const auto day = day_of(now);
    const auto path = home_ + '/' + name_day_file(day);
    if (!unsynced_.contains(day)) {
        const auto folder = home_ + '/' + kFolder;
        if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST) os::throw_errno(folder);
        unsynced_.emplace(day, os::File{path, O_RDWR | O_CREAT | O_APPEND, 0600});
    }
    const auto& file = unsynced_.at(day);
    // A full disk or a crash can have cut the last line, which must not spoil the next one.
    const bool is_cut = !ends_with_line(file) && measure_file(file) > 0;
    try {
        os::write_all(file, std::string{is_cut ? "\n" : ""}.append(lines), path);
    } catch (const std::system_error&) {
        // See gaps.hpp.  The new byte is a hole, which needs no block of the disk.
        if (std::error_code ignored; ends_with_line(file))
            std::filesystem::resize_file(path, static_cast<std::uintmax_t>(measure_file(file)) + 1,
                                         ignored);
        throw;
    }
}

void LogWriter::flush(base::Time now) {
    std::unique_lock lock{mutex_};
    append_pending_gap(now);
    std::map<std::int64_t, os::File> files;
    files.swap(unsynced_);
    lock.unlock();
    for (const auto& [day, file] : files)
        if (!file.sync_data()) os::throw_errno(home_ + '/' + name_day_file(day));
    if (!files.empty()) os::sync_directory(home_ + '/' + kFolder);
}

void record_restore(const std::string& home, base::Time now) {
    LogWriter writer{home};
    writer.resume(now, true);
    try {
        writer.flush(now);
    } catch (const std::system_error&) {
        return;  // the node's own writer meets the cause again, and reports it
    }
}

}  // namespace read_log
