// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "http/http_client.hpp"
#include "http/streamed_request.hpp"

namespace client {

/// Carries the requests of a `Node`.  It neither repeats a request nor signs in.
class Transport {
  public:
    virtual ~Transport() = default;

    /// `address` is that of the node, and `target` is the path of an endpoint with its query.
    /// Throws http::ConnectionError if no answer arrives.
    virtual http::HttpReply send(std::string_view method, const std::string& address,
                                 const std::string& target, const http::HttpBody& body) = 0;
    /// The same for an upload or a download that may not fit into the memory.
    virtual http::HttpReply stream(const std::string& address, const std::string& target,
                                   const http::StreamedRequest& request) = 0;

    /// Returns true if the transport itself gives each request the rights of one caller, as it does
    /// inside a node.  Tasks then never sign in, and write no notes while they wait.
    [[nodiscard]] virtual bool has_caller() const { return false; }
    /// Unless this returns true, a task uses the transport and the clock only on its own thread.
    [[nodiscard]] virtual bool is_thread_safe() const { return false; }
};

/// Returns the transport that uses the network.  It has no state.
Transport& http_transport();

}  // namespace client
