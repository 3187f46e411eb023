// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backup/output.hpp"

namespace backup {

/// The text must outlive the result.
inline Source read_from(std::string_view text) {
    return [text](std::size_t count) mutable {
        std::string part{text.substr(0, count)};
        text.remove_prefix(part.size());
        return part;
    };
}

}  // namespace backup
