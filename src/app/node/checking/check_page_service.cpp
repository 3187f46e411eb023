// SPDX-License-Identifier: Apache-2.0
#include "node/checking/check_page_service.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "api/access/access_log.hpp"
#include "api/access/credentials.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/read_rights.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "certificates/site_directory.hpp"
#include "os/random.hpp"
#include "published/management.hpp"

namespace node {

using base::Json;
using published::CheckSwitch;

namespace {

bool may_issue(const ledger::Wallet& wallet, const certificates::KindReport& kind) {
    return (kind.organisation.empty() || wallet.organisation() == kind.organisation) &&
           std::ranges::any_of(kind.issuer_roles,
                               [&](const std::string& role) { return wallet.has_role(role); });
}

bool is_site_address(const std::string& address) {
    constexpr std::size_t kAddressBytesMax = 200;
    const auto is_visible = [](char c) { return c > ' ' && c < '\x7f'; };
    return address.size() <= kAddressBytesMax && std::ranges::all_of(address, is_visible) &&
           (address.starts_with("https://") || address.starts_with("http://127.0.0.1:")) &&
           !address.ends_with('/');
}

}  // namespace

CheckPageService::CheckPageService(const std::string& origin, const SiteKeeper::Parts& parts)
    : own_address_{origin.empty() || parts.key == nullptr ? "" : origin + "/check"},
      test_secret_{os::random_bytes(32)},
      view_{parts.view},
      log_{parts.log},
      keeper_{parts} {}

std::variant<api::Response, api::Query> CheckPageService::answer(api::CheckRequest what,
                                                                 const api::Request& request) {
    switch (what) {
        case api::CheckRequest::file:
        case api::CheckRequest::issuer_keys: return answer_visitor(what, request);
        case api::CheckRequest::describe: return describe(request.caller, *view_.get());
        case api::CheckRequest::change:
            return api::make_decision_query(
                std::bind_front(&CheckPageService::change, this, request));
    }
    std::unreachable();
}

std::string CheckPageService::name_test_file(const std::string& address) const {
    return "test-" + base::hex(base::sha256_of({test_secret_, address})).substr(0, 32);
}

std::variant<api::Response, api::Query> CheckPageService::answer_visitor(
    api::CheckRequest what, const api::Request& request) {
    const auto setting = CheckSwitch::find(*view_.get());
    if (setting.address.empty())
        return published::tell_visitor(
            setting.state == CheckSwitch::State::off ? 404 : 503,
            "Certificates cannot be checked here at present. Ask their issuer.");
    const bool is_current = keeper_.is_current(setting.address);
    if (what == api::CheckRequest::issuer_keys)
        return published::read_issuer_keys(
            keeper_.directory() + '/' + certificates::kSignerKeysFile, is_current);
    const auto& name = request.route.values.at("file");
    if (!api::is_same_secret(name, name_test_file(setting.address)))
        return published::read_site_file(keeper_.directory(), name, is_current);
    return api::make_decision_query(
        [this, setting](const engine::View& node) { return accept_test(node, setting); });
}

api::Response CheckPageService::accept_test(const engine::View& node, CheckSwitch setting) {
    if (CheckSwitch::find(node).address != setting.address)
        return published::tell_visitor(409, "The check page was switched meanwhile.");
    if (std::exchange(setting.state, CheckSwitch::State::on) != CheckSwitch::State::on &&
        !setting.save(node))
        return api::report_unsaved_decision();
    keeper_.wake();
    return published::tell_visitor(200, "The address leads to the node. You can close this tab.");
}

api::Response CheckPageService::describe(const api::Caller& caller, const engine::View& node) {
    const auto setting = CheckSwitch::find(node);
    const bool may_switch = !published::refuse_non_manager(caller, node);
    const auto wallet = api::find_caller_wallet(node, caller);
    const auto report = keeper_.request_report();
    Json::Array kinds;
    // The number of certificates that are out of date follows from private values.
    for (const auto& kind : report.kinds)
        if (wallet && may_issue(*wallet, kind))
            kinds.push_back(Json::object({{"collection", kind.collection},
                                          {"outdated", kind.outdated},
                                          {"published", kind.is_published}}));
    auto json = Json::object({{"kinds", std::move(kinds)},
                              {"late", report.is_late},
                              {"may_switch", may_switch},
                              {"state", setting.name_state()}});
    if (!own_address_.empty()) json.set("own_address", own_address_);
    if (!setting.address.empty()) json.set("address", setting.address);
    if (const auto problem = keeper_.find_problem()) json.set("problem", *problem);
    if (may_switch && setting.state == CheckSwitch::State::untested)
        json.set("test_link", setting.address + '/' + name_test_file(setting.address));
    return api::json_response(json);
}

api::Response CheckPageService::change(const api::Request& request, const engine::View& node) {
    const auto body = base::parse_json(request.body).value_or(Json{});
    const auto address = base::loose::text_or_empty(body, "address");
    const bool is_on = body == Json::object({{"address", address}, {"on", true}});
    if (is_on ? !is_site_address(address) : body != Json::object({{"on", false}}))
        return api::bad_request(R"(The body must be {"on":false}, or {"on":true,"address":URL} )"
                                "with the address that the certificates have.");
    // The operator can always switch it off.
    if (is_on || !request.caller.has_api_key)
        if (auto refusal = published::refuse_non_manager(request.caller, node))
            return std::move(*refusal);
    if (is_on && own_address_.empty())
        return api::problem(
            409, "Conflict",
            "Phones cannot reach this node, because it has no address with HTTPS. "
            "Give it a domain with `jotchain setup --domain`, or use `jotchain site`.");
    const auto before = CheckSwitch::find(node);
    const bool leads_here = address == own_address_ ||
                            (address == before.address && before.state == CheckSwitch::State::on);
    const auto wallet = api::find_caller_wallet(node, request.caller);
    using enum CheckSwitch::State;
    const CheckSwitch next{!is_on       ? off
                           : leads_here ? on
                                        : untested,
                           address, wallet ? base::text(wallet->id) : ""};
    if (!next.save(node)) return api::report_unsaved_decision();
    log_.write("access",
               fmt::format("The check page was switched {} by {}.", is_on ? "on" : "off",
                           api::describe_client(request, request.caller.wallet, node.tip->state)));
    keeper_.wake();
    return describe(request.caller, node);
}

}  // namespace node
