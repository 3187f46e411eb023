// SPDX-License-Identifier: Apache-2.0
#include "published/renewals.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "api/contracts/contract_reviews.hpp"
#include "ledger/contracts/records.hpp"
#include "private_data/acceptances.hpp"
#include "registers/differences/offers.hpp"

namespace published {

using base::Json;

namespace {

/// A node that has missed more versions switches the offer off.
constexpr std::int64_t kMissedVersionsMax = 32;

/// A decision of release 0.5.0 becomes renewable only while it is on, so an upgrade switches
/// nothing on.
std::optional<private_data::Acceptance> find_due_decision(const Offer& offer,
                                                          const engine::View& node) {
    if (node.acceptances == nullptr) return std::nullopt;
    auto decision = node.acceptances->find(name_decision(offer.name));
    if (!decision || !decision->is_accepted) return std::nullopt;
    const bool is_on = decision->token == offer.contract->token;
    return is_on != decision->is_renewable ? decision : std::nullopt;
}

bool is_unrelated(const registers::ContractDraft& before, const registers::ContractDraft& after,
                  const registers::OfferName& name) {
    return registers::keeps_offer(before, after, name) &&
           api::find_contract_mismatch(after, after.source).empty();
}

bool is_present(const registers::Register& version, const Offer& offer) {
    return version.token == offer.contract->token && version.height == offer.contract->height &&
           !version.is_retired;
}

/// Goes back from the present version of the contract to the one with this token.
bool is_kept_since(const std::string& token, const Offer& offer, const registers::OfferName& name,
                   api::Queries& queries) {
    if (token == offer.contract->token) return true;
    const auto key = ledger::contract_key(offer.contract->name);
    std::optional<registers::ContractDraft> later;
    for (const auto& entry : queries.list_versions(key, INT64_MAX, kMissedVersionsMax + 1)) {
        const auto record = base::parse_json(entry.text.value_or("")).value_or(Json{});
        auto version = registers::read_registered_version(record, queries.block().state);
        if (later ? !is_unrelated(version, *later, name) : !is_present(*version.parsed, offer))
            return false;
        if (version.parsed->token == token) return true;
        later = std::move(version);
    }
    return false;
}

void renew_switch(const Offer& offer, bool is_form, api::Queries& queries, const engine::View& node,
                  const logging::Logger& log) {
    const auto decision = find_due_decision(offer, node);
    const bool is_behind = queries.height().value < offer.contract->height;
    if (!decision || is_behind) return;
    auto next = *decision;
    next.is_renewable = is_kept_since(decision->token, offer,
                                      {offer.name.collection, offer.name.view, is_form}, queries);
    if (next.is_renewable) next.token = offer.contract->token;
    if (!node.acceptances->replace(name_decision(offer.name), *decision, next) ||
        !decision->is_renewable)
        return;
    const char* state = next.is_renewable ? "stays on" : "is off until a manager switches it on";
    log.write("access", fmt::format("With version {} of its contract, {} {}.",
                                    offer.contract->version, offer.name.path(), state));
}

}  // namespace

bool is_renewal_due(const Offers& offers, const engine::View& node) {
    const auto is_due = [&](const Offer& one) { return find_due_decision(one, node).has_value(); };
    return std::ranges::any_of(offers.views, is_due) ||
           std::ranges::any_of(offers.forms, [&](const auto& form) { return is_due(*form); });
}

void renew_switches(const Offers& offers, api::Queries& queries, const engine::View& node,
                    const logging::Logger& log) {
    for (const auto& view : offers.views) renew_switch(view, false, queries, node, log);
    for (const auto& form : offers.forms) renew_switch(*form, true, queries, node, log);
}

}  // namespace published
