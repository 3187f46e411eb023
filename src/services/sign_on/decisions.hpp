// SPDX-License-Identifier: Apache-2.0
// Who may sign in, and what must change in the ledger for that.  This file is pure.
//
// The key of a person can be used only after `decide` has agreed, with the provider's last answer.
// So a role that the provider has taken is of no use, however long the ledger still has it.
//
// A wallet's id follows from its account.  Each decision compares the account with the chain, and
// remembers nothing, so it is safe to repeat after a crash, a reorganisation or a restore.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "ledger/organisations/organisation.hpp"
#include "oidc/settings.hpp"
#include "sign_on/accounts.hpp"
#include "sign_on/own_records.hpp"
#include "sign_on/refusals.hpp"

namespace sign_on {

struct Change {
    enum class Kind : std::uint8_t { node, add, roles, restore, revoke, take_over, record };
    Kind kind;
    base::WalletId wallet;
    std::string name;
    bool needs_person;  // the node does not make this change by itself
    std::vector<std::string> give = {};
    std::vector<std::string> take = {};
    std::string token = {};  // a wallet token
    bool has_same_name = false;
    std::optional<RecordLink> link = {};

    /// What a manager signs.  A take-over has none, because the wallet itself signs it.
    [[nodiscard]] base::Json::Array actions() const;
    /// What the person tells a manager.
    [[nodiscard]] std::string code() const;
    [[nodiscard]] base::Json describe() const;
};

struct Decision {
    std::optional<Refusal> refusal = {};
    std::optional<Change> change = {};  // also with a refusal, to take roles
    bool must_wait = false;             // for the change

    [[nodiscard]] bool waits_for_manager() const { return must_wait && change->needs_person; }
};

struct NodeFacts {
    base::KeyId key;         // of the node's own wallet
    base::WalletId manager;  // with which it manages people
    bool has_backup = false;
    base::Time now = {};
};

/// The arguments of the constructor must outlive it.  Not thread-safe.
class Decider {
  public:
    Decider(const chain::ValidBlock& tip, const oidc::Settings& settings, const NodeFacts& node,
            const Accounts& accounts);

    /// Returns why nobody can sign in.
    [[nodiscard]] const std::optional<Refusal>& obstacle() const { return obstacle_; }
    /// Returns that, or else what keeps new people out, the most urgent first.
    [[nodiscard]] std::vector<Refusal> list_obstacles() const;
    /// Returns sentences about mistakes that keep nobody out.
    [[nodiscard]] std::vector<std::string> list_warnings() const;
    [[nodiscard]] std::vector<std::string> list_ungranted_roles() const;
    /// Returns the changes that take the roles which the settings once gave, and no longer name.
    [[nodiscard]] std::vector<Change> list_leftover_roles() const;
    /// Empty if the node has no organisation.
    [[nodiscard]] const std::string& organisation() const { return organisation_.id; }
    [[nodiscard]] bool is_human_manager(const base::WalletId& wallet) const;

    /// For a person who signs in, renews a session or asks for a signature.
    [[nodiscard]] Decision decide(const Account& account) const;
    /// Returns why this account cannot belong to this wallet.
    [[nodiscard]] std::optional<Refusal> refuse_link(const Account& account,
                                                     const base::WalletId& own) const;
    /// Returns the revocation if the wallet was long unused.
    [[nodiscard]] std::optional<Change> revoke_if_unused(const Account& account,
                                                         base::Time now) const;
    /// Returns what makes the node's wallet a manager with its role, without its token.
    [[nodiscard]] std::optional<Change> find_node_change() const;
    /// Returns the changes of people that wait for a manager.
    [[nodiscard]] std::vector<Change> list_waiting(base::Time now) const;
    /// Returns the accounts without what is over, and with the held wallets that only the chain
    /// has.
    [[nodiscard]] Accounts tidy_accounts(base::Time now) const;

  private:
    [[nodiscard]] std::optional<Refusal> find_organisation();
    [[nodiscard]] std::optional<Refusal> find_second_node() const;
    [[nodiscard]] bool holds_active_wallet() const;
    /// Returns the active held wallets whose accounts the node has not seen, by their folded names.
    [[nodiscard]] const std::map<std::string, base::WalletId>& list_unknown_wallets() const;
    [[nodiscard]] bool is_automatic() const { return is_manager_ && !settings_.confirm; }
    [[nodiscard]] bool is_unused(const Account& account, base::Time now) const;
    [[nodiscard]] bool is_managed(const ledger::Wallet& wallet) const;
    /// For a wallet with which nobody has signed in here.  It can also be a service account.
    [[nodiscard]] bool may_be_person(const ledger::Wallet& wallet) const;
    [[nodiscard]] bool has_active_link(const Account& account) const;
    [[nodiscard]] bool is_name_used(const std::string& name) const;
    [[nodiscard]] bool was_revoked_by_node(const ledger::Wallet& wallet) const;
    [[nodiscard]] Decision decide_newcomer(const Account& account) const;
    [[nodiscard]] Decision decide_wallet(const Account& account) const;
    /// Adds the link to the person's own record, if that is missing.
    void add_record_link(const Account& account, Decision& decision) const;
    [[nodiscard]] bool fills_records() const {
        return !settings_.record_table.empty() && !settings_.confirm;
    }
    [[nodiscard]] const OwnRecords& own_records() const;
    /// Returns true if the ledger would apply the change with the node's signature.
    [[nodiscard]] bool can_node_make(const Change& change) const;
    void compare_roles(const Account& account, const std::vector<std::string>& listed,
                       Change& change) const;

    const chain::ValidBlock& tip_;
    const oidc::Settings& settings_;
    const NodeFacts node_;
    const Accounts& accounts_;
    std::set<std::string> managed_roles_;
    ledger::Organisation organisation_;
    std::optional<Refusal> obstacle_;
    bool is_manager_ = false;
    mutable std::optional<std::set<std::string>> names_;  // folded; read when they are needed
    mutable std::optional<std::map<std::string, base::WalletId>> unknown_wallets_;
    mutable std::unique_ptr<OwnRecords> own_records_;
};

}  // namespace sign_on
