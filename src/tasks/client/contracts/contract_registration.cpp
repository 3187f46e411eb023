// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/contract_registration.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/contracts/upload_plan.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/organisations/staff.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/transactions.hpp"
#include "ledger/contracts/payloads.hpp"
#include "ledger/contracts/uploads.hpp"

namespace client {

using base::Json;

namespace {

/// Returns the uploads of the wallet by id.  Leaves out those that could expire while a change is
/// open, and those that the uploads of one more contract could displace.
std::map<std::string, Json> request_lasting_uploads(const Node& node, const std::string& wallet) {
    constexpr auto kNewest = ledger::kUploadsMax - ledger::kContractFunctionsMax - 1;
    std::map<std::string, Json> uploads;
    const auto list = node.find("/v1/state/epochs/uploads." + wallet);
    if (!list) return uploads;
    for (const Json& item :
         list_of(*list, "uploads") | std::views::reverse | std::views::take(kNewest)) {
        const auto id = text_of(item, "id");
        if (number_of(item, "iat") < node.clock().now().seconds - ledger::kReusedUploadSeconds)
            continue;
        const auto key = fmt::format("upload.{}.{}", wallet, id);
        if (auto record = node.find("/v1/state/epochs/" + base::percent_encode(key)))
            uploads.emplace(id, std::move(*record));
    }
    return uploads;
}

Json make_upload_action(const jose::PublicKey& key, const char* kind, const std::string& text,
                        const std::string& what) {
    auto action = Json::object({{"action", "contract.upload"}, {kind, text}});
    if (!fits_into_token(key, action))
        throw RefusedError{what +
                           " does not fit into a transaction of 64 KiB, whose encoding adds a "
                           "third. Shorten it, or split the contract. If a table generates it, "
                           "move some columns to another table. Protocol version 4 has more room."};
    return action;
}

struct Registration {
    Json::Array uploads;  // the actions
    Json payload;         // of the contract token
};

Registration prepare_parts(const Node& node, const std::string& wallet,
                           const registers::ContractDraft& draft) {
    const lang::ContractParts parts{draft.payload, draft.functions, draft.source};
    return {plan_uploads(node, wallet, parts), parts.token};
}

Registration prepare_whole(const Node& node, const std::string& wallet, jose::Signer& signer,
                           const registers::ContractDraft& draft) {
    const auto& key = signer.key();
    const auto uploads = request_lasting_uploads(node, wallet);
    Json::Array missing;
    if (!uploads.contains(text_of(draft.payload, "source")))
        missing.push_back(make_upload_action(key, "source", draft.source, "The source"));
    std::vector<std::string> ids;
    for (const Json& function : draft.functions) {
        const auto found = std::ranges::find_if(uploads, [&](const auto& upload) {
            return is_same_program(function, upload.second) &&
                   member_of(upload.second, "version") == member_of(function, "version");
        });
        if (found != uploads.end()) {
            ids.push_back(found->first);
            continue;
        }
        const auto token = sign_payload(signer, jose::Typ::function, function, node.clock().now());
        ids.push_back(base::hex(base::sha256(token)));
        missing.push_back(
            make_upload_action(key, "token", token, "The action " + text_of(function, "name")));
    }
    auto payload = draft.payload;
    payload.set("functions", Json::Array(ids.begin(), ids.end()));
    return {std::move(missing), std::move(payload)};
}

}  // namespace

std::string find_contract_proposal(const Node& node, const ComparedContract& contract) {
    const OpenChanges changes{node};
    for (const auto& change : changes.all())
        for (const Json& review : changes.list_contracts(change))
            if (review.find("verified") && flag_of(review, "verified") &&
                text_of(review, "source_id") == text_of(contract.draft.payload, "source"))
                return change.id;
    return {};
}

Json::Array upload_contract(const Node& node, jose::Signer& signer, const Source& source,
                            const ComparedContract& contract) {
    const auto wallet = text_of(request_own_wallet(node, signer), "id");
    settle_open_outcomes(node, signer.key().id());
    const auto [uploads, payload] = source.contract.file.has_parts()
                                        ? prepare_parts(node, wallet, contract.draft)
                                        : prepare_whole(node, wallet, signer, contract.draft);
    for (const auto& together : split_into_transactions(node, signer.key(), uploads, false))
        wait_for_block(node, text_of(submit_transaction(signer, node, together), "id"),
                       kBlockWaitSeconds);
    Json::Array change;
    for (const auto& name : contract.difference.cut_off)
        change.push_back(Json::object({{"action", "retire_function"}, {"name", name}}));
    const auto token = sign_payload(signer, jose::Typ::contract, payload, node.clock().now());
    change.push_back(Json::object({{"action", "contract.register"}, {"token", token}}));
    std::ranges::copy(contract.difference.guards, std::back_inserter(change));
    return change;
}

}  // namespace client
