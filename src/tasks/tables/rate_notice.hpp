// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "base/json.hpp"

namespace tables {

/// What one transaction of an import needs of a block.
struct RowsUsage {
    std::int64_t rows = 0;
    std::int64_t gas = 0;
    std::int64_t token_bytes = 0;
};

/// Returns a note that names the parameter for which this many rows like those of the sample must
/// wait, or an empty text if blocks can take them at once.  `params` are those of the network.
std::string describe_limiting_parameter(const base::Json& params, const RowsUsage& sample,
                                        std::int64_t rows);

}  // namespace tables
