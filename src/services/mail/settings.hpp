// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "http/smtp.hpp"

namespace mail {

/// What the operator has set.
struct Settings {
    http::SmtpServer server;  // has a password only if mail_password_file has given one
    std::string sender;
    std::string node_url;   // at which people open the web application; it ends with a slash
    std::int64_t hour = 7;  // of the machine's local time, from which the daily mail is due
    std::string mistake;    // in these settings; the node then runs, but sends no mail
    std::string password_file_problem;  // why mail_password_file has given no password
};

}  // namespace mail
