// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/confirm.hpp"

#include <iostream>

#include "client/changes/rule_changes.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"

namespace programs {

bool ask_yes(const std::string& question, const std::string& outcome, const std::string& advice) {
    std::cerr << question << " [y/N] ";
    const auto answer = client::read_answer();
    if (!answer) throw client::UsageError{"There was no answer, so " + outcome + ". " + advice};
    return answer == "y" || answer == "Y" || answer == "yes";
}

void require_yes(const std::string& question, const std::string& outcome,
                 const std::string& advice) {
    if (!ask_yes(question, outcome, advice))
        throw client::RefusedError{"The answer was not yes, so " + outcome + '.'};
}

void confirm_switch(const base::Json::Array& warnings) {
    if (client::may_leave_nodes_behind(warnings))
        require_yes("Change the protocol version anyway?", "nothing was submitted",
                    "Upgrade and connect these nodes, or pass --yes.");
}

}  // namespace programs
