// SPDX-License-Identifier: Apache-2.0
#include "api/records/lost.hpp"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

#include "api/functions/functions.hpp"
#include "api/handler_checks.hpp"
#include "api/records/documents.hpp"
#include "api/records/old_blocks.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kShownMax = 5;  // in `status`

}  // namespace

Json lost_document(const engine::LostTransaction& lost, const engine::View& view) {
    auto json = Json::object({{"final", false},
                              {"id", lost.id.hex()},
                              {"seq", lost.seq},
                              {"since", lost.since.seconds},
                              {"status", lost.is_lost(*view.final) ? "lost" : "dropped"},
                              {"token", lost.token},
                              {"wallet", base::text(lost.wallet)}});
    if (const auto* refusal = std::get_if<base::Refusal>(&lost.why)) {
        const auto& rule = base::rule(refusal->fault);
        json.set("name", rule.name);
        json.set("reason", sentence(*refusal));
        json.set("rule", rule.number);
    } else if (const auto* receipt = std::get_if<ledger::Receipt>(&lost.why)) {
        json.set("reason", failure_reason(*receipt));
    } else {
        json.set("needs_check", true);
        json.set("reason", "An earlier change has had another outcome, so a key in this one may "
                           "now be that of another record");
    }
    if (lost.height) json.set("was_in_block", lost.height->value);
    if (lost.sent_again) json.set("sent_again", lost.sent_again->hex());
    return json;
}

std::optional<UnappliedTransaction> find_unapplied(const NodeRequest& request) {
    const auto& view = request.view;
    const auto id = base::id_from_hex<base::EntryId>(request.path.at("transaction"));
    if (!id) return std::nullopt;
    if (const auto lost = std::ranges::find(*view.lost, *id, &engine::LostTransaction::id);
        lost != view.lost->end())
        return UnappliedTransaction{(*lost)->token, (*lost)->wallet};
    const auto* position = view.tip->find_entry(*id);
    const auto named = parse_number(query_value(request.http.query, "height").value_or(""));
    const auto height = position != nullptr ? position->height : base::Height{named.value_or(0)};
    if (height <= view.tip->first_height() || height > view.tip->height()) return std::nullopt;
    const auto block = read_executed_block(*view.tip, height);
    for (std::size_t i = 0; i < block.receipts.size(); ++i)
        if (const auto& receipt = block.receipts[i];
            receipt.id == *id && receipt.status != contract::Status::applied)
            return UnappliedTransaction{block.content.entries.at(i), receipt.sender};
    return std::nullopt;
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
        auto shown = lost_document(*lost, view);
        shown.erase("token");
        newest.push_back(std::move(shown));
    }
    return Json::object({{"count", count}, {"newest", std::move(newest)}});
}

}  // namespace api
