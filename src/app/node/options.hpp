// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "jose/data_keys.hpp"
#include "log/logger.hpp"

namespace api {
struct ReplicationInfo;
struct Response;
}  // namespace api
namespace engine {
struct View;
}

namespace jose {
class Signer;
}
namespace mail {
struct Settings;
}
namespace oidc {
struct Settings;
}

namespace node {

inline constexpr std::int64_t kReadLogDays = 365;

/// Gets each view of the engine, on the loop thread.  It must not block.  An exception ends the
/// node.  Returns what the status shows about it.
using ViewObserver = std::function<api::ReplicationInfo(std::shared_ptr<const engine::View>)>;

struct VoucherSettings;

/// The options of a node.
struct Options {
    std::string home;                  // data directory
    std::string listen = "127.0.0.1";  // address of the swarm
    int swarm_port = 0;                // 0: the first free port of 6881 to 6891; -1: any free port
    std::string api_address = "127.0.0.1";
    int api_port = 0;      // 0: any free port
    std::string tls_cert;  // path of the certificate of the API; empty: see INSTALLING.md
    std::string tls_key;   // path of its private key
    std::vector<std::string> api_names;  // host names under which browsers may use the API
    std::int64_t api_rate =
        200;  // units per second and address (api/access/limits.hpp); 0: no limit
    std::vector<std::string> announce;  // HOST:PORT for the magnet link; empty: from `listen`
    std::vector<std::string> peers;     // HOST:PORT
    std::vector<std::string> trackers;
    /// The origins for which the node accepts logins; empty: its own addresses.
    std::vector<std::string> api_origins;
    /// The origins whose pages may use the plain API and read published views.
    std::vector<std::string> cors_origins;
    /// The origins whose pages may show published views and forms in a frame.
    std::vector<std::string> frame_origins;
    /// Limit for incoming connections of peers that have not proved a wallet.
    std::size_t connections_per_address = 16;
    bool is_behind_proxy = false;     // see http::HttpOptions
    bool dht = false;                 // publish the info-hash in the DHT (BEP 5)
    bool lsd = false;                 // announce the info-hash in the local network (BEP 14)
    bool no_lsd = false;              // do not search the local network if no saved peer answers
    bool private_peers = false;       // also dial private addresses that members announce
    bool upnp = false;                // ask the router to forward the port
    std::int64_t upload_limit = 0;    // KiB per second; 0: no limit
    std::int64_t download_limit = 0;  // KiB per second; 0: no limit
    bool member = false;              // prove the wallet to peers; `mine` and `vote` include this
    bool mine = false;
    bool alone = false;                 // mine without peers, too
    bool vote = false;                  // vote if the wallet is a witness; `mine` includes this
    bool vote_without_history = false;  // vote at once, regardless of `votes.json`
    bool only_member = false;           // after a restore, do not wait for the node of a member
    int mining_threads = 1;
    bool read_model = true;  // keep `read_model.db`, which lists and histories need
    std::shared_ptr<const jose::DataKeys> data_keys;  // null: the node keeps no private values
    /// The least number of changes between two base files.  Nodes with different values seed
    /// different snapshots.
    std::int64_t base_changes = 100'000;
    /// With fewer free MiB, the node does not mine, vote or accept transactions.
    std::int64_t disk_reserve = 128;
    /// With more MiB of blocks that are not final, the node takes no transactions while finality is
    /// late.
    std::int64_t unfinal_limit = 512;
    std::int64_t deposit_limit = 64;  // MiB for each other member
    bool keeps_all_files = true;      // false: only the attached files of its organisation
    std::int64_t read_log_days = kReadLogDays;
    std::int64_t file_quota = 51'200;   // MiB
    std::int64_t file_expiry = 86'400;  // seconds until an upload that no block names is deleted
    /// May be null.  Called whenever the node has opened its files.  The node destroys the observer
    /// before it closes them, and no view may be read afterwards.
    std::function<ViewObserver(const logging::Logger&)> make_view_observer;
    std::shared_ptr<const VoucherSettings> vouchers;  // null: the node asks no outsider
    std::shared_ptr<const mail::Settings> mail;       // null: the node sends no mail
    std::shared_ptr<const oidc::Settings> sign_on;    // null: the node offers no single sign-on
    std::string mirror;  // a folder with encrypted files of a closed network; may be empty
    /// Returns the wallet token with which a node asks to join a closed network.  May be null.
    std::function<std::string(jose::Signer&, const base::NetworkId&)> sign_join_request;
    bool full = false;       // validate all blocks first, and do not start from a snapshot
    bool only_join = false;  // stop after the genesis file has been downloaded and validated
    std::string log_file;    // log to this file after the node is ready; empty: to the terminal
    /// Called on the loop thread, each time before the API takes its port.
    std::function<void()> before_listening = [] {};
    std::function<void()> when_ready = [] {
    };  // called once on the loop thread: the API is ready, or the node waits for its admission
    logging::Logger::Style log = logging::Logger::Style::text;
    logging::Level level = logging::Level::info;
};

/// The node cannot start.  The message tells the operator why and what to do.
class StartupError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// The network is closed, but the node has no key.
class WalletNeeded : public StartupError {
  public:
    WalletNeeded() : StartupError{"The network is closed, so its nodes need a wallet."} {}
};

}  // namespace node
