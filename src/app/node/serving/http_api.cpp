// SPDX-License-Identifier: Apache-2.0
#include "node/serving/http_api.hpp"

#include <functional>

#include "http/addresses.hpp"
#include "node/serving/metrics.hpp"

namespace node {

HttpApi::HttpApi(const ApiOptions& options, EventQueue& queue,
                 const base::Latest<engine::View>& view, const base::Latest<api::NodeInfo>& info,
                 Metrics& metrics, const logging::Logger& log, const Heartbeat& heartbeat)
    : address_{options.address},
      has_tls_{options.identity != nullptr},
      dispatcher_{options, queue, view, info, metrics, log, heartbeat},
      server_{{.address = options.address,
               .port = options.port,
               .identity = options.identity,
               .handshakes_per_second = options.rate,
               .on_response = std::bind_front(&Metrics::record_request, &metrics),
               .accept_upload = std::bind_front(&Dispatcher::accept_upload, &dispatcher_),
               .is_behind_proxy = options.is_behind_proxy},
              std::bind_front(&Dispatcher::handle, &dispatcher_)} {
    dispatcher_.set_ports(server_.port(), server_.local_port());
    dispatcher_.begin_own_work();
}

HttpApi::~HttpApi() { dispatcher_.stop(); }

std::vector<std::string> HttpApi::addresses() const {
    auto hosts = http::addresses_of(address_);
    for (auto& host : hosts) host += ':' + std::to_string(port());
    return hosts;
}

std::string HttpApi::describe_urls() const {
    auto urls = local_url();
    if (has_tls_)
        for (const auto& address : addresses()) urls += ", https://" + address;
    return urls;
}

}  // namespace node
