// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// The member `attachments` of the status.
base::Json attachment_document(const AttachmentInfo& files);
/// A file that never arrives causes no advice, because any contract can name one.
std::vector<std::string> attachment_advice(const AttachmentInfo& files);

}  // namespace api
