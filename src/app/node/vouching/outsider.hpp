// SPDX-License-Identifier: Apache-2.0
// Asks a time-stamping authority or an outside witness for a voucher.
#pragma once
#include <functional>
#include <stdexcept>
#include <stop_token>

#include "node/vouching/log_key.hpp"
#include "vouchers/voucher.hpp"

namespace node {

/// Returns the node's best chain.  Nobody keeps it during a request, which may take long.
using CurrentTip = std::function<chain::ValidBlockPtr()>;

/// An outsider has answered with an error, and may have asked for a pause.
struct OutsiderRefusal : std::runtime_error {
    OutsiderRefusal(const std::string& text, int seconds)
        : std::runtime_error{text}, retry_after_seconds{seconds} {}
    int retry_after_seconds;
};

struct Outsider {
    std::string kind;  // "authority" or "witness"
    std::string host;  // for the status
    std::string name;  // tells it from all others, and contains no secret
    /// Returns the content of a voucher for this final block, which the caller must check.  `last`
    /// is the block of its previous voucher.  Throws std::runtime_error with a text for the
    /// operator.
    std::function<base::Json(base::Height block, std::optional<base::Height> last,
                             const CurrentTip&, const std::stop_token&)>
        ask;
};

/// Requires: http::outside_host accepts the address.
Outsider make_authority(const std::string& url);
Outsider make_witness(const vouchers::WitnessPolicy::Witness& witness, const LogKey& log);

}  // namespace node
