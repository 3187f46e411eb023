// SPDX-License-Identifier: Apache-2.0
// The transactions in the JSON that a user gives to `submit`.
#pragma once
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

/// By default, a node takes 60 transactions at once from a wallet that has logged in.
inline constexpr std::size_t kListedTransactionsMax = 50;

/// One or more transactions that are not signed yet.  If there are several, each error says which
/// one has caused it, and what has happened to the others.
class TransactionList {
  public:
    using Actions = base::Json::Array;
    /// Submits one transaction.  Returns false if it was accepted, but has not applied yet.
    using Send = std::function<bool(const Actions& actions, const std::string& idempotency_key)>;

    /// An action, a list of actions and `{"actions":[…]}` are one transaction.  A list of the last
    /// form has one transaction for each item.  Throws UsageError.
    explicit TransactionList(const base::Json& json);

    [[nodiscard]] std::size_t size() const { return transactions_.size(); }

    /// Calls `prepare_typed_actions` for each transaction.
    void normalise(const Node& node);
    /// Lets `change` edit the actions of all transactions as one list.  It must keep their number.
    void edit(const std::function<void(Actions&)>& change);
    /// Throws RefusedError if one of several transactions is too large, or has an action that is
    /// unknown or does not fit its schema.  A single one gets these checks when it is sent.
    void check(const Node& node) const;

    /// Returns all actions, because later transactions may need the changes of earlier ones.
    /// Throws UsageError if several transactions have more actions than one may have.
    [[nodiscard]] Actions join_for_dry_run() const;
    /// Sends the transactions in order, and stops at the first exception.  Each gets a key that
    /// follows from its position and from `idempotency_key`, unless that is empty.
    void send_each(const std::string& idempotency_key, const Send& send) const;

  private:
    [[nodiscard]] Actions join() const;

    std::vector<Actions> transactions_;
};

}  // namespace client
