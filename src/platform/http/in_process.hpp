// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string_view>

#include "http/http_client.hpp"
#include "http/streamed_request.hpp"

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

    /// The same for a GET of `streamed_request`.
    using StreamHandler = std::function<HttpReply(std::string_view target, const StreamedRequest&)>;

    explicit InProcessServer(Handler handler, StreamHandler stream_handler = {});
    ~InProcessServer();
    InProcessServer(const InProcessServer&) = delete;
    InProcessServer& operator=(const InProcessServer&) = delete;

    /// Returns nothing if the URL is another one, or if this thread has no server.
    static std::optional<HttpReply> answer(std::string_view method, std::string_view url,
                                           const HttpBody& body);
    static std::optional<HttpReply> answer(std::string_view url, const StreamedRequest& request);

  private:
    Handler handler_;
    StreamHandler stream_handler_;
    const InProcessServer* previous_;
};

}  // namespace http
