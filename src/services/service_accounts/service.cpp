// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/service.hpp"

#include <exception>
#include <ranges>
#include <string>
#include <system_error>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/access/limits.hpp"
#include "api/problems.hpp"
#include "api/records/old_blocks.hpp"
#include "base/no_space.hpp"
#include "base/time_text.hpp"
#include "service_accounts/guard.hpp"
#include "service_accounts/management.hpp"

namespace service_accounts {

namespace {

constexpr std::size_t kWaitingJobsMax = 256;
constexpr std::size_t kWaitingJobsPerClientMax = 16;

std::unexpected<api::Response> refuse_unknown_key() {
    return std::unexpected{api::unauthorized("This API key was revoked, is incomplete, or belongs "
                                             "to another node. Ask a manager for a new one.")};
}

}  // namespace

Service::Service(NodeAccess node)
    : node_{std::move(node)},
      budgets_{node_.rate, node_.rate * api::kRateBurstSeconds},
      jobs_{{.name = "accounts",
             .clients_take_turns = true,
             .jobs_max = kWaitingJobsMax,
             .jobs_per_client_max = kWaitingJobsPerClientMax}} {
    if (!store_.damage().empty()) warn(store_.damage());
}

bool Service::has_prefix(std::string_view credential) {
    return credential.starts_with(api::kAccountKeyPrefix);
}

std::expected<api::Caller, api::Response> Service::identify(std::string_view secret,
                                                            const chain::ValidBlock& tip) {
    if (!store_.damage().empty()) return std::unexpected{kDamagedFiles.to_response()};
    const auto hash = base::sha256(secret);
    const auto accounts = store_.accounts();
    for (const auto& [wallet, account] : *accounts)
        for (const auto& key : account.keys) {
            if (key.hash != hash) continue;
            api::Caller caller{
                .wallet = wallet, .scopes = {"private"}, .token_id = {}, .account_key = key.id()};
            if (const auto usable = find_usable(caller, tip.state); !usable)
                return std::unexpected{usable.error()};
            note_use(key);
            return caller;
        }
    return refuse_unknown_key();
}

std::expected<Account, api::Response> Service::find_usable(const api::Caller& caller,
                                                           const ledger::State& state) const {
    const auto accounts = store_.accounts();
    const auto found = caller.wallet ? accounts->find(*caller.wallet) : accounts->end();
    if (found == accounts->end()) return refuse_unknown_key();
    const auto& account = found->second;
    const Key* key = account.find_key(caller.account_key);
    if (key == nullptr) return refuse_unknown_key();
    if (key->has_expired(node_.now()))
        return std::unexpected{api::unauthorized("This API key has expired at " +
                                                 base::readable_time(key->expires.value()) +
                                                 ". Ask a manager for a new one.")};
    if (!store_.is_confirmed(*key))
        return std::unexpected{
            api::problem(api::kKeyUnconfirmed,
                         "After a restore of the node, a manager must confirm this API key: on the "
                         "page Service accounts, or with `jotchain service-account confirm`.")};
    if (auto refusal = refuse_wallet(state_of(ledger::find_wallet(state, account.wallet))))
        return std::unexpected{std::move(*refusal)};
    return account;
}

bool Service::is_active(const api::Caller& caller, const chain::ValidBlock& tip) const {
    return find_usable(caller, tip.state).has_value();
}

void Service::note_use(const Key& key) {
    if (!store_.note_use(key, node_.now())) return;
    const auto save = [this, key](const std::stop_token&) {
        try {
            base::write_if_space([&] { store_.save_use(key); });
        } catch (const std::system_error& error) {
            warn(error.what());
        }
    };
    jobs_.start();
    jobs_.push(save, key.id());
}

std::optional<api::Response> Service::charge(const api::Caller& caller, std::int64_t cost,
                                             std::int64_t steady_ms) {
    if (node_.rate == 0) return std::nullopt;
    const std::scoped_lock lock{mutex_};
    const auto wait = api::spend_units(budgets_.of(caller.account_key, steady_ms), cost, steady_ms);
    if (!wait) return std::nullopt;
    const auto seconds = std::to_string(*wait);
    auto response =
        api::problem(429, "Too Many Requests",
                     "This API key has sent too many requests. Wait " + seconds + " s.");
    response.headers.emplace_back("Retry-After", seconds);
    return response;
}

std::expected<std::shared_ptr<jose::Signer>, api::Response> Service::open_signer(
    const api::Caller& caller) {
    const auto account = find_usable(caller, node_.view.get()->tip->state);
    if (!account) return std::unexpected{account.error()};
    if (node_.data_keys == nullptr) return std::unexpected{kNoWallet.to_response()};
    auto signer = signers_.open(*account);
    if (signer == nullptr) return std::unexpected{kOtherDataKey.to_response()};
    return signer;
}

void Service::answer(api::AccountRequest what, const api::Request& request,
                     const http::Respond& respond) {
    const auto job = [this, what, request, respond](const std::stop_token&) {
        auto response = answer_now(what, request);
        response.headers.emplace_back("Cache-Control", "no-store");
        respond(std::move(response));
    };
    jobs_.start();
    if (!jobs_.push(job, request.caller.wallet ? base::text(*request.caller.wallet) : ""))
        respond(api::problem(503, "Service Unavailable", "The node is busy. Try again."));
}

api::Response Service::answer_now(api::AccountRequest what, const api::Request& request) {
    try {
        return api::answer_if_readable(
            [&] { return manage(what, request, node_, store_, signers_); });
    } catch (const std::exception& error) {
        warn(error.what());
        return api::problem(500, "Internal Server Error",
                            "The node cannot save its service accounts. Its log says why. Repeat "
                            "the request when that is repaired.");
    }
}

bool Service::has_unconfirmed_keys() const {
    const auto accounts = store_.accounts();
    for (const auto& [wallet, account] : *accounts)
        for (const auto& key : account.keys)
            if (!store_.is_confirmed(key) && !key.has_expired(node_.now())) return true;
    return false;
}

std::vector<base::WalletId> Service::list_wallets() const {
    const auto accounts = store_.accounts();
    const auto wallets = std::views::keys(*accounts);
    return {wallets.begin(), wallets.end()};
}

void Service::warn(std::string_view problem) const {
    node_.log.write(
        "api", "The node cannot use the files of its service accounts: " + std::string{problem},
        base::Json::object(), logging::Level::warning);
}

}  // namespace service_accounts
