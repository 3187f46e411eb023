// SPDX-License-Identifier: Apache-2.0
#include "hosting/systemd.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <stdexcept>

#include "cli/text_layout.hpp"
#include "launch/process.hpp"

namespace hosting {

namespace {

std::string quote_journal(const std::string& unit) {
    return "`journalctl -u " + unit + "` ends with:\n  " +
           cli::join_texts(read_journal(unit, 8), "\n  ");
}

}  // namespace

std::vector<std::string> systemctl(const std::vector<std::string>& arguments) {
    return launch::run(arguments, "systemctl");
}

int read_systemd_version() {
    if (!std::filesystem::is_directory("/run/systemd/system")) return 0;  // see sd_booted(3)
    const auto line = systemctl({"--version"}).at(0);                     // systemd 252 (…)
    int version = 0;
    std::from_chars(line.data() + (line.find(' ') + 1), line.data() + line.size(), version);
    return version;
}

UnitState read_unit_state(const std::string& unit) {
    const auto lines = systemctl({"show", "--property=ActiveState,UnitFileState", unit});
    const auto has = [&](const char* line) { return std::ranges::contains(lines, line); };
    return {!has("ActiveState=inactive") && !has("ActiveState=failed"),
            has("UnitFileState=enabled")};
}

void enable_and_restart(const std::string& unit) {
    systemctl({"enable", unit});  // this also makes systemd read changed units
    try {
        systemctl({"restart", unit});
        if (read_unit_state(unit).is_active) return;  // it also succeeds if a condition is not met
    } catch (const std::runtime_error&) {
        // The journal says more than systemctl.
    }
    throw std::runtime_error{unit + " does not start. " + quote_journal(unit)};
}

void run_unit(const std::string& unit) try {
    systemctl({"start", unit});
} catch (const std::runtime_error&) {
    throw std::runtime_error{unit + " has failed. " + quote_journal(unit)};
}

std::vector<std::string> read_journal(const std::string& unit, int lines) {
    try {
        launch::run({"--sync"}, "journalctl");  // the last lines may be on their way
        return launch::run(
            {"--unit=" + unit, "--output=cat", "--quiet", "--lines=" + std::to_string(lines)},
            "journalctl");
    } catch (const std::runtime_error&) {
        return {};
    }
}

}  // namespace hosting
