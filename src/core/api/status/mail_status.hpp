// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// Returns an empty text unless mail fails.
std::string mail_advice(const MailInfo& mail);
/// The member `mail` of the status.
base::Json mail_status(const MailInfo& mail);

}  // namespace api
