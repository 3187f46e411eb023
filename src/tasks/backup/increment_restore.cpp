// SPDX-License-Identifier: Apache-2.0
#include "backup/increment_restore.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backup/parts/private_lines.hpp"
#include "backup/parts/read_lines.hpp"
#include "backup/stream.hpp"
#include "base/time_text.hpp"
#include "client/errors.hpp"
#include "private_data/store.hpp"
#include "read_log/day_files.hpp"
#include "store/data_format.hpp"
#include "store/node_files.hpp"

namespace backup {

namespace {

constexpr int kReadAttempts = 2;

/// An increment waits in a folder of its own until its whole path is checked.
struct UnpackedIncrement {
    UnpackedIncrement(const std::string& path, const Source& source)
        : folder{path}, manifest{unpack_stream(source, "An increment", folder)} {}

    OutputFolder folder;
    BackupManifest manifest;
};
using UnpackedIncrements = std::map<std::string, UnpackedIncrement>;  // by id

/// Returns the error if `read` fails repeatedly, although the place answers.
std::optional<std::string> try_reading(const IncrementSource& source,
                                       const std::function<void()>& read) {
    for (int attempt = 1;; ++attempt) try {
            read();
            return std::nullopt;
        } catch (const client::RefusedError& error) {
            source.require_place();
            if (attempt == kReadAttempts) return error.what();
        }
}

Increments unpack_path(const IncrementSource& source, const std::string& folder,
                       UnpackedIncrements& unpacked) {
    const auto unpack = [&](const Increment& one) {
        const auto read = [&] {
            unpacked.try_emplace(one.id, folder + '/' + one.id, source.open(one));
        };
        return unpacked.contains(one.id) || !try_reading(source, read);
    };
    for (std::set<std::string> damaged;;) {
        auto path = find_path(source.series, damaged);
        const auto bad = std::ranges::find_if_not(path, unpack);
        if (bad == path.end()) return path;
        damaged.insert(bad->id);
    }
}

/// A node skips the blocks that its log has twice, and a later attempt replaces an earlier one.
void join_unchanged(const std::vector<std::string>& paths, const Sink& to) {
    for (const auto& text : paths)
        if (const std::filesystem::path path{text}; std::filesystem::exists(path))
            read_mapped(path.parent_path(), path.filename(), to);
}

bool is_small_file(const std::string& name) {
    return store::find_node_file(name)->is_replaced_by_increments();
}

/// Deletes the files that this increment replaces, and those that the node no longer had.
void remove_outdated_files(const BackupManifest& increment, const OutputFolder& output,
                           BackupManifest& manifest) {
    if (!increment.present) return;  // it is from release 0.5.0
    std::erase_if(manifest.files, [&](const BackupFile& file) {
        const auto& name = file.name;
        return is_small_file(name) &&
               (increment.contains(name) || !std::ranges::contains(*increment.present, name)) &&
               std::filesystem::remove(output.folder() + '/' + name);
    });
}

std::string describe_lost_increments(base::Time lost_until) {
    return "The node has sent changes until " + base::readable_minute(lost_until) +
           ", but some of them are missing or damaged. The restore ends before the first of these.";
}

Source open_snapshot(const Repository& repository, const std::string& id) {
    const std::shared_ptr<ChildProcess> restic = repository.begin_restore({id});
    return [restic](std::size_t count) { return restic->read(count); };
}

IncrementSource open_increments(const Repository& repository) {
    return {
        .open = [&repository](const Increment& one) { return open_snapshot(repository, one.id); },
        .require_place = [&repository] { repository.require_answer(); }};
}

std::string describe_line(const Repository& repository, const LineEnd& line) try {
    StreamOutput nowhere{[](std::string_view) {}};
    const auto& id = line.path.empty() ? line.backup.id : line.path.back().id;
    const auto manifest = unpack_stream(open_snapshot(repository, id), "It", nowhere);
    return "up to block " + std::to_string(manifest.height.value) + ", sent on " +
           base::readable_minute(line.time());
} catch (const client::RefusedError&) {
    return "damaged, sent on " + base::readable_minute(line.time());
}

/// Applies the increments of the chosen backup.  Returns a warning, or an empty text.
std::string continue_backup(const Repository& repository, const Snapshots& backups,
                            const Snapshot& chosen, const std::string& day, OutputFolder& output,
                            BackupManifest& manifest) {
    auto source = open_increments(repository);
    Increment latest;
    const auto search_failure =
        try_reading(source, [&] { latest = repository.find_latest_increment(); });
    const auto list_failure = try_reading(source, [&] {
        source.series = find_continuation(std::bind_front(&Repository::list_series, &repository),
                                          latest.base, backups, chosen, day);
    });
    if (list_failure)
        return "The restore has only the daily backup, because the later changes cannot be "
               "listed. " +
               *list_failure;
    source.has_earlier_base =
        !source.series.empty() && source.series[0].base != name_backup(chosen);
    const auto lost_until = apply_increments(source, output, manifest);
    // A later daily backup is missing if its increments are there.
    if (day.empty() && latest.time > manifest.created &&
        !std::ranges::contains(backups, latest.base, name_backup))
        return describe_lost_increments(latest.time);
    if (lost_until) return describe_lost_increments(*lost_until);
    return search_failure
               ? "The restore cannot tell whether there are later changes. " + *search_failure
               : "";
}

}  // namespace

std::optional<base::Time> apply_increments(const IncrementSource& source, OutputFolder& output,
                                           BackupManifest& manifest) {
    if (source.series.empty()) return std::nullopt;
    OutputFolder work{output.folder() + "/increments"};
    UnpackedIncrements unpacked;
    const auto path = unpack_path(source, work.folder(), unpacked);
    const bool has_newer_small_files =
        !source.has_earlier_base ||
        (!path.empty() && unpacked.at(path.back().id).manifest.created > manifest.created);
    for (const auto& one : path) {
        const auto& part = unpacked.at(one.id);
        if (has_newer_small_files) remove_outdated_files(part.manifest, output, manifest);
        for (const auto& file : part.manifest.files)
            if ((has_newer_small_files || !is_small_file(file.name)) &&
                !std::filesystem::exists(output.folder() + '/' + file.name))
                manifest.files.push_back(output.write(file.name, [&](const Sink& to) {
                    if (!file.name.ends_with(".log"))
                        read_mapped(part.folder.folder(), file.name, to);
                }));
        manifest.created = std::max(manifest.created, part.manifest.created);
        manifest.height = std::max(manifest.height, part.manifest.height);
    }
    const auto extend = [&](const std::string& name, const auto& join) {
        if (!manifest.contains(name)) return;
        std::vector<std::string> parts{output.folder() + '/' + name};
        for (const auto& one : path) parts.push_back(work.folder() + '/' + one.id + '/' + name);
        work.write(name, [&](const Sink& to) { join(parts, to); });
        std::filesystem::rename(work.folder() + '/' + name, parts.front());
    };
    extend("blocks.log", join_unchanged);
    extend(kAttemptsCopy, join_unchanged);
    extend(private_data::kLogFile, join_private_lines);
    for (const auto& file : manifest.files) {
        const auto continues = [&](const Increment& one) {
            return unpacked.at(one.id).manifest.contains(file.name);
        };
        if (read_log::parse_day_file(file.name) && std::ranges::any_of(path, continues))
            extend(file.name, join_read_lines);
    }
    // The daily backup can be older than the upgrade of the node.
    if (!path.empty() && manifest.contains(store::kDataFormatFile))
        store::write_data_format(output.folder());
    const auto& newest = source.series.back();
    return !path.empty() && path.back().id == newest.id ? std::nullopt : std::optional{newest.time};
}

UnpackedBackup unpack_backup(const Repository& repository, const Snapshots& backups,
                             const Snapshot& chosen, const std::string& day, OutputFolder& output) {
    UnpackedBackup result{{}, chosen.is_damaged};
    try {
        result.manifest = unpack_stream(open_snapshot(repository, chosen.id),
                                        "the backup at " + repository.place().location, output);
    } catch (const CutOffError&) {
        if (chosen.id == backups.front().id) throw;
        auto others = backups;
        std::erase_if(others, [&chosen](const Snapshot& one) { return one.id == chosen.id; });
        output.clear();
        return unpack_backup(repository, others, choose_snapshot(others, chosen.sheet, day), day,
                             output);
    }
    result.warning = continue_backup(repository, backups, chosen, day, output, result.manifest);
    return result;
}

std::optional<LineEnd> choose_line(const Repository& repository, const Snapshots& backups,
                                   const std::string& day, std::int64_t number) {
    std::vector<LineEnd> lines;
    // If that fails, so does the search for increments, and the restore warns of it.
    try_reading(open_increments(repository), [&] {
        lines = find_rival_lines(backups, std::bind_front(&Repository::list_series, &repository),
                                 repository.find_latest_increment(), day);
    });
    if (number >= 1 && number <= std::ssize(lines))
        return lines[static_cast<std::size_t>(number - 1)];
    if (lines.empty() && number == 0) return std::nullopt;
    if (lines.empty())
        throw client::UsageError{"This place has only one line of backups. Leave out --line."};
    std::string text =
        "Several copies of the node have sent backups to this place, so nothing was "
        "restored. If you cannot tell which is the real one, restore each into a directory of its "
        "own, and compare their last changes. Choose with `jotchain restore`:";
    if (number != 0) text = "There is no line " + std::to_string(number) + ". " + text;
    for (int at = 0; const auto& line : lines)
        text += "\n  --line " + std::to_string(++at) + ": " + describe_line(repository, line);
    throw client::UsageError{text};
}

UnpackedBackup unpack_line(const Repository& repository, const LineEnd& line,
                           OutputFolder& output) {
    UnpackedBackup result{unpack_stream(open_snapshot(repository, line.backup.id),
                                        "the backup at " + repository.place().location, output),
                          line.backup.is_damaged};
    auto source = open_increments(repository);
    source.series = line.path;
    if (const auto lost_until = apply_increments(source, output, result.manifest))
        result.warning = describe_lost_increments(*lost_until);
    return result;
}

}  // namespace backup
