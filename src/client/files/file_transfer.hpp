// SPDX-License-Identifier: Apache-2.0
// Sends attached files to a node, and gets them from it.  The functions throw as those of
// client.hpp do, and never hold a whole file in memory.
#pragma once
#include <string>

#include "base/json.hpp"
#include "client/common_options.hpp"
#include "client/files/local_file.hpp"
#include "client/sign_in.hpp"

namespace client {

/// Returns the value for the argument of an action.  `credential` must be for `origin`.
base::Json upload_file(const std::string& origin, const Credential& credential,
                       const LocalFile& file);

/// `value` is a file of a record, with its secret revealed.  `path` appears only if the content has
/// the hash in the value.  Throws UsageError if it exists and must not be replaced.
void download_file(const CommonOptions& common, const base::Json& value, const std::string& path,
                   bool may_replace);

}  // namespace client
