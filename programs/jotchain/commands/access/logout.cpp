// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct LogoutOptions {
    cli::CommonOptions common;
    std::string token_id;
    std::string wallet;
    bool all = false;
};

/// Returns the number of tokens that the node has revoked.
std::int64_t revoke_access_tokens(const LogoutOptions& options) {
    const auto& common = options.common;
    const auto node = common.node().at_login_origin();
    const auto send = [&](const char* member, const std::string& id,
                          jose::Signer* signer = nullptr) {
        const auto credential = sign_in(node, "sessions", signer);
        return number_of(credential.post("/v1/logout", Json::object({{member, id}})), "revoked");
    };
    if (!options.token_id.empty()) return send("jti", options.token_id);
    if (!options.wallet.empty()) return send("wallet", find_wallet_id(node, options.wallet));
    if (!options.all) return SavedLogin{node}.revoke() ? 1 : 0;
    const auto signer = open_wallet(common);
    const auto own = node.get("/v1/wallets/" + base::text(signer->key().id()));
    return send("wallet", text_of(own, "id"), signer.get());
}

void run_logout(const LogoutOptions& options) {
    const auto count = revoke_access_tokens(options);
    if (options.common.json) return print_json(Json::object({{"revoked", count}}));
    if (count == 0) return print("No access token was revoked. `jotchain sessions` lists them.");
    print("Revoked " + std::to_string(count) + (count == 1 ? " access token." : " access tokens."));
}

}  // namespace

void add_logout(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "logout",
         .summary = "Revoke access tokens of a node.",
         .details =
             "Without options, it revokes the token that `jotchain login` has saved. A wallet "
             "can revoke its own tokens, and the operator of the node can revoke all. The "
             "wallet can log in again; if its key was stolen, use `jotchain revoke`.",
         .example = "jotchain logout --of bob"});
    auto& options = command.make_options<LogoutOptions>();
    const auto all = command.add_flag("--all", options.all, "revoke all tokens of your wallet");
    const auto one = command
                         .add_text("--id JTI", options.token_id,
                                   "revoke the token with this id, which `jotchain sessions` shows")
                         .excludes(all);
    command
        .add_text("--of WALLET", options.wallet, "revoke all tokens of this wallet: its id or name")
        .excludes(all)
        .excludes(one);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { run_logout(options); });
}

}  // namespace programs
