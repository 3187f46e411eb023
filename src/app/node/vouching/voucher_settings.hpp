// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "vouchers/witness_policy.hpp"

namespace node {

/// Of authorities, and of witnesses.  A proof has room for all of them.
inline constexpr std::size_t kOutsidersMax = 8;

/// Whom a node asks for vouchers.  Requires: http::outside_host accepts all addresses.
struct VoucherSettings {
    std::vector<std::string> authorities;
    std::vector<vouchers::WitnessPolicy::Witness> witnesses;
    std::int64_t interval_seconds = 3600;
};

}  // namespace node
