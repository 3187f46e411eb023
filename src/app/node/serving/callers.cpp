// SPDX-License-Identifier: Apache-2.0
#include "node/serving/callers.hpp"

#include <chrono>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/endpoints.hpp"
#include "chain/genesis.hpp"

namespace node {

namespace {

constexpr std::int64_t kScrapesPerSecond = 10;  // for each metrics token
constexpr std::int64_t kScrapesBurst = 50;

}  // namespace

Callers::Callers(const ApiOptions& options, const base::Latest<engine::View>& view, Logins& logins,
                 service_accounts::Service& accounts)
    : clock_{*options.clock},
      view_{view},
      logins_{logins},
      accounts_{accounts},
      is_closed_{chain::is_closed(*view.get()->genesis)},
      origins_{options.address, options.names, options.origins},
      metrics_tokens_{options.home},
      addresses_{options.rate},
      page_files_{options.rate * api::kPageFilesPerUnit},
      strangers_{options.rate},
      pictures_{api::StrangerLimits::make_for_pictures(options.rate)},
      scrapes_{kScrapesPerSecond, kScrapesBurst} {}

void Callers::set_ports(int port, int local_port) {
    port_ = port;
    local_port_ = local_port;
}

Logins::Call Callers::make_login_call(const api::Request& request,
                                      const chain::ValidBlock& tip) const {
    return {
        request, tip,
        ledger::LoginContext{origins_.of(request, request.tls ? port_ : local_port_), clock_.now()},
        steady_ms(), is_closed_};
}

std::optional<api::Response> Callers::identify(api::Request& request) {
    const auto bearer = api::find_bearer(request);
    if (!bearer) return std::nullopt;
    const auto now = view_.get();
    auto caller = bearer->starts_with(api::kAccountKeyPrefix)
                      ? accounts_.identify(*bearer, *now->tip)
                      : logins_.identify(*bearer, make_login_call(request, *now->tip));
    if (!caller) return std::move(caller.error());
    request.caller = std::move(*caller);
    return std::nullopt;
}

bool Callers::is_active(const api::Caller& caller) {
    const auto now = view_.get();
    if (!caller.account_key.empty()) return accounts_.is_active(caller, *now->tip);
    return logins_.is_active(caller.token_id, *now->tip, clock_.now());
}

/// A key or a wallet pays instead of its address, which it may share with strangers behind a proxy.
std::optional<api::Response> Callers::charge(const api::Request& request, std::size_t body_bytes) {
    const auto& caller = request.caller;
    if (caller.has_api_key) return std::nullopt;
    const auto cost = api::cost_of(request, body_bytes);
    if (!caller.account_key.empty()) return accounts_.charge(caller, cost, steady_ms());
    if (caller.wallet && !request.route.policy().is_paid_by_address)
        return logins_.charge(request, request.route.name(), cost, steady_ms());
    const bool is_stranger = request.audience() == api::Audience::strangers;
    const std::scoped_lock lock{mutex_};
    if (is_stranger) return choose_stranger_limits(request).charge(request, steady_ms());
    auto& limits = request.route.policy().is_page_file ? page_files_ : addresses_;
    const auto seconds = limits.charge(request, cost, steady_ms());
    return seconds ? std::optional{api::too_many_requests(*seconds)} : std::nullopt;
}

api::StrangerLimits& Callers::choose_stranger_limits(const api::Request& request) {
    return request.route.values.contains("picture") ? pictures_ : strangers_;
}

std::expected<http::Respond, api::Response> Callers::take_stranger_slot(
    const api::Request& request, const http::Respond& respond) {
    const std::scoped_lock lock{mutex_};
    auto slot = choose_stranger_limits(request).take_slot();
    if (!slot) return std::unexpected{std::move(slot.error())};
    return [held = std::move(*slot), respond](http::Reply reply) { respond(std::move(reply)); };
}

/// A metrics token depends neither on the ledger nor on the logins, which may wait for the disk.
/// So it also works during a rebuild.  It has its own budget, which strangers cannot use up.
std::optional<api::Response> Callers::refuse_metrics_token(const api::Request& request,
                                                           std::string_view token) {
    const auto name = metrics_tokens_.verify(token);
    if (!name)
        return charge(request, 0)
            .value_or(
                api::unauthorized("This metrics token was revoked, or belongs to another node. "
                                  "Create a new one with `jotchain metrics-token create NAME`."));
    if (!charge_scrape(*name)) return api::too_many_requests(1);
    const auto* endpoint = request.route.endpoint;
    if (endpoint == nullptr || endpoint->access != api::Access::monitoring)
        return api::problem(403, "Forbidden", "A metrics token opens only GET /metrics.");
    return std::nullopt;
}

bool Callers::charge_scrape(const std::string& token_name) {
    const std::scoped_lock lock{mutex_};
    const auto now_ms = steady_ms();
    return scrapes_.of(token_name, now_ms).take(1, now_ms);
}

std::int64_t Callers::steady_ms() const {
    return clock_.steady_now().time_since_epoch() / std::chrono::milliseconds{1};
}

}  // namespace node
