// SPDX-License-Identifier: Apache-2.0
#include "http/in_process.hpp"

#include <utility>

namespace http {

namespace {

constexpr std::string_view kInProcessPrefix{kInProcessUrl};

thread_local const InProcessServer* server_of_thread = nullptr;

}  // namespace

InProcessServer::InProcessServer(Handler handler, StreamHandler stream_handler)
    : handler_{std::move(handler)},
      stream_handler_{std::move(stream_handler)},
      previous_{std::exchange(server_of_thread, this)} {}

InProcessServer::~InProcessServer() { server_of_thread = previous_; }

std::optional<HttpReply> InProcessServer::answer(std::string_view method, std::string_view url,
                                                 const HttpBody& body) {
    if (server_of_thread == nullptr || !url.starts_with(kInProcessPrefix)) return std::nullopt;
    return server_of_thread->handler_(method, url.substr(kInProcessPrefix.size()), body);
}

std::optional<HttpReply> InProcessServer::answer(std::string_view url,
                                                 const StreamedRequest& request) {
    if (server_of_thread == nullptr || !url.starts_with(kInProcessPrefix)) return std::nullopt;
    return server_of_thread->stream_handler_(url.substr(kInProcessPrefix.size()), request);
}

}  // namespace http
