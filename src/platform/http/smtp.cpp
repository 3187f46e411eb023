// SPDX-License-Identifier: Apache-2.0
#include "http/smtp.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

#include "http/addresses.hpp"
#include "http/outside_curl.hpp"
#include "http/outside_request.hpp"

namespace http {

namespace {

struct Envelope {
    std::string sender;
    std::string recipient;
    std::string_view unsent;  // of the message
    bool has_ended = false;   // libcurl has read all of it
};

std::size_t read_message(char* buffer, std::size_t, std::size_t size, void* data) {
    auto& envelope = *static_cast<Envelope*>(data);
    const auto count = envelope.unsent.copy(buffer, size);
    envelope.unsent.remove_prefix(count);
    envelope.has_ended = count == 0;
    return count;
}

std::size_t drop_smtp_reply(const char*, std::size_t, std::size_t size, void*) { return size; }

struct SmtpReply {
    long code = 0;
    std::string text;
};

/// Gets each line of the server, and keeps the last reply before QUIT, which libcurl does not.
std::size_t note_smtp_reply(const char* line, std::size_t, std::size_t size, void* data) {
    constexpr long kGoodbye = 221;
    constexpr std::size_t kTextBytesMax = 1'024;
    auto& reply = *static_cast<SmtpReply*>(data);
    long code = kGoodbye;
    std::from_chars(line, line + std::min<std::size_t>(size, 3), code);
    if (code == kGoodbye) return size;
    if (code != reply.code) reply = {code, {}};
    if (!reply.text.empty()) reply.text += ' ';
    for (const char c : std::string_view{line, size})
        if (c != '\r' && c != '\n') reply.text += c >= ' ' && c <= '~' ? c : '?';
    reply.text.resize(std::min(reply.text.size(), kTextBytesMax));
    return size;
}

void set_server_options(const OutsideOptions& set, const SmtpServer& server) {
    const auto host = url_part(server.url, CURLUPART_HOST);
    // A mail server on this machine usually has a certificate that nobody has signed.
    const bool is_local = host == "[::1]" || is_loopback_host(host);
    // libcurl takes the name for EHLO from the path.
    const auto url = server.url + (server.url.ends_with('/') ? "" : "/") + server.own_domain;
    set(CURLOPT_URL, url.c_str());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_PROXY, "");
    set(CURLOPT_USE_SSL, static_cast<long>(is_local ? CURLUSESSL_TRY : CURLUSESSL_ALL));
    set(CURLOPT_SSL_VERIFYPEER, is_local ? 0L : 1L);
    set(CURLOPT_SSL_VERIFYHOST, is_local ? 0L : 2L);
    set(CURLOPT_CONNECTTIMEOUT, long{kOutsideTimeoutSeconds});
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, long{kOutsideTimeoutSeconds});
    set(CURLOPT_TIMEOUT, 2L * kOutsideTimeoutSeconds);
    set(CURLOPT_WRITEFUNCTION, &drop_smtp_reply);
    // Without these two, a stop would wait for the answer to QUIT, or for a name server.
    set(CURLOPT_FORBID_REUSE, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);
    if (server.user.empty()) return;
    set(CURLOPT_USERNAME, server.user.c_str());
    set(CURLOPT_PASSWORD, server.password.c_str());
}

/// Returns true if libcurl has not even begun the login.
bool lacks_mechanism(CURLcode result, long code) {
    return result == CURLE_LOGIN_DENIED && code == 250;
}

/// `details` is the message of libcurl.  Only it tells a refused recipient from a refused sender.
SmtpFailure describe_smtp_failure(CURLcode result, long code, std::string_view details,
                                  bool has_whole_mail) {
    using enum SmtpFailure::Kind;
    const auto answer = " (SMTP status " + std::to_string(code) + ").";
    const auto refusal = code < 500 ? deferred : rejected;
    if (lacks_mechanism(result, code))
        return {server, "The server offers no login with a password. MAIL.md says what to do."};
    if (result == CURLE_LOGIN_DENIED) return {server, "The server has refused the login."};
    if (result == CURLE_USE_SSL_FAILED) return {server, "The server does not offer STARTTLS."};
    if (code < 400) return {has_whole_mail ? uncertain : server, describe_outside_error(result)};
    if (has_whole_mail) return {refusal, "The server has refused the mail" + answer};
    if (details.starts_with("RCPT"))
        return {refusal, "The server has refused the recipient" + answer};
    return {server, "The server has refused this node or its sender" + answer};
}

std::optional<SmtpFailure> talk_smtp(const SmtpServer& server, Envelope* envelope,
                                     const std::stop_token& stop) try {
    SmtpReply reply;
    std::array<char, CURL_ERROR_SIZE> details{};
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> recipients{
        envelope != nullptr ? curl_slist_append(nullptr, envelope->recipient.c_str()) : nullptr,
        curl_slist_free_all};
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(),
                                                                   curl_easy_cleanup};
    const OutsideOptions set{curl.get(), stop};
    set_server_options(set, server);
    set(CURLOPT_ERRORBUFFER, details.data());
    if (envelope == nullptr) {
        set(CURLOPT_CUSTOMREQUEST, "NOOP");
        set(CURLOPT_NOBODY, 1L);
    } else {
        set(CURLOPT_MAIL_FROM, envelope->sender.c_str());
        set(CURLOPT_MAIL_RCPT, recipients.get());
        set(CURLOPT_UPLOAD, 1L);
        set(CURLOPT_READFUNCTION, &read_message);
        set(CURLOPT_READDATA, envelope);
    }
    set(CURLOPT_HEADERFUNCTION, &note_smtp_reply);
    set(CURLOPT_HEADERDATA, &reply);
    // libcurl would prefer GSSAPI and NTLM, which Exchange offers, and try nothing after them.
    set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN");
    auto result = curl_easy_perform(curl.get());
    if (lacks_mechanism(result, reply.code)) {
        set(CURLOPT_LOGIN_OPTIONS, "AUTH=DIGEST-MD5;AUTH=CRAM-MD5;AUTH=NTLM");
        result = curl_easy_perform(curl.get());
    }
    if (result == CURLE_OK) return std::nullopt;
    auto failure = describe_smtp_failure(result, reply.code, details.data(),
                                         envelope != nullptr && envelope->has_ended);
    if (reply.code >= 400) failure.answer = reply.text;
    return failure;
} catch (const ConnectionError& error) {
    return SmtpFailure{SmtpFailure::Kind::server, error.what()};
}

}  // namespace

bool is_smtp_url(const std::string& url) {
    return (url.starts_with("smtp://") || url.starts_with("smtps://")) &&
           url.find_first_of("@?#") == std::string::npos && url_part(url, CURLUPART_PATH) == "/";
}

std::optional<SmtpFailure> send_mail(const SmtpServer& server, const std::string& sender,
                                     const std::string& recipient, const std::string& message,
                                     const std::stop_token& stop) {
    Envelope envelope{'<' + sender + '>', '<' + recipient + '>', message};
    return talk_smtp(server, &envelope, stop);
}

std::optional<SmtpFailure> check_smtp_server(const SmtpServer& server,
                                             const std::stop_token& stop) {
    return talk_smtp(server, nullptr, stop);
}

}  // namespace http
