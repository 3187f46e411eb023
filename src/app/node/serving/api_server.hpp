// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "node/peers/invite_links.hpp"
#include "node/serving/acceptance_file.hpp"
#include "node/serving/api_certificate.hpp"
#include "node/serving/http_api.hpp"
#include "node/serving/metrics.hpp"
#include "node/serving/services.hpp"
#include "node/tick.hpp"
#include "store/api_key.hpp"
#include "store/data_dir.hpp"

namespace node {

/// Opens and closes the HTTP API together with the services, and gives them the views of the
/// engine.  The port, the certificate, the metrics and `api.key` stay when the API is opened again.
/// Only the loop thread may use this class.
class ApiServer {
  public:
    /// Throws StartupError if the certificate cannot be used.
    ApiServer(const Options& options, const store::DataDir& dir, EventQueue& queue,
              logging::Logger& log, const Heartbeat& heartbeat);

    /// `key` is that of the node's wallet, or null.  Requires: a view and information about the
    /// node were published, and the network exists until `close`.
    void open(Network& network, const std::shared_ptr<jose::Signer>& key);
    /// Answers only `GET /v1/status` and `/healthz` until `open` is called.  The old states
    /// of a rebuild must not decide who may log in, or what a record contains.  Does nothing if the
    /// API is open.
    void open_for_status();
    /// Tells the operator and programs on this machine that the node is ready.
    void announce(const InviteLinks& links);
    /// Lets a command that has started the node in the background return.  Only the first call
    /// counts.
    void leave_terminal();
    /// Treats the token like one that a client at this address has posted.  Requires: the API is
    /// open.
    void add_join_request(std::string token, const std::string& address) {
        http_->dispatcher().add_join_request(std::move(token), address);
    }
    /// Ends the API, and then sends what the backups lack.
    void send_last_changes();
    /// Waits for all threads that read views, and releases the last view.
    void close();
    void remove_key_file() const { key_.remove_file(); }
    [[nodiscard]] bool is_open() const { return http_ != nullptr; }

    void publish(std::shared_ptr<const engine::View> view);
    /// Adds what this class knows to the information.
    void publish(api::NodeInfo info);
    [[nodiscard]] std::shared_ptr<const api::NodeInfo> info() const { return info_.get(); }
    [[nodiscard]] std::shared_ptr<const engine::View> view() const { return view_.get(); }
    /// See HttpApi::addresses.  Empty while the API is closed.
    [[nodiscard]] std::vector<std::string> addresses() const;
    void refresh_certificate() { certificate_.refresh(); }

  private:
    /// Without a network, it answers only the status.
    void listen(Network* network, std::shared_ptr<jose::Signer> key = {});
    void log_addresses(const char* event, const InviteLinks& links) const;

    const Options& options_;
    const store::DataDir& dir_;
    EventQueue& queue_;
    logging::Logger& log_;
    const Heartbeat& heartbeat_;
    const base::Time started_ = wall_clock();
    int port_;
    std::string url_;  // that is in the file `api.url`
    bool was_announced_ = false;
    bool has_left_terminal_ = false;
    store::ApiKey key_;
    ApiCertificate certificate_;
    Metrics metrics_;
    std::shared_ptr<AcceptanceFile> acceptances_ =
        std::make_shared<AcceptanceFile>(options_.home, log_);
    base::Latest<engine::View> view_;
    base::Latest<api::NodeInfo> info_;
    std::optional<Services> services_;
    std::unique_ptr<HttpApi> http_;
};

}  // namespace node
