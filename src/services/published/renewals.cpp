// SPDX-License-Identifier: Apache-2.0
#include "published/renewals.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "api/contracts/contract_reviews.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/registration.hpp"
#include "private_data/acceptances.hpp"
#include "registers/table.hpp"

namespace published {

namespace loose = base::loose;
using base::Json;

namespace {

/// A node that has missed more versions switches the offer off.
constexpr std::int64_t kMissedVersionsMax = 32;

/// A decision of release 0.5.0 becomes renewable only while it is on, so an upgrade switches
/// nothing on.
std::optional<private_data::Acceptance> find_due_decision(const Offer& offer,
                                                          const engine::View& node) {
    auto decision = node.acceptances->find(name_decision(offer.name));
    if (!decision || !decision->is_accepted) return std::nullopt;
    const bool is_on = decision->token == offer.token();
    return is_on != decision->is_renewable ? decision : std::nullopt;
}

bool is_unrelated(const registers::ContractDraft& before, const registers::ContractDraft& after,
                  const registers::OfferName& name) {
    return registers::keeps_offer(before, after, name) &&
           api::find_contract_mismatch(after, after.source).empty();
}

/// Goes back from the present version of the contract to the one with this token.
bool is_kept_since(const std::string& token, const Offer& offer, const registers::OfferName& name,
                   api::Queries& queries) {
    if (token == offer.token()) return true;
    const auto key = ledger::contract_key(loose::text_or_empty(*offer.contract, "name"));
    std::optional<registers::ContractDraft> later;
    for (const auto& entry : queries.list_versions(key, INT64_MAX, kMissedVersionsMax + 1)) {
        const auto record = base::parse_json(entry.text.value_or("")).value_or(Json{});
        auto version = registers::read_registered_version(record, queries.block().state);
        if (later ? !is_unrelated(version, *later, name) : record != *offer.contract) return false;
        if (loose::text_or_empty(record, "token") == token) return true;
        later = std::move(version);
    }
    return false;
}

}  // namespace

void Renewals::read_offers(const engine::View& node) {
    const auto& state = node.tip->state;
    const auto texts = registers::list_contract_texts(state);
    if (std::ranges::equal(texts, contracts_)) return;
    contracts_ = {texts.begin(), texts.end()};
    offers_.clear();
    for (Json& record : registers::read_contract_records(state)) {
        const auto contract = std::make_shared<const Json>(std::move(record));
        for (const auto& name : registers::list_offers(*contract))
            offers_.push_back({{contract, {name.collection, name.name}}, name});
    }
}

std::vector<Renewals::Declared> Renewals::list_due(const engine::View& node) {
    if (node.acceptances == nullptr) return {};
    const std::scoped_lock lock{mutex_};
    if (const auto tip = node.tip->id().hex(); std::exchange(tip_, tip) != tip) read_offers(node);
    std::vector<Declared> due;
    for (const auto& declared : offers_)
        if (find_due_decision(declared.offer, node)) due.push_back(declared);
    return due;
}

void Renewals::renew(api::Queries& queries, const engine::View& node) {
    for (const auto& [offer, name] : list_due(node)) {
        const auto decision = find_due_decision(offer, node);
        const bool is_behind =
            queries.height().value < loose::number_or(*offer.contract, "height", 0);
        if (!decision || is_behind) continue;
        auto next = *decision;
        next.is_renewable = is_kept_since(decision->token, offer, name, queries);
        if (next.is_renewable) next.token = offer.token();
        if (node.acceptances->replace(name_decision(offer.name), *decision, next) &&
            decision->is_renewable)
            log_.write("access",
                       fmt::format("With version {} of its contract, {} {}.", offer.version(),
                                   offer.name.path(),
                                   next.is_renewable ? "stays on"
                                                     : "is off until a manager switches it on"));
    }
}

}  // namespace published
