// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/upload_plan.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/changes/node_records.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/contracts/uploads.hpp"

namespace client {

using base::Json;

namespace {

/// Returns the ids of the description parts and functions that the next version can keep.
std::set<std::string> request_kept_ids(const NodeRecords& records, const std::string& contract) {
    const auto head = ledger::find_contract_record(records, contract).value_or(Json{});
    std::set<std::string> ids;
    if (head.find("retired") != nullptr) return ids;
    for (const auto& id : base::loose::list_texts(head, "parts")) {
        ids.insert(id);
        const auto part = ledger::find_part(records, id).value();
        for (const auto& function : base::loose::members_or_none(part, "functions"))
            ids.insert(*function.value.string());
    }
    return ids;
}

bool is_half_full(const ledger::UploadedTotals& totals) {
    return totals.count > ledger::kUploadedPartsMax / 2 ||
           totals.bytes > ledger::kUploadedBytesMax / 2;
}

Json::Array make_discards(const std::set<std::string>& ids) {
    Json::Array actions;
    for (std::size_t count = 0; const auto& id : ids) {
        if (count++ % ledger::kDiscardedPartsMax == 0)
            actions.push_back(
                Json::object({{"action", "contract.discard"}, {"parts", Json::Array{}}}));
        actions.back().find_mutable("parts")->array()->emplace_back(id);
    }
    return actions;
}

}  // namespace

Json make_part_upload(const Json& part) {
    return Json::object({{"action", "contract.upload"}, {"part", part}});
}

Json::Array plan_uploads(const Node& node, const std::string& wallet,
                         const lang::ContractParts& parts) {
    const NodeRecords records{node};
    auto present = request_kept_ids(records, text_of(parts.token, "name"));
    const auto listed = texts_of(node.get("/v1/uploads/" + base::percent_encode(wallet)), "parts");
    std::set<std::string> unused{listed.begin(), listed.end()};
    const auto oldest = node.clock().now().seconds - ledger::kReusedUploadSeconds;
    Json::Array uploads;
    for (const Json& part : parts.list()) {
        const auto id = contract::identify_part(part);
        if (!present.insert(id).second) continue;
        if (part.find("source") != nullptr && records.get(ledger::source_part_key(id))) continue;
        const auto upload =
            unused.erase(id) > 0 ? ledger::find_uploaded_part(records, wallet, id) : std::nullopt;
        if (!upload || upload->iat.seconds < oldest) uploads.push_back(make_part_upload(part));
    }
    if (!is_half_full(ledger::read_uploaded_totals(records, wallet)) ||
        records.get({"open_changes", wallet}))
        return uploads;
    auto actions = make_discards(unused);
    std::ranges::move(uploads, std::back_inserter(actions));
    return actions;
}

}  // namespace client
