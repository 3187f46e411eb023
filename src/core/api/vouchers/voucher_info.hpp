// SPDX-License-Identifier: Apache-2.0
// What the API shows about vouchers and the outsiders who give them.
#pragma once
#include <functional>
#include <set>

#include "api/status/node_info.hpp"
#include "vouchers/voucher.hpp"

namespace api {

/// An authority or a witness that this node asks.
struct OutsiderInfo {
    struct Last {
        base::Height height;
        base::Time time;
    };
    std::string kind;
    std::string host;
    std::optional<Last> last = {};  // its newest voucher
    std::string problem = {};       // why the last request has failed
};

struct FoundVouchers {
    std::vector<vouchers::Voucher> covering;
    std::set<base::Height> last_heights;
};

struct VoucherInfo {
    std::vector<OutsiderInfo> outsiders;
    std::int64_t interval_seconds = 0;
    /// See vouchers::VoucherFile.  Any thread may call it.
    std::function<FoundVouchers(const chain::ValidBlock& tip, base::Height at)> find;
};

std::vector<OutsiderInfo> outsiders_of(const NodeInfo& info);
/// Requires: there is a problem.
std::string describe_problem(const OutsiderInfo& outsider);
/// The member `outsiders` of the status.
base::Json outsiders_status(const NodeInfo& info);

}  // namespace api
