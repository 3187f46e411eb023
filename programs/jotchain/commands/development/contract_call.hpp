// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "cli/common_options.hpp"
#include "workbench/trace.hpp"

namespace programs {

// What the commands `contract run` and `contract trace` share.

struct CallOptions {
    cli::CommonOptions common;
    std::string file;
    std::string action;
    std::string arguments;      // JSON: the action without its member `action`
    std::string caller = "me";  // a name as in tests, or the id of a wallet
    std::string organisation;   // of the caller
    std::vector<std::string> roles;
    std::string time;     // a date, or a date and time in UTC; empty: now
    std::string records;  // file; empty: the records of the node
};

void add_call_options(cli::Command& command, CallOptions& options);

/// Calls an action of a contract on the records of a file or a node, and prints the result. Submits
/// nothing.  `detail` says which steps to print.
void call_contract(const CallOptions& options, workbench::Detail detail);

}  // namespace programs
