// SPDX-License-Identifier: Apache-2.0
// Converts the text of a table to UTF-8, and finds out which encoding it has.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace text {

/// Stands before the name of an encoding, as in UTF-8+Windows-1252, if the cells that are valid
/// UTF-8 are to be read as such.  Joining two files gives this mixture.
inline constexpr std::string_view kMixedWithUtf8 = "UTF-8+";

bool is_known_encoding(std::string_view name);

/// Returns UTF-8, or nothing if the encoding is unknown or the bytes have no meaning in it.
std::optional<std::string> decode(std::string_view bytes, std::string_view encoding);

/// Returns the length of the first cell.  It ends at a comma, semicolon, tab, quote or line break,
/// because no encoding except UTF-16 and UTF-32 uses these bytes inside a character.
std::size_t measure_first_cell(std::string_view bytes);

struct EncodingCandidate {
    std::string name;
    std::string description;
    std::vector<std::string> examples;  // the same cells in each candidate
};

struct EncodingGuess {
    std::vector<EncodingCandidate> candidates;  // the most plausible one first
    std::string utf8;                           // in the first candidate
    bool is_western = false;  // the first one is Windows-1252, and its text is plausible
};

/// Ranks the encodings for bytes that are not Unicode.  Finds no candidate if none fits.
EncodingGuess guess_encoding(std::string_view bytes);

}  // namespace text
