// SPDX-License-Identifier: Apache-2.0
#include "store/block_log.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <filesystem>
#include <optional>
#include <system_error>
#include <vector>

#include "base/hash.hpp"
#include "store/data_dir.hpp"

namespace store {

namespace {

constexpr std::size_t kLogBytesMax = std::size_t{16} << 30U;

std::string make_record(std::string_view lines) {
    const auto count = std::ranges::count(lines, '\n');
    return "# " + std::to_string(count) + ' ' + std::to_string(lines.size()) + ' ' +
           base::hex(base::sha256(lines)) + '\n' + std::string{lines};
}

/// Reads the first line of the record at the start of `text` and returns the number of bytes that
/// it states.  Returns nullopt if the line is unfinished or is not the first line of a record.
std::optional<std::size_t> stated_size(std::string_view text) {
    const auto end = text.find('\n');
    if (end == std::string_view::npos || !text.starts_with("# ")) return std::nullopt;
    const auto frame = text.substr(2, end - 2);
    const auto first = frame.find(' ');
    const auto second = first == std::string_view::npos ? first : frame.find(' ', first + 1);
    if (second == std::string_view::npos) return std::nullopt;
    std::size_t bytes = 0;
    const auto* stop = frame.data() + second;
    const auto read = std::from_chars(frame.data() + first + 1, stop, bytes);
    if (read.ec != std::errc{} || read.ptr != stop) return std::nullopt;
    return bytes;
}

/// Returns the lines of the record at the start of `text`, or nullopt if the record is damaged or
/// unfinished.
std::optional<std::string_view> read_record(std::string_view text) {
    const auto bytes = stated_size(text);
    const auto begin = text.find('\n') + 1;
    if (!bytes || text.size() - begin < *bytes) return std::nullopt;
    const auto lines = text.substr(begin, *bytes);
    if (make_record(lines) != text.substr(0, begin + *bytes)) return std::nullopt;
    return lines;
}

/// Returns the position of the next intact record after the start of `text`, or its size if there
/// is none.  Blocks never contain a `#`.
std::size_t next_record(std::string_view text) {
    for (auto at = text.find("# ", 1); at != std::string_view::npos; at = text.find("# ", at + 1))
        if (read_record(text.substr(at))) return at;
    return text.size();
}

/// Returns whether the text at the end of a log is what remains if the process is killed during
/// `append`.
bool is_unfinished(std::string_view text) {
    const auto end = text.find('\n');
    if (end == std::string_view::npos) return std::string_view{"# "}.starts_with(text.substr(0, 2));
    const auto bytes = stated_size(text);
    return bytes && text.size() - end - 1 < *bytes;
}

}  // namespace

BlockLog::BlockLog(std::string path) : path_{std::move(path)} {
    file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    if (file_ < 0) throw_errno(path_);
}

BlockLog::~BlockLog() { ::close(file_); }

BlockLog::OpenResult BlockLog::open(const std::function<void(std::string_view)>& on_record) {
    const auto text = read_file(path_, kLogBytesMax).value_or("");
    OpenResult result;
    std::vector<std::string_view> intact;  // one for each sequence of intact records
    std::string_view rest = text;
    while (!rest.empty()) {
        const auto* begin = rest.data();
        while (const auto lines = read_record(rest)) {
            on_record(*lines);
            ++result.records;
            rest.remove_prefix(static_cast<std::size_t>(lines->end() - rest.begin()));
        }
        intact.emplace_back(begin, static_cast<std::size_t>(rest.data() - begin));
        size_ += static_cast<std::int64_t>(intact.back().size());
        if (rest.empty()) break;
        const auto next = next_record(rest);
        const bool unfinished = next == rest.size() && is_unfinished(rest);
        (unfinished ? result.unfinished_bytes : result.damaged_bytes) +=
            static_cast<std::int64_t>(next);
        rest.remove_prefix(next);
    }
    if (result.damaged_bytes > 0) {
        std::string kept;
        for (const auto& run : intact) kept += run;
        result.damaged_copy = replace_file(text, kept);
    } else if (result.unfinished_bytes > 0 &&
               (::ftruncate(file_, size_) != 0 || ::fsync(file_) != 0)) {
        throw_errno(path_);
    }
    return result;
}

std::string BlockLog::replace_file(std::string_view damaged, std::string_view intact) {
    std::string copy;
    for (int number = 1; copy.empty() || std::filesystem::exists(copy); ++number)
        copy = path_ + ".damaged-" + std::to_string(number);
    // A hard link needs no disk space, but not every file system supports it.
    if (::link(path_.c_str(), copy.c_str()) != 0) write_file(copy, damaged, 0644);
    write_file(path_, intact, 0644);
    ::close(file_);
    file_ = ::open(path_.c_str(), O_RDWR | O_APPEND | O_CLOEXEC);
    if (file_ < 0) throw_errno(path_);
    return copy;
}

void BlockLog::append(std::string_view lines, const std::function<void()>& on_written) {
    const auto text = make_record(lines);
    std::string_view rest = text;
    while (!rest.empty()) {
        const auto count = ::write(file_, rest.data(), rest.size());
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) break;
        rest.remove_prefix(static_cast<std::size_t>(count));
    }
    if (rest.empty() && on_written) on_written();
    if (rest.empty() && ::fdatasync(file_) == 0) {
        size_ += static_cast<std::int64_t>(text.size());
        return;
    }
    const int error = errno;
    // If this fails as well, `open` will remove the unfinished record.
    [[maybe_unused]] const int truncated = ::ftruncate(file_, size_);
    errno = error;
    throw_errno(path_);
}

}  // namespace store
