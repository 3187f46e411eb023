// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/json.hpp"

namespace devnet {

// The actions that the peers of the demo submit.  The data is that of the prototype.

base::Json student_action();
base::Json second_student_action();
base::Json erase_second_student_action();
base::Json course_action();
base::Json vote_action();
base::Json nft_action();

base::Json add_voter_action(const std::string& wallet);
/// Opens the formal vote 1, which needs two ballots and a majority of two thirds.
base::Json open_motion_action(const std::string& deadline);
base::Json ballot_action(bool is_for);

}  // namespace devnet
