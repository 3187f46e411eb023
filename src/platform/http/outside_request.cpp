// SPDX-License-Identifier: Apache-2.0
#include "http/outside_request.hpp"

#include <algorithm>
#include <limits>

#include "http/addresses.hpp"
#include "http/outside_curl.hpp"

namespace http {

namespace {

/// A longer answer is dropped, but it counts only if it ends.
constexpr std::size_t kOutsideReadBytesMax = std::size_t{16} << 20;

struct ReceivedReply {
    std::size_t bytes_max;
    std::string body = {};  // its capacity is reserved, so nothing is thrown through libcurl
    std::size_t bytes = 0;
};

std::size_t append_outside_reply(const char* bytes, std::size_t, std::size_t size, void* reply) {
    auto& received = *static_cast<ReceivedReply*>(reply);
    received.bytes += size;
    if (received.bytes <= received.bytes_max) received.body.append(bytes, size);
    return received.bytes <= kOutsideReadBytesMax ? size : 0;
}

}  // namespace

std::optional<std::string> outside_host(const std::string& url) {
    const auto scheme = url_part(url, CURLUPART_SCHEME);
    if (scheme != "http" && scheme != "https") return std::nullopt;
    return url_part(url, CURLUPART_HOST) + ':' + url_part(url, CURLUPART_PORT);
}

bool is_readable_on_the_way(const std::string& url) {
    return url_part(url, CURLUPART_SCHEME) != "https" &&
           !is_loopback_host(url_part(url, CURLUPART_HOST));
}

OutsideConnection::OutsideConnection(std::string url, OutsideLimits limits)
    : url_{std::move(url)}, limits_{limits}, curl_{curl_easy_init(), curl_easy_cleanup} {}

OutsideConnection::Reply OutsideConnection::post(const HttpBody& body,
                                                 std::vector<std::string> headers,
                                                 const std::stop_token& stop) {
    headers.push_back("Content-Type: " + std::string{body.type});
    return send(&body, headers, stop);
}

OutsideConnection::Reply OutsideConnection::get(const std::vector<std::string>& headers,
                                                const std::stop_token& stop) {
    return send(nullptr, headers, stop);
}

OutsideConnection::Reply OutsideConnection::send(const HttpBody* body,
                                                 const std::vector<std::string>& headers,
                                                 const std::stop_token& stop) {
    std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> lines{nullptr, curl_slist_free_all};
    for (const auto& line : headers) lines.reset(curl_slist_append(lines.release(), line.c_str()));
    const OutsideOptions set{curl_.get(), stop};
    ReceivedReply received{limits_.reply_bytes};
    received.body.reserve(limits_.reply_bytes);
    set(CURLOPT_URL, url_.c_str());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    if (is_loopback_host(url_part(url_, CURLUPART_HOST))) set(CURLOPT_PROXY, "");
    set(CURLOPT_TIMEOUT, long{limits_.seconds});
    set(CURLOPT_USERAGENT, "jotchain");  // some firewalls refuse a request without one
    set(CURLOPT_HTTPHEADER, lines.get());
    if (body == nullptr) {
        set(CURLOPT_HTTPGET, 1L);
    } else {
        set(CURLOPT_POSTFIELDSIZE, std::ssize(body->bytes));
        set(CURLOPT_POSTFIELDS, body->bytes.data());
    }
    set(CURLOPT_WRITEFUNCTION, &append_outside_reply);
    set(CURLOPT_WRITEDATA, &received);
    const auto result = perform_outside(curl_.get());
    if (result == CURLE_WRITE_ERROR)
        throw ConnectionError{"Its answer has not ended after 16 MiB."};
    if (result != CURLE_OK) throw ConnectionError{describe_transfer_error(curl_.get(), result)};
    Reply reply;
    reply.body = std::move(received.body);
    reply.is_cut = received.bytes > limits_.reply_bytes;
    long status = 0;
    curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &status);
    reply.status = static_cast<int>(status);
    curl_off_t retry_after = 0;
    curl_easy_getinfo(curl_.get(), CURLINFO_RETRY_AFTER, &retry_after);
    if (retry_after > 0)
        reply.retry_after_seconds =
            static_cast<int>(std::min<curl_off_t>(retry_after, kRetryAfterSecondsMax));
    return reply;
}

HttpReply post_outside(const std::string& url, const HttpBody& body, const std::stop_token& stop) {
    auto reply = OutsideConnection{url}.post(body, {}, stop);
    if (reply.is_cut) throw ConnectionError{"Its answer has more than 64 KiB."};
    return reply;
}

}  // namespace http
