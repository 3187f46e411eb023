// SPDX-License-Identifier: Apache-2.0
#include "sign_on/decisions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "api/access/join_code.hpp"
#include "api/functions/dry_run.hpp"
#include "base/loose_json.hpp"
#include "chain/next_block.hpp"
#include "contract/role_limit.hpp"
#include "ledger/limits.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_actions.hpp"
#include "registers/service_name.hpp"
#include "sign_on/signing.hpp"
#include "text/search_folding.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;
using ledger::strings_to_json;

namespace {

constexpr std::int64_t kSecondsOfDay = std::int64_t{24} * 60 * 60;

const char* name_of_kind(Change::Kind kind) {
    switch (kind) {
        case Change::Kind::node: return "node";
        case Change::Kind::add: return "add";
        case Change::Kind::roles: return "roles";
        case Change::Kind::restore: return "restore";
        case Change::Kind::revoke: return "revoke";
        case Change::Kind::take_over: return "take_over";
        case Change::Kind::record: return "record";
    }
    std::unreachable();
}

Json act_on(const char* action, const base::WalletId& wallet, Json arguments = Json::object()) {
    arguments.set("action", action);
    arguments.set("wallet", base::text(wallet));
    return arguments;
}

bool is_open_token(const std::string& token, base::Time now) {
    const auto applicant = api::read_applicant(token);
    return applicant && now <= applicant->exp;
}

Refusal refuse_for_unknown(const base::WalletId& wallet) {
    return {Reason::second_node,
            "This node does not know the held wallet " + base::text(wallet) +
                ". If the node was restored, let the person with that wallet sign in first."};
}

}  // namespace

Json::Array Change::actions() const {
    Json::Array list;
    if (kind == Kind::take_over) return list;
    if (!token.empty())
        list.push_back(Json::object(
            {{"action", "staff.add"}, {"roles", strings_to_json(give)}, {"token", token}}));
    if (kind == Kind::revoke) list.push_back(act_on("staff.revoke", wallet));
    if (kind == Kind::restore) list.push_back(act_on("staff.restore", wallet));
    if (kind == Kind::node)
        list.push_back(act_on("staff.set_manager", wallet, Json::object({{"manager", true}})));
    if (kind != Kind::add && token.empty() && give.size() + take.size() > 0)
        list.push_back(act_on(
            "staff.set_roles", wallet,
            Json::object({{"give", strings_to_json(give)}, {"take", strings_to_json(take)}})));
    if (link) list.push_back(link->action);
    return list;
}

std::string Change::code() const {
    const auto applicant = api::read_applicant(token);
    return applicant ? applicant->code : base::text(wallet).substr(0, 8);
}

Json Change::describe() const {
    auto item = Json::object({{"code", code()},
                              {"give", strings_to_json(give)},
                              {"kind", name_of_kind(kind)},
                              {"name", name},
                              {"take", strings_to_json(take)},
                              {"wallet", base::text(wallet)}});
    if (kind == Kind::take_over)
        item.set("token", token);
    else
        item.set("actions", actions());
    if (has_same_name) item.set("same_name", true);
    if (link)
        item.set("record", Json::object({{"collection", link->collection}, {"key", link->key}}));
    return item;
}

Decider::Decider(const chain::ValidBlock& tip, const oidc::Settings& settings,
                 const NodeFacts& node, const Accounts& accounts)
    : tip_{tip},
      settings_{settings},
      node_{node},
      accounts_{accounts},
      managed_roles_{settings.default_roles} {
    for (const auto& [group, roles] : settings.roles_by_group)
        managed_roles_.insert(roles.begin(), roles.end());
    obstacle_ = find_organisation();
    is_manager_ = std::ranges::binary_search(organisation_.managers, node.manager);
}

std::optional<Refusal> Decider::find_organisation() {
    if (tip_.rules.version < 3) return Refusal{Reason::old_protocol};
    const auto own = ledger::find_wallet_by_key(tip_.state, node_.key);
    if (!own || !own->staff) return Refusal{Reason::no_organisation};
    auto organisation = ledger::find_organisation(tip_.state, own->organisation()).value();
    if (organisation.suspended) return Refusal{Reason::suspended};
    if (own->revoked) return Refusal{Reason::no_organisation, "The node's wallet is revoked."};
    organisation_ = std::move(organisation);
    return std::nullopt;
}

bool Decider::holds_active_wallet() const {
    return std::ranges::any_of(accounts_ | std::views::values, [&](const Account& account) {
        const auto wallet =
            account.subject ? ledger::find_wallet(tip_.state, account.wallet) : std::nullopt;
        return wallet && !wallet->revoked && wallet->is_held();
    });
}

const std::map<std::string, base::WalletId>& Decider::list_unknown_wallets() const {
    if (unknown_wallets_) return *unknown_wallets_;
    auto& unknown = unknown_wallets_.emplace();
    for (const auto& record : tip_.state.collection("wallets")) {
        if (!record.text.contains(R"("held")")) continue;  // this saves parsing most wallets
        const auto id = base::id_from_text<base::WalletId>(record.key.key).value();
        if (const auto known = accounts_.find(id);
            known != accounts_.end() && known->second.subject)
            continue;
        if (const auto wallet = ledger::find_wallet(tip_.state, id).value();
            !wallet.revoked && may_be_person(wallet))
            unknown.emplace(text::fold_for_search(wallet.name), id);
    }
    return unknown;
}

std::optional<Refusal> Decider::find_second_node() const {
    for (const auto& id : organisation_.managers) {
        const auto manager = ledger::find_wallet(tip_.state, id).value();
        if (manager.is_held() && id != node_.manager && !accounts_.contains(id) &&
            !registers::is_service_name(manager.name))
            return Refusal{Reason::second_node, "The other wallet is " + base::text(id) + '.'};
    }
    // A node in the mode `confirm` has no such wallet, so only its people show it.  A restored node
    // does not know all of its own people, so one known person is enough.
    if (is_manager_ || holds_active_wallet() || list_unknown_wallets().empty()) return std::nullopt;
    return refuse_for_unknown(list_unknown_wallets().begin()->second);
}

std::vector<Refusal> Decider::list_obstacles() const {
    if (obstacle_) return {*obstacle_};
    std::vector<Refusal> obstacles;
    if (auto second = is_manager_ ? std::nullopt : find_second_node())
        obstacles.push_back(std::move(*second));
    if (!is_manager_ && find_node_change()) obstacles.push_back({Reason::needs_manager});
    if (!node_.has_backup) obstacles.push_back({Reason::no_backup});
    return obstacles;
}

std::vector<std::string> Decider::list_ungranted_roles() const {
    std::vector<std::string> roles;
    auto needed = managed_roles_;
    if (fills_records()) needed.insert(kLinkingRole);
    for (const auto& role : needed)
        if (!obstacle_ && !ledger::may_give(organisation_, role, tip_.state)) roles.push_back(role);
    return roles;
}

std::vector<Change> Decider::list_leftover_roles() const {
    std::vector<Change> changes;
    for (const auto& [id, account] : accounts_) {
        auto roles = account.earlier_roles;
        roles.insert(account.roles.begin(), account.roles.end());
        std::erase_if(roles, [&](const auto& role) { return managed_roles_.contains(role); });
        const auto wallet = roles.empty() ? std::nullopt : ledger::find_wallet(tip_.state, id);
        if (!wallet || wallet->revoked || !is_managed(*wallet)) continue;
        Change change{Change::Kind::roles, id, wallet->name, true};
        std::ranges::set_intersection(roles, wallet->listed_roles(),
                                      std::back_inserter(change.take));
        if (!change.take.empty()) changes.push_back(std::move(change));
    }
    return changes;
}

std::vector<std::string> Decider::list_warnings() const {
    std::vector<std::string> warnings;
    if (const auto roles = list_ungranted_roles(); !roles.empty())
        warnings.push_back(fmt::format(
            "Single sign-on cannot give these roles, because {} is not granted them: {}. Correct "
            "the settings, or ask the admins for `jotchain organisation grant`.",
            organisation_.id, fmt::join(roles, ", ")));
    if (!settings_.record_table.empty())
        if (auto mistake = own_records().find_mistake(fills_records()))
            warnings.push_back(std::move(*mistake));
    std::set<std::string> leftover;
    for (const auto& change : list_leftover_roles())
        leftover.insert(change.take.begin(), change.take.end());
    if (!leftover.empty())
        warnings.push_back(fmt::format(
            "People still have roles that the settings of single sign-on no longer give: {}. A "
            "manager sees who they are on the page Single sign-on, and can take the roles there.",
            fmt::join(leftover, ", ")));
    if (const auto second = is_manager_ ? find_second_node() : std::nullopt)
        warnings.push_back(second->text());
    if (is_manager_ && settings_.confirm)
        warnings.push_back(fmt::format("A person confirms the changes of single sign-on, but the "
                                       "node still has a manager's key. Revoke the wallet {}.",
                                       base::text(node_.manager)));
    return warnings;
}

bool Decider::is_human_manager(const base::WalletId& wallet) const {
    return std::ranges::binary_search(organisation_.managers, wallet) &&
           !ledger::find_wallet(tip_.state, wallet).value().is_held();
}

bool Decider::is_unused(const Account& account, base::Time now) const {
    return settings_.unused_days > 0 && now.seconds - account.seen.seconds >
                                            (settings_.unused_days * kSecondsOfDay) + kSeenSeconds;
}

bool Decider::is_managed(const ledger::Wallet& wallet) const {
    return wallet.is_held() && wallet.organisation() == organisation_.id &&
           !is_privileged(wallet) && wallet.id != node_.manager;
}

bool Decider::may_be_person(const ledger::Wallet& wallet) const {
    return is_managed(wallet) && !registers::is_service_name(wallet.name);
}

bool Decider::has_active_link(const Account& account) const {
    const auto own =
        account.linked ? ledger::find_wallet(tip_.state, *account.linked) : std::nullopt;
    return own && !own->revoked;
}

/// Revoked wallets count, or a person could come back after the loss of their link.
bool Decider::is_name_used(const std::string& name) const {
    if (!names_) {
        names_.emplace();
        for (const auto& record : tip_.state.collection("wallets")) {
            const auto wallet = base::parse_json(record.text).value();
            const auto owner = loose::text_or_empty(wallet, "organisation");
            if (owner.empty() || owner == organisation_.id)
                names_->insert(text::fold_for_search(loose::text_or_empty(wallet, "name")));
        }
    }
    return names_->contains(text::fold_for_search(name));
}

/// Only the chain can tell: a file may be older than the revocation.
bool Decider::was_revoked_by_node(const ledger::Wallet& wallet) const {
    const base::Height height{wallet.revoked.value()};
    if (height < tip_.first_height()) return false;
    const auto revocation = act_on("staff.revoke", wallet.id);
    const auto block = tip_.block_at(height);
    for (const auto& entry : std::views::reverse(block.content.entries))
        if (const auto tx = ledger::parse_tx(entry);
            tx && std::ranges::contains(tx->actions, revocation))
            return tx->jws.kid.hash == node_.manager.hash;
    return false;
}

void Decider::compare_roles(const Account& account, const std::vector<std::string>& listed,
                            Change& change) const {
    for (const auto& role : listed)
        if (managed_roles_.contains(role) && !std::ranges::binary_search(account.roles, role))
            change.take.push_back(role);
    for (const auto& role : account.roles)
        if (managed_roles_.contains(role) && !std::ranges::binary_search(listed, role) &&
            ledger::may_give(organisation_, role, tip_.state) &&
            listed.size() - change.take.size() + change.give.size() <
                contract::limit_wallet_roles(tip_.rules.version).count)
            change.give.push_back(role);
}

Decision Decider::decide_newcomer(const Account& account) const {
    if (has_active_link(account)) return {Refusal{Reason::own_key}};
    if (account.roles.empty()) return {Refusal{Reason::no_role}};
    // The wallet would have the person's name, publicly and permanently.
    if (account.record.empty() && own_records().has_reader_among(account.roles))
        return {Refusal{Reason::no_record}};
    for (auto& obstacle : list_obstacles())
        if (obstacle.reason != Reason::needs_manager) return {std::move(obstacle)};
    const bool has_same_name = is_name_used(account.name);
    // Two nodes can both have people already.
    if (has_same_name && !is_manager_) {
        const auto& unknown = list_unknown_wallets();
        if (const auto same = unknown.find(text::fold_for_search(account.name));
            same != unknown.end())
            return {refuse_for_unknown(same->second)};
    }
    Change change{.kind = Change::Kind::add,
                  .wallet = account.wallet,
                  .name = account.name,
                  .needs_person = !is_automatic() || has_same_name || account.linked,
                  .token = account.request,
                  .has_same_name = has_same_name};
    compare_roles(account, {}, change);
    return {{}, std::move(change), true};
}

const OwnRecords& Decider::own_records() const {
    if (!own_records_)
        own_records_ = std::make_unique<OwnRecords>(tip_.state, settings_.record_table);
    return *own_records_;
}

bool Decider::can_node_make(const Change& change) const {
    if (!is_automatic()) return false;
    ledger::Overlay discarded{&tip_.state};
    const auto receipt = api::try_actions(
        ledger::find_wallet(tip_.state, node_.manager).value(), change.actions(),
        chain::next_block_context(tip_, node_.now), discarded, own_records().cache());
    return receipt && receipt->status == contract::Status::applied;
}

void Decider::add_record_link(const Account& account, Decision& decision) const {
    auto link = own_records().find_link(account.record, account.wallet);
    if (!link) return;
    const bool is_conflict = link->replaces_wallet;
    auto linking =
        decision.change.value_or(Change{Change::Kind::record, account.wallet, account.name, false});
    linking.link = std::move(link);
    if (is_conflict || (!linking.needs_person && !can_node_make(linking))) {
        // The other change goes first, unless it would admit a second person for one record.
        if (decision.change && (!is_conflict || linking.kind != Change::Kind::add)) return;
        linking.needs_person = true;
    }
    decision.change = std::move(linking);
}

Decision Decider::decide(const Account& account) const {
    auto decision = decide_wallet(account);
    if (!decision.refusal && !account.record.empty()) add_record_link(account, decision);
    return decision;
}

Decision Decider::decide_wallet(const Account& account) const {
    if (obstacle_) return {obstacle_};
    const auto wallet = ledger::find_wallet(tip_.state, account.wallet);
    if (!wallet) return decide_newcomer(account);
    if (!wallet->is_held() || (wallet->revoked && has_active_link(account)))
        return {Refusal{Reason::own_key}};
    if (is_privileged(*wallet)) return {Refusal{Reason::privileged}};
    if (!is_managed(*wallet) || (wallet->revoked && !was_revoked_by_node(*wallet)))
        return {Refusal{Reason::revoked}};
    Change change{wallet->revoked ? Change::Kind::restore : Change::Kind::roles, wallet->id,
                  wallet->name, !is_automatic() || (wallet->revoked && account.linked)};
    compare_roles(account, wallet->listed_roles(), change);
    const bool must_wait = wallet->revoked || !change.take.empty();
    if (!account.roles.empty())
        return must_wait || !change.give.empty() ? Decision{{}, std::move(change), must_wait}
                                                 : Decision{};
    if (wallet->revoked || change.take.empty()) return {Refusal{Reason::no_role}};
    return {Refusal{Reason::no_role}, std::move(change)};
}

std::optional<Refusal> Decider::refuse_link(const Account& account,
                                            const base::WalletId& own) const {
    if (obstacle_) return obstacle_;
    const auto person = ledger::find_wallet(tip_.state, own);
    if (!person || person->is_held() ||
        (person->staff && person->organisation() != organisation_.id))
        return Refusal{Reason::not_allowed, "Only a wallet with an own key can be linked, and it "
                                            "must not belong to another organisation."};
    const auto derived = ledger::find_wallet(tip_.state, account.wallet);
    if ((derived && !derived->revoked && derived->id != own) ||
        (has_active_link(account) && account.linked != own))
        return Refusal{Reason::has_wallet};
    return std::nullopt;
}

std::optional<Change> Decider::revoke_if_unused(const Account& account, base::Time now) const {
    if (obstacle_ || !is_unused(account, now)) return std::nullopt;
    // The person may use the wallet each day, at the other node.
    if (!account.subject && !is_manager_ && find_second_node()) return std::nullopt;
    const auto wallet = ledger::find_wallet(tip_.state, account.wallet);
    if (!wallet || wallet->revoked || !is_managed(*wallet)) return std::nullopt;
    if (!account.subject && !may_be_person(*wallet)) return std::nullopt;
    return Change{Change::Kind::revoke, wallet->id, wallet->name, !is_automatic()};
}

std::optional<Change> Decider::find_node_change() const {
    if (obstacle_ || settings_.confirm || (!is_manager_ && find_second_node())) return std::nullopt;
    const auto wallet = ledger::find_wallet(tip_.state, node_.manager);
    Change change{wallet && wallet->revoked ? Change::Kind::restore : Change::Kind::node,
                  node_.manager, "Single sign-on", true};
    if (fills_records() && ledger::may_give(organisation_, kLinkingRole, tip_.state) &&
        (!wallet || !std::ranges::binary_search(wallet->listed_roles(), std::string{kLinkingRole})))
        change.give.emplace_back(kLinkingRole);
    if (is_manager_ && change.give.empty()) return std::nullopt;
    if (is_manager_) change.kind = Change::Kind::roles;
    return change;
}

std::vector<Change> Decider::list_waiting(base::Time now) const {
    std::vector<Change> changes;
    for (const auto& [id, account] : accounts_) {
        if (auto revocation = revoke_if_unused(account, now)) changes.push_back(*revocation);
        if (!account.subject || is_unused(account, now)) continue;
        const auto [refusal, change, must_wait] = decide(account);
        if (change && (change->kind != Change::Kind::add || is_open_token(change->token, now)))
            changes.push_back(*change);
        if (!refusal && !must_wait && is_open_token(account.new_key, now))
            changes.push_back({.kind = Change::Kind::take_over,
                               .wallet = id,
                               .name = ledger::find_wallet(tip_.state, id).value().name,
                               .needs_person = true,
                               .token = account.new_key});
    }
    std::erase_if(changes, [](const Change& change) { return !change.needs_person; });
    // A manager gets one question at a time about each wallet.
    for (auto& change : list_leftover_roles())
        if (!std::ranges::contains(changes, change.wallet, &Change::wallet))
            changes.push_back(std::move(change));
    return changes;
}

Accounts Decider::tidy_accounts(base::Time now) const {
    Accounts kept;
    for (auto [id, account] : accounts_) {
        const auto wallet = ledger::find_wallet(tip_.state, id);
        if (wallet || !is_open_token(account.request, now)) account.request.clear();
        if (!wallet || !wallet->is_held() || !is_open_token(account.new_key, now))
            account.new_key.clear();
        const auto lacks = [&](const std::string& role) {
            return !wallet || !std::ranges::binary_search(wallet->listed_roles(), role);
        };
        std::erase_if(account.earlier_roles, lacks);
        std::erase_if(account.roles, [&](const auto& role) {
            return !managed_roles_.contains(role) && lacks(role);
        });
        if (wallet || account.linked || !account.request.empty())
            kept.emplace(id, std::move(account));
    }
    for (const auto& record : tip_.state.collection("wallets")) {
        const auto id = base::id_from_text<base::WalletId>(record.key.key).value();
        if (!kept.contains(id) && may_be_person(ledger::find_wallet(tip_.state, id).value()))
            kept.emplace(id, Account{id, now});
    }
    return kept;
}

}  // namespace sign_on
