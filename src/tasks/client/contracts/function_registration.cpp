// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/function_registration.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>
#include <utility>

#include "api/records/documents.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/organisations/staff.hpp"
#include "client/transactions.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/tx.hpp"

namespace client {

using base::Json;

namespace {

std::size_t estimate_token_bytes(const jose::PublicKey& key, const Json::Array& actions) {
    constexpr std::size_t kReserve = 100;  // bytes; the real token has longer numbers
    const auto payload = ledger::tx_payload({{}, 1, {}, {}, actions});
    const auto signature_bytes = static_cast<std::size_t>(key.bits()) / 6 + 2;
    return jose::signing_input(jose::Typ::transaction, key.id(), payload).size() + signature_bytes +
           kReserve;
}

bool fit_in_transaction(const jose::PublicKey& key, Json::Array actions, bool may_be_proposed,
                        std::int64_t gas_max) {
    if (actions.size() > ledger::kActionsMax) return false;
    if (may_be_proposed)
        actions =
            Json::Array(1, Json::object({{"action", "propose_change"}, {"actions", actions}}));
    const auto bytes = estimate_token_bytes(key, actions);
    auto gas = ledger::kTxGas + ledger::kTokenByteGas * static_cast<std::int64_t>(bytes);
    for (const Json& action : actions)
        gas += ledger::gas_of(*ledger::find_protocol_action(text_of(action, "action")), action);
    return bytes <= ledger::kEntryBytesMax && gas <= gas_max;
}

bool proposes_function(const Change& change, const Json& function) {
    return std::ranges::any_of(change.actions, [&](const Json& action) {
        if (text_of(action, "action") != "register_function") return false;
        const auto payload = api::payload_of(text_of(action, "token"));
        return payload && is_same_program(function, *payload) &&
               member_of(*payload, "version") == member_of(function, "version");
    });
}

/// Throws RefusedError if the network would refuse the function, so that no other one of its file
/// is registered.
bool is_function_registered(const Json& function, const Json& functions) {
    const auto name = text_of(function, "name");
    const Json* current = functions.find(name);
    if (current == nullptr) return false;
    if (current->find("contract"))
        throw RefusedError{base::Refusal{base::Fault::name_owned,
                                         name + " belongs to " + text_of(*current, "contract")}};
    const auto version = number_of(*current, "version");
    if (version < number_of(function, "version")) return false;
    if (version == number_of(function, "version") && !current->find("retired") &&
        is_same_program(function, member_of(functions, fmt::format("{}@{}", name, version))))
        return true;
    throw RefusedError{base::Refusal{base::Fault::old_version, name}};
}

}  // namespace

bool is_same_program(const Json& payload, const Json& other) {
    return std::ranges::all_of(members_of(payload), [&](const auto& member) {
        const Json* value = other.find(member.name);
        return member.name == "source" || member.name == "version" ||
               (value != nullptr && *value == member.value);
    });
}

std::string sign_payload(jose::Signer& signer, jose::Typ typ, Json payload, base::Time now) {
    payload.set("iat", now.seconds);
    return jose::sign_token(signer, typ, base::write_json(payload));
}

std::vector<Json::Array> split_into_transactions(const Node& node, const jose::PublicKey& key,
                                                 const Json::Array& actions, bool may_be_proposed) {
    const auto gas_max = number_of(member_of(node.get("/v1/network"), "params"), "tx_gas_max");
    std::vector<Json::Array> transactions;
    for (const Json& action : actions) {
        auto together = transactions.empty() ? Json::Array{} : transactions.back();
        together.push_back(action);
        if (!transactions.empty() && fit_in_transaction(key, together, may_be_proposed, gas_max))
            transactions.back().push_back(action);
        else
            transactions.emplace_back(1, action);
    }
    return transactions;
}

bool fits_into_token(const jose::PublicKey& key, const Json& action) {
    return estimate_token_bytes(key, Json::Array(1, action)) <= ledger::kEntryBytesMax;
}

void prepare_admin(const Node& node, const jose::Signer& signer) {
    const auto wallet = request_own_wallet(node, signer);
    if (!is_admin(wallet))
        throw RefusedError{
            "Only an admin can register contracts. If you have made your wallet in a "
            "browser, copy its file into the data directory as NAME.jwe with the "
            "mode 600, and pass --wallet NAME."};
    wait_for_pending(node, text_of(wallet, "id"), kBlockWaitSeconds);
}

void refuse_owned_collections(const Node& node, const std::vector<Json>& payloads) {
    std::set<std::string> names;
    for (const Json& function : payloads)
        for (const auto& name : texts_of(function, "collections")) names.insert(name);
    for (const auto& name : names)
        if (const auto owner = node.find("/v1/state/epochs/collection." + name);
            owner && !flag_of(*owner, "shared"))
            throw RefusedError{base::Refusal{base::Fault::name_owned,
                                             name + " belongs to " + text_of(*owner, "contract")}};
}

bool remove_finished_functions(const Node& node, std::vector<Json>& payloads) {
    // A change that is applied between the two requests then counts as proposed, and not as
    // missing.
    const OpenChanges changes{node};
    const auto functions = node.get("/v1/state/functions");
    std::erase_if(payloads,
                  [&](const Json& one) { return is_function_registered(one, functions); });
    return 0 < std::erase_if(payloads, [&](const Json& one) {
               return std::ranges::any_of(changes.all(), [&](const Change& change) {
                   return proposes_function(change, one);
               });
           });
}

}  // namespace client
