// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "hosting/service_settings.hpp"

namespace hosting {

/// The copy of the program, if it does not run from a place that a service can use.
inline constexpr const char* kProgramFolder = "/opt/jotchain";
/// This file in it says that the folder may be replaced.
inline constexpr const char* kCopyMark = "/opt/jotchain/.copied_by_setup";

inline constexpr std::size_t kSystemFileBytesMax = std::size_t{4} << 20;

/// All facts about this machine on which the plan depends.
struct Machine {
    std::string copy_source;  // an archive's folder or a program; empty: no copy is needed
    bool has_foreign_program_folder = false;
    std::string program;  // as the service will start it
    std::string caddy;    // likewise; empty if there is none
    bool has_restic = false;

    SettingsFile settings;
    std::map<std::string, std::string> files;  // those of service_files.hpp that exist, by path
    std::set<std::string> active_units;
    std::set<std::string> enabled_units;
    std::set<int> busy_ports;

    bool has_account = false;
    bool has_network = false;
    bool has_wallet = false;
    bool has_passphrase = false;
    bool is_home_locked = false;
};

/// Throws UsageError unless this is root on a machine with a recent systemd.
void require_root_and_systemd();

/// Changes nothing.  Throws UsageError if the settings cannot be read.
Machine survey_machine();

}  // namespace hosting
