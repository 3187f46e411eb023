// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/private_lines.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <string_view>
#include <utility>

#include "private_data/store.hpp"

namespace backup {

using private_data::kDeletionPrefix;
using private_data::kNameDigits;

namespace {

constexpr std::size_t kLogPartBytes = 256 * 1024;

void seek_log(const os::File& log, std::int64_t offset) {
    if (::lseek(log.descriptor(), offset, SEEK_SET) < 0) os::throw_errno(private_data::kLogFile);
}

/// Visits the complete lines with their newlines, until the visitor returns false.
void visit_log_lines(const os::File& log, std::int64_t offset,
                     const std::function<bool(std::string_view)>& visit) {
    seek_log(log, offset);
    for (std::string text; os::read_some(log, kLogPartBytes, text);) {
        std::size_t at = 0;
        for (std::size_t end = 0; (end = text.find('\n', at)) != text.npos; at = end + 1)
            if (!visit(std::string_view{text}.substr(at, end + 1 - at))) return;
        text.erase(0, at);
    }
}

bool is_value_line(std::string_view line) { return std::ranges::count(line, ' ') == 1; }

void add_to_part(std::string& part, std::string_view line, const Sink& to) {
    if (part.append(line).size() >= kLogPartBytes) to(std::exchange(part, {}));
}

}  // namespace

bool LogPosition::fits(const os::File& log) const {
    if (end == 0) return true;
    if (seal.empty() || !log.is_open() || ::lseek(log.descriptor(), 0, SEEK_END) < end)
        return false;
    seek_log(log, seal_offset);
    std::string found;
    os::read_some(log, seal.size(), found);
    return found == seal;
}

bool copy_private_lines(const os::File& log, LogPosition& from, Deletions deletions,
                        const Sink& to) {
    std::string part;
    bool is_whole = true;
    visit_log_lines(log, from.end, [&](std::string_view line) {
        const bool is_deletion = line.starts_with(kDeletionPrefix);
        if (line.starts_with(private_data::kSealPrefix) && base::is_utf8(line))
            from = {from.end, from.end, std::string{line}};
        else if (is_value_line(line) || (is_deletion && deletions == Deletions::copy))
            add_to_part(part, line, to);
        else if (!is_deletion)
            is_whole = false;
        from.end += std::ssize(line);
        return true;
    });
    to(part);
    return is_whole;
}

bool is_replaced(const os::File& log, const std::string& home) {
    const auto path = home + '/' + private_data::kLogFile;
    struct stat opened{};
    struct stat named{};
    return ::fstat(log.descriptor(), &opened) != 0 || ::stat(path.c_str(), &named) != 0 ||
           opened.st_ino != named.st_ino;
}

bool has_private_changes(const os::File& log, const LogPosition& from) {
    bool is_found = false;
    visit_log_lines(log, from.end, [&is_found](std::string_view line) {
        is_found = is_value_line(line) || line.starts_with(kDeletionPrefix);
        return !is_found;
    });
    return is_found;
}

void join_private_lines(const std::vector<std::string>& paths, const Sink& to) {
    const auto visit_all = [&paths](const auto& visit) {
        for (std::int64_t number = 0; const auto& path : paths)
            if (std::filesystem::exists(path))
                visit_log_lines({path, O_RDONLY}, 0, [&](std::string_view line) {
                    visit(line, ++number);
                    return true;
                });
    };
    std::map<std::string, std::int64_t, std::less<>> deleted;  // by the line with this number
    visit_all([&](std::string_view line, std::int64_t number) {
        if (line.starts_with(kDeletionPrefix))
            deleted[std::string{line.substr(kDeletionPrefix.size(), kNameDigits)}] = number;
    });
    std::string part;
    visit_all([&](std::string_view line, std::int64_t number) {
        const auto deletion = deleted.find(line.substr(0, kNameDigits));
        if (is_value_line(line) && (deletion == deleted.end() || deletion->second < number))
            add_to_part(part, line, to);
    });
    to(part);
}

}  // namespace backup
