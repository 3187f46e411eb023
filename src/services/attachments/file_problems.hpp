// SPDX-License-Identifier: Apache-2.0
// Errors that uploads and downloads share.
#pragma once
#include <string>
#include <utility>

#include "api/problems.hpp"

namespace attachments {

inline api::Response with_retry(api::Response response) {
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

inline api::Response files_unavailable() {
    return with_retry(api::problem(503, "Service Unavailable",
                                   "The node cannot use its attached files now. Try again."));
}

inline api::Response no_room_for(std::int64_t bytes) {
    return api::problem(api::kFileQuota,
                        "This node has no room for a file of " + std::to_string(bytes) +
                            " bytes. Its operator must raise --file-quota, or free disk space.");
}

}  // namespace attachments
