// SPDX-License-Identifier: Apache-2.0
#include "text/input_limits.hpp"

#include <fmt/core.h>

namespace text {

std::string describe_size(std::size_t bytes) {
    const char* unit = "bytes";
    for (const char* larger : {"KiB", "MiB", "GiB", "TiB"}) {
        if (bytes == 0 || bytes % kKiB != 0) break;
        bytes /= kKiB;
        unit = larger;
    }
    return fmt::format("{} {}", bytes, unit);
}

std::string describe_excess(std::string_view name, const InputLimit& limit,
                            std::optional<std::size_t> size) {
    return fmt::format("{} is too large{}. The limit for {} is {}. {}", name,
                       size ? ": it has " + describe_size(*size) : "", limit.kind,
                       describe_size(limit.bytes), limit.advice);
}

}  // namespace text
