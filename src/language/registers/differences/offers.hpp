// SPDX-License-Identifier: Apache-2.0
// An *offer* is a published view or a form.  A manager switches it on after looking at one version
// of its contract.  It stays on only through versions that are provably unrelated to it.  Approvers
// and nodes both ask here which those are.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

struct OfferName {
    std::string collection;
    std::string name;
    bool is_form = false;

    bool operator==(const OfferName&) const = default;
};

std::vector<OfferName> list_offers(const Register& contract);

/// Whether both versions have the offer, with the same facts about all columns that it uses.  The
/// answer can be trusted only if `after` matches its source.
bool keeps_offer(const ContractDraft& before, const ContractDraft& after, const OfferName& offer);

/// Says which offers a manager would have to switch on again.
void describe_ended_offers(const ContractDraft& before, const ContractDraft& after,
                           ContractDifference& result);

}  // namespace registers
