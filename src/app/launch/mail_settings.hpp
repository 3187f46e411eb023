// SPDX-License-Identifier: Apache-2.0
// The settings with which a node sends the daily mail.
#pragma once
#include <memory>
#include <string>

#include "cli/settings.hpp"
#include "mail/settings.hpp"

namespace launch {

struct MailOptions {
    mail::Settings given;  // without the password
    std::string password_file;
};

void add_mail_settings(cli::Command& command, MailOptions& options);
/// Returns null if there is no server.  Mail never stops a node, so a mistake is in the result.
std::shared_ptr<const mail::Settings> check_mail_settings(const MailOptions& options,
                                                          bool has_read_model,
                                                          const cli::Configuration& configuration);

}  // namespace launch
