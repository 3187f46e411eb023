// SPDX-License-Identifier: Apache-2.0
// node/http_server on the loopback interface.  An input that begins with `=` contains the target
// and the body of a request, which the handler must receive unchanged.  Any other input is sent as
// it is, once in one piece and once in two.  Both responses must be valid HTTP and the same.
#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "base/percent.hpp"
#include "fuzz.hpp"
#include "http/http_server.hpp"

namespace {

constexpr timeval kReadTimeout{10, 0};  // for one read; longer than the timeouts of the server

struct TestServer {
    std::mutex mutex;
    std::vector<api::Request> requests;  // guarded by mutex
    http::HttpServer server{{.threads = 1, .header_seconds = 5, .body_seconds = 5},
                            [this](const api::Request& request, http::Respond respond) {
                                handle(request, std::move(respond));
                            }};

    void handle(const api::Request& request, http::Respond respond) {
        CHECK(request.body.size() <= api::kHttpBodyBytesMax);
        CHECK(request.path.size() + request.query.size() <= api::kHttpHeaderBytesMax);
        CHECK(request.loopback && request.client == "127.0.0.1");
        if (const auto segments = api::split_path(request.path)) CHECK(segments->size() <= 8);
        if (const auto value = api::query_value(request.query, "info_hash"))
            CHECK(base::percent_decode(base::percent_encode(*value)).value() == *value);
        const std::scoped_lock lock{mutex};
        requests.push_back(request);
        respond(api::Response{200, "text/plain", std::to_string(request.body.size()), {}});
    }
    std::vector<api::Request> take_requests() {
        const std::scoped_lock lock{mutex};
        return std::exchange(requests, {});
    }
};

/// Returns a connected socket.  A timer of libFuzzer can interrupt `connect`, and thousands of
/// connections per second can use up the local ports for a moment.
int connect_to(int port) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<std::uint16_t>(port));
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    while (true) {
        const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        CHECK(fd >= 0);
        if (::connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0) return fd;
        CHECK(errno == EINTR || errno == EADDRNOTAVAIL);
        ::close(fd);
    }
}

/// Sends these bytes and returns everything that the server sends until it closes the connection.
std::string exchange(int port, std::string_view first, std::string_view second) {
    const int fd = connect_to(port);
    ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &kReadTimeout, sizeof kReadTimeout);
    for (auto piece : {first, second}) {
        while (!piece.empty()) {
            const auto sent = ::send(fd, piece.data(), piece.size(), MSG_NOSIGNAL);
            if (sent < 0 && errno == EINTR) continue;
            if (sent <= 0) break;  // the server has closed, but its response can still be read
            piece.remove_prefix(static_cast<std::size_t>(sent));
        }
    }
    ::shutdown(fd, SHUT_WR);
    std::string got;
    char bytes[16'384];
    ssize_t count = 0;
    do {
        count = ::recv(fd, bytes, sizeof bytes, 0);
        if (count > 0) got.append(bytes, static_cast<std::size_t>(count));
    } while (count > 0 || (count < 0 && errno == EINTR));  // interrupted by a timer of libFuzzer
    const bool ended = count == 0 || errno == ECONNRESET;
    ::close(fd);
    CHECK(ended);  // otherwise the server did not close the connection
    return got;
}

/// Removes one complete response from the start of `text`.  With `head`, it has a length but no
/// body.
bool take_response(std::string_view& text, bool head) {
    if (text.starts_with("HTTP/1.1 100 Continue\r\n\r\n")) {
        text.remove_prefix(25);
        return true;
    }
    const auto end = text.find("\r\n\r\n");
    if (!text.starts_with("HTTP/1.1 ") || end == std::string_view::npos) return false;
    const auto headers = text.substr(0, end + 2);
    constexpr std::string_view kLength = "\r\nContent-Length: ";
    const auto at = headers.find(kLength);
    if (at == std::string_view::npos) return false;
    std::size_t length = 0;
    const auto digits = headers.substr(at + kLength.size());
    std::from_chars(digits.data(), digits.data() + digits.size(), length);
    const auto status = headers.substr(9, 4);
    for (const char* known : {"200 ", "400 ", "408 ", "413 ", "417 ", "431 ", "501 ", "505 "}) {
        if (status != known) continue;
        text.remove_prefix(end + 4);
        if (head || (status != "200 " && text.empty())) length = 0;  // refused HEAD
        if (text.size() < length) return false;
        text.remove_prefix(length);
        return true;
    }
    return false;
}

void check_raw_input(TestServer& test, std::string_view input) {
    const auto whole = exchange(test.server.port(), input, "");
    const auto requests = test.take_requests();
    std::string_view rest = whole;
    std::size_t responses = 0;
    while (!rest.empty()) {
        const bool head = responses < requests.size() && requests[responses].method == "HEAD";
        const bool is_interim = rest.starts_with("HTTP/1.1 100 ");
        CHECK(take_response(rest, head));
        if (!is_interim) ++responses;
    }
    CHECK(responses >= requests.size() && responses <= requests.size() + 1);
    const auto cut = input.size() / 2;
    const auto split = exchange(test.server.port(), input.substr(0, cut), input.substr(cut));
    // If the header never ends, the server can refuse it earlier or later, depending on how it
    // arrives.
    CHECK(split == whole ||
          (!input.ends_with("\r\n\r\n") && (whole.starts_with(split) || split.starts_with(whole))));
    CHECK(test.take_requests().size() == requests.size());
}

void check_request(TestServer& test, std::string_view input) {
    const auto end = std::min(input.find('\n'), input.size());
    std::string path{input.substr(0, end)};
    const std::string body{input.substr(std::min(end + 1, input.size()))};
    std::erase_if(path, [](char c) { return c <= ' ' || c >= '\x7f'; });
    if (path.find('#') != std::string::npos) return;  // a fragment is not part of the target
    path = '/' + path;
    const auto text = "POST " + path + " HTTP/1.1\r\nHost: here\r\nConnection: close\r\n" +
                      "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    const auto got = exchange(test.server.port(), text, "");
    const auto requests = test.take_requests();
    CHECK(got.starts_with("HTTP/1.1 200 OK\r\n") && requests.size() == 1);
    CHECK(requests[0].method == "POST" && requests[0].body == body);
    const auto mark = path.find('?');
    CHECK(requests[0].path == path.substr(0, mark));
    CHECK(requests[0].query == (mark == std::string::npos ? "" : path.substr(mark + 1)));
}

}  // namespace

FUZZ(input) {
    // Never deleted, because its threads run until the process ends.
    static TestServer* const test = new TestServer;
    if (input.starts_with('='))
        check_request(*test, input.substr(1));
    else
        check_raw_input(*test, input);
}
