// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "api/request.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "cli/command_line.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "client/user_files.hpp"
#include "launch/node_options.hpp"
#include "oidc/provider.hpp"
#include "oidc/provider_text.hpp"
#include "os/random.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "text/saved_text.hpp"

namespace programs {

namespace {

struct SignOnTestOptions {
    launch::NodeOptions node;
    bool fresh = false;
};

oidc::Login make_test_login(const SignOnTestOptions& options, const std::string& home) {
    const auto& origins = options.node.node.api_origins;
    const auto origin = origins.empty() ? client::read_first_line(home + "/api.url") : origins[0];
    if (origin.empty())
        throw client::UsageError{"The provider needs the node's address. Set api_origin."};
    const auto make_random = [] { return base::hex(os::random_bytes(32)); };
    // The web application leaves an address with such a state alone.
    oidc::Login login{origin + '/', "test." + make_random(), make_random(), make_random()};
    if (options.fresh) login.fresh_since = client::now().seconds;
    return login;
}

/// Returns the query with which the provider has sent the browser back.
std::string ask_for_return(const oidc::Login& login) {
    constexpr text::InputLimit kLimit{8 * text::kKiB, "an address", "Paste only the address."};
    print_error("Open this address in any browser, and log in. The provider then sends the browser "
                "to " +
                login.return_url + ". Paste that whole address here, even if no page appears:");
    auto url = text::unwrap_link(client::read_answer(kLimit).value_or(""));
    url.erase(std::min(url.find('#'), url.size()));
    if (!url.starts_with(login.return_url + '?'))
        throw client::RefusedError{"The address does not begin with " + login.return_url +
                                   "? and so is not the provider's answer. Run the test again."};
    auto query = url.substr(login.return_url.size() + 1);
    if (api::query_value(query, "state") != login.state)
        throw client::RefusedError{"The address has the state of another login. Run the test "
                                   "again, and open the address that it prints."};
    if (const auto error = api::query_value(query, "error")) {
        std::ranges::replace(query, '+', ' ');
        const auto said = *error + ": " + api::query_value(query, "error_description").value_or("");
        throw client::RefusedError{"The provider has refused the login: " +
                                   oidc::quote(base::is_utf8(said) ? said : "") + '.'};
    }
    return query;
}

void print_claims(const base::Json& claims, bool as_json) {
    if (claims.is_null()) return;
    if (as_json) return print_json(base::Json::object({{"claims", claims}}));
    print("Claims");
    for (const auto& [name, value] : base::loose::members_or_none(claims))
        print_row("  " + name, base::write_json(value));
}

void print_tested_account(const oidc::Account& account, const oidc::Settings& settings,
                          bool as_json) {
    const auto& roles = account.roles;
    const bool is_renewed = !account.refresh_token.empty();
    if (as_json)
        return print_json(
            base::Json::object({{"id", account.id},
                                {"name", account.name},
                                {"renewed", is_renewed},
                                {"roles", base::Json::Array(roles.begin(), roles.end())}}));
    print_row("Account", account.id);
    print_row("Wallet name", account.name);
    print_row("Roles", fmt::format("{}", fmt::join(roles, ", ")));
    print_row("Renewal", is_renewed ? "works"
                                    : fmt::format("The provider gives no refresh token, so a "
                                                  "disabled account keeps its access for {} hours.",
                                                  settings.hours));
}

void test_sign_on(SignOnTestOptions& options) {
    check_node_options(options.node);
    if (!options.node.node.sign_on)
        throw client::UsageError{"The settings name no provider. Set sign_on_issuer and "
                                 "sign_on_client_id, as `jotchain config example` describes."};
    const bool as_json = options.node.common.json;
    const auto home = client::become_owner_of(options.node.common.home);
    auto settings = *options.node.node.sign_on;
    settings.secret_file = home + '/' + oidc::kSecretFile;
    oidc::Provider provider{std::make_shared<const oidc::Settings>(settings)};

    const auto login = make_test_login(options, home);
    const auto url = provider.make_login_url(login, client::now().seconds);
    if (!url) throw client::RefusedError{url.error().reason};
    as_json ? print_json(base::Json::object({{"url", *url}})) : print(*url);
    const auto query = ask_for_return(login);
    const auto account =
        provider.redeem(login, api::query_value(query, "code").value_or(""),
                        api::query_value(query, "iss").value_or(""), client::now().seconds);
    print_claims(account ? account->claims : account.error().claims, as_json);
    if (!account) throw client::RefusedError{account.error().reason};
    if (!account->refresh_token.empty()) {
        const auto renewed = provider.refresh(account->refresh_token, client::now().seconds);
        if (!renewed)
            throw client::RefusedError{"The login works, but its renewal has failed. " +
                                       renewed.error().reason};
        if (renewed->roles != account->roles)
            throw client::RefusedError{"The login works, but its renewal gives other roles. Let "
                                       "the provider also put the groups into UserInfo."};
        if (renewed->record != account->record)
            throw client::RefusedError{
                "The login works, but its renewal does not name the same "
                "record. Let the provider also put that claim into UserInfo."};
    }
    print_tested_account(*account, settings, as_json);
}

}  // namespace

void add_sign_on_try(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "sign-on test",
         .summary = "Log in at the provider, and show the claims and roles of that account.",
         .details = "The command takes the options of `jotchain node`, and asks the provider "
                    "itself, so the node need not run. It prints an address for a browser on any "
                    "machine, and reads the address of the answer from stdin. It makes no wallet.",
         .example = "jotchain sign-on test --home /var/lib/jotchain"});
    auto& options = command.make_options<SignOnTestOptions>();
    command.add_flag("--fresh", options.fresh, "demand a new login, as a sign-off does");
    launch::add_node_options(command, options.node);
    command.set_action([&options] { test_sign_on(options); });
}

}  // namespace programs
