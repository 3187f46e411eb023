// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "cli/common_options.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "node/auth/metrics_tokens.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"

namespace programs {

using namespace client;

namespace {

struct MetricsTokenCreateOptions {
    cli::CommonOptions common;
    std::string name;
};

void create_metrics_token(const MetricsTokenCreateOptions& options) {
    const auto& name = options.name;
    const auto& home = options.common.home;
    if (!store::is_entry_name(name))
        throw UsageError{name + " is not a name for a token. Use 1 to 32 lower-case letters, "
                                "digits and hyphens."};
    if (!std::filesystem::exists(home))
        throw UsageError{"The data directory " + home +
                         " does not exist. Choose another one with --home."};
    store::check_data_format(home);
    const auto token = node::MetricsTokens{become_owner_of(home)}.create(name, now());
    if (!token)
        throw RefusedError{"There is already a metrics token called " + name +
                           ". Choose another name, or run `jotchain metrics-token revoke " + name +
                           "` first."};
    if (options.common.json)
        return print_json(base::Json::object({{"name", name}, {"token", *token}}));
    print(*token);
    print_error("note: Save this token now. The node keeps only its hash.");
}

}  // namespace

void add_metrics_token_create(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "metrics-token create",
                  .summary = "Create a token that opens only /metrics, and print it.",
                  .details = "The token is valid until you revoke it. The node needs no restart.",
                  .example = "jotchain metrics-token create prometheus > jotchain.token"});
    auto& options = command.make_options<MetricsTokenCreateOptions>();
    command.add_text("name", options.name, "name by which you can revoke the token").required();
    add_common_options(command, options.common);
    command.set_action([&options] { create_metrics_token(options); });
}

}  // namespace programs
