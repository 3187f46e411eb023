// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "node/auth/metrics_tokens.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct MetricsTokenRevokeOptions {
    cli::CommonOptions common;
    std::string name;
};

void revoke_metrics_token(const MetricsTokenRevokeOptions& options) {
    if (!node::MetricsTokens{become_owner_of(options.common.home)}.revoke(options.name))
        throw RefusedError{options.common.home + " has no metrics token with this name. " +
                           "`jotchain metrics-token list` shows the names."};
    if (options.common.json) return print_json(base::Json::object({{"revoked", options.name}}));
    print("Revoked the metrics token " + options.name + '.');
}

}  // namespace

void add_metrics_token_revoke(cli::CommandLine& line) {
    auto& command = line.add({.name = "metrics-token revoke",
                              .summary = "Revoke a metrics token.",
                              .details = "The node refuses the token from the next request on.",
                              .example = "jotchain metrics-token revoke prometheus"});
    auto& options = command.make_options<MetricsTokenRevokeOptions>();
    command.add_text("name", options.name, "name of the token").required();
    add_common_options(command, options.common);
    command.set_action([&options] { revoke_metrics_token(options); });
}

}  // namespace programs
