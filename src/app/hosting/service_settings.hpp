// SPDX-License-Identifier: Apache-2.0
// The lines that `jotchain setup --domain` adds to the operator's configuration file.
#pragma once
#include <string>
#include <vector>

#include "cli/config_file.hpp"
#include "hosting/server_request.hpp"

namespace hosting {

struct SettingsFile {
    std::string path;
    std::string text;
    std::vector<cli::ConfigEntry> entries;  // of `text`
};

struct Ports {
    int api = 8001;
    int peers = 6881;
};

/// Returns the operator's ports, where the file has them.  Throws UsageError if it leaves the
/// choice of one to the node.
Ports choose_ports(const SettingsFile& file);

struct MergedSettings {
    std::string text;
    std::vector<std::string> changes;  // KEY = VALUE
};

/// Appends the settings that the file lacks.  It replaces only lines that it has written for
/// another domain.  Throws RefusedError if a line of the operator would prevent all logins.
MergedSettings merge_settings(const SettingsFile& file, const ServerRequest& request);

}  // namespace hosting
