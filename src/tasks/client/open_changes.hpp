// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

/// A change that more than one admin must approve: a record changes/ID.
/// src/protocol/ledger/approvals.hpp explains the rules.
struct Change {
    std::string id;  // of the transaction that proposed it
    base::Json::Array actions;
    std::string proposer;                // id of a wallet
    std::vector<std::string> approvals;  // ids of the admins whose approvals count
    base::Time proposed;                 // time of its block
    base::Height height;                 // of its block
};

/// How many of the current admins have approved a change.
struct ApprovalCount {
    std::size_t approved = 0;
    std::size_t needed = 0;
    std::size_t admins = 0;
};

/// The open changes of a network, and what is needed to describe them.
class OpenChanges {
  public:
    explicit OpenChanges(Node node);

    /// The oldest first.
    [[nodiscard]] const std::vector<Change>& all() const { return changes_; }
    /// Returns null if the change was applied or withdrawn, or has ended.
    [[nodiscard]] const Change* find(const std::string& id) const;
    /// Returns the change whose id begins with this text of at least 6 characters.  Throws
    /// UsageError if there is not exactly one.
    [[nodiscard]] const Change& identify(const std::string& beginning) const;

    /// A sentence for each thing that the change does.  Names the current values, too.
    [[nodiscard]] std::vector<std::string> describe(const Change& change) const;
    /// What the node says about the contracts in the change: see
    /// api/contracts/contract_reviews.hpp.
    [[nodiscard]] base::Json::Array list_contracts(const Change& change) const;
    /// See api/status/change_warnings.hpp.
    [[nodiscard]] base::Json::Array list_warnings(const Change& change) const;
    [[nodiscard]] ApprovalCount count_approvals(const Change& change) const;
    /// Says how many admins have approved, how many must, and who can.
    [[nodiscard]] std::string describe_approvals(const Change& change) const;
    /// The ids of the admins besides the proposer who have sent a transaction since the proposal.
    [[nodiscard]] std::vector<std::string> active_admins(const Change& change) const;
    /// The name of a wallet.  If several wallets have this name, its id follows.
    [[nodiscard]] std::string name_of(const std::string& wallet) const;

  private:
    /// The roles of wallets after the earlier actions of a change.
    using ChangedRoles = std::map<std::string, std::vector<std::string>>;

    /// Returns null if `GET /v1/attention` does not list the change.
    [[nodiscard]] const base::Json* find_in_attention(const Change& change) const;
    [[nodiscard]] std::ptrdiff_t count_wallets(const std::string& name) const;
    /// The name and the id.  An admin must see whether a change concerns the right wallet, and
    /// anyone can choose the name of another one.
    [[nodiscard]] std::string full_name_of(const std::string& wallet) const;
    [[nodiscard]] std::vector<std::string> roles_of(const std::string& wallet) const;
    [[nodiscard]] std::string describe_register_wallet(const base::Json& action) const;
    [[nodiscard]] std::string describe_set_roles(const base::Json& action,
                                                 ChangedRoles& changed) const;
    [[nodiscard]] std::string describe_register_function(const base::Json& action) const;
    /// Names the signer of the action's wallet token, and says if the wallet is new.
    [[nodiscard]] std::string name_applicant(const base::Json& action) const;
    [[nodiscard]] std::string describe_organisation_action(const base::Json& action) const;
    void describe_set_params(const base::Json& action, std::vector<std::string>& sentences) const;
    void describe_action(const base::Json& action, ChangedRoles& changed,
                         std::vector<std::string>& sentences) const;

    Node node_;
    base::Json wallets_;               // by id
    std::vector<std::string> admins_;  // ids
    std::vector<Change> changes_;
    mutable std::optional<base::Json> attention_;  // requested when it is first needed
};

/// Throws RefusedError if one of the warnings of api/status/change_warnings.hpp forbids an
/// approval.
void check_warnings(const base::Json::Array& warnings);
/// An indented line.
std::string format_warning(const base::Json& warning);

/// `alice, bob or carol`
std::string join_with_or(const std::vector<std::string>& words);

}  // namespace client
