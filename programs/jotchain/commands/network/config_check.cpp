// SPDX-License-Identifier: Apache-2.0
#include <arpa/inet.h>
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <iterator>

#include "base/nearest.hpp"
#include "node/peers/peer_search.hpp"
#include "programs/jotchain/cli/config_file.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/setting_texts.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"
#include "store/config_location.hpp"
#include "wire/magnet.hpp"

namespace programs {

namespace {

bool is_local_address_text(std::string text) {
    if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
    in6_addr address{};
    return inet_pton(AF_INET, text.c_str(), &address) == 1 ||
           inet_pton(AF_INET6, text.substr(0, text.find('%')).c_str(), &address) == 1;
}

/// Returns why a value of the right type will not work, or an empty string.
std::string find_value_problem(const OptionInfo& option, const std::string& value) {
    if (option.value_name == "ADDRESS" && !value.empty() && !is_local_address_text(value))
        return value + " is not an IP address.";
    if (option.value_name == "HOST:PORT" && !wire::is_host_port(value))
        return value + " is not HOST:PORT.";
    if (option.value_name == "FILE" && !value.empty() && ::access(value.c_str(), R_OK) != 0) {
        const std::string reason = std::strerror(errno);
        return value + " cannot be read: " + reason + '.';
    }
    return {};
}

std::vector<std::string> find_setting_problems(const Configuration& configuration) {
    std::vector<std::string> problems;
    for (const auto& setting : configuration.settings)
        for (const auto& value : setting.values)
            if (const auto text = find_value_problem(*setting.option, value); !text.empty())
                problems.push_back(setting.origin + ": " + text);
    return problems;
}

/// Other programs may use variables that begin with JOTCHAIN_, so only names that resemble that of
/// a setting are reported.
std::vector<std::string> find_mistyped_variables(const Configuration& configuration) {
    constexpr std::string_view kPrefix = "JOTCHAIN_";
    std::vector<std::string> known{"CONFIG", "HOME", "NODE", "PASSPHRASE", "PIN_FILE"};
    for (const auto& setting : configuration.settings)
        known.push_back(setting.option->variable().substr(kPrefix.size()));
    std::vector<std::string> problems;
    for (char** entry = environ; *entry != nullptr; ++entry) {
        const std::string_view text{*entry};
        if (!text.starts_with(kPrefix)) continue;
        const auto name = text.substr(0, text.find('=')).substr(kPrefix.size());
        if (const auto meant = base::closest_match(name, known); !meant.empty() && meant != name)
            problems.push_back(fmt::format("Unknown variable: {0}{1}. Did you mean {0}{2}?",
                                           kPrefix, name, meant));
    }
    return problems;
}

/// An operator who has edited the file of the service must learn that it was not the one checked.
std::string describe_unread_service_file(const NodeOptions& options) {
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

void print_configuration_json(const Configuration& configuration,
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
void print_configuration(const NodeOptions& options, bool has_problems) {
    const auto& configuration = options.configuration;
    if (configuration.file.empty())
        print("# No configuration file was read for " + options.common.home + '.');
    else
        print("# " + configuration.file + (has_problems ? " was read." : " is valid."));
    for (const auto& setting : configuration.settings)
        print(fmt::format("{:40} # {}", write_setting_line(*setting.option, setting.values),
                          setting.origin));
}

void check_configuration(NodeOptions& options) {
    check_node_options(options);
    auto problems = find_setting_problems(options.configuration);
    if (!options.sources.only_command_line)
        std::ranges::move(find_mistyped_variables(options.configuration),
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

void add_config_check(CommandLine& line) {
    auto& command = line.add(
        {.name = "config check",
         .summary = "Check the settings, and show each value and where it comes from.",
         .details = "The command takes the options of `jotchain node`, and shows what a node would "
                    "use if it started now. A flag has precedence over an environment variable, "
                    "and a variable over jotchain.toml: --api-port, JOTCHAIN_API_PORT, api_port. "
                    "The exit status is 2 if the node would refuse the settings, and 1 if an "
                    "address, a file or the name of a variable is wrong.",
         .example = "jotchain config check --home /var/lib/jotchain"});
    auto& options = command.make_options<NodeOptions>();
    add_node_options(command, options);
    command.set_action([&options] { check_configuration(options); });
}

}  // namespace programs
