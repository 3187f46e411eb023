// SPDX-License-Identifier: Apache-2.0
// A generated update empties the public columns that it is not given.  A script that is older than
// a column does not name it, and must not empty it.
#pragma once

#include "base/json.hpp"
#include "client/client.hpp"

namespace client {

/// Adds the present values of these columns to each generated update, and lets null empty a column.
/// Throws RefusedError.
void keep_unnamed_columns(const Node& node, base::Json::Array& actions);

}  // namespace client
