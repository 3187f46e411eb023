// SPDX-License-Identifier: Apache-2.0
#include "client/transactions.hpp"

#include <algorithm>
#include <chrono>
#include <optional>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/outcome.hpp"
#include "client/transaction_polls.hpp"
#include "ledger/witnesses.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;
using namespace std::chrono_literals;

namespace {

bool in_block(const Json& transaction) { return text_of(transaction, "status") == "in_block"; }

/// Sends a request about an accepted transaction.  Its failure must not look like that of the
/// transaction, or the user would submit the actions again.
template <class Request>
auto ask_about(Clock& clock, const std::string& id, const Request& request) {
    constexpr int kAttempts = 3;
    for (int attempt = 1;; ++attempt) {
        try {
            return request();
        } catch (const std::runtime_error& error) {
            if (attempt == kAttempts) throw_unconfirmed(id, error.what());
        }
        clock.sleep_for(1s);
    }
}

/// Throws RefusedError if the transaction is lost, or if a final block has refused it.
Outcome check_outcome(const Json& transaction) {
    const auto outcome = decide_outcome(transaction);
    if (outcome == Outcome::refused) {
        const Json& failure = member_of(transaction, "failure");
        throw RefusedError{"The contract refused the transaction: " + text_of(failure, "message") +
                           " (" + place_of(failure) + ')'};
    }
    if (outcome != Outcome::lost) return outcome;
    const Json* block = transaction.find("was_in_block");
    throw RefusedError{
        (block == nullptr ? "The transaction did not get into a block: "
                          : "The transaction was in block " + base::write_json(*block) +
                                ", which another chain has replaced: ") +
        text_of(transaction, "reason") + ". To submit its actions again, run `jotchain resubmit`."};
}

/// For a wait that has ended.  Throws if the transaction is dropped, or has failed in a block that
/// is not final.
void check_not_failing(const Json& transaction) {
    if (decide_outcome(transaction) == Outcome::dropped)
        throw UnknownOutcomeError{
            "The node has dropped transaction " + text_of(transaction, "id") + ": " +
            text_of(transaction, "reason") +
            ". Its token is still valid, so it may yet apply. To submit its actions so that they "
            "apply once, run `jotchain resubmit`."};
    if (const Json* failure = transaction.find("failure"))
        throw_unconfirmed(text_of(transaction, "id"),
                          "In block " + std::to_string(number_of(transaction, "height")) +
                              ", the transaction fails with \"" + text_of(*failure, "message") +
                              "\". That block is not final, so the result can change.");
}

/// Returns true if only one wallet may mine, so that no other node can replace a block.  The node
/// itself does not know this after its wallet has replaced the key.
bool has_only_one_miner(const Node& node) {
    return list_of(node.get("/v1/state/roles/miner"), "wallets").size() == 1;
}

/// Reports how many witnesses have voted, if it stays below two thirds for some seconds.
class FinalityProgress {
  public:
    explicit FinalityProgress(const Clock& clock) : clock_{clock} {}

    void update(const Json& status) {
        const Json& finality = member_of(status, "finality");
        const auto votes = number_of(finality, "votes");
        const auto voters = number_of(finality, "voters");
        const bool enough =
            ledger::two_thirds(static_cast<std::size_t>(votes), static_cast<std::size_t>(voters));
        if (enough || votes != votes_) since_ = clock_.steady_now();
        votes_ = votes;
        if (clock_.steady_now() - since_ < kDelay || votes == reported_) return;
        reported_ = votes;
        logging::write_note("not final yet: " + std::to_string(votes) + " of " +
                            std::to_string(voters) + " witnesses have voted");
    }

  private:
    static constexpr auto kDelay = 3s;
    const Clock& clock_;
    std::int64_t votes_ = -1;
    std::int64_t reported_ = -1;
    Clock::Instant since_ = clock_.steady_now();
};

Json wait_for_shared_block(const Node& node, const std::string& id, api::WaitGoal goal,
                           int seconds) {
    Json found;
    for (TransactionPolls polls{node.clock(), id, goal, seconds}; polls.has_time();) {
        found = ask_about(node.clock(), id, [&] { return node.get(polls.next_path()); });
        if (in_block(found) && !flag_of(found, "shared") &&
            ask_about(node.clock(), id, [&] { return has_only_one_miner(node); }))
            found.set("shared", true);
        const auto outcome = check_outcome(found);
        if (outcome == Outcome::saved || outcome == Outcome::final) return found;
    }
    check_not_failing(found);
    const auto time = std::to_string(seconds) + " s";
    if (found.find("height"))
        throw UnknownOutcomeError{
            "Block " + std::to_string(number_of(found, "height")) +
            " of this node contains transaction " + id + ", but after " + time +
            " no other member has confirmed that block. That needs a connected node that runs with "
            "--member, --vote or --mine. See `jotchain status`."};
    throw UnknownOutcomeError{
        "The transaction is still pending after " + time +
        ", and may still apply. `jotchain status` shows why, and `jotchain tx " + id +
        "` shows when it is in a block."};
}

}  // namespace

std::optional<Json> find_transaction(const Node& node, const std::string& name) {
    const auto reply = node.send_with_retries("GET", "/v1/transactions/" + name);
    if (is_absent(reply) || has_code(reply, "not_indexed") || has_code(reply, "bad_hex"))
        return std::nullopt;
    return read_reply(reply);
}

bool has_expired_finally(const Node& node, std::int64_t exp) {
    if (exp >= node.clock().now().seconds) return false;
    const auto height = number_of(member_of(node.get("/v1/chain"), "final"), "height");
    const auto page = node.get("/v1/blocks?count=1&from=" + std::to_string(height));
    return std::ranges::any_of(list_of(page, "blocks"),
                               [exp](const Json& block) { return number_of(block, "iat") > exp; });
}

bool may_renumber(const Node& node, const Json& transaction) {
    return decide_outcome(transaction) == Outcome::dropped && node.find_api_key().has_value();
}

void refuse_unchecked(const std::string& id) {
    throw RefusedError{
        "The earlier attempt has not applied. A change before it has had another outcome, so a key "
        "in it may now be that of another record. If its actions are still right, run `jotchain "
        "resubmit " +
        id + "`."};
}

std::int64_t wait_for_pending(const Node& node, const std::string& wallet, int seconds) {
    const auto deadline = node.clock().steady_now() + std::chrono::seconds{seconds};
    for (bool is_first = true;; is_first = false) {
        const auto last = node.find("/v1/state/seqs/" + wallet);
        const auto next = number_of(node.get("/v1/wallets/" + wallet), "next_seq");
        if (next - 1 == (last ? number_of(*last, "seq") : 0)) return next;
        if (node.clock().steady_now() > deadline)
            throw UnknownOutcomeError{
                "Earlier transactions of this wallet are still pending, so the "
                "command cannot tell what is missing. `jotchain status` shows why."};
        if (is_first)
            logging::write_note("note: The command waits for pending transactions of this wallet.");
        node.clock().sleep_for(200ms);
    }
}

Json wait_for_block(const Node& node, const std::string& id, int seconds) {
    return wait_for_shared_block(node, id, api::WaitGoal::block, seconds);
}

Json wait_until_saved(const Node& node, const std::string& id, int seconds) {
    return wait_for_shared_block(node, id, api::WaitGoal::saved, seconds);
}

Json wait_until_final(const Node& node, Json found, int seconds) {
    const auto id = text_of(found, "id");
    TransactionPolls polls{node.clock(), id, api::WaitGoal::final, seconds};
    FinalityProgress progress{node.clock()};
    while (check_outcome(found) != Outcome::final) {
        if (!polls.has_time()) {
            check_not_failing(found);
            throw UnknownOutcomeError{
                "The transaction is not final after " + std::to_string(seconds) +
                " s, so it can still apply or be undone. See `jotchain status` and `jotchain tx " +
                id + "`."};
        }
        progress.update(ask_about(node.clock(), id, [&] { return node.get("/v1/status"); }));
        const auto hint =
            in_block(found) ? "&height=" + std::to_string(number_of(found, "height")) : "";
        auto next =
            ask_about(node.clock(), id, [&] { return node.find(polls.next_path() + hint); });
        if (!next) throw_unconfirmed(id, "The node no longer knows the transaction.");
        check_outcome(*next);
        if (in_block(found) && !in_block(*next))
            logging::write_note("a reorganisation has removed the transaction from its block");
        if (in_block(*next) &&
            (!in_block(found) || text_of(*next, "block") != text_of(found, "block")))
            logging::write_note("now in block " + std::to_string(number_of(*next, "height")));
        found = std::move(*next);
    }
    return found;
}

}  // namespace client
