// SPDX-License-Identifier: Apache-2.0
// Decides what `jotchain setup --domain` does.  Each step can be repeated, and the plan follows
// only from the state of the machine.  So a run after a failure, a repair and an upgrade are all
// the same as the first run.
#pragma once
#include <string>
#include <vector>

#include "hosting/machine.hpp"
#include "hosting/server_request.hpp"

namespace hosting {

struct Step {
    enum class Kind {
        note,
        restore,
        stop_unit,
        disable_unit,
        copy_program,
        write_file,
        create_account,
        create_wallet,
        prepare_link,
        start_unit,
        wait_for_certificate,
        save_https,
        set_backups,
        run_backup,
    };

    Kind kind;
    std::string description;  // a sentence for the operator
    std::string target = {};  // a path, a unit or a domain
    std::string text = {};    // of a file
};

struct Plan {
    std::vector<Step> steps;
    std::string authority;  // empty without Caddy
    Ports ports;
};

/// A pure function.  Throws RefusedError or UsageError if the machine cannot become this server.
/// A restore brings settings, so the caller must make the plan again after that step.
Plan make_plan(const ServerRequest& request, const Machine& machine);

}  // namespace hosting
