// SPDX-License-Identifier: Apache-2.0
#include "setup/setup_server.hpp"

#include <chrono>
#include <limits>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/access/same_origin.hpp"
#include "api/json_response.hpp"
#include "base/base64url.hpp"
#include "client/clock.hpp"
#include "node/serving/page.hpp"
#include "os/random.hpp"

namespace setup {

namespace {

/// The answer comes when the node listens, and the node may first download a snapshot.
constexpr int kStartSeconds = 3'600;

/// Returns a file of the web application.  The HTML loads setup.js instead of main.js.
api::Response find_setup_file(const api::Request& request) {
    constexpr std::string_view kFolder = "/app/";
    if (request.method == "GET" && request.path.starts_with(kFolder))
        return node::page(request.path.substr(kFolder.size()), request.if_none_match);
    if (request.method != "GET" || request.path != "/")
        return api::problem(404, "Not Found",
                            "This node has no network yet. Open the link of `jotchain setup`.");
    auto response = node::page("index.html", "");
    constexpr std::string_view kScript = "app/main.js";
    for (std::size_t at = 0; (at = response.body.find(kScript, at)) != std::string::npos;)
        response.body.replace(at, kScript.size(), "app/setup.js");
    // The node can take over this origin.  With its ETag, a browser would keep this page.
    std::erase_if(response.headers, [](const auto& header) {
        return header.first == "ETag" || header.first == "Cache-Control";
    });
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

std::string random_loopback_address() {
    std::string address = "127";
    for (const char byte : os::random_bytes(3))
        address += '.' + std::to_string(1 + (static_cast<unsigned char>(byte) % 254));
    return address;
}

}  // namespace

std::string make_link_secret() { return base::base64url(os::random_bytes(32)); }

SetupServer::SetupServer(base::Json choices)
    : choices_{std::move(choices)},
      secret_{make_link_secret()},
      link_{base::sha256(secret_), {std::numeric_limits<std::int64_t>::max()}, ""},
      server_{{.address = random_loopback_address(),
               .port = 0,
               .threads = 1,
               .response_seconds = kStartSeconds},
              std::bind_front(&SetupServer::handle, this)} {}

SetupServer::SetupServer(base::Json choices, SetupLink link, int port)
    : choices_{std::move(choices)},
      link_{std::move(link)},
      server_{{.address = "127.0.0.1",
               .port = port,
               .threads = 1,
               .response_seconds = kStartSeconds,
               .is_behind_proxy = true},
              std::bind_front(&SetupServer::handle, this)} {}

std::string SetupServer::link() const { return write_setup_link(server_.local_url(), secret_); }

void SetupServer::set_choices(base::Json choices) {
    const std::scoped_lock lock{mutex_};
    choices_ = std::move(choices);
}

std::optional<SetupServer::SetupRequest> SetupServer::wait_for_request() {
    if (!std::exchange(has_waited_, true)) {
        manager_.set_ready();
        manager_.set_status("Waiting for the setup in a browser");
    }
    manager_.keep_alive();
    std::unique_lock lock{mutex_};
    has_request_.wait_for(lock, std::chrono::seconds{1}, [this] { return request_.has_value(); });
    return std::exchange(request_, std::nullopt);
}

void SetupServer::handle(const api::Request& request, const http::Respond& respond) {
    if (auto refusal = api::refuse_foreign_page(request, {link_.host}))
        return respond(std::move(*refusal));
    if (request.path != "/setup") return respond(find_setup_file(request));
    if (!link_.accepts(api::find_bearer(request).value_or(""), client::now()))
        return respond(api::unauthorized("Open the link that `jotchain setup` has printed."));
    const std::scoped_lock lock{mutex_};
    if (request.method != "POST") return respond(api::json_response(choices_));
    if (request_)
        return respond(
            api::problem(409, "Conflict", "The request of another page is being answered."));
    request_ = SetupRequest{request.body, respond,
                            api::query_value(request.query, "own_computer") == "true"};
    has_request_.notify_one();
}

}  // namespace setup
