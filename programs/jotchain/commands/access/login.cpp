// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/access/browser_login.hpp"

namespace programs {

using namespace client;

namespace {

struct LoginOptions {
    cli::CommonOptions common;
    std::string scopes = "private,sessions";
    bool prints_token = false;
    bool browser = false;
    bool no_open = false;
};

void run_login(const LoginOptions& options) {
    const auto& common = options.common;
    if (options.browser && common.json)
        throw UsageError{
            "--browser asks questions in the terminal, so it cannot be used with --json."};
    const auto scopes = cli::split_list(options.scopes);
    for (const auto& scope : scopes)
        if (scope != "private" && scope != "sessions")
            throw UsageError{"--scope: " + scope + " is not one of private, sessions."};
    const auto node = common.node().at_login_origin();
    (void)node.get("/v1/network");  // if there is no node, do not ask for the passphrase
    const auto signer = open_wallet(common);
    if (options.browser) return run_browser_login(*signer, node, common.home, !options.no_open);
    auto answer = log_in(*signer, node, scopes);
    const auto token = text_of(answer, "access_token");
    if (options.prints_token) return common.json ? print_json(answer) : print(token);
    const SavedLogin saved{node};
    saved.revoke();  // `jotchain logout` could not find the previous token any more
    saved.save(token);
    answer.erase("access_token");
    if (common.json) return print_json(answer);
    print("Logged in to " + node.address() + " as " + text_of(answer, "name") + " for " +
          std::to_string(number_of(answer, "expires_in") / 60) + " minutes.");
    print_row("scopes", text_of(answer, "scope"));
    print_row("token id", text_of(answer, "jti"));
}

}  // namespace

void add_login(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "login",
         .summary = "Log in to a node with the wallet, or sign in to its web page.",
         .details = "The node issues an access token for 10 minutes. Commands that read private "
                    "values use it instead of asking for the passphrase. The token cannot sign "
                    "transactions.",
         .example = "jotchain login --browser"});
    auto& options = command.make_options<LoginOptions>();
    const auto browser =
        command.add_flag("--browser", options.browser,
                         "sign in to the web page, keep running, and sign its "
                         "transactions and certificates after you confirm each one");
    command.add_flag("--no-open", options.no_open, "only print the link to the page")
        .needs(browser);
    command
        .add_text("--scope SCOPES", options.scopes,
                  "what the token allows: private (read private values), sessions (list and "
                  "revoke the tokens of the wallet)")
        .excludes(browser);
    command
        .add_flag("--print-token", options.prints_token,
                  "print the token for the header `Authorization: Bearer` instead of saving it")
        .excludes(browser);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { run_login(options); });
}

}  // namespace programs
