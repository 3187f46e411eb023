// SPDX-License-Identifier: Apache-2.0
// Signs the action of one request so that it applies once, and waits until it is final.
//
// Of all transactions of a wallet with one number, only one can enter the chain.  So the action is
// signed again only with the number of its earlier attempts, or when those can no longer apply.
// With an idempotency key, each attempt is on the disk before the engine gets it.
//
// The writers of an account take turns only until the pool has their transaction.  They wait for
// the blocks together.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "plain_api/attempt_store.hpp"
#include "plain_api/call.hpp"
#include "plain_api/turns.hpp"

namespace plain_api {

/// All functions throw Refusal.
class Submitter {
  public:
    struct Draft {
        client::ArgumentFields fields;
        base::Json action;  // with private values in plain
        /// The action was made from the stored record, and is made again if that has changed.
        bool follows_record = false;
    };

    /// Waits for other requests with the same idempotency key.
    Submitter(const Call& call, const base::Json& body);

    /// Returns the final transaction.  Does not call `make` if an earlier attempt has applied.
    base::Json submit(const std::function<Draft()>& make);
    /// Whether the transaction is that of an earlier request.
    [[nodiscard]] bool is_repeat() const { return is_repeat_; }

  private:
    /// Returns the attempt that is in a final block, or nullopt if the node has none of them.
    std::optional<base::Json> wait_for_attempts();
    /// Forgets the attempts that can no longer apply.  Returns the attempt that is final instead,
    /// if one has come back from a peer.
    std::optional<base::Json> exclude_attempts();
    /// Returns the `failure` if the contract refuses.  Signs nothing if the next number is not that
    /// of all earlier attempts.
    std::optional<base::Json> send(const Draft& draft);
    [[nodiscard]] std::optional<base::Json> find_transaction(const std::string& name) const;
    /// Returns nullopt if the transaction is unknown, dropped or lost.  `name` is an id or
    /// WALLET@SEQ.
    [[nodiscard]] std::optional<base::Json> wait_until_final(const std::string& name) const;
    [[nodiscard]] std::int64_t request_next_seq() const;
    void save_attempts();
    /// If so, the request must not get 429 or 5xx, after which tools repeat it unasked.
    [[nodiscard]] bool could_apply_twice() const { return !keyed_ && !attempts_.empty(); }
    [[noreturn]] void report_unknown_outcome() const;

    const Call& call_;
    std::optional<KeyedRequest> keyed_;
    std::optional<Turns::Turn> key_turn_;
    Attempts attempts_;  // that may have applied or may still apply; they have the same number
    bool is_just_accepted_ = false;  // the last attempt
    bool is_repeat_ = true;
};

}  // namespace plain_api
