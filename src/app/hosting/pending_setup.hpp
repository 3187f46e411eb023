// SPDX-License-Identifier: Apache-2.0
// The files with which `jotchain setup --domain` tells the service what to do at its next start.
#pragma once
#include <optional>
#include <string>

#include "setup/new_network.hpp"
#include "setup/setup_link.hpp"

namespace hosting {

/// While the data directory has this file and no network, `jotchain node` serves the setup page.
inline constexpr const char* kPendingSetupFile = "setup.json";
/// The node removes this empty file, and starts as with --only-member.
inline constexpr const char* kOnlyMemberFile = "only_member.once";

struct PendingSetup {
    setup::SetupLink link;
    std::string invitation;
    std::string template_name;
    setup::NewNetwork network;  // only the members that options of the command set
};

std::string write_pending_setup(const PendingSetup& pending);
/// Only the link is required.  Throws UsageError.
PendingSetup parse_pending_setup(const std::string& text);

/// Returns nothing if the data directory has a network, or no such file.
std::optional<PendingSetup> read_pending_setup(const std::string& home);
/// Removes the file if the data directory has a network.  Never throws.
void remove_finished_setup(const std::string& home);

}  // namespace hosting
