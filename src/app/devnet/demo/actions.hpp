// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"

namespace devnet {

// The actions that the peers of the demo submit.  The data is that of the prototype.

base::Json student_action();
base::Json second_student_action();
base::Json erase_second_student_action();
base::Json course_action();
base::Json vote_action();
base::Json nft_action();

}  // namespace devnet
