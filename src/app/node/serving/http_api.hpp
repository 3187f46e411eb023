// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "node/event_queue.hpp"
#include "node/heartbeat.hpp"
#include "node/options.hpp"
#include "read_model/read_model.hpp"

namespace attachments {
class FileKeeper;
}
namespace http {
class TlsIdentity;
}
namespace mail {
class MailService;
}

namespace node {

class Metrics;

struct HttpApiOptions {
    std::string address;
    int port = 0;
    int swarm_port = 0;  // of this node, which the tracker returns as a peer
    std::int64_t rate =
        0;  // units per second for each address (api/access/limits.hpp); 0: no limit
    std::vector<std::string> names = {};  // host names of this machine that browsers may use
    std::string home = {};                // data directory
    std::string api_key = {};
    std::vector<std::string> origins = {};                      // see OwnOrigins
    const base::Latest<http::TlsIdentity>* identity = nullptr;  // null: no TLS
    read_model::ReadModel* lists = nullptr;                     // null: the node has no read model
    bool only_status = false;                                   // the node rebuilds its state
    attachments::FileKeeper* files = nullptr;                   // null only with `only_status`
    mail::MailService* mail = nullptr;                          // null: the node sends no mail
    const Options* sign_on = nullptr;  // those of the node; null: it offers no single sign-on
    bool is_behind_proxy = false;
};

/// Serves the HTTP API, the web page and the BitTorrent tracker.  Reads the latest view of the
/// chain and information about the node, and sends commands to the loop thread.
class HttpApi {
  public:
    HttpApi(HttpApiOptions options, EventQueue& queue, const base::Latest<engine::View>& view,
            const base::Latest<api::NodeInfo>& info, Metrics& metrics, const logging::Logger& log,
            const Heartbeat& heartbeat);
    ~HttpApi();
    /// Answers the requests whose transactions have reached their goal in the latest view.
    void update_waits();
    /// Keeps a request to join that the peer at HOST:PORT has sent.  Does not block.
    void add_join_request(std::string token, const std::string& address);
    /// Adds the state of single sign-on.
    void describe(api::NodeInfo& info) const;

    [[nodiscard]] int port() const;
    /// ADDRESS:PORT for each address of this machine at which the API is available.
    [[nodiscard]] std::vector<std::string> addresses() const;
    /// The URL for programs on this machine, which need no TLS.
    [[nodiscard]] std::string local_url() const;
    /// The URLs of the API, for the log.
    [[nodiscard]] std::string describe_urls() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace node
