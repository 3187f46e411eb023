// SPDX-License-Identifier: Apache-2.0
#include "private_data/submission.hpp"

#include <algorithm>
#include <string>
#include <unordered_set>

#include "base/loose_json.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "text/normal_form.hpp"

namespace private_data {

namespace loose = base::loose;

namespace {

/// A schema can only count characters, and a contract sees only the digest of a private reason.
/// Whether an empty text is allowed remains the decision of the schema.
bool has_blank_reason(const base::Json& action, const base::Json& schema,
                      std::span<const contract::Disclosure> disclosures) {
    const base::Json* reason = &loose::member_or_null(action, "reason");
    if (const auto* digest = contract::digest_in(*reason))
        if (const auto given =
                std::ranges::find(disclosures, *digest, &contract::Disclosure::digest);
            given != disclosures.end())
            reason = &given->value;
    const auto* words = reason->string();
    return words != nullptr && !words->empty() && text::clean(*words).empty() &&
           std::ranges::count(loose::list_texts(schema, "required"), "reason") > 0;
}

}  // namespace

base::RuleResult<void> check_submission(const ledger::Transaction& tx,
                                        std::span<const contract::Disclosure> disclosures,
                                        const ledger::DigestIndex& written,
                                        const ledger::State& state,
                                        ledger::ValidationCache& cache) {
    std::unordered_set<std::string> matched;
    contract::PlainSchemas schemas;
    for (const auto& action : tx.actions) {
        if (disclosures.empty() && action.find("reason") == nullptr) continue;
        const auto function = ledger::find_function(state, *action.find("action")->string(), cache);
        if (function == nullptr) continue;
        if (has_blank_reason(action, function->params.document(), disclosures))
            return base::Refusal{base::Fault::bad_arguments,
                                 "/reason must not be only white space"};
        const auto digests =
            contract::check_disclosures(function->params.document(), action, disclosures, &schemas);
        if (!digests) return digests.error();
        matched.insert(digests->begin(), digests->end());
    }
    if (matched.size() < disclosures.size())
        return base::Refusal{base::Fault::bad_disclosure,
                             "it matches no private argument of the transaction"};
    for (const auto& id : written.list_values({}, SIZE_MAX)) {
        const auto value = written.find(id).value();
        if (!matched.contains(value.digest))
            return base::Refusal{base::Fault::missing_disclosure, "digest " + value.digest};
        // A pending transaction keeps only reasons.  A contract that requires one sees its digest.
        if (value.kept_until.empty()) continue;
        const auto given =
            std::ranges::find(disclosures, value.digest, &contract::Disclosure::digest);
        if (given->value == base::Json{})
            return base::Refusal{base::Fault::bad_arguments, "/reason must not be null"};
    }
    return {};
}

base::RuleResult<void> check_receiver(const base::Json& action, const contract::Function& function,
                                      const ledger::Wallet& sender, const ledger::Wallet* node,
                                      const ledger::State& state) {
    const auto readers = ledger::organisations_of_values(action, function, sender, state);
    if (readers.empty()) return {};
    for (const auto& id : loose::list_texts(action, contract::kReadersArgument))
        if (!readers.contains(id)) return base::Refusal{base::Fault::no_such_organisation, id};
    if (node == nullptr || !readers.contains(std::string{node->organisation()}))
        return base::Fault::wrong_organisation;
    return {};
}

}  // namespace private_data
