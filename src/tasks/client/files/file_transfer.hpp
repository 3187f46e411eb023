// SPDX-License-Identifier: Apache-2.0
// Sends attached files to a node, and gets them from it.  The functions throw as those of
// client::Node do, and never hold a whole file in memory.
#pragma once
#include <functional>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "client/files/local_file.hpp"
#include "client/node.hpp"
#include "client/sign_in.hpp"

namespace client {

/// Returns the value for the argument of an action.
base::Json upload_file(const Credential& credential, const LocalFile& file);

/// `value` is a file of a record, with its secret revealed.  Throws RefusedError at the end unless
/// the content has the hash in the value.  If the node wants a login and `bearer` is empty, sets
/// it.
void stream_file(const Node& node, const base::Json& value, std::string& bearer,
                 const std::function<void(std::string_view)>& write);

/// The same into a file, which appears only if the content is right.  Throws UsageError if it
/// exists and must not be replaced.
void download_file(const Node& node, const base::Json& value, const std::string& path,
                   bool may_replace);

}  // namespace client
