// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/read_lines.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>
#include <system_error>

#include "backup/output_folder.hpp"
#include "base/hash.hpp"
#include "client/home_owner.hpp"
#include "read_log/day_files.hpp"

namespace backup {

// After a wrong clock, the file with the latest name is not the one that grows.
ReadsPosition find_reads_end(const std::string& home) {
    ReadsPosition end;
    auto newest = std::filesystem::file_time_type::min();
    for (const auto day : read_log::list_days(home)) {
        const auto path = home + '/' + read_log::name_day_file(day);
        std::error_code has_expired;
        const auto changed = std::filesystem::last_write_time(path, has_expired);
        const auto bytes = std::filesystem::file_size(path, has_expired);
        if (has_expired || changed < newest) continue;
        newest = changed;
        end = {day, static_cast<std::int64_t>(bytes)};
    }
    return end;
}

ReadsPosition copy_read_lines(const std::string& home, const ReadsPosition& from, Output& output,
                              BackupManifest& manifest) {
    const auto next = find_reads_end(home);
    for (const auto day : read_log::list_days(home)) {
        if (day < std::min(from.day, next.day)) continue;
        const auto file = read_log::open_day_file(home, day);
        if (!file.is_open()) continue;
        const auto name = read_log::name_day_file(day);
        client::refuse_foreign_file(home, file.descriptor(), home + '/' + name);
        const auto size = read_log::measure_file(file);
        const auto begin =
            read_log::find_line_start(file, day == from.day && from.bytes <= size ? from.bytes : 0);
        const auto end = read_log::find_line_start(file, size);
        if (begin == end) continue;
        manifest.files.push_back(output.write(name, [&](const Sink& to) {
            for (auto at = begin; at < end; at += read_log::kPartBytes)
                to(read_log::read_range(file, at, std::min(end, at + read_log::kPartBytes)));
        }));
    }
    return next;
}

void join_read_lines(const std::vector<std::string>& paths, const Sink& to) {
    std::set<base::Hash> known;
    const auto add_lines = [&](std::string_view rest) {
        std::string fresh;
        while (!rest.empty()) {
            const auto line = rest.substr(0, std::min(rest.find('\n'), rest.size()) + 1);
            if (known.insert(base::sha256(line)).second) fresh += line;
            rest.remove_prefix(line.size());
        }
        to(fresh);
    };
    for (const auto& text : paths)
        if (const std::filesystem::path path{text}; std::filesystem::exists(path))
            read_mapped(path.parent_path(), path.filename(), add_lines);
}

}  // namespace backup
