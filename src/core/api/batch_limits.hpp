// SPDX-License-Identifier: Apache-2.0
// The limits of requests about many transactions, which clients need too.
#pragma once
#include <cstddef>

#include "api/route.hpp"

namespace api {

/// POST /v1/batches.  Other clients wait while the node executes a batch.
inline constexpr std::size_t kBatchBytesMax = std::size_t{512} << 10U;
inline constexpr std::size_t kBatchTransactionsMax = 32;
/// GET /v1/applied.  Proxies take a request line of 8 KiB.
inline constexpr std::size_t kAppliedIdsMax = 64;
/// POST /v1/dry-run with `each`.
inline constexpr std::size_t kSeparateActionsMax = 256;
inline constexpr BodyLimit kBatchBody{kBatchBytesMax, "A batch has at most 512 KiB. Split it."};

}  // namespace api
