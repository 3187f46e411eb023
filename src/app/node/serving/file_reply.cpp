// SPDX-License-Identifier: Apache-2.0
#include "node/serving/file_reply.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <optional>

namespace node {

namespace {

/// The range contains no byte of the file if `begin` is not below `end`.
struct ByteRange {
    std::uint64_t begin;
    std::uint64_t end;  // after the last byte
};

std::optional<std::uint64_t> parse_byte_position(std::string_view digits) {
    std::uint64_t number = 0;
    const char* end = digits.data() + digits.size();
    const auto result = std::from_chars(digits.data(), end, number);
    if (result.ec != std::errc{} || result.ptr != end) return std::nullopt;
    return number;
}

/// Reads bytes=FIRST-LAST, bytes=FIRST- or bytes=-COUNT.
std::optional<ByteRange> parse_byte_range(std::string_view header, std::uint64_t size) {
    constexpr std::string_view kUnit = "bytes=";
    if (!header.starts_with(kUnit) || !header.contains('-')) return std::nullopt;
    header.remove_prefix(kUnit.size());
    const auto dash = header.find('-');
    const auto first = parse_byte_position(header.substr(0, dash));
    const auto last = parse_byte_position(header.substr(dash + 1));
    if (dash == 0 && last) return ByteRange{size - std::min(*last, size), size};
    if (first && dash + 1 == header.size()) return ByteRange{*first, size};
    if (!first || !last || *first > *last) return std::nullopt;
    return ByteRange{*first, *last < size ? *last + 1 : size};
}

}  // namespace

http::Reply reply_with_file(const std::string& path, std::string_view range) {
    const auto file = std::make_shared<std::ifstream>(path, std::ios::binary | std::ios::ate);
    if (!*file) return api::problem(503, "Service Unavailable", "The node cannot read this file.");
    const auto size = static_cast<std::uint64_t>(file->tellg());
    const auto wanted = parse_byte_range(range, size);
    const auto part = wanted.value_or(ByteRange{0, size});
    if (wanted && part.begin >= part.end) {
        auto refusal =
            api::problem(416, "Range Not Satisfiable", fmt::format("The file has {} bytes.", size));
        refusal.headers.emplace_back("Content-Range", fmt::format("bytes */{}", size));
        return refusal;
    }
    api::Response response{wanted ? 206 : 200, "text/plain", {}, {{"Accept-Ranges", "bytes"}}};
    if (wanted)
        response.headers.emplace_back(
            "Content-Range", fmt::format("bytes {}-{}/{}", part.begin, part.end - 1, size));
    file->exceptions(std::ios::failbit | std::ios::badbit);
    file->seekg(static_cast<std::streamoff>(part.begin));
    const auto read_next = [file](std::string& piece) {
        file->read(piece.data(), std::ssize(piece));
    };
    return http::Reply{std::move(response), http::StreamedBody{part.end - part.begin, read_next}};
}

}  // namespace node
