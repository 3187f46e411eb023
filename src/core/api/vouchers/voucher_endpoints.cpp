// SPDX-License-Identifier: Apache-2.0
#include "api/vouchers/voucher_endpoints.hpp"

#include <algorithm>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "api/records/old_blocks.hpp"
#include "api/vouchers/voucher_info.hpp"
#include "vouchers/consistency.hpp"

namespace api {

using base::Json;

namespace {

/// Returns true if the node will ask an outsider within seconds, who does not cover the block yet.
bool expects_voucher(const VoucherInfo& info, const engine::View& view, base::Height at) {
    constexpr std::int64_t kSoonSeconds = 5;
    const auto changed = view.tip->summary_at(view.tip->finality.final).last_transaction;
    return std::ranges::any_of(info.outsiders, [&](const OutsiderInfo& one) {
        if (!one.problem.empty() || !one.last) return one.problem.empty();
        return one.last->height < std::min(changed, at) &&
               one.last->time.seconds + info.interval_seconds <= view.now.seconds + kSoonSeconds;
    });
}

}  // namespace

Outcome get_vouchers(const NodeRequest& request) {
    const auto& tip = *request.view.tip;
    const auto at = vouchers::parse_size(query_value(request.http.query, "at").value_or(""));
    if (!at) return bad_request("`at` must be the height of a block.");
    return answer_if_readable([&] {
        const auto& info = request.info.vouchers;
        const auto found = info != nullptr ? info->find(tip, {*at}) : FoundVouchers{};
        Json::Array items;
        for (const auto& voucher : found.covering)
            items.push_back(voucher_in_proof(voucher, tip, {*at}));
        Json::Array earlier;
        for (const auto height : found.last_heights)
            if (height.value < *at) earlier.emplace_back(height.value);
        return json_response(Json::object(
            {{"earlier", earlier},
             {"more_soon", info != nullptr && expects_voucher(*info, request.view, {*at})},
             {"vouchers", items}}));
    });
}

Response get_checkpoint(const ChainRequest& request) {
    const auto old = vouchers::parse_size(query_value(request.query, "old").value_or("0"));
    if (!old) return bad_request("`old` must be the size of an earlier checkpoint.");
    const auto tree = vouchers::tree_up_to(request.tip, request.tip.finality.final);
    Json::Array proof;
    if (*old <= tree.size)
        for (const auto& hash : vouchers::prove_consistency(request.tip, *old, tree.size))
            proof.emplace_back(base::hex(hash));
    return json_response(Json::object(
        {{"consistency", proof}, {"root", base::hex(tree.root)}, {"size", tree.size}}));
}

}  // namespace api
