// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/management.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/access/access_log.hpp"
#include "api/access/credentials.hpp"
#include "api/access/own_organisation.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/read_rights.hpp"
#include "base/invisible.hpp"
#include "base/loose_json.hpp"
#include "contract/role_limit.hpp"
#include "ledger/limits.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"
#include "ledger/tx.hpp"
#include "os/random.hpp"
#include "service_accounts/guard.hpp"
#include "service_accounts/roles.hpp"
#include "sign_on/signing.hpp"
#include "text/normal_form.hpp"
#include "text/search_folding.hpp"

namespace service_accounts {

namespace loose = base::loose;
using api::AccountRequest;
using api::Response;
using base::Json;
using ledger::strings_to_json;

namespace {

constexpr std::int64_t kLatestExpiry = 253'402'300'799;  // the end of the year 9999

Response conflict(std::string detail) { return api::problem(409, "Conflict", std::move(detail)); }

/// One request, and what the node knows when it begins.
struct Management {
    const api::Request& request;
    const NodeAccess& node;
    Store& store;
    Signers& signers;
    const engine::View& view;
    const ledger::State& state = view.tip->state;
    const api::Caller& caller = request.caller;
    const base::Time now = node.now();
    const Json body = base::parse_json(request.body).value_or(Json{});
    const std::shared_ptr<const Accounts> accounts = store.accounts();
    /// The organisation whose accounts the caller manages, or an empty text.
    const std::string managed = caller.wallet && caller.account_key.empty()
                                    ? api::find_managed_here(view, *caller.wallet)
                                    : "";

    [[nodiscard]] Response answer(AccountRequest what) const {
        if (auto refusal = refuse_access(what)) return std::move(*refusal);
        switch (what) {
            case AccountRequest::list: return list();
            case AccountRequest::create: return create();
            case AccountRequest::remove: return change(&Management::remove);
            case AccountRequest::confirm: return change(&Management::confirm);
            case AccountRequest::add_key: return change(&Management::add_key);
            case AccountRequest::revoke_key: return change(&Management::revoke_key);
        }
        std::unreachable();
    }

    [[nodiscard]] std::optional<Obstacle> find_obstacle() const {
        if (!store.damage().empty()) return kDamagedFiles;
        if (view.tip->rules.version < 3) return kOldProtocol;
        if (node.data_keys == nullptr) return kNoWallet;
        if (ledger::organisation_ids(state).empty()) return kNoOrganisation;
        const auto has_organisation = [](const auto& wallet) { return wallet && wallet->staff; };
        if (caller.wallet && !has_organisation(api::find_caller_wallet(view, caller)) &&
            !has_organisation(api::find_node_wallet(view)))
            return kNoOrganisation;
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Response> refuse_access(AccountRequest what) const {
        if (what == AccountRequest::list) return std::nullopt;
        // A key that has leaked must not have to wait for a manager.
        if (what == AccountRequest::revoke_key && caller.has_api_key) return std::nullopt;
        if (const auto obstacle = find_obstacle()) return obstacle->to_response();
        if (managed.empty())
            return api::refuse_caller(
                caller,
                "Only a confirmed manager of this node's organisation can change service accounts. "
                "If the node has no organisation, the manager must also be an admin.");
        // With a key, that page could write without a confirmation in the terminal.
        if (api::has_scope(caller, "page") &&
            (what == AccountRequest::add_key || what == AccountRequest::confirm))
            return api::refuse_caller(
                caller, "The page of `jotchain login --browser` cannot add or confirm a key. Use "
                        "`jotchain service-account`, or sign in with your wallet file.");
        return api::refuse_without_scope(caller, "private");
    }

    [[nodiscard]] bool may_see(const Account& account) const {
        return caller.has_api_key || (!managed.empty() && account.organisation == managed);
    }

    [[nodiscard]] Json describe_key(const Key& key) const {
        auto item = Json::object({{"created", key.created.seconds},
                                  {"id", key.id()},
                                  {"state", store.is_confirmed(key) ? "active" : "unconfirmed"}});
        if (key.has_expired(now)) item.set("state", "expired");
        if (key.expires) item.set("expires", key.expires->seconds);
        if (const auto used = store.last_use(key)) item.set("last_used", used->seconds);
        return item;
    }

    [[nodiscard]] Json plan_admission(const Account& account, jose::Signer& key) const {
        const auto token = sign_on::sign_staff_request(
            key, account.wallet_name(), account.organisation, view.tip->network, now);
        return Json::object({{"action", "staff.add"},
                             {"roles", strings_to_json(account.first_roles)},
                             {"token", token}});
    }

    [[nodiscard]] Json describe(const Account& account) const {
        const auto wallet = ledger::find_wallet(state, account.wallet);
        Json::Array keys;
        for (const auto& key : account.keys) keys.push_back(describe_key(key));
        auto item =
            Json::object({{"created", account.created.seconds},
                          {"keys", std::move(keys)},
                          {"name", account.name},
                          {"roles", strings_to_json(wallet ? wallet->roles : account.first_roles)},
                          {"state", name_of(state_of(wallet))},
                          {"wallet", base::text(account.wallet)}});
        if (wallet || node.data_keys == nullptr) return item;
        if (const auto key = signers.open(account))
            item.set("actions", Json::Array(1, plan_admission(account, *key)));
        return item;
    }

    [[nodiscard]] Response list() const {
        Json::Array items;
        for (const auto& [wallet, account] : *accounts)
            if (may_see(account)) items.push_back(describe(account));
        std::ranges::sort(items, {},
                          [](const Json& item) { return loose::text_or_empty(item, "name"); });
        auto result = Json::object({{"accounts", std::move(items)},
                                    {"may_manage", !managed.empty()},
                                    {"roles", Json::Array{}},
                                    {"state", "ready"}});
        if (const auto obstacle = find_obstacle()) {
            result.set("state", obstacle->state);
            result.set("problem", obstacle->text);
        }
        if (!managed.empty()) {
            const auto organisation = ledger::find_organisation(state, managed).value();
            result.set("organisation", managed);
            result.set("roles", strings_to_json(list_givable_roles(organisation, state)));
        }
        return api::json_response(result);
    }

    [[nodiscard]] std::optional<Response> refuse_name(const Account& account) const {
        if (account.name.empty() || !ledger::is_label(account.wallet_name()) ||
            base::escape_invisible(account.name) != account.name)
            return api::bad_request(
                "`name` must be a text of 1 to 58 characters, without control characters.");
        for (const auto& [wallet, other] : *accounts)
            if (text::fold_for_search(other.name) == text::fold_for_search(account.name))
                return conflict("This node has a service account with this name. Choose another "
                                "name, or add a key to that account.");
        return std::nullopt;
    }

    /// Returns the roles of a new account, or what is wrong with them.
    [[nodiscard]] std::expected<std::vector<std::string>, std::string> choose_roles() const {
        const auto organisation = ledger::find_organisation(state, managed).value();
        const auto givable = list_givable_roles(organisation, state);
        const Json* chosen = body.find("roles");
        if (chosen == nullptr && !givable.empty())
            return std::unexpected{
                fmt::format("Name the roles that the program needs, with --role or in `roles`. The "
                            "organisation {} can give [{}]. A role reads_TABLE reads the private "
                            "values of that table.",
                            managed, fmt::join(givable, ", "))};
        const auto listed = loose::list_texts(body, "roles");
        if (chosen != nullptr && *chosen != Json(strings_to_json(listed)))
            return std::unexpected{"`roles` must be a list of names."};
        const std::set<std::string> roles(listed.begin(), listed.end());
        const auto limit = contract::limit_wallet_roles(ledger::rules_at(state, {}).version);
        if (!limit.allows(roles))
            return std::unexpected{fmt::format(
                "The account would have {} roles; the limit is {}. Name those that it needs.",
                roles.size(), limit.count)};
        for (const auto& role : roles) {
            if (ledger::is_network_role(role))
                return std::unexpected{
                    "A service account cannot be an admin, a miner or a witness."};
            if (!std::ranges::binary_search(givable, role))
                return std::unexpected{
                    fmt::format("The organisation {} cannot give the role {}. It can give [{}]. "
                                "The admins allow more with `jotchain organisation grant`.",
                                managed, role, fmt::join(givable, ", "))};
        }
        return std::vector<std::string>(roles.begin(), roles.end());
    }

    [[nodiscard]] Response create() const {
        if (!base::has_members(body, {"name"}, {"expires", "roles"}))
            return api::bad_request(
                "The body must be an object with `name`, and can have `roles` and `expires`.");
        if (accounts->size() >= kAccountsMax)
            return conflict(
                fmt::format("A node has at most {} service accounts. Remove one.", kAccountsMax));
        auto roles = choose_roles();
        if (!roles) return api::bad_request(roles.error());
        Account account{.salt = base::hex(os::random_bytes(16)),
                        .name = text::clean(loose::text_or_empty(body, "name")),
                        .organisation = managed,
                        .first_roles = std::move(*roles),
                        .created = now};
        if (auto refusal = refuse_name(account)) return std::move(*refusal);
        account.wallet = signers.make_wallet(account);
        return save_with_new_key(account);
    }

    [[nodiscard]] Response save_with_new_key(Account& account) const {
        const auto secret = std::string{api::kAccountKeyPrefix} + base::hex(os::random_bytes(32));
        Key key{base::sha256(secret), now};
        if (!loose::member_or_null(body, "expires").is_null()) {
            const auto seconds = loose::number_or(body, "expires", 0);
            if (seconds <= now.seconds || seconds > kLatestExpiry)
                return api::bad_request("`expires` must be in the future, and before the year "
                                        "10000. The API takes it in seconds since 1970.");
            key.expires = base::Time{seconds};
        }
        account.keys.push_back(key);
        store.put(account);
        log_change("Made the API key " + key.id() + " of", account);
        auto item = describe(account);
        item.set("key", secret);
        item.set("key_id", key.id());
        return api::json_response(item, 201);
    }

    /// Calls the function with a copy of the account that the path names.
    [[nodiscard]] Response change(Response (Management::*act)(Account&) const) const {
        const auto wallet = base::id_from_text<base::WalletId>(request.route.values.at("account"));
        const auto found = wallet ? accounts->find(*wallet) : accounts->end();
        if (found == accounts->end() || !may_see(found->second))
            return api::not_found("This node has no service account with this wallet.");
        auto account = found->second;
        return (this->*act)(account);
    }

    [[nodiscard]] Response add_key(Account& account) const {
        if (!base::has_members(body, {}, {"expires"}))
            return api::bad_request(R"(The body must be {} or {"expires":SECONDS}.)");
        if (account.keys.size() >= kKeysMax)
            return conflict("A service account has at most two API keys. Revoke one first.");
        return save_with_new_key(account);
    }

    [[nodiscard]] Response revoke_key(Account& account) const {
        const auto& id = request.route.values.at("key_id");
        if (std::erase_if(account.keys, [&](const Key& key) { return key.id() == id; }) == 0)
            return api::not_found("The service account has no API key with this id.");
        store.put(account);
        log_change("Revoked the API key " + id + " of", account);
        return api::json_response(describe(account));
    }

    [[nodiscard]] Response confirm(Account& account) const {
        if (body != Json::object()) return api::bad_request("The body must be {}.");
        for (const auto& key : account.keys) store.confirm(key);
        log_change("Confirmed the API keys of", account);
        return api::json_response(describe(account));
    }

    [[nodiscard]] Response remove(Account& account) const {
        store.remove(account);
        log_change("Removed", account);
        Json::Array actions;
        if (const auto wallet = ledger::find_wallet(state, account.wallet);
            wallet && !wallet->revoked)
            actions.push_back(
                Json::object({{"action", "staff.revoke"}, {"wallet", base::text(account.wallet)}}));
        return api::json_response(Json::object({{"actions", std::move(actions)}}));
    }

    void log_change(const std::string& what, const Account& account) const {
        node.log.write("access",
                       fmt::format("{} the service account {}, for {}.", what, account.name,
                                   api::describe_client(request, caller.wallet, state)));
    }
};

}  // namespace

Response manage(AccountRequest what, const api::Request& request, const NodeAccess& node,
                Store& store, Signers& signers) {
    const auto view = node.view.get();
    return Management{request, node, store, signers, *view}.answer(what);
}

}  // namespace service_accounts
