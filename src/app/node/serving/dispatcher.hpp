// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "client/clock.hpp"
#include "engine/view.hpp"
#include "http/http_server.hpp"
#include "log/logger.hpp"
#include "node/event_queue.hpp"
#include "node/heartbeat.hpp"
#include "node/options.hpp"
#include "read_model/read_model.hpp"

namespace attachments {
class FileKeeper;
}
namespace inbox {
class Inbox;
}
namespace mail {
class MailService;
}
namespace tunnel {
class Bridge;
}

namespace node {

class Metrics;

struct ApiOptions {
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
    attachments::FileKeeper* files = nullptr;                   // null: requests for files get 503
    mail::MailService* mail = nullptr;                          // null: the node sends no mail
    const Options* sign_on = nullptr;  // those of the node; null: it offers no single sign-on
    bool is_behind_proxy = false;
    std::int64_t read_log_days = kReadLogDays;
    std::vector<std::string> cors_origins = {};
    std::vector<std::string> frame_origins = {};
    std::shared_ptr<const jose::DataKeys> data_keys = {};   // null: no service accounts
    inbox::Inbox* entries = nullptr;                        // null only with `only_status`
    tunnel::Bridge* bridge = nullptr;                       // null: no tunnels
    std::shared_ptr<jose::Signer> key = {};                 // of the wallet; null: no check page
    std::string public_origin = {};                         // with HTTPS; empty: no check page
    const client::Clock* clock = &client::machine_clock();  // any thread may read it
};

/// Takes a request from its credential to its response: it finds and charges the caller, calls the
/// handler, and asks the service that the handler names.  It reads the latest view of the chain,
/// and sends commands to the loop thread.  It has no socket, and any thread may call it.
class Dispatcher {
  public:
    Dispatcher(ApiOptions options, EventQueue& queue, const base::Latest<engine::View>& view,
               const base::Latest<api::NodeInfo>& info, Metrics& metrics,
               const logging::Logger& log, const Heartbeat& heartbeat);
    /// Requires: `stop` was called if there were any requests.
    ~Dispatcher();

    /// These two are an http::Handler and an http::HttpOptions::accept_upload.
    void handle(const api::Request& request, const http::Respond& respond);
    http::UploadDecision accept_upload(const api::Request& request, std::uint64_t bytes);
    /// Sets the ports that logins must name (see http::HttpServer).
    void set_ports(int port, int local_port);
    /// Starts the tasks that send requests by themselves.
    void begin_own_work();
    /// Answers the requests that wait for transactions, and ends all jobs and queries.
    void stop();

    /// Answers the requests whose transactions have reached their goal in the latest view.
    void update_waits();
    /// Keeps a request to join that the peer at HOST:PORT has sent.  Does not block.
    void add_join_request(std::string token, const std::string& address);
    /// Adds the state of single sign-on and of the log of reads.
    void describe(api::NodeInfo& info) const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace node
