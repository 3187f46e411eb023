// SPDX-License-Identifier: Apache-2.0
// The handlers of the requests for one attached file.  The module `attachments` answers them.
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Returns nullopt unless `file` in the path is a root.
std::optional<Outcome> get_attached_file(const NodeRequest& request);
Outcome get_file_status(const NodeRequest& request);
Outcome get_file_torrent(const NodeRequest& request);

}  // namespace api
