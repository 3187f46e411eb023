// SPDX-License-Identifier: Apache-2.0
// `jotchain setup --domain`, which makes this machine a server.  hosting/plan.hpp decides the
// steps.
#pragma once
#include <string>

#include "cli/command_line.hpp"
#include "programs/jotchain/commands/network/setup_page.hpp"

namespace programs {

struct DomainOptions {
    std::string domain;
    std::string authority;
    std::string authority_root_file;
    std::string backup_place;
    std::string restore_source;
    std::string code_file;
    int certificate_seconds = 120;
    bool no_caddy = false;
    bool is_old_node_gone = false;
    bool is_dry_run = false;
    bool yes = false;
    bool only_prepares = false;
};

void add_domain_options(cli::Command& command, DomainOptions& options);

/// Does what jotchain-prepare.service is for.
void prepare_service();

/// Returns when the service runs.  `command` is that of both kinds of options.
void set_up_server(const cli::Command& command, const DomainOptions& options,
                   const SetupOptions& page);

}  // namespace programs
