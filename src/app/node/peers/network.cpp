// SPDX-License-Identifier: Apache-2.0
#include "node/peers/network.hpp"

#include <sys/resource.h>
#include "base/torrent.hpp"
#include "chain/genesis.hpp"
#include "http/addresses.hpp"
#include "ledger/state.hpp"
#include "node/files/genesis_file.hpp"
#include "node/peers/join_message.hpp"
#include "node/peers/join_report.hpp"
#include "node/peers/origin_requests.hpp"
#include "node/peers/swarm_options.hpp"
#include "node/tick.hpp"
#include "store/file_names.hpp"
#include "swarm/library.hpp"
#include "wire/tunnels.hpp"

namespace node {

namespace {

/// The swarm has raised the limit as far as the system allows.
void warn_of_descriptor_limit(const logging::Logger& log) {
    constexpr rlim_t kNeeded = 4'096;
    if (rlimit limit{}; ::getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < kNeeded)
        log.write("few_open_files",
                  "This process may open only " + std::to_string(limit.rlim_cur) +
                      " files, so connections can leave none for the ledger. Allow at least " +
                      std::to_string(kNeeded) + ", with `ulimit -n` or LimitNOFILE of systemd.",
                  base::Json::object(), logging::Level::warning);
}

}  // namespace

Network::Network(const Options& options, const base::TorrentId& genesis, std::string node_id,
                 const store::DataDir& dir, EventQueue& queue, logging::Logger& log)
    : options_{options},
      dir_{dir},
      queue_{queue},
      log_{log},
      torrents_{swarm_options(options, genesis, std::move(node_id)),
                [&queue](wire::SwarmEvent event) { queue.push(std::move(event)); }},
      files_{options.home, dir, torrents_, log},
      known_peers_{dir} {
    links_.magnet.id = genesis;
    links_.magnet.trackers = options.trackers;
    if (auto origin = find_tunnel_origin(options); !origin.empty())
        links_.magnet.origins.push_back(std::move(origin));
    warn_of_descriptor_limit(log);
    if (const auto text = describe_loopback_conflict(options); !text.empty())
        log.write("listens_locally", text, base::Json::object(), logging::Level::warning);
}

/// The origins among them get tunnels only when the node has the genesis file.
void Network::connect_given(const std::vector<std::string>& addresses) {
    for (const auto& address : addresses)
        if (!wire::is_https_origin(address)) torrents_.connect(address);
}

void Network::download_genesis(const wire::Magnet& link, Heartbeat& heartbeat) {
    using std::chrono::steady_clock;
    connect_given(link.peers);
    connect_given(options_.peers);
    std::set<std::string> origins{link.origins.begin(), link.origins.end()};
    std::ranges::copy_if(options_.peers, std::inserter(origins, origins.end()),
                         wire::is_https_origin);
    const OriginRequests over_https{origins, OriginChoice::kDirectWait,
                                    make_genesis_request(link.id)};
    files_.begin_fetch({link.id, store::kGenesisFile, options_.home, "", kGenesisBytesMax, {}});
    JoinReport report{torrents_, log_, dir_};
    auto next_line = steady_clock::now() + std::chrono::seconds{1};
    while (!queue_.is_stopped()) {
        const auto next = queue_.pop(kEventWaitMax);
        heartbeat.beat();
        report.update(over_https.list_problems());
        if (const auto text = over_https.result()) {
            files_.finish_fetch({link.id, store::kGenesisFile, options_.home});
            torrents_.cancel(link.id);
            for (const auto& origin : origins) tunnels_.skip_wait(origin);
            return dir_.write_file(store::kGenesisFile, *text, 0644);
        }
        if (steady_clock::now() >= next_line) {
            files_.log_progress();
            tracker_log_.update(torrents_.tracker_results());
            next_line += std::chrono::seconds{1};
        }
        const auto* event = next ? std::get_if<wire::SwarmEvent>(&*next) : nullptr;
        if (event == nullptr) continue;
        if (const auto* failed = std::get_if<wire::FetchFailed>(event))
            throw StartupError{"The genesis file cannot be downloaded: " + failed->reason};
        if (const auto* fetched = std::get_if<wire::FileFetched>(event))
            return files_.finish_fetch(*fetched);
        early_events_.push_back(*event);
    }
}

void Network::join(const chain::ValidBlock& genesis, const std::string& genesis_text,
                   const wire::Magnet* link) {
    links_.genesis_v1 = base::torrent_v1(store::kGenesisFile, genesis_text).id;
    links_.magnet.name = chain::network_name(genesis);
    links_.magnet.network = genesis.id();
    is_closed_ = chain::is_closed(genesis);
    if (is_closed_)
        torrents_.encrypt_files(
            {options_.home, store::kGenesisFile, options_.mirror, options_.disk_reserve << 20,
             [&log = log_](const std::string& text) {
                 log.write("encrypted_file", text, base::Json::object(), logging::Level::warning);
             }});
    files_.seed(store::kGenesisFile);
    connect_given(known_peers_.load());
    connect_given(options_.peers);
    if (link != nullptr) {
        connect_given(link->peers);
        known_peers_.add_names(link->origins);
        known_peers_.add_names(link->peers);
    }
    known_peers_.add_names(options_.peers);
    torrents_.connect_announced(known_peers_.list_sites_except({}));
}

void Network::keep_tunnels() {
    const auto now = std::chrono::steady_clock::now();
    if (now < next_tunnel_update_) return;
    next_tunnel_update_ = now + std::chrono::seconds{1};
    tunnels_.update(known_peers_.list_origins(), torrents_.stats().peers, nullptr);
}

void Network::connect_to_sites(const engine::View& view, const api::NodeInfo& info) {
    if (std::exchange(sites_, view.sites) != view.sites) {
        known_peers_.update_sites(*sites_, [&](const base::WalletId& id) {
            const auto wallet = ledger::find_wallet(view.tip->state, id);
            return wallet && wallet->revoked;
        });
    }
    std::set<base::WalletId> direct;  // a tunnel serves only until a direct connection works
    for (const auto& peer : info.peers)
        if (const auto member = view.members.find({peer.connection});
            member != view.members.end() && !peer.is_tunnel)
            direct.insert(member->second.wallet);
    torrents_.connect_announced(known_peers_.list_sites_except(direct));
    auto refused = torrents_.list_refused();
    for (const auto& address : refused)
        if (!refused_addresses_.contains(address))
            log_.write("private_address",
                       "A member announces " + address +
                           ", which leads to a private address. To "
                           "connect to it, use --peer, or --private-peers in an intranet.",
                       base::Json::object(), logging::Level::warning);
    refused_addresses_ = std::move(refused);
}

void Network::observe(const wire::SwarmEvent& event) {
    if (const auto* up = std::get_if<wire::PeerUp>(&event)) {
        addresses_[up->peer] = tunnels_.name_peer(up->address);
        if (tunnels_.is_tunnel(up->address))
            tunnelled_.insert(up->peer);
        else
            known_peers_.add(up->address);
    }
    if (const auto* down = std::get_if<wire::PeerDown>(&event)) {
        addresses_.erase(down->peer);
        tunnelled_.erase(down->peer);
        applicants_.erase(down->peer);
        services_.set_wallet(down->peer, std::nullopt);
    }
    if (const auto* failed = std::get_if<wire::FetchFailed>(&event)) files_.fetch_failed(*failed);
    if (const auto* fetched = std::get_if<wire::FileFetched>(&event)) {
        files_.finish_fetch(*fetched);
        files_.open_download(*fetched);
    }
}

std::optional<std::string> Network::take_join_request(const wire::MessageReceived& message) {
    auto token = is_closed_ ? decode_join_message(message.bytes) : std::nullopt;
    if (!token || !applicants_.insert(message.peer).second) return std::nullopt;
    torrents_.release(message.peer, message.bytes.size());
    return token;
}

void Network::disconnect(const engine::Disconnect& what) {
    const auto& rule = base::rule(what.why.fault);
    log_.write("disconnected",
               "disconnected peer " + addresses_[what.peer] + ": " +
                   (what.why.detail.empty() ? std::string{rule.text} : what.why.detail) +
                   " (rule " + std::string{rule.number} + ' ' + std::string{rule.name} + ')',
               base::Json::object(), logging::Level::warning);
    torrents_.disconnect(what.peer);
}

void Network::set_wallet(const engine::SetPeerWallet& what) {
    torrents_.set_wallet(what.peer, what.wallet);
    services_.set_wallet(what.peer, what.wallet);
    // Only once for a connection, because it writes to the disk.
    if (what.wallet && links_.peers.mark_member(what.peer) && !tunnelled_.contains(what.peer))
        known_peers_.add_member(addresses_.at(what.peer));
}

void Network::describe(api::NodeInfo& info, const engine::View* view,
                       const std::vector<std::string>& apis) {
    const auto stats = torrents_.stats();
    links_.set_addresses(options_, torrents_.port(), stats.peers);
    links_.set_final(view);
    info.magnet = links_.link();
    info.magnet_is_local = wire::works_only_locally(links_.magnet);
    if (!options_.api_origins.empty()) info.origin = options_.api_origins.front();
    info.v1_magnet = links_.v1_link(apis);
    info.listens_locally = http::is_loopback_host(options_.listen);
    info.has_faulty_libtorrent = swarm::describe_library().trusts_hash_messages();
    // The first node misses no peer until it has met one.  --alone would outlast that time.
    info.alone = info.alone || (view != nullptr && view->is_only_miner && known_peers_.is_empty() &&
                                options_.peers.empty());
    info.swarm_port = torrents_.port();
    describe_swarm(info, stats);
    tunnels_.update(known_peers_.list_origins(), stats.peers, view);
    tunnels_.describe(info);
    if (view != nullptr) connect_to_sites(*view, info);
    if (!options_.announce.empty()) info.peer_address = options_.announce.front();
    tracker_log_.update(torrents_.tracker_results());
    info.tracker_fails = tracker_log_.has_failures();
    info.downloads = files_.downloads();
    info.torrent_files = files_.torrent_files();
    if (!is_closed_) return;
    auto seeded = torrents_.encrypted_torrents();
    for (const char* ending : {".torrent", ".v1.torrent"})
        seeded.insert(*info.torrent_files->find(with_ending(store::kGenesisFile, ending)));
    info.torrent_files = std::make_shared<api::TorrentTexts>(std::move(seeded));
}

}  // namespace node
