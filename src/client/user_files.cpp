// SPDX-License-Identifier: Apache-2.0
#include "client/user_files.hpp"

#include <fmt/core.h>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include "client/errors.hpp"

namespace client {

std::string read_text(const std::string& path) {
    if (std::filesystem::is_directory(path))
        throw UsageError{path + " cannot be read: it is a directory."};
    errno = 0;
    std::ifstream in{path == "-" ? "/dev/stdin" : path, std::ios::binary};
    if (!in) throw UsageError{path + " cannot be read: " + std::strerror(errno) + '.'};
    std::string text;
    if (std::filesystem::is_regular_file(path)) text.reserve(std::filesystem::file_size(path));
    in.exceptions(std::ios::badbit);
    for (std::string piece(64 * 1024, '\0'); in;) {
        in.read(piece.data(), std::ssize(piece));
        text.append(piece, 0, static_cast<std::size_t>(in.gcount()));
    }
    return text;
}

base::Json parse_user_json(std::string_view text, const std::string& name) {
    auto json = base::parse_json(text);
    if (json) return std::move(*json);
    const auto before = text.substr(0, base::json_fault_position(text));
    const auto line = before.substr(before.rfind('\n') + 1);  // the whole text if there is none
    throw RefusedError{base::Refusal{json.fault(), fmt::format("{}, line {}, column {}", name,
                                                               std::ranges::count(before, '\n') + 1,
                                                               base::code_points(line) + 1)}};
}

void write_text(const std::string& path, std::string_view text) {
    errno = 0;
    std::ofstream out{path, std::ios::binary};
    out << text;
    if (!out.flush())
        throw std::runtime_error{path + " cannot be written: " + std::strerror(errno) + '.'};
}

}  // namespace client
