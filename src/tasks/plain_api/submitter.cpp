// SPDX-License-Identifier: Apache-2.0
#include "plain_api/submitter.hpp"

#include <algorithm>
#include <chrono>
#include <exception>
#include <utility>
#include <vector>

#include "api/problems.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/outcome.hpp"
#include "client/sealing.hpp"
#include "contract/disclosure.hpp"
#include "lang/registers/refusals.hpp"
#include "ledger/limits.hpp"
#include "plain_api/refusal.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::chrono::milliseconds kRetryPause{50};

/// The order of the members and the spaces in the body do not count.
std::string describe_content(const api::Request& request, const Json& body) {
    return request.method + ' ' + request.path + '\n' + request.if_match + '\n' +
           base::write_json(body);
}

}  // namespace

Submitter::Submitter(const Call& call, const Json& body) : call_{call} {
    const auto& key = call.request.idempotency_key;
    if (key.empty()) return;
    client::AttemptLog::check_key(key);
    keyed_ = KeyedRequest{call.wallet(), key, describe_content(call.request, body)};
    key_turn_.emplace(call.turns, "key " + call.wallet() + key);
    attempts_ = call.attempts.read(*keyed_, call.node.clock().now());
}

Json Submitter::submit(const std::function<Draft()>& make) try {
    bool may_make_again = true;
    for (;;) {
        std::optional<Json> failure;
        if (auto transaction = wait_for_attempts()) {
            if (client::decide_outcome(*transaction) == client::Outcome::final)
                return std::move(*transaction);
            failure = client::member_of(*transaction, "failure");
            attempts_.clear();  // they all have the number that it has used
            save_attempts();
        } else {
            try {
                const auto draft = make();
                may_make_again = draft.follows_record;
                failure = send(draft);
            } catch (const Refusal& refusal) {
                if (attempts_.empty()) throw;
                if (refusal.response.status >= 500) report_unknown_outcome();
                // Otherwise an attempt may have applied meanwhile, and caused this refusal.
                if (request_next_seq() <= attempts_.back().seq) throw;
            }
        }
        if (!failure) continue;
        if (!may_make_again || loose::text_or_empty(*failure, "code") != lang::kRecordChanged.code)
            refuse_failure(*failure);
        call_.node.clock().sleep_for(kRetryPause);  // until a block has the other change
    }
} catch (const Refusal& refusal) {
    const auto status = refusal.response.status;
    if (could_apply_twice() && (status == 429 || status >= 500)) report_unknown_outcome();
    throw;
} catch (const std::exception&) {
    if (could_apply_twice()) report_unknown_outcome();
    throw;
}

std::optional<Json> Submitter::wait_for_attempts() try {
    if (attempts_.empty()) return std::nullopt;
    // The pool can have a transaction before the view has it, and only `wait` expects that.
    if (std::exchange(is_just_accepted_, false))
        if (auto transaction = wait_until_final(attempts_.back().id + "?wait=final"))
            return transaction;
    for (const auto& attempt : attempts_)
        if (auto transaction = wait_until_final(attempt.id)) return transaction;
    call_.node.clock().sleep_for(kRetryPause);
    return exclude_attempts();
} catch (const Refusal&) {
    report_unknown_outcome();
}

std::optional<Json> Submitter::exclude_attempts() {
    const auto seq = attempts_.back().seq;
    if (const auto next = request_next_seq(); seq >= next) {
        // If an earlier transaction was dropped too, its number would stay free for a day.
        const auto found = seq > next ? find_transaction(attempts_.back().id) : std::nullopt;
        if ((found && client::decide_outcome(*found) == client::Outcome::dropped) ||
            attempts_.back().exp < call_.views.get()->final->header().iat.seconds)
            attempts_.clear();
        return std::nullopt;
    }
    auto winner = wait_until_final(call_.wallet() + '@' + std::to_string(seq));
    if (!winner) return std::nullopt;
    const auto id = client::text_of(*winner, "id");
    if (std::ranges::contains(attempts_, id, &client::SignedAttempt::id)) return winner;
    attempts_.clear();
    return std::nullopt;
}

std::optional<Json> Submitter::send(const Draft& draft) {
    std::vector<contract::Disclosure> disclosures;
    const auto sealed = client::seal_action(call_.node, draft.fields, draft.action, disclosures);
    const Turns::Turn numbers{call_.turns, "numbers " + call_.wallet()};
    const auto seq = request_next_seq();
    if (!attempts_.empty() && attempts_.back().seq != seq) return std::nullopt;
    const auto token = call_.sign(seq, sealed);
    attempts_.push_back({client::id_of_transaction(token), seq,
                         call_.node.clock().now().seconds + ledger::kTxLifetimeMax});
    save_attempts();
    is_repeat_ = false;
    const auto text = contract::write_sd_jwt({token, std::move(disclosures)});
    const auto force = api::query_value(call_.request.query, "force").value_or("");
    const auto reply = call_.node.send("POST", "/v1/tokens" + client::write_force_query(force),
                                       {"application/jwt", text});
    is_just_accepted_ = reply.status < 300;
    if (is_just_accepted_) return std::nullopt;
    const auto problem = base::parse_json(reply.body).value_or(Json{});
    if (reply.status >= 500 && problem.find("rule") == nullptr) report_unknown_outcome();
    attempts_.pop_back();  // a refused token does not leave the node
    save_attempts();
    if (const Json* failure = problem.find("failure")) return *failure;
    if (!client::has_code(reply, "seq_used")) pass_on(reply);
    call_.node.clock().sleep_for(std::chrono::milliseconds{1});  // until the view has that number
    return std::nullopt;
}

std::optional<Json> Submitter::find_transaction(const std::string& name) const {
    const auto reply = call_.node.send("GET", "/v1/transactions/" + name);
    if (client::is_absent(reply) || client::has_code(reply, "not_indexed")) return std::nullopt;
    return read_or_pass_on(reply);
}

std::optional<Json> Submitter::wait_until_final(const std::string& name) const {
    auto found = find_transaction(name);
    for (bool is_first = true; found; is_first = false) {
        if (client::needs_check(*found))
            throw client::RefusedError{
                "This write has not applied. A change before it has had another outcome, so a key "
                "in it may now be that of another record. Check that, and use a new "
                "Idempotency-Key."};
        if (const auto outcome = client::decide_outcome(*found);
            outcome == client::Outcome::lost || outcome == client::Outcome::dropped)
            return std::nullopt;
        if (client::flag_of(*found, "final")) break;
        // The node answers at once if too many requests wait.
        if (!is_first) call_.node.clock().sleep_for(kRetryPause);
        found = find_transaction(client::text_of(*found, "id") + "?wait=final");
    }
    return found;
}

std::int64_t Submitter::request_next_seq() const {
    const auto reply = call_.node.send("GET", "/v1/wallets/" + call_.wallet());
    return client::number_of(read_or_pass_on(reply), "next_seq");
}

void Submitter::save_attempts() {
    if (keyed_) call_.attempts.write(*keyed_, attempts_, call_.node.clock().now());
}

void Submitter::report_unknown_outcome() const {
    const auto& id = attempts_.back().id;
    const auto advice = keyed_ ? "Repeat the request with the same Idempotency-Key."
                               : "Request /v1/transactions/" + id + " before you repeat it.";
    auto type = api::kOutcomeUnknown;
    if (could_apply_twice()) type.status = 409;
    auto response = api::problem(type, "The write is not final, but may still apply. " + advice,
                                 Json::object({{"transaction", id}}));
    if (keyed_) response.headers.emplace_back("Retry-After", "1");
    throw Refusal{std::move(response)};
}

}  // namespace plain_api
