// SPDX-License-Identifier: Apache-2.0
#include "client/proving/disclosed_values.hpp"

#include <set>

namespace client {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// Returns the texts of the existing records, or the text of the receipt.
std::vector<std::string_view> list_facts(const chain::Proof& proof) {
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.facts))
        return {receipt->line};
    std::vector<std::string_view> facts;
    for (const auto& record : std::get<std::vector<chain::RecordProof>>(proof.facts))
        if (record.text) facts.emplace_back(*record.text);
    return facts;
}

}  // namespace

base::RuleResult<DisclosedValues> DisclosedValues::check(
    const chain::CheckedProof& proof, std::span<const contract::Disclosure> appended) {
    DisclosedValues result;
    if (appended.empty()) return result;
    for (const auto& disclosure : appended) result.values_[disclosure.digest] = disclosure.value;
    std::set<std::string_view> digests;
    std::size_t matched = 0;
    for (const auto fact : list_facts(proof.proof)) {
        for (const auto digest : contract::find_digests(fact))
            if (!digests.insert(digest).second)
                return Refusal{Fault::bad_disclosure, "the proof contains a digest twice"};
        contract::reveal(*base::parse_json(fact), [&](const std::string& digest) {
            matched += result.values_.count(digest);
            return std::nullopt;
        });
    }
    if (matched != appended.size())
        return Refusal{Fault::bad_disclosure, "it matches no digest in the proof"};
    return result;
}

Json DisclosedValues::reveal(std::string_view fact) const {
    return contract::reveal(*base::parse_json(fact), [this](const std::string& digest) {
        const auto found = values_.find(digest);
        return found == values_.end() ? std::nullopt : std::optional{found->second};
    });
}

}  // namespace client
