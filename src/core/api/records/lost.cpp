// SPDX-License-Identifier: Apache-2.0
#include "api/records/lost.hpp"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

#include "api/functions/functions.hpp"
#include "api/records/documents.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kShownMax = 5;  // in `status`

}  // namespace

Json lost_document(const engine::LostTransaction& lost) {
    auto json = Json::object({{"final", false},
                              {"id", lost.id.hex()},
                              {"seq", lost.seq},
                              {"since", lost.since.seconds},
                              {"status", "lost"},
                              {"token", lost.token},
                              {"wallet", base::text(lost.wallet)}});
    if (const auto* refusal = std::get_if<base::Refusal>(&lost.why)) {
        const auto& rule = base::rule(refusal->fault);
        json.set("name", rule.name);
        json.set("reason", sentence(*refusal));
        json.set("rule", rule.number);
    } else {
        const auto& receipt = std::get<ledger::Receipt>(lost.why);
        json.set("reason", failure_reason(receipt));
    }
    if (lost.height) json.set("was_in_block", lost.height->value);
    if (lost.sent_again) json.set("sent_again", lost.sent_again->hex());
    return json;
}

Json lost_ids(const engine::View& view, const base::WalletId& wallet) {
    std::vector<const engine::LostTransaction*> lost;
    for (const auto& each : *view.lost)
        if (each->wallet == wallet && !each->sent_again) lost.push_back(each.get());
    std::ranges::sort(lost, {}, &engine::LostTransaction::seq);
    Json::Array ids;
    for (const auto* each : lost) ids.emplace_back(each->id.hex());
    return ids;
}

Json lost_summary(const engine::View& view) {
    std::int64_t count = 0;
    Json::Array newest;
    for (const auto& lost : *view.lost | std::views::reverse) {
        if (lost->sent_again) continue;
        if (++count > static_cast<std::int64_t>(kShownMax)) continue;
        auto shown = lost_document(*lost);
        shown.erase("token");
        newest.push_back(std::move(shown));
    }
    return Json::object({{"count", count}, {"newest", std::move(newest)}});
}

}  // namespace api
