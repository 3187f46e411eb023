// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <exception>

namespace tables {

/// A node holds a whole export before it sends it, so it stops reading when that grows too large.
struct ExportLimit {
    struct Exceeded : std::exception {};

    std::size_t cells_max = SIZE_MAX;
    std::size_t bytes_max = SIZE_MAX;  // of the rows as JSON

    void check(std::size_t cells, std::size_t bytes) const {
        if (cells > cells_max || bytes > bytes_max) throw Exceeded{};
    }
};

}  // namespace tables
