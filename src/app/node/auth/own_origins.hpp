// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "api/access/credentials.hpp"
#include "http/addresses.hpp"

namespace node {

/// The origins for which a node accepts logins.  They follow from its options and its addresses.
/// The header `Host` is never used, because a node that relays a login chooses it.
///
/// `localhost` is not among them: if the node listens on 127.0.0.1, another user of the machine can
/// listen on the same port of ::1.
class OwnOrigins {
  public:
    /// `listen` is --api, and `names` is --api-name.  `configured` is --api-origin, and replaces
    /// all other origins.
    OwnOrigins(const std::string& listen, std::vector<std::string> names,
               std::vector<std::string> configured)
        : addresses_{http::addresses_of(listen)},
          names_{std::move(names)},
          configured_{std::move(configured)},
          has_own_loopback_socket_{listen != "0.0.0.0" && listen != "::" &&
                                   !http::is_loopback_host(listen)} {
        if (listen == "0.0.0.0" || listen == "::") addresses_.emplace_back("127.0.0.1");
        if (listen == "::") addresses_.emplace_back("[::1]");
    }

    /// Returns the origins that the client of this connection can have used.
    [[nodiscard]] std::vector<std::string> of(const api::Request& request, int port) const {
        if (!configured_.empty()) return configured_;
        if (has_own_loopback_socket_ && request.loopback && !request.tls)
            return {"http://127.0.0.1:" + std::to_string(port)};
        std::vector<std::string> origins;
        const std::string scheme = request.tls ? "https://" : "http://";
        for (const auto* hosts : {&addresses_, &names_})
            for (const auto& host : *hosts) {
                const auto origin = api::parse_origin(scheme + host + ':' + std::to_string(port));
                // On another machine, a loopback address belongs to another node.
                if (origin && origin->is_secure() && (request.loopback || !origin->is_loopback()))
                    origins.push_back(origin->text);
            }
        return origins;
    }

  private:
    std::vector<std::string> addresses_;
    std::vector<std::string> names_;
    std::vector<std::string> configured_;
    bool has_own_loopback_socket_;  // see HttpServer::local_port
};

}  // namespace node
