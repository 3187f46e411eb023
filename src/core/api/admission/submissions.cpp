// SPDX-License-Identifier: Apache-2.0
#include "api/admission/submissions.hpp"

#include <algorithm>
#include <span>

#include "api/admission/contract_guards.hpp"
#include "api/admission/future_block.hpp"
#include "api/admission/stop_guard.hpp"
#include "api/batch_limits.hpp"
#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/respond.hpp"
#include "base/loose_json.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

Doubts find_change_doubts(const ledger::Transaction& tx, std::span<const std::string_view> earlier,
                          const NodeRequest& request) {
    const auto& view = request.view;
    if (view.pending.find(tx.id.hash) != nullptr ||
        std::ranges::none_of(tx.actions, [](const Json& action) {
            return ledger::find_protocol_action(base::loose::text_or_empty(action, "action"));
        }))
        return {};
    Doubts doubts;
    // Only an admin may cause the search.  The rules refuse everybody else.
    if (const auto sender =
            changes_contract(tx.actions, view) ? find_signer(tx, view.tip->state) : std::nullopt;
        sender && sender->has_role("admin"))
        doubts = find_contract_doubts(tx.actions, view);
    doubts.append_range(doubt_stop(find_network_stop(tx, earlier, view, request.info)));
    return doubts;
}

/// Returns a SubmitToken or a refusal.  `earlier` has the tokens before it in its batch.
Outcome read_submission(std::string_view text, const NodeRequest& request,
                        std::span<const std::string_view> earlier = {}) {
    auto submitted = contract::parse_sd_jwt(text);
    if (!submitted) return refused(submitted.error());
    auto& [token, disclosures] = *submitted;
    if (token.size() > ledger::kEntryBytesMax) return refused(Fault::token_too_large);
    if (!disclosures.empty() && !request.http.loopback && !request.http.tls)
        return problem(403, "Forbidden", "Send private values only over HTTPS.");
    if (auto refusal = refuse_for_future_block(token, request.view)) return std::move(*refusal);
    auto force = Force::parse(query_value(request.http.query, "force").value_or(""));
    if (!force) return bad_request("`force` " + force.error());
    SubmitToken submission{std::move(token), std::move(disclosures), std::move(*force)};
    if (auto tx = ledger::parse_tx(submission.token)) {
        const auto doubts = find_change_doubts(*tx, earlier, request);
        if (const auto open = submission.force.list_unanswered(doubts); !open.empty())
            return refuse_doubts(open);
        submission.transaction = std::make_shared<const ledger::Transaction>(std::move(*tx));
    }
    return Command{std::move(submission)};
}

}  // namespace

Outcome submit_token(const NodeRequest& request) {
    std::string_view body = request.http.body;
    if (body.ends_with('\n')) body.remove_suffix(1);
    return read_submission(body, request);
}

Outcome submit_tokens(const NodeRequest& request) {
    const auto json = base::parse_json(request.http.body);
    const auto* texts = json && base::has_members(*json, {"transactions"})
                            ? json->find("transactions")->array()
                            : nullptr;
    if (texts == nullptr || texts->empty() || texts->size() > kBatchTransactionsMax ||
        !std::ranges::all_of(*texts, [](const Json& text) { return text.string() != nullptr; }))
        return bad_request(R"(The body must be {"transactions":[TOKEN,…]}, with 1 to )" +
                           std::to_string(kBatchTransactionsMax) + " tokens.");
    SubmitBatch batch;
    std::vector<std::string_view> earlier;
    for (const Json& text : *texts) {
        // Members copy the private values of a transaction in one message.
        auto outcome = text.string()->size() > kHttpBodyBytesMax
                           ? problem(413, "Payload Too Large",
                                     "A transaction with its private values has at most 128 KiB.")
                           : read_submission(*text.string(), request, earlier);
        if (auto* refusal = std::get_if<Response>(&outcome)) {
            batch.refusal = std::move(*refusal);
            break;
        }
        batch.tokens.push_back(std::get<SubmitToken>(std::get<Command>(std::move(outcome))));
        earlier.emplace_back(text.string()->data(), batch.tokens.back().token.size());
    }
    return batch;
}

}  // namespace api
