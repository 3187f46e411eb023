// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string_view>

#include "http/http_client.hpp"

namespace http {

/// The address of the InProcessServer of the calling thread.
inline constexpr const char* kInProcessUrl = "in-process:";

/// Answers the calls of `http_request` for kInProcessUrl, so that the code of a client can run
/// inside a node.  It serves only the thread that has created it.  So the handler can give each
/// request the rights of one caller, and no credential is needed.
class InProcessServer {
  public:
    /// `target` is the path with its query.  An exception reaches the caller of `http_request`.
    using Handler = std::function<HttpReply(std::string_view method, std::string_view target,
                                            const HttpBody& body)>;

    explicit InProcessServer(Handler handler);
    ~InProcessServer();
    InProcessServer(const InProcessServer&) = delete;
    InProcessServer& operator=(const InProcessServer&) = delete;

    /// Returns nothing if the URL is another one, or if this thread has no server.
    static std::optional<HttpReply> answer(std::string_view method, std::string_view url,
                                           const HttpBody& body);

  private:
    Handler handler_;
    const InProcessServer* previous_;
};

}  // namespace http
