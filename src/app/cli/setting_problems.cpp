// SPDX-License-Identifier: Apache-2.0
#include "cli/setting_problems.hpp"

#include <arpa/inet.h>
#include <fmt/core.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/nearest.hpp"
#include "cli/option_info.hpp"
#include "cli/settings.hpp"
#include "wire/magnet.hpp"

namespace cli {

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

}  // namespace

std::vector<std::string> find_setting_problems(const Configuration& configuration) {
    std::vector<std::string> problems;
    for (const auto& setting : configuration.settings)
        for (const auto& value : setting.values)
            if (const auto text = find_value_problem(*setting.option, value); !text.empty())
                problems.push_back(setting.origin + ": " + text);
    return problems;
}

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

}  // namespace cli
