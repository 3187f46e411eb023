// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace oisc {

enum class Format { automatic, text, binary };

/// Reads a program for `jotchain oisc run` in one of the formats that are common for published
/// subleq programs (SPEC 7.17 to 7.19).  Words have 16, 32 or 64 bits.  Returns the cells, or a
/// message that says what is wrong.
std::expected<std::vector<std::int64_t>, std::string> read_classic(std::string_view bytes, int bits,
                                                                   Format format);

}  // namespace oisc
