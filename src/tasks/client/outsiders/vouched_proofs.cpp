// SPDX-License-Identifier: Apache-2.0
#include "client/outsiders/vouched_proofs.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "client/errors.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

/// Waits for the outsiders whom the node is about to ask.
Json request_vouchers(const Node& node, base::Height at) {
    constexpr std::chrono::milliseconds kPause{250};
    const auto end = node.clock().steady_now() + std::chrono::seconds{40};
    for (;; node.clock().sleep_for(kPause)) {
        auto answer = node.get(fmt::format("/v1/vouchers?at={}", at.value));
        if (!flag_of(answer, "more_soon") || node.clock().steady_now() > end) return answer;
    }
}

bool has_same_records(const Json& one, const Json& other) {
    const auto value_of = [](const Json& record) {
        const auto* value = record.find("value");
        return value != nullptr ? std::optional{*value} : std::nullopt;
    };
    return std::ranges::equal(list_of(one, "records"), list_of(other, "records"), {}, value_of,
                              value_of);
}

}  // namespace

ledger::Checkpoint block_of_payload(const Json& payload) {
    const auto token = payload.find("history") ? text_of(member_of(payload, "history"), "block")
                       : payload.find("final") ? text_of(payload, "final")
                                               : text_of(member_of(payload, "start"), "block");
    const auto block = chain::parse_block_token(token);
    if (!block) throw RefusedError{block.error()};
    return {block->header.height, block->id};
}

Json vouchers_of(std::string_view token) {
    const auto payload = base::parse_json(jose::parse_jws(token, jose::Typ::proof)->payload);
    const auto* list = payload->find("vouchers");
    return list != nullptr ? *list : Json(Json::Array{});
}

Json move_to_vouched_block(const Node& node, ProofSubject subject,
                           const std::optional<ledger::Checkpoint>& pin, Json payload) {
    if (subject.records.empty()) return payload;
    const auto answer = request_vouchers(node, block_of_payload(payload).height);
    for (const auto& height : list_of(answer, "earlier")) {
        subject.at = base::write_json(height);
        try {
            if (auto earlier = request_proof(node, subject, pin);
                has_same_records(earlier, payload))
                return earlier;
        } catch (const RefusedError&) {
            // The node no longer has that state, or the collection did not exist.
        }
    }
    return payload;
}

bool add_vouchers(const Node& node, Json& payload) {
    const auto block = block_of_payload(payload);
    auto list = payload.find("vouchers") ? list_of(payload, "vouchers") : Json::Array{};
    const auto answer = request_vouchers(node, block.height);
    for (const auto& voucher : list_of(answer, "vouchers"))
        if (list.size() < vouchers::kProofVouchersMax && !std::ranges::contains(list, voucher))
            list.push_back(voucher);
    if (list.empty()) return false;
    if (const auto valid = vouchers::check_vouchers(list, block, {}); !valid)
        throw RefusedError{"The node has sent a wrong voucher. " + valid.error()};
    payload.set("vouchers", std::move(list));
    return true;
}

void report_vouchers(const Node& node, const Json& payload) {
    const auto status = node.get("/v1/status");
    const auto outsiders = status.find("outsiders") ? list_of(status, "outsiders") : Json::Array{};
    bool has_failure = false;
    for (const auto& one : outsiders) {
        if (one.find("problem") == nullptr) continue;
        has_failure = true;
        logging::write_note(fmt::format("warning: The {} at {} fails. {}", text_of(one, "kind"),
                                        text_of(one, "host"), text_of(one, "problem")));
    }
    if (payload.find("vouchers") != nullptr) return;
    throw RefusedError{std::string{"No outsider has vouched for this yet. "} +
                       (outsiders.empty()
                            ? "This node asks none: give it the setting stamp_authority or "
                              "witness_policy, or wait for another member's node that has one."
                        : has_failure ? "Run this command again when they work."
                                      : "Run this command again after the node's vouch_interval.")};
}

}  // namespace client
