// SPDX-License-Identifier: Apache-2.0
// The password for the mail server is a file of the data directory, so each backup has it.
#pragma once
#include <expected>
#include <string>

#include "http/smtp.hpp"
#include "mail/settings.hpp"

namespace mail {

inline constexpr const char* kPasswordFile = "mail.secret";

/// Stores the password of mail_password_file, which a restored machine lacks.  Throws
/// std::system_error.
void keep_password(const Settings& settings, const std::string& home);

/// Returns the server with the password of mail_password_file, or else with the stored one.
std::expected<http::SmtpServer, http::SmtpFailure> add_password(const Settings& settings,
                                                                const std::string& home);

}  // namespace mail
