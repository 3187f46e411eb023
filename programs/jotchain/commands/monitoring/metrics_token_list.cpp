// SPDX-License-Identifier: Apache-2.0
#include <array>
#include <filesystem>

#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "node/auth/metrics_tokens.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

std::string describe_token_creation(const std::optional<base::Time>& created) {
    return created ? "created " + base::readable_minute(*created)
                   : "Its file is damaged. Revoke it, and create a new one.";
}

void list_metrics_tokens(const cli::CommonOptions& common) {
    using base::Json;
    if (!std::filesystem::exists(common.home))
        throw UsageError{"The data directory " + common.home +
                         " does not exist. Choose another one with --home."};
    const auto tokens = node::MetricsTokens{common.home}.list();
    if (common.json) {
        Json::Array list;
        for (const auto& [name, created] : tokens)
            list.push_back(Json::object(
                {{"created", created ? Json{created->seconds} : Json{}}, {"name", name}}));
        return print_json(Json::object({{"tokens", std::move(list)}}));
    }
    if (tokens.empty()) print("There are no metrics tokens.");
    for (const auto& [name, created] : tokens) print_row(name, describe_token_creation(created));
}

}  // namespace

void add_metrics_token_list(cli::CommandLine& line) {
    auto& command = line.add({.name = "metrics-token list",
                              .summary = "List the names of the metrics tokens.",
                              .example = "jotchain metrics-token list"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options);
    command.set_action([&options] { list_metrics_tokens(options); });
}

}  // namespace programs
