// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/id.hpp"

namespace mail {

/// Both parts are UTF-8, and may contain anything.
struct Letter {
    std::string subject;
    std::string body;
};

/// Returns a message of RFC 5322 with plain text and a new id.  The subject and the body are in
/// base64, so nothing in them can become a header or end the message.  Requires: both addresses
/// pass `is_address`.
std::string write_message(const std::string& sender, const std::string& recipient,
                          const Letter& letter, base::Time now);

}  // namespace mail
