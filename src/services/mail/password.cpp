// SPDX-License-Identifier: Apache-2.0
#include "mail/password.hpp"

#include <system_error>

#include "os/whole_file.hpp"
#include "text/input_limits.hpp"
#include "text/saved_text.hpp"

namespace mail {

namespace {

std::string read_stored_password(const std::string& home) {
    const auto content =
        os::read_file(home + '/' + kPasswordFile, text::kLineLimit.bytes).value_or("");
    return std::string{text::trim_zero_width(content)};
}

std::unexpected<http::SmtpFailure> ask_for_password(const std::string& problem) {
    return std::unexpected{http::SmtpFailure{
        http::SmtpFailure::Kind::server, problem + ". Store it with `jotchain mail password`."}};
}

}  // namespace

void keep_password(const Settings& settings, const std::string& home) {
    const auto& password = settings.server.password;
    if (!password.empty() && password != read_stored_password(home))
        os::write_file(home + '/' + kPasswordFile, password, 0600);
}

std::expected<http::SmtpServer, http::SmtpFailure> add_password(const Settings& settings,
                                                                const std::string& home) {
    auto server = settings.server;
    if (server.user.empty() || !server.password.empty()) return server;
    try {
        server.password = read_stored_password(home);
    } catch (const std::system_error& error) {
        return ask_for_password("The password cannot be read: " + error.code().message());
    }
    if (server.password.empty()) return ask_for_password("The password of mail_user is missing");
    return server;
}

}  // namespace mail
