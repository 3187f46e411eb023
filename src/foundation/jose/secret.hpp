// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <utility>

namespace jose {

/// Holds key material and overwrites it before the memory is freed.  It cannot be copied or moved,
/// because both would leave copies in memory.
struct Secret {
    std::string bytes;

    explicit Secret(std::string value) : bytes{std::move(value)} {}
    Secret(const Secret&) = delete;
    Secret& operator=(const Secret&) = delete;
    ~Secret();
};

/// Overwrites the text with zeros and makes it empty.
void wipe(std::string& text);

}  // namespace jose
