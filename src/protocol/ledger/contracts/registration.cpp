// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/registration.hpp"

#include <utility>

#include "contract/parts.hpp"
#include "ledger/contracts/contract_change.hpp"
#include "ledger/contracts/part_registration.hpp"
#include "ledger/contracts/payloads.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/contracts/uploads.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// Returns the names of the functions, sorted.
base::RuleResult<std::vector<std::string>> register_whole(const SignedPayload& token,
                                                          ContractChange& change,
                                                          const TxContext& context,
                                                          Overlay& changes) {
    const auto& payload = token.payload;
    const auto& source_id = *payload.find("source")->string();
    const auto source = take_upload(token.author, source_id, context.time, changes);
    if (!source || source->find("source") == nullptr)
        return Refusal{Fault::missing_upload, "the source"};
    changes.put(source_key(source_id), *source);
    change.release_parts({});
    if (const auto claimed = change.claim_collections(payload, ""); !claimed)
        return claimed.error();
    std::vector<std::string> names;
    for (const auto& id : strings_in(payload.find("functions"))) {
        auto record = take_upload(token.author, id, context.time, changes);
        if (!record || record->find("token") == nullptr) return Refusal{Fault::missing_upload, id};
        const auto name = *record->find("name")->string();
        if (*record->find("version") != *payload.find("version") || !insert_sorted(names, name))
            return Refusal{Fault::bad_contract, name + " has another version, or occurs twice"};
        if (const auto put = change.put_function(std::move(*record), source_id); !put)
            return put.error();
    }
    change.retire_functions(names);
    for (const auto& role : strings_in(payload.find("powerful_roles")))
        mark_role_of_organisations(changes, role);
    return names;
}

}  // namespace

base::RuleResult<void> register_contract(const Json& arguments, const TxContext& context,
                                         Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "token"}))
        return Refusal{Fault::bad_arguments, "contract.register takes the argument token"};
    const auto token =
        open_signed_token(*arguments.find("token"), jose::Typ::contract, context, cache);
    if (!token) return token.error();
    auto record = token->payload;
    const auto version = rules_at(context.before, context.height).version;
    if (const auto valid = check_contract_payload(record, version); !valid) return valid;
    const auto name = *record.find("name")->string();
    ContractChange change{name, context, changes};
    if (const auto& earlier = change.record()) {
        if (*earlier->find("version")->integer() >= *record.find("version")->integer())
            return Refusal{Fault::old_version, "contract " + name};
        // A statement could not tell which of two parts with one height is the later one.
        if ((contract::has_parts(*earlier) || contract::has_parts(record)) &&
            *earlier->find("height") == Json{context.height.value})
            return Refusal{Fault::bad_contract, "this block has a version of it already"};
    }
    if (!contract::has_parts(record)) {
        const auto names = register_whole(*token, change, context, changes);
        if (!names) return names.error();
        record.set("functions", strings_to_json(*names));
    } else if (!context.is_test) {
        if (const auto done = register_parts(*token, change, context, changes); !done) return done;
    }
    record.erase("iat");
    record.erase("source_parts");
    record.set("height", context.height.value);
    record.set("token", token->id);
    changes.put(contract_key(name), record);
    return {};
}

base::RuleResult<void> retire_contract(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "name"}))
        return Refusal{Fault::bad_arguments, "contract.retire takes the argument name"};
    const auto* name = arguments.find("name")->string();
    if (name == nullptr || !contract::is_name(*name)) return Refusal{Fault::bad_arguments, "/name"};
    ContractChange change{*name, context, changes};
    auto record = change.record();
    if (!record || record->find("retired") != nullptr)
        return Refusal{Fault::bad_contract, *name + " is not registered, or was retired"};
    change.retire_functions({});
    record->set("retired", context.height.value);
    changes.put(contract_key(*name), *record);
    return {};
}

}  // namespace ledger
