// SPDX-License-Identifier: Apache-2.0
#include "client/transport.hpp"

namespace client {

namespace {

class HttpTransport final : public Transport {
  public:
    http::HttpReply send(std::string_view method, const std::string& address,
                         const std::string& target, const http::HttpBody& body) override {
        return http::http_request(method, make_url(address, target), body);
    }

    http::HttpReply stream(const std::string& address, const std::string& target,
                           const http::StreamedRequest& request) override {
        return http::streamed_request(make_url(address, target), request);
    }

    [[nodiscard]] bool is_thread_safe() const override { return true; }

  private:
    static std::string make_url(std::string_view address, const std::string& target) {
        if (address.ends_with('/')) address.remove_suffix(1);
        return std::string{address} + target;
    }
};

}  // namespace

Transport& http_transport() {
    static HttpTransport transport;
    return transport;
}

}  // namespace client
