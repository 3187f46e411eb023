// SPDX-License-Identifier: Apache-2.0
#include "node/checking/own_transport.hpp"

#include <condition_variable>
#include <mutex>
#include <stdexcept>

#include "api/records/old_blocks.hpp"
#include "node/serving/table_jobs.hpp"

namespace node {

void OwnTransport::throw_if_stopped() const {
    if (stop_.stop_requested()) throw http::ConnectionError{"The node is stopping or reopening."};
}

http::HttpReply OwnTransport::send(std::string_view method, const std::string& /*address*/,
                                   const std::string& target, const http::HttpBody& body) {
    throw_if_stopped();
    api::Request request;
    request.set_target(method, target);
    request.content_type = body.type;
    request.body = body.bytes;
    request.client = "this node";
    request.loopback = request.caller.has_api_key = request.caller.is_node_itself = true;
    return to_client_reply(api::answer_if_readable(
        [&] { return *wait_for_reply(dispatch_, request, [this] { throw_if_stopped(); }); }));
}

http::HttpReply OwnTransport::stream(const std::string& /*address*/, const std::string& /*target*/,
                                     const http::StreamedRequest& /*request*/) {
    throw std::logic_error{"The node transfers no files to itself."};
}

void OwnTransport::sleep_for(Duration duration) {
    std::mutex mutex;
    std::unique_lock lock{mutex};
    std::condition_variable_any{}.wait_for(lock, stop_, duration, [] { return false; });
    throw_if_stopped();
}

}  // namespace node
