// SPDX-License-Identifier: Apache-2.0
#include "tables/rate_notice.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "client/client.hpp"
#include "engine/consensus/miner_policy.hpp"

namespace tables {

std::string describe_limiting_parameter(const base::Json& params, const RowsUsage& sample,
                                        std::int64_t rows) {
    // The blocks of one second share each limit.
    const auto find_rate = [&](const char* name, std::int64_t used) {
        return std::pair{client::number_of(params, name) * sample.rows / used, name};
    };
    const auto [rate, name] = std::min({find_rate("block_gas_max", sample.gas),
                                        find_rate("block_bytes_max", sample.token_bytes),
                                        find_rate("block_entries_max", 1)});
    if (rows <= rate * (1 + engine::kLeaderAheadSeconds)) return {};
    return fmt::format("note: The parameter {0} lets the network save about {1} of these rows per "
                       "second. For later imports, its admins can raise it from {2} with "
                       "`jotchain network params --set {0}=NUMBER`.",
                       name, std::max<std::int64_t>(rate, 1), client::number_of(params, name));
}

}  // namespace tables
