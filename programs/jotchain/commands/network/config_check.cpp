// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <iterator>

#include "cli/command_line.hpp"
#include "cli/setting_problems.hpp"
#include "cli/setting_texts.hpp"
#include "cli/settings.hpp"
#include "client/errors.hpp"
#include "launch/node_options.hpp"
#include "node/peers/peer_search.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/config_location.hpp"

namespace programs {

namespace {

/// An operator who has edited the file of the service must learn that it was not the one checked.
std::string describe_unread_service_file(const launch::NodeOptions& options) {
    const auto& file = options.configuration.file;
    if (options.sources.only_command_line || !options.sources.file.empty() ||
        file == store::kServiceConfigFile || ::access(store::kServiceConfigFile, F_OK) != 0)
        return {};
    if (store::is_service_home(options.common.home))
        return fmt::format("{} was not read, because {} has precedence.", store::kServiceConfigFile,
                           file);
    return fmt::format("{} was not read, because it applies only to the service. To check it, run: "
                       "jotchain config check --home {}",
                       store::kServiceConfigFile, store::kServiceHome);
}

void print_configuration_json(const cli::Configuration& configuration,
                              const std::vector<std::string>& problems) {
    auto settings = base::Json::object();
    for (const auto& setting : configuration.settings)
        settings.set(
            setting.option->key(),
            base::Json::object({{"origin", setting.origin},
                                {"source", setting.source},
                                {"value", setting_as_json(*setting.option, setting.values)}}));
    print_json(base::Json::object(
        {{"file", configuration.file.empty() ? base::Json{} : base::Json{configuration.file}},
         {"problems", base::Json::Array(problems.begin(), problems.end())},
         {"settings", std::move(settings)}}));
}

/// The output is itself a configuration file.
void print_configuration(const launch::NodeOptions& options, bool has_problems) {
    const auto& configuration = options.configuration;
    if (configuration.file.empty())
        print("# No configuration file was read for " + options.common.home + '.');
    else
        print("# " + configuration.file + (has_problems ? " was read." : " is valid."));
    for (const auto& setting : configuration.settings)
        print(fmt::format("{:40} # {}", write_setting_line(*setting.option, setting.values),
                          setting.origin));
}

void check_configuration(launch::NodeOptions& options) {
    check_node_options(options);
    if (const auto& daily = options.node.mail; daily && !daily->mistake.empty())
        throw client::UsageError{daily->mistake};
    auto problems = cli::find_setting_problems(options.configuration);
    if (!options.sources.only_command_line)
        std::ranges::move(cli::find_mistyped_variables(options.configuration),
                          std::back_inserter(problems));
    if (options.common.json) {
        print_configuration_json(options.configuration, problems);
    } else {
        print_configuration(options, !problems.empty());
        for (const auto& note : {describe_unread_service_file(options),
                                 node::describe_loopback_conflict(options.node)})
            if (!note.empty()) print_error("note: " + note);
        for (const auto& problem : problems) print_error("problem: " + problem);
    }
    if (!problems.empty()) throw ExitCode{1};
}

}  // namespace

void add_config_check(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "config check",
         .summary = "Check the settings, and show each value and where it comes from.",
         .details = "The command takes the options of `jotchain node`, and shows what a node would "
                    "use if it started now. A flag has precedence over an environment variable, "
                    "and a variable over jotchain.toml: --api-port, JOTCHAIN_API_PORT, api_port. "
                    "The exit status is 2 if the node would refuse the settings, and 1 if an "
                    "address, a file or the name of a variable is wrong.",
         .example = "jotchain config check --home /var/lib/jotchain"});
    auto& options = command.make_options<launch::NodeOptions>();
    launch::add_node_options(command, options);
    command.set_action([&options] { check_configuration(options); });
}

}  // namespace programs
