// SPDX-License-Identifier: Apache-2.0
// Hands mail to the server that the operator has named.
#pragma once
#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>

namespace http {

/// Unless its host is a loopback address or `localhost`, the server must have TLS and a certificate
/// that the system, SSL_CERT_FILE or SSL_CERT_DIR trusts.  No proxy is used.
struct SmtpServer {
    std::string url;
    std::string user = {};  // empty: no login
    std::string password = {};
    std::string own_domain = {};  // for EHLO
};

/// Returns true for smtp://HOST[:PORT] and smtps://HOST[:PORT].
bool is_smtp_url(const std::string& url);

struct SmtpFailure {
    enum class Kind : std::uint8_t {
        server,     // other mails would fail too
        deferred,   // the server wants this mail later
        rejected,   // the server will never take this mail
        uncertain,  // the server has the whole mail, but has not answered
    };
    Kind kind = Kind::server;
    std::string reason;  // has no address, no credential and no text of the server
    /// The server's refusal as one line of ASCII.  It can name a person, so it is not for the log.
    std::string answer = {};
};

/// `message` has headers, a body, and CRLF at the end of each line.  Ends soon after a stop.
std::optional<SmtpFailure> send_mail(const SmtpServer& server, const std::string& sender,
                                     const std::string& recipient, const std::string& message,
                                     const std::stop_token& stop);
/// Connects and logs in, but sends no mail.
std::optional<SmtpFailure> check_smtp_server(const SmtpServer& server, const std::stop_token& stop);

}  // namespace http
