// SPDX-License-Identifier: Apache-2.0
// How a task answers the doubts of a node (api/admission/doubts.hpp).
#pragma once
#include <functional>
#include <string>

#include "base/json.hpp"

namespace client {

struct DoubtAnswers {
    std::string force = {};  // the value of that parameter
    /// Gets the sentences of the node, and returns true if the user insists.  It may be empty.
    std::function<bool(const std::string&)> ask = {};
};

/// Returns the codes of the member `doubts`, each once, with commas between them.
std::string join_doubt_codes(const base::Json& answer);
/// Tells the user of a command how to insist.
std::string advise_force(const base::Json& answer);

}  // namespace client
