// SPDX-License-Identifier: Apache-2.0
// Signs and submits actions so that they apply once.  docs/API.md, "Exactly once", has the rules.
//
// Of all transactions with one `seq`, only one can enter the chain.  So it is always safe to sign
// the actions again with the same number.  Another number is safe only if the earlier transaction
// can no longer apply.  The word of the node is not enough for that, because it could pretend a
// failure: it must show another transaction that this key has signed with that number.
#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "base/hash.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/attempt_log.hpp"
#include "client/node.hpp"
#include "client/node_reply.hpp"
#include "client/organisations/value_readers.hpp"
#include "client/outcome.hpp"
#include "client/sealing.hpp"
#include "client/submitting/repeated_values.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_signer.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/tx.hpp"
#include "log/notes.hpp"
#include "os/random.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::size_t kNonceCharacters = 24;  // of two bits each
/// As in the libraries.  A miner whose clock is behind would not take a transaction from now.
constexpr std::int64_t kBackdatedSeconds = 300;
/// For how long a submission competes for a number, or waits until an earlier attempt is excluded.
constexpr std::chrono::seconds kSubmissionTime{120};

/// A sign-off says that a person has checked a record, so a wallet that is unlocked is not enough.
void confirm_sign_offs(jose::Signer& signer, const std::vector<std::string>& sign_offs) {
    for (const auto& sentence : sign_offs) logging::write_note("note: " + sentence);
    if (auto* opened = dynamic_cast<WalletSigner*>(&signer); opened && !sign_offs.empty())
        opened->require_passphrase();
}

class Submitter {
  public:
    Submitter(jose::Signer& signer, Node node, std::vector<Json> actions, SigningOptions options,
              std::vector<contract::Disclosure> disclosures = {})
        : signer_{signer},
          node_{std::move(node)},
          actions_(std::move(actions)),
          disclosures_{std::move(disclosures)},
          options_{std::move(options)} {
        if (const auto& key = options_.idempotency_key; !key.empty())
            log_.emplace(network_.hex(), text_of(request_wallet(), "id"), key, actions_);
    }

    void end_payload_with(std::string whitespace) { whitespace_ = std::move(whitespace); }

    Submission submit() {
        for (;; node_.clock().sleep_for(std::chrono::milliseconds{50})) {
            auto attempts = log_ ? log_->read() : std::vector<SignedAttempt>{};
            if (options_.earlier) attempts.push_back(*options_.earlier);
            // An attempt that arrives after this request has this number, or the search finds it.
            const auto wallet = request_wallet();
            wallet_ = text_of(wallet, "id");
            const auto seq = number_of(wallet, "next_seq");
            if (auto earlier = find_accepted(attempts)) return std::move(*earlier);
            if (!std::ranges::all_of(attempts, [&](auto& one) { return is_excluded(one, seq); }))
                continue;
            try {
                if (auto sent = send(wallet, seq)) return std::move(*sent);
            } catch (const NeedsApprovalError&) {
                if (!options_.may_propose || is_proposal_) throw;
                propose();
                if (auto sent = send(wallet, seq)) return std::move(*sent);
            }
        }
    }

  private:
    [[nodiscard]] Json request_wallet() const {
        return node_.get("/v1/wallets/" + base::text(signer_.key().id()));
    }
    [[nodiscard]] bool has_time() const { return node_.clock().steady_now() < deadline_; }

    std::optional<Submission> find_accepted(const std::vector<SignedAttempt>& attempts) const {
        std::set<std::string> copies;  // of lost attempts, which `jotchain resubmit` may have made
        for (const auto& attempt : attempts) {
            const auto found =
                excluded_.contains(attempt.id) ? std::nullopt : find_transaction(node_, attempt.id);
            if (!found) continue;
            if (needs_check(*found)) refuse_unchecked(attempt.id);
            if (const auto outcome = decide_outcome(*found);
                outcome != Outcome::lost && outcome != Outcome::dropped)
                return describe(acceptance_of(*found), attempt);
            if (found->find("sent_again")) copies.insert(text_of(*found, "sent_again"));
        }
        for (const auto& attempt : attempts) copies.erase(attempt.id);
        if (!copies.empty())
            throw_unconfirmed(*copies.begin(),
                              "The actions were submitted again without this key.");
        return std::nullopt;
    }

    /// Returns another transaction that this key has signed with the number of the attempt.
    [[nodiscard]] std::optional<Json> find_rival(const SignedAttempt& attempt) const {
        auto found = find_transaction(node_, wallet_ + '@' + std::to_string(attempt.seq));
        const auto tx = ledger::parse_tx(found ? text_of(*found, "token") : "");
        jose::Verifier verifier;
        const bool is_rival = tx && tx->seq == attempt.seq && tx->network == network_ &&
                              tx->id.hex() != attempt.id &&
                              ledger::VerifiedTx::verify(*tx, signer_.key(), verifier).has_value();
        return is_rival ? found : std::nullopt;
    }

    /// Returns whether the attempt cannot apply together with a new transaction with number `seq`,
    /// or false if that will be known soon.  The attempt may be waiting on another node.
    bool is_excluded(const SignedAttempt& attempt, std::int64_t seq) {
        if (attempt.seq == seq || excluded_.contains(attempt.id)) return true;
        if (attempt.seq > seq) {
            const auto found = find_transaction(node_, attempt.id);
            if ((found && may_renumber(node_, *found)) || has_expired_finally(node_, attempt.exp))
                return true;
        }
        const auto rival = attempt.seq < seq ? find_rival(attempt) : std::nullopt;
        if (rival && flag_of(*rival, "final")) return excluded_.insert(attempt.id).second;
        if (!rival || !has_time())
            throw_unconfirmed(attempt.id,
                              "The node cannot rule out an earlier attempt with this key.");
        node_.clock().sleep_for(std::chrono::milliseconds{500});
        return false;
    }

    void propose() {
        for (const Json& action : actions_)
            if (const auto name = text_of(action, "action"); !ledger::find_protocol_action(name))
                throw RefusedError{
                    "More than one admin must approve an action of this transaction, but they can "
                    "only approve actions of the protocol. Submit " +
                    name + " in another transaction."};
        actions_ = {Json::object({{"action", "propose_change"}, {"actions", actions_}})};
        is_proposal_ = true;
    }

    /// Returns nothing if another program was faster.
    std::optional<Submission> send(const Json& wallet, std::int64_t seq) {
        auto sealed = actions_;
        // This comes after the attempt log, whose key must not depend on a record.
        omit_repeated_values(node_, signer_, sealed);
        auto disclosures = disclosures_;
        const auto sign_offs = seal_actions(node_, sealed, disclosures);
        if (!disclosures.empty()) check_receiving_node(node_, wallet, sealed);
        if (!std::exchange(has_signed_, true)) confirm_sign_offs(signer_, sign_offs);
        const auto token = sign_unique(signer_, network_, seq, std::move(sealed),
                                       node_.clock().now(), whitespace_);
        const SignedAttempt attempt{base::hex(base::sha256(token)), seq,
                                    node_.clock().now().seconds + ledger::kTxLifetimeMax,
                                    is_proposal_};
        if (log_ && !log_->add(attempt)) return std::nullopt;
        if (options_.on_signed) options_.on_signed(network_, attempt);
        const auto reply =
            post_transaction(node_, contract::write_sd_jwt({token, disclosures}), options_.answers);
        if (!has_code(reply, "seq_used") || !has_time() || !find_rival(attempt))
            return describe(read_acceptance(reply), attempt);
        excluded_.insert(attempt.id);
        return std::nullopt;
    }

    static Submission describe(Json answer, const SignedAttempt& attempt) {
        if (attempt.is_proposal) answer.set("proposed", true);
        return {std::move(answer), attempt.id, attempt.is_proposal};
    }

    jose::Signer& signer_;
    Node node_;
    std::vector<Json> actions_;
    std::vector<contract::Disclosure> disclosures_;
    SigningOptions options_;
    base::NetworkId network_ = request_network_id(node_);
    std::string wallet_;
    std::string whitespace_;
    bool is_proposal_ = false;
    bool has_signed_ = false;
    std::optional<AttemptLog> log_;
    std::set<std::string> excluded_;  // ids of attempts that can never apply
    Clock::Instant deadline_ = node_.clock().steady_now() + kSubmissionTime;
};

}  // namespace

std::string sign_unique(jose::Signer& signer, const base::NetworkId& network, std::int64_t seq,
                        std::vector<Json> sealed, base::Time now, std::string_view whitespace) {
    const base::Time time{now.seconds - kBackdatedSeconds};
    auto payload = ledger::tx_payload(
        {network, seq, time, {time.seconds + ledger::kTxLifetimeMax}, std::move(sealed)});
    payload += whitespace;
    if (whitespace.empty())
        for (const char byte : os::random_bytes(kNonceCharacters)) payload += " \t\n\r"[byte & 3];
    return jose::sign_token(signer, jose::Typ::transaction, payload);
}

std::string sign_transaction(jose::Signer& signer, const Node& node, std::vector<Json> actions,
                             std::vector<contract::Disclosure> disclosures) {
    const auto network = request_network_id(node);
    const auto wallet = node.get("/v1/wallets/" + base::text(signer.key().id()));
    const auto sign_offs = seal_actions(node, actions, disclosures);
    if (!disclosures.empty()) check_receiving_node(node, wallet, actions);
    confirm_sign_offs(signer, sign_offs);
    auto token = sign_unique(signer, network, number_of(wallet, "next_seq"), std::move(actions),
                             node.clock().now());
    return contract::write_sd_jwt({std::move(token), std::move(disclosures)});
}

Submission sign_and_submit(jose::Signer& signer, const Node& node, std::vector<Json> actions,
                           const SigningOptions& options) {
    return Submitter{signer, node, std::move(actions), options}.submit();
}

Json submit_transaction(jose::Signer& signer, const Node& node, std::vector<Json> actions,
                        const DoubtAnswers& answers) {
    return sign_and_submit(signer, node, std::move(actions),
                           {.answers = answers, .may_propose = false})
        .answer;
}

Submission submit_in_place_of(const ledger::Transaction& lost, jose::Signer& signer,
                              const Node& node,
                              const std::vector<contract::Disclosure>& disclosures,
                              const DoubtAnswers& answers) {
    Submitter submitter{signer, node, lost.actions, {.answers = answers}, disclosures};
    submitter.end_payload_with(lost.jws.payload.substr(lost.jws.payload.rfind('}') + 1));
    return submitter.submit();
}

}  // namespace client
