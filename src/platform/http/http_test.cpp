// SPDX-License-Identifier: Apache-2.0
#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <future>
#include <optional>
#include <thread>

#include "http/http_client.hpp"
#include "http/http_server.hpp"

namespace http {

namespace {

int connect_from(std::uint32_t address, int port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const sockaddr_in from{AF_INET, 0, {htonl(address)}, {}};
    EXPECT_EQ(::bind(fd, reinterpret_cast<const sockaddr*>(&from), sizeof from), 0);
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<std::uint16_t>(port));
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const timeval limit{20, 0};
    ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    EXPECT_EQ(::connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
    return fd;
}

/// Sends the bytes unchanged, and returns what the server sends until it closes the connection.
std::string send_raw(int port, const std::string& bytes) {
    const int fd = connect_from(INADDR_LOOPBACK, port);
    std::size_t sent = 0;
    while (sent < bytes.size()) {
        const auto n = ::send(fd, bytes.data() + sent, bytes.size() - sent, MSG_NOSIGNAL);
        if (n <= 0) break;
        sent += static_cast<std::size_t>(n);
    }
    std::string answer;
    char piece[4096];
    for (;;) {
        const auto n = ::recv(fd, piece, sizeof piece, 0);
        if (n <= 0) break;
        answer.append(piece, static_cast<std::size_t>(n));
    }
    ::close(fd);
    return answer;
}

TEST(HttpServer, takes_the_address_of_a_client_from_a_proxy_only_if_told_so) {
    const auto find_client = [](bool is_behind_proxy, const std::string& headers) {
        const HttpServer server{{.is_behind_proxy = is_behind_proxy},
                                [](const api::Request& request, const Respond& respond) {
                                    respond(api::Response{200, "text/plain", request.client, {}});
                                }};
        const auto answer = send_raw(server.port(), "GET / HTTP/1.0\r\n" + headers + "\r\n");
        return answer.substr(answer.rfind('\n') + 1);
    };
    const std::string header = "X-Forwarded-For: ";
    EXPECT_EQ(find_client(false, header + "192.0.2.1\r\n"), "127.0.0.1");
    EXPECT_EQ(find_client(true, ""), "127.0.0.1");
    EXPECT_EQ(find_client(true, header + "192.0.2.1, unknown\r\n"), "127.0.0.1");
    EXPECT_EQ(find_client(true, header + "192.0.2.1, ::ffff:192.0.2.2\r\n"), "192.0.2.2");
    EXPECT_EQ(find_client(true, header + "192.0.2.1\r\n" + header + "2001:DB8::1\r\n"),
              "2001:db8::1");
}

/// A server whose handler returns what it received.
struct TestServer {
    std::thread later;
    HttpServer http{{}, [this](const api::Request& request, Respond respond) {
                        handle(request, std::move(respond));
                    }};
    ~TestServer() {
        if (later.joinable()) later.join();
    }
    void handle(const api::Request& request, Respond respond) {
        if (request.path == "/throw") throw std::runtime_error{"inside"};
        if (request.path == "/drop") return;
        if (request.path == "/make") {
            later = std::thread{[respond] {
                respond(Reply{[responder = std::this_thread::get_id()] {
                    const bool same = std::this_thread::get_id() == responder;
                    return api::Response{200, "text/plain", same ? "same" : "other", {}};
                }});
            }};
            return;
        }
        if (request.path == "/make/throw")
            return respond(Reply{[]() -> api::Response { throw std::runtime_error{"inside"}; }});
        if (request.path == "/later") {
            later =
                std::thread{[respond] { respond(api::Response{200, "text/plain", "later", {}}); }};
            return;
        }
        respond(api::Response{200,
                              "text/plain",
                              request.method + ' ' + request.path + '?' + request.query + ' ' +
                                  std::to_string(request.body.size()) + ' ' + request.client +
                                  (request.loopback ? " here" : " there"),
                              {}});
    }
    [[nodiscard]] std::string url(const std::string& path) const {
        return "http://127.0.0.1:" + std::to_string(http.port()) + path;
    }
    int status(const std::string& bytes) {
        const auto answer = send_raw(http.port(), bytes);
        return answer.size() < 12 ? 0 : std::stoi(answer.substr(9, 3));
    }
};

}  // namespace

TEST(Http, answers_waiting_requests_when_it_stops_and_ignores_their_late_responses) {
    std::promise<Respond> waiting;
    std::optional<HttpServer> server;
    server.emplace(HttpOptions{}, [&](const api::Request&, Respond respond) {
        waiting.set_value(std::move(respond));
    });
    auto answer = std::async(std::launch::async, send_raw, server->port(),
                             "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
    const auto respond = waiting.get_future().get();
    server.reset();
    EXPECT_EQ(answer.get().substr(0, 12), "HTTP/1.1 503");
    respond(api::Response{200, "text/plain", "late", {}});
}

TEST(Http, delivers_a_request_to_the_handler_and_returns_its_response) {
    TestServer server;
    const auto reply =
        http_request("POST", server.url("/a/b?c=d"), {"text/plain", std::string(1'000, 'x')});
    EXPECT_EQ(reply.status, 200);
    EXPECT_EQ(reply.type, "text/plain");
    EXPECT_EQ(reply.body, "POST /a/b?c=d 1000 127.0.0.1 here");
    EXPECT_EQ(http_request("GET", server.url("/later")).body, "later");
}

TEST(Http, makes_a_slow_response_on_its_own_thread) {
    TestServer server;
    EXPECT_EQ(http_request("GET", server.url("/make")).body, "other");
}

TEST(Http, does_not_reveal_why_a_handler_failed) {
    TestServer server;
    for (const char* path : {"/throw", "/drop", "/make/throw"}) {
        const auto reply = http_request("GET", server.url(path));
        EXPECT_EQ(reply.status, 500) << path;
        EXPECT_EQ(reply.body.find("inside"), std::string::npos);
    }
}

TEST(Http, asks_before_it_reads_the_body_of_an_upload) {
    const auto accept = [](const api::Request& request, std::uint64_t) -> UploadDecision {
        if (request.path != "/large") return std::unexpected{api::problem(401, "Unauthorized")};
        return Upload{[](const std::string& body, const Respond& respond) {
            respond(api::Response{200, "text/plain", std::to_string(body.size()), {}});
        }};
    };
    const HttpServer server{{.accept_upload = accept}, [](const api::Request&, const Respond&) {}};
    const std::string rest =
        " HTTP/1.1\r\nHost: h\r\nConnection: close\r\nContent-Length: 2000000\r\n\r\n";
    EXPECT_TRUE(send_raw(server.port(), "POST /other" + rest).starts_with("HTTP/1.1 401"));
    EXPECT_TRUE(send_raw(server.port(), "POST /large" + rest + std::string(2'000'000, 'x'))
                    .ends_with("\r\n2000000"));
}

TEST(Http, refuses_malformed_and_too_large_requests_with_the_right_status) {
    TestServer server;
    const std::string end = " HTTP/1.1\r\nHost: h\r\nConnection: close\r\n";
    const auto length = [&](std::size_t n) {
        return "POST /" + end + "Content-Length: " + std::to_string(n) + "\r\n\r\n" +
               std::string(n, 'x');
    };
    EXPECT_EQ(server.status(length(api::kHttpBodyBytesMax)), 200);
    EXPECT_EQ(server.status(length(api::kHttpBodyBytesMax + 1)), 413);
    EXPECT_EQ(server.status("GET /" + end + "X: " + std::string(api::kHttpHeaderBytesMax, 'x') +
                            "\r\n\r\n"),
              431);
    EXPECT_EQ(server.status("GET / HTTP/1.1\r\nConnection: close\r\n\r\n"), 400);  // no Host
    EXPECT_EQ(server.status("GET /" + end + "Host: i\r\n\r\n"), 400);
    EXPECT_EQ(server.status("GET /" + end + "Authorization: a\r\nAuthorization: b\r\n\r\n"), 400);
    EXPECT_EQ(server.status("nonsense\r\n\r\n"), 400);
    EXPECT_EQ(server.status("GET /" + end + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nx"),
              400);
}

TEST(Http, closes_connections_above_the_limit_for_one_address) {
    TestServer server;
    std::vector<int> sockets;
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<std::uint16_t>(server.http.port()));
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const auto answers = [&](int fd) {
        const std::string ask = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
        const timeval limit{20, 0};
        ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
        (void)::send(fd, ask.data(), ask.size(), MSG_NOSIGNAL);
        char first = 0;
        return ::recv(fd, &first, 1, 0) == 1;
    };
    std::size_t answered = 0;
    for (std::size_t i = 0; i <= api::kHttpConnectionsPerAddressMax; ++i) {
        sockets.push_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
        ASSERT_EQ(::connect(sockets.back(), reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
        answered += answers(sockets.back()) ? 1 : 0;
    }
    EXPECT_EQ(answered, api::kHttpConnectionsPerAddressMax);
    for (const int fd : sockets) ::close(fd);
}

TEST(Http, answers_a_newcomer_while_others_hold_all_connections) {
    TestServer server;
    std::vector<int> sockets;
    for (std::uint32_t i = 0; i < api::kHttpConnectionsMax; ++i)
        sockets.push_back(connect_from(INADDR_LOOPBACK + 1 + i % 2, server.http.port()));
    EXPECT_EQ(server.status("GET / HTTP/1.0\r\n\r\n"), 200);
    char byte = 0;
    EXPECT_EQ(::recv(sockets.front(), &byte, 1, 0), 0) << "the oldest connection is closed";
    for (const int fd : sockets) ::close(fd);
}

TEST(Http, disconnects_clients_that_do_not_read_and_frees_their_response) {
    const auto large = std::make_shared<const api::Response>(
        200, "text/plain", std::string(std::size_t{64} << 20, 'x'));
    HttpServer server{{.body_seconds = 1},
                      [large](const api::Request&, const Respond& respond) { respond(large); }};
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(static_cast<std::uint16_t>(server.port()));
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    std::vector<pollfd> clients;
    for (int i = 0; i < 8; ++i) {
        const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        ASSERT_EQ(::connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
        const std::string ask = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
        ASSERT_GT(::send(fd, ask.data(), ask.size(), MSG_NOSIGNAL), 0);
        clients.push_back({fd, 0, 0});  // no events: only errors and the end are reported
    }
    for (auto& client : clients) {
        EXPECT_EQ(::poll(&client, 1, 60'000), 1) << "still connected";
        ::close(client.fd);
    }
    // The server deletes its copies of the pointer a moment later.
    for (int i = 0; i < 6'000 && large.use_count() > 2; ++i)
        std::this_thread::sleep_for(std::chrono::milliseconds{10});
    EXPECT_EQ(large.use_count(), 2);  // this test and the handler
}

TEST(Http, does_not_count_the_time_of_the_handler_against_the_client) {
    std::promise<Respond> waiting;
    HttpServer server{{.header_seconds = 1}, [&](const api::Request&, Respond respond) {
                          waiting.set_value(std::move(respond));
                      }};
    auto answer = std::async(std::launch::async, send_raw, server.port(), "GET / HTTP/1.0\r\n\r\n");
    const auto respond = waiting.get_future().get();
    // This client comes later, and is disconnected because its header is not complete.
    EXPECT_EQ(send_raw(server.port(), "GET / HT"), "");
    respond(api::Response{200, "text/plain", "late", {}});
    EXPECT_TRUE(answer.get().ends_with("late"));
}

TEST(Http, gives_up_on_a_server_that_does_not_respond) {
    std::optional<Respond> waiting;
    HttpServer server{{},
                      [&](const api::Request&, Respond respond) { waiting = std::move(respond); }};
    try {
        (void)http_request("GET", "http://127.0.0.1:" + std::to_string(server.port()) + "/", {}, 1);
        FAIL() << "something answered";
    } catch (const ConnectionError& error) {
        EXPECT_TRUE(std::string{error.what()}.contains("did not respond within 1 s"));
    }
}

TEST(Http, says_that_no_node_answers_at_the_address) {
    int port = 0;
    {
        TestServer server;
        port = server.http.port();
    }
    try {
        (void)http_request("GET", "http://127.0.0.1:" + std::to_string(port) + "/");
        FAIL() << "something answered";
    } catch (const ConnectionError& error) {
        EXPECT_NE(std::string{error.what()}.find("Is it running?"), std::string::npos);
    }
}

}  // namespace http
