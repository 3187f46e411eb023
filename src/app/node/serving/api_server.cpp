// SPDX-License-Identifier: Apache-2.0
#include "node/serving/api_server.hpp"

#include "api/records/transaction_wait.hpp"
#include "chain/genesis.hpp"
#include "node/peers/join_report.hpp"
#include "node/peers/network.hpp"
#include "node/peers/swarm_options.hpp"
#include "os/random.hpp"

namespace node {

using base::Json;

ApiServer::ApiServer(const Options& options, const store::DataDir& dir, EventQueue& queue,
                     logging::Logger& log, const Heartbeat& heartbeat)
    : options_{options},
      dir_{dir},
      queue_{queue},
      log_{log},
      heartbeat_{heartbeat},
      port_{options.api_port},
      key_{options.home, os::random_bytes(32)},
      certificate_{options, log} {}

void ApiServer::open(Network& network, const std::shared_ptr<jose::Signer>& key) {
    services_.emplace(options_, network, key ? std::optional{key->key().id()} : std::nullopt, view_,
                      info_, log_);
    listen(&network, key);
}

void ApiServer::open_for_status() {
    if (is_open()) return;
    listen(nullptr);
    if (chain::is_closed(*view()->genesis)) key_.write_file();  // the status needs it
}

void ApiServer::listen(Network* network, std::shared_ptr<jose::Signer> key) {
    http_.reset();
    options_.before_listening();
    http_ = std::make_unique<HttpApi>(
        ApiOptions{options_.api_address,
                   port_,
                   network != nullptr ? network->torrents().port() : 0,
                   options_.api_rate,
                   options_.api_names,
                   options_.home,
                   key_.text(),
                   options_.api_origins,
                   certificate_.identity(),
                   services_ ? services_->lists() : nullptr,
                   network == nullptr,
                   services_ ? services_->files() : nullptr,
                   services_ ? services_->mail() : nullptr,
                   services_ && options_.sign_on != nullptr ? &options_ : nullptr,
                   options_.is_behind_proxy,
                   options_.read_log_days,
                   options_.cors_origins,
                   options_.frame_origins,
                   options_.data_keys,
                   services_ ? services_->entries() : nullptr,
                   network != nullptr ? &network->tunnels().bridge() : nullptr,
                   std::move(key),
                   find_tunnel_origin(options_)},
        queue_, view_, info_, metrics_, log_, heartbeat_);
    port_ = http_->port();
    if (options_.sign_on != nullptr) publish(api::NodeInfo{*info_.get()});
    if (std::exchange(url_, http_->local_url()) != http_->local_url())
        dir_.write_file("api.url", url_ + '\n', 0644);
}

void ApiServer::announce(const InviteLinks& links) {
    if (std::exchange(was_announced_, true)) return log_addresses("reopened", links);
    key_.write_file();
    dir_.remove_file(kAdmissionFile);
    log_addresses("ready", links);
    leave_terminal();
}

void ApiServer::leave_terminal() {
    if (std::exchange(has_left_terminal_, true)) return;
    if (!options_.log_file.empty()) log_.continue_in(options_.log_file);
    options_.when_ready();
}

void ApiServer::log_addresses(const char* event, const InviteLinks& links) const {
    const auto swarm_port = info_.get()->swarm_port;
    log_.write_lines(event,
                     "network " + links.magnet.name + ", swarm on port " +
                         std::to_string(swarm_port) + ", API on " + http_->describe_urls() + '\n' +
                         links.link_with_note(),
                     Json::object({{"api", port_},
                                   {"magnet", links.link()},
                                   {"network", view()->genesis->id().hex()},
                                   {"swarm", swarm_port}}));
}

void ApiServer::send_last_changes() {
    http_.reset();
    if (services_) services_->send_last_changes();
}

void ApiServer::close() {
    http_.reset();
    services_.reset();
    view_.set(nullptr);
}

void ApiServer::publish(std::shared_ptr<const engine::View> view) {
    view = add_acceptances(*view, acceptances_);
    if (services_) services_->follow(view);
    if (is_open()) metrics_.record_tip(*view_.get()->tip, *view->tip);
    const bool may_end_waits = is_open() && api::may_end_waits(*view_.get(), *view);
    view_.set(std::move(view));
    if (may_end_waits) http_->dispatcher().update_waits();
}

void ApiServer::publish(api::NodeInfo info) {
    info.version = JOT_VERSION;
    info.started = started_;
    info.api_port = port_;
    info.tls = certificate_.info();
    if (services_) services_->describe(info);
    if (is_open()) http_->dispatcher().describe(info);
    info_.set(std::make_shared<api::NodeInfo>(std::move(info)));
}

std::vector<std::string> ApiServer::addresses() const {
    return is_open() ? http_->addresses() : std::vector<std::string>{};
}

}  // namespace node
