// SPDX-License-Identifier: Apache-2.0
// Decodes a sample of the cells in each encoding, and ranks the results by their oddities.
#include <algorithm>
#include <array>
#include <numeric>

#include "base/json.hpp"
#include "text/encoding.hpp"
#include "text/encoding_oddities.hpp"

namespace text {

namespace {

constexpr std::size_t kCandidatesMax = 8;
constexpr std::size_t kExamplesMax = 5;
constexpr std::size_t kSampledCellBytesMax = 80;
constexpr int kSamplesForEachByte = 3;

struct LegacyEncoding {
    const char* name;
    const char* description;
    const char* language = nullptr;  // if the encoding has Han characters
};

/// Of two encodings with the same score, the earlier one wins.
constexpr std::array kLegacyEncodings{
    LegacyEncoding{"Windows-1252", "Western European"},
    LegacyEncoding{"Windows-1250", "Central European"},
    LegacyEncoding{"Windows-1251", "Cyrillic"},
    LegacyEncoding{"Windows-1254", "Turkish"},
    LegacyEncoding{"Windows-1253", "Greek"},
    LegacyEncoding{"Windows-1257", "Baltic"},
    LegacyEncoding{"Windows-1255", "Hebrew"},
    LegacyEncoding{"Windows-1256", "Arabic"},
    LegacyEncoding{"CP850", "Western European, DOS"},
    LegacyEncoding{"MacRoman", "Western European, Mac"},
    LegacyEncoding{"Shift_JIS", "Japanese", "ja"},
    LegacyEncoding{"EUC-KR", "Korean", "ko"},
    LegacyEncoding{"GB18030", "Simplified Chinese", "zh"},
    LegacyEncoding{"Big5", "Traditional Chinese", "zh_Hant"},
    LegacyEncoding{"EUC-JP", "Japanese, Unix", "ja"},
    LegacyEncoding{"Windows-874", "Thai"},
    LegacyEncoding{"Windows-1258", "Vietnamese"},
    LegacyEncoding{"ISO-8859-2", "Central European, Unix"},
    LegacyEncoding{"ISO-8859-15", "Western European, Unix"},
    LegacyEncoding{"ISO-8859-7", "Greek, Unix"},
    LegacyEncoding{"KOI8-U", "Cyrillic, Unix"},
    LegacyEncoding{"ISO-8859-5", "Cyrillic, ISO"},
    LegacyEncoding{"CP437", "American, DOS"},
    LegacyEncoding{"CP852", "Central European, DOS"},
    LegacyEncoding{"CP866", "Cyrillic, DOS"},
};

bool is_high_byte(char byte) { return static_cast<unsigned char>(byte) >= 0x80; }

/// Returns the first part of a long cell.  It ends after a space if it can.
std::string_view cut_for_sample(std::string_view cell) {
    if (cell.size() <= kSampledCellBytesMax) return cell;
    const auto space = cell.substr(0, kSampledCellBytesMax).rfind(' ');
    return space == std::string_view::npos ? cell : cell.substr(0, space + 1);
}

/// Returns a few cells for each byte above ASCII, so that one Polish name counts even at the end
/// of a long German list.
std::vector<std::string_view> sample_cells(std::string_view bytes) {
    std::vector<std::string_view> sample;
    std::array<std::array<int, 256>, 2> counts{};  // for cells that are UTF-8, and for the others
    while (!bytes.empty()) {
        auto rest = bytes.substr(0, measure_first_cell(bytes));
        bytes.remove_prefix(std::min(bytes.size(), rest.size() + 1));
        while (!rest.empty()) {
            const auto cell = cut_for_sample(rest);
            rest.remove_prefix(cell.size());
            auto& seen = counts.at(base::is_utf8(cell) ? 0 : 1);
            const auto head = cell.substr(0, kSampledCellBytesMax);
            const auto is_wanted = [&seen](unsigned char byte) {
                return byte >= 0x80 && seen.at(byte) < kSamplesForEachByte;
            };
            if (std::ranges::none_of(head, is_wanted)) continue;
            for (const char byte : head) ++seen.at(static_cast<unsigned char>(byte));
            if (!std::ranges::contains(sample, cell)) sample.push_back(cell);
        }
    }
    return sample;
}

std::optional<std::string> decode_head(std::string_view cell, const std::string& encoding) {
    if (cell.size() <= kSampledCellBytesMax) return decode(cell, encoding);
    for (std::size_t cut = 0; cut < 4; ++cut)  // the limit can be inside a character
        if (auto text = decode(cell.substr(0, kSampledCellBytesMax - cut), encoding)) return text;
    return std::nullopt;
}

struct SampleReading {
    EncodingCandidate candidate;
    std::vector<std::string> cells{};
    int score = 0;
};

/// Adds the reading unless it is impossible or the same as an earlier one.
void add_reading(std::vector<SampleReading>& readings, const std::vector<std::string_view>& sample,
                 SampleReading reading, const char* language) {
    std::string lines;
    for (const auto cell : sample) {
        const auto text = decode_head(cell, reading.candidate.name);
        if (!text) return;
        reading.cells.push_back(*text);
        lines += '\n' + *text;
    }
    if (std::ranges::contains(readings, reading.cells, &SampleReading::cells)) return;
    reading.score = score_oddities(lines + '\n', language);
    readings.push_back(std::move(reading));
}

std::vector<SampleReading> rank_readings(const std::vector<std::string_view>& sample) {
    std::vector<SampleReading> readings;
    const bool has_utf8 = std::ranges::any_of(sample, base::is_utf8);
    for (const auto& [name, description, language] : kLegacyEncodings) {
        add_reading(readings, sample, {{name, description, {}}}, language);
        if (!has_utf8) continue;
        const EncodingCandidate mixed{
            std::string{kMixedWithUtf8} + name, std::string{"UTF-8 mixed with "} + description, {}};
        add_reading(readings, sample, {mixed}, language);
    }
    std::ranges::stable_sort(readings, {}, &SampleReading::score);
    return readings;
}

/// Returns the positions of the cells to show, first those in which the best two readings differ.
std::vector<std::size_t> choose_examples(const std::vector<SampleReading>& readings) {
    const auto& best = readings.front().cells;
    std::vector<std::size_t> positions(best.size());
    std::iota(positions.begin(), positions.end(), 0);
    if (readings.size() > 1)
        std::ranges::stable_partition(
            positions, [&](std::size_t at) { return best[at] != readings[1].cells[at]; });
    positions.resize(std::min(positions.size(), kExamplesMax));
    std::ranges::sort(positions);
    return positions;
}

}  // namespace

EncodingGuess guess_encoding(std::string_view bytes) {
    const auto sample = sample_cells(bytes);
    auto readings = rank_readings(sample);
    // The most common encoding stays a choice, however odd its text is.
    for (auto at = readings.size(); readings.size() > kCandidatesMax;)
        if (readings[--at].candidate.name != kLegacyEncodings.front().name)
            readings.erase(readings.begin() + static_cast<std::ptrdiff_t>(at));
    EncodingGuess guess;
    while (!readings.empty()) {
        if (auto utf8 = decode(bytes, readings.front().candidate.name)) {
            guess.utf8 = std::move(*utf8);
            break;
        }
        readings.erase(readings.begin());
    }
    if (readings.empty()) return guess;
    // Text in an encoding that is not listed has no plausible reading at all.
    std::ptrdiff_t high_bytes = 0;
    for (const auto cell : sample)
        high_bytes += std::ranges::count_if(cell.substr(0, kSampledCellBytesMax), is_high_byte);
    guess.is_western = readings.front().candidate.name == kLegacyEncodings.front().name &&
                       readings.front().score <= high_bytes + 4;
    const auto positions = choose_examples(readings);
    for (auto& reading : readings) {
        for (const auto at : positions) reading.candidate.examples.push_back(reading.cells[at]);
        guess.candidates.push_back(std::move(reading.candidate));
    }
    return guess;
}

}  // namespace text
