// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "base/result.hpp"

namespace oisc {

/// The compiled program of a function, as it is stored in tokens: cells with code and data, and
/// JSON constants, which get the handles 1, 2 and so on.  An image has exactly one valid encoding
/// (SPEC 7).
struct Image {
    std::int64_t ports = 1;  // version of the ports and their prices
    std::int64_t entry = 0;  // address of the first instruction
    std::int64_t code = 0;   // cells [0, code) are read-only unless self_modifying
    bool self_modifying = false;
    std::vector<std::int64_t> cells;    // the start of memory; the rest is zero
    std::vector<base::Json> constants;  // handles 1, 2, …
    bool operator==(const Image&) const = default;
};

std::string encode(const Image& image);
/// Decodes an image.  Returns `bad_image` for any text that `encode` would not write.  The caller
/// must check that it knows the list of ports.
base::Result<Image> decode(std::string_view bytes);

}  // namespace oisc
