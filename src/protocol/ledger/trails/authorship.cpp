// SPDX-License-Identifier: Apache-2.0
#include "ledger/trails/authorship.hpp"

#include <utility>

#include "contract/disclosure.hpp"

namespace ledger {

const base::Json* find_reason(const base::Json& action) {
    const auto* reason = action.find("reason");
    if (reason == nullptr) return nullptr;
    if (const auto* text = reason->string())
        return base::code_points(*text) <= kReasonLengthMax ? reason : nullptr;
    const auto* items = reason->array();
    if (items == nullptr || items->size() != 1 || !base::has_members(items->front(), {"..."}))
        return nullptr;
    const auto* digest = items->front().find("...")->string();
    return digest != nullptr && digest->size() == contract::kDigestLength ? reason : nullptr;
}

void Authorship::add(const base::Json& action, const contract::RecordView& before,
                     const contract::RecordDiff& diff, std::vector<contract::Erasure> erasures) {
    ActionChanges changes{*action.find("action")->string(), {}, {}, std::move(erasures)};
    for (const auto& [key, text] : diff)
        if (before.get(key) != text) changes.records.push_back(key);
    if (changes.records.empty() && changes.erasures.empty()) return;
    if (const auto* reason = find_reason(action)) changes.reason = base::write_json(*reason);
    actions.push_back(std::move(changes));
}

}  // namespace ledger
