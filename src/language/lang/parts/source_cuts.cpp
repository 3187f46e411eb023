// SPDX-License-Identifier: Apache-2.0
#include "lang/parts/source_cuts.hpp"

#include <algorithm>
#include <cstddef>

#include "base/id.hpp"
#include "contract/parts.hpp"

namespace lang {

namespace {

constexpr std::size_t kShortestAverageBytes = 4'096;
constexpr std::size_t kLongestAverageBytes = 65'536;
/// Of a part's text in JSON.  It leaves room for the rest of a transaction.
constexpr std::size_t kEscapedBytesMax = 44'000;

std::size_t measure_escaped(char c) {
    if (c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t') return 2;
    return static_cast<unsigned char>(c) < 0x20U ? 6 : 1;
}

/// A line ends a part with a probability of its length divided by `average`.
bool ends_part(std::string_view line, std::size_t average) {
    const auto hash = base::sha256(line);
    return ((std::size_t{hash[0]} << 8U) | hash[1]) % average < line.size();
}

std::vector<std::string_view> cut_with_average(std::string_view source, std::size_t average) {
    std::vector<std::string_view> texts;
    std::size_t begin = 0;
    std::size_t line = 0;
    std::size_t escaped = 0;
    for (std::size_t end = 1; end < source.size(); ++end) {
        escaped += measure_escaped(source[end - 1]);
        const bool begins_character = (static_cast<unsigned char>(source[end]) & 0xc0U) != 0x80U;
        bool is_cut = escaped >= kEscapedBytesMax && begins_character;
        if (source[end - 1] == '\n') {
            is_cut = is_cut || (end - begin >= average / 4 &&
                                ends_part(source.substr(line, end - line), average));
            line = end;
        }
        if (!is_cut) continue;
        texts.push_back(source.substr(begin, end - begin));
        begin = end;
        escaped = 0;
    }
    texts.push_back(source.substr(begin));
    return texts;
}

}  // namespace

std::vector<std::string_view> cut_source(std::string_view source) {
    for (auto average = kShortestAverageBytes;; average *= 2)
        if (auto texts = cut_with_average(source, average);
            texts.size() <= contract::kSourcePartsMax || average == kLongestAverageBytes)
            return texts;
}

}  // namespace lang
