// SPDX-License-Identifier: Apache-2.0
#include "http/in_process.hpp"

#include <utility>

namespace http {

namespace {

thread_local const InProcessServer* server_of_thread = nullptr;

}  // namespace

InProcessServer::InProcessServer(Handler handler)
    : handler_{std::move(handler)}, previous_{std::exchange(server_of_thread, this)} {}

InProcessServer::~InProcessServer() { server_of_thread = previous_; }

std::optional<HttpReply> InProcessServer::answer(std::string_view method, std::string_view url,
                                                 const HttpBody& body) {
    constexpr std::string_view kPrefix{kInProcessUrl};
    if (server_of_thread == nullptr || !url.starts_with(kPrefix)) return std::nullopt;
    return server_of_thread->handler_(method, url.substr(kPrefix.size()), body);
}

}  // namespace http
