// SPDX-License-Identifier: Apache-2.0
// The server of `jotchain setup`.  The client that sends a wallet token to it becomes the only
// admin of the new network.  So it must serve only the user who has started the command:
// - It listens only on a loopback address.  That address is random, because another user could
//   leave a script, such as a service worker, in the browser for an origin that is known earlier.
// - Other users of the machine do not know the secret, which follows the # of the link.
// - Pages of other sites do not know it either, and api/access/same_origin.hpp refuses their
// requests.
// - The command closes the server after it has created one network, so the secret works once.
// - The page loads nothing from the node.  It gets a link to it only when the node has its port.
//
// In the service of `setup --domain`, it has the port of the node instead, and anyone can reach it
// through the proxy.  Another process has printed that link, and the link expires.
#pragma once
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "http/http_server.hpp"
#include "node/service_manager.hpp"
#include "setup/setup_link.hpp"

namespace setup {

/// Serves the page that creates a network, and two endpoints that need the secret as a bearer
/// token. `GET /setup` returns the choices.  `POST /setup` is a SetupRequest.
class SetupServer {
  public:
    struct SetupRequest {
        std::string body;
        http::Respond respond;
        bool is_own_computer = false;  // the person has ticked that, and signs in at another origin
    };

    /// Starts to listen.  Throws std::system_error.
    /// `choices` tells the page what it can offer.
    explicit SetupServer(base::Json choices = base::Json::object());
    /// Listens on this port of 127.0.0.1, behind a proxy with the host name of `link`.
    SetupServer(base::Json choices, SetupLink link, int port);

    /// Requires: the first constructor has made this server.
    [[nodiscard]] std::string link() const;

    /// Waits for the next request, or returns nullopt after a second.  While one is queued, further
    /// ones get the status 409. Meanwhile it tells systemd, if that has started the process, that
    /// the service runs.
    std::optional<SetupRequest> wait_for_request();
    /// Changes the answer to `GET /setup`.
    void set_choices(base::Json choices);

    /// Frees the port for the node.  Open connections are still served.
    void stop_listening() { server_.stop_listening(); }

  private:
    void handle(const api::Request& request, const http::Respond& respond);

    base::Json choices_;        // guarded by mutex_
    const std::string secret_;  // empty behind a proxy
    const SetupLink link_;
    node::ServiceManager manager_;
    bool has_waited_ = false;
    std::mutex mutex_;
    std::condition_variable has_request_;
    std::optional<SetupRequest> request_;  // guarded by mutex_
    http::HttpServer server_;              // last, because its threads use the other members
};

}  // namespace setup
