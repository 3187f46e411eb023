// SPDX-License-Identifier: Apache-2.0
#include "mail/message.hpp"

#include <fmt/chrono.h>

#include <string_view>

#include "base/base64.hpp"
#include "base/hash.hpp"
#include "os/random.hpp"

namespace mail {

namespace {

/// Returns encoded words of RFC 2047.  Each has whole characters, and a line of its own.
std::string encode_subject(std::string_view text) {
    constexpr std::size_t kWordBytesMax = 39;  // so that a line has at most 76 characters
    std::string words;
    while (!text.empty()) {
        auto size = kWordBytesMax;
        while (size > 1 && size < text.size() && (text[size] & 0xC0) == 0x80) --size;
        const auto word = text.substr(0, size);
        words += fmt::format("{}=?utf-8?b?{}?=", words.empty() ? "" : "\r\n ", base::base64(word));
        text.remove_prefix(word.size());
    }
    return words;
}

std::string encode_body(std::string_view text) {
    constexpr std::size_t kLineBytes = 57;  // 76 characters
    std::string canonical;
    for (const char c : text) {
        if (c == '\n') canonical += '\r';
        canonical += c;
    }
    std::string lines;
    for (std::size_t at = 0; at < canonical.size(); at += kLineBytes)
        lines += base::base64(canonical.substr(at, kLineBytes)) + "\r\n";
    return lines;
}

}  // namespace

std::string write_message(const std::string& sender, const std::string& recipient,
                          const Letter& letter, base::Time now) {
    return fmt::format("Date: {:%a, %d %b %Y %H:%M:%S} +0000\r\n"
                       "From: {}\r\n"
                       "To: {}\r\n"
                       "Subject: {}\r\n"
                       "Message-ID: <{}{}>\r\n"
                       "Auto-Submitted: auto-generated\r\n"
                       "MIME-Version: 1.0\r\n"
                       "Content-Type: text/plain; charset=utf-8\r\n"
                       "Content-Transfer-Encoding: base64\r\n"
                       "\r\n{}",
                       fmt::gmtime(now.seconds), sender, recipient, encode_subject(letter.subject),
                       base::hex(os::random_bytes(16)), sender.substr(sender.find('@')),
                       encode_body(letter.body));
}

}  // namespace mail
