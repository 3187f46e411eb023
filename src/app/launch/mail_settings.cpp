// SPDX-License-Identifier: Apache-2.0
#include "launch/mail_settings.hpp"

#include <algorithm>
#include <stdexcept>

#include "api/access/credentials.hpp"
#include "client/wallets/passphrases.hpp"
#include "mail/address.hpp"

namespace launch {

namespace {

/// A proxy can serve the node under a path.  Requires: the URL ends with a slash.
bool is_page_url(const std::string& url) {
    const auto path = std::min(url.find('/', url.find("//") + 2), url.size());
    const auto origin = api::parse_origin(url.substr(0, path));
    return origin && origin->is_secure() && url.find_first_of("?#") == std::string::npos &&
           std::ranges::all_of(url, [](char c) { return c > ' ' && c <= '~'; });
}

/// Mail servers refuse a client whose name is no full domain.
std::string choose_own_domain(const mail::Settings& settings) {
    const auto rest = settings.node_url.substr(settings.node_url.find("//") + 2);
    const auto host = rest.substr(0, rest.find_first_of(":/"));
    const bool is_domain =
        host.contains('.') && host.find_first_not_of("0123456789.") != std::string::npos;
    return is_domain ? host : settings.sender.substr(settings.sender.rfind('@') + 1);
}

void read_password_file(const std::string& file, mail::Settings& settings) {
    try {
        settings.server.password = client::read_passphrase(file)->bytes;
        if (settings.server.password.empty())
            settings.password_file_problem = "--mail-password-file names an empty file.";
    } catch (const std::runtime_error& error) {
        settings.password_file_problem =
            std::string{"--mail-password-file cannot be used: "} + error.what();
    }
}

}  // namespace

void add_mail_settings(cli::Command& command, MailOptions& options) {
    auto& given = options.given;
    command.begin_settings("Daily mail");
    command
        .add_text("--mail-server URL", given.server.url,
                  "send mail through smtp://HOST:PORT, with STARTTLS, or smtps://HOST:PORT; only a "
                  "loopback address needs no TLS and no trusted certificate")
        .if_empty("The node sends no mail.");
    command
        .add_text(
            "--mail-user NAME", given.server.user,
            "log in to the mail server as this user; `jotchain mail password` stores the password")
        .if_empty("Most mail servers refuse to pass the mail on.");
    command
        .add_text("--mail-password-file FILE", options.password_file,
                  "at each start, replace the stored password by the first line of this file")
        .if_wrong("The server refuses the login, and the status says so.");
    command.add_text("--mail-from MAILBOX", given.sender, "address of the sender")
        .if_wrong("The server refuses the mail, or the recipients take it for spam.");
    command
        .add_text("--mail-link URL", given.node_url,
                  "address at which people open the web application of this node")
        .if_wrong("The links in the mail lead nowhere.");
    command
        .add_number("--mail-hour HOUR", given.hour, {0, 23},
                    "hour at which the daily mail is sent, in the time zone of this machine")
        .too_low("The counts are some hours old when people read them.")
        .too_high("A mail that fails has little time for more attempts, which end at midnight.");
}

std::shared_ptr<const mail::Settings> check_mail_settings(const MailOptions& options,
                                                          bool has_read_model,
                                                          const cli::Configuration& configuration) {
    auto settings = options.given;
    if (settings.server.url.empty()) return nullptr;
    // No message repeats a value, because a wrong URL can contain a password.
    const auto require = [&](bool condition, const std::string& option, const std::string& rule) {
        if (!condition && settings.mistake.empty())
            settings.mistake = option + rule + configuration.describe_origins({option});
    };
    if (!settings.node_url.ends_with('/')) settings.node_url += '/';
    require(http::is_smtp_url(settings.server.url), "--mail-server",
            " must be smtp://HOST:PORT or smtps://HOST:PORT. A login belongs into --mail-user and "
            "`jotchain mail password`.");
    require(has_read_model, "--mail-server", " needs --read-model on, to count what waits.");
    require(mail::is_address(settings.sender), "--mail-from",
            " must be an address such as ledger@example.org, without a name.");
    require(is_page_url(settings.node_url), "--mail-link",
            " must be the address of the web application, such as https://ledger.example.org.");
    require(!settings.server.user.empty() || options.password_file.empty(), "--mail-password-file",
            " needs --mail-user.");
    if (settings.mistake.empty()) settings.server.own_domain = choose_own_domain(settings);
    if (!options.password_file.empty()) read_password_file(options.password_file, settings);
    return std::make_shared<const mail::Settings>(std::move(settings));
}

}  // namespace launch
