// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/confirm_switch.hpp"

#include <iostream>

#include "client/changes/rule_changes.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"

namespace programs {

void confirm_switch(const base::Json::Array& warnings) {
    if (!client::may_leave_nodes_behind(warnings)) return;
    std::cerr << "Change the protocol version anyway? [y/N] ";
    const auto answer = client::read_answer();
    if (!answer)
        throw client::UsageError{"There was no answer, so nothing was submitted. Upgrade and "
                                 "connect these nodes, or pass --yes."};
    if (answer != "y" && answer != "Y" && answer != "yes")
        throw client::RefusedError{"The answer was not yes, so nothing was submitted."};
}

}  // namespace programs
