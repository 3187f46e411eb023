// SPDX-License-Identifier: Apache-2.0
#include "client/user_files.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <iostream>
#include <utility>

#include "text/saved_text.hpp"

namespace client {

namespace {

[[noreturn]] void refuse_unreadable(const std::string& name) {
    throw UsageError{name + " cannot be read: " +
                     (errno == EISDIR ? "it is a directory" : std::strerror(errno)) + '.'};
}

std::optional<std::string> read_limited_line(std::istream& in, const std::string& name,
                                             const text::InputLimit& limit) {
    std::string line;
    for (char c = 0; in.get(c) && c != '\n'; line += c)
        if (line.size() == limit.bytes) throw TooLargeError{text::describe_excess(name, limit)};
    if (!in && line.empty()) return std::nullopt;
    return std::string{text::trim_blanks(text::decode_saved_text(line))};
}

/// Names the cause of a mistake in JSON if an editor does not show it.
std::string explain_json_mistake(std::string_view json, std::size_t position) {
    if (!base::is_utf8(json)) return ". The text is not UTF-8. Save it with this encoding";
    for (const char* quote : {"“", "”", "„"})
        if (json.substr(position).starts_with(quote))
            return ". Replace the typographic quotes by straight ones";
    return {};
}

}  // namespace

InputFile::InputFile(const std::string& path)
    : name_{path == "-" ? "stdin" : path},
      file_{path == "-" ? os::File::adopt(::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0))
                        : os::File::try_open(path, O_RDONLY | O_NOCTTY)} {
    if (!file_.is_open()) refuse_unreadable(name_);
}

std::optional<std::size_t> InputFile::check_size(const text::InputLimit& limit) const {
    struct stat info{};
    if (::fstat(descriptor(), &info) != 0 || !S_ISREG(info.st_mode)) return std::nullopt;
    const auto size = static_cast<std::size_t>(info.st_size);
    if (size > limit.bytes) throw TooLargeError{text::describe_excess(name_, limit, size)};
    return size;
}

std::string InputFile::read_piece(std::size_t count) const {
    std::string piece(count, '\0');
    std::size_t size = 0;
    while (size < count) {
        const auto got = ::read(descriptor(), piece.data() + size, count - size);
        if (got == 0) break;
        if (pollfd input{descriptor(), POLLIN, 0}; got < 0 && errno == EAGAIN)
            ::poll(&input, 1, -1);  // the parent process has made stdin non-blocking
        else if (got < 0 && errno != EINTR)
            refuse_unreadable(name_);
        if (got > 0) size += static_cast<std::size_t>(got);
    }
    piece.resize(size);
    return piece;
}

std::string InputFile::read_rest(const text::InputLimit& limit, std::string start) const {
    constexpr std::size_t kPieceBytes = 64 * text::kKiB;
    start.reserve(check_size(limit).value_or(0));
    while (start.size() <= limit.bytes) {
        const auto piece = read_piece(kPieceBytes);
        if (start.size() + piece.size() > limit.bytes) break;
        start += piece;
        if (piece.size() < kPieceBytes) return start;  // a terminal reports its end only once
    }
    throw TooLargeError{text::describe_excess(name_, limit)};
}

std::string read_bytes(const std::string& path, const text::InputLimit& limit) {
    return InputFile{path}.read_rest(limit, {});
}

base::Json read_json(const std::string& path, const text::InputLimit& limit) {
    const InputFile file{path};
    return parse_user_json(file.read_rest(limit, {}), file.name());
}

base::Json parse_user_json(std::string_view bytes, const std::string& name) {
    const auto decoded = text::decode_source(bytes, text::Syntax::json);
    auto json = base::parse_json(decoded);
    if (json) return std::move(*json);
    const auto before = std::string_view{decoded}.substr(0, base::json_fault_position(decoded));
    const auto line = before.substr(before.rfind('\n') + 1);  // the whole text if there is none
    throw RefusedError{base::Refusal{
        json.fault(),
        fmt::format("{}, line {}, column {}{}", name, std::ranges::count(before, '\n') + 1,
                    base::code_points(line) + 1, explain_json_mistake(decoded, before.size()))}};
}

std::optional<std::string> read_answer(const text::InputLimit& limit) {
    return read_limited_line(std::cin, "The line on stdin", limit);
}

std::string read_first_line(const std::string& path) {
    std::ifstream in{path, std::ios::binary};
    return read_limited_line(in, "The first line of " + path, text::kLineLimit).value_or("");
}

bool names_input(const std::string& argument) {
    // A path that may not be searched counts too, so that reading it reports the cause.
    return argument == "-" || ::access(argument.c_str(), F_OK) == 0 || errno == EACCES;
}

void write_text(const std::string& path, std::string_view text) {
    errno = 0;
    std::ofstream out{path, std::ios::binary};
    out << text;
    if (!out.flush())
        throw std::runtime_error{path + " cannot be written: " + std::strerror(errno) + '.'};
}

}  // namespace client
