// SPDX-License-Identifier: Apache-2.0
#include "swarm/torrent_swarm.hpp"

#include <pthread.h>

#include <libtorrent/extensions/ut_metadata.hpp>
#include <libtorrent/extensions/ut_pex.hpp>
#include <libtorrent/torrent_info.hpp>
#include <libtorrent/torrent_status.hpp>

#include <stdexcept>

#include "base/assert.hpp"
#include "swarm/impl_lt.hpp"
#include "swarm/session_lt.hpp"

namespace swarm {

namespace {

lt::sha256_hash v2_hash(const base::TorrentId& id) {
    return lt::sha256_hash{reinterpret_cast<const char*>(id.hash.data())};
}

std::shared_ptr<lt::torrent_info> parse(const std::string& torrent, lt::error_code& error) {
    return std::make_shared<lt::torrent_info>(
        lt::span<const char>{torrent.data(), static_cast<std::ptrdiff_t>(torrent.size())}, error,
        lt::from_span);
}

/// libtorrent chooses at random among pieces of the same priority, so the priority falls in steps.
void prefer_pieces_before(const lt::torrent_handle& handle, int end) {
    constexpr int kPreferredPieces = 256;
    std::vector<std::pair<lt::piece_index_t, lt::download_priority_t>> priorities;
    for (int distance = 1; distance <= std::min(end, kPreferredPieces); ++distance) {
        const std::uint8_t priority = distance <= 4 ? 7 : distance <= 32 ? 6 : 5;
        priorities.emplace_back(lt::piece_index_t{end - distance},
                                lt::download_priority_t{priority});
    }
    handle.prioritize_pieces(priorities);
}

}  // namespace

std::string hex_id(const lt::info_hash_t& hashes) {
    return base::hex(hashes.has_v2() ? std::string_view{hashes.v2.data(), 32}
                                     : std::string_view{hashes.v1.data(), 20});
}

std::optional<std::string> refusal_reason(const lt::torrent_info& info, const std::string& name,
                                          std::size_t bytes_max) {
    const auto& files = info.files();
    std::vector<lt::file_index_t> real;  // without the padding that libtorrent adds to a v2 file
    for (const auto file : files.file_range())
        if (!files.pad_file_at(file)) real.push_back(file);
    if (real.size() != 1 || files.file_path(real.front()) != name ||
        (files.file_flags(real.front()) & lt::file_storage::flag_symlink))
        return "the torrent does not contain exactly the file " + name;
    const auto bytes = files.file_size(real.front());
    const auto padding = files.total_size() - bytes;
    if (static_cast<std::size_t>(bytes) > bytes_max || padding >= files.piece_length())
        return "the file is larger than allowed";
    return std::nullopt;
}

TorrentSwarm::Impl::Impl(SwarmOptions o, wire::SwarmSink sink)
    : options{std::move(o)}, owner_sink{std::move(sink)} {
    state->genesis = options.genesis;
    state->node_id = options.node_id;
    state->releases_messages = options.releases_messages;
    state->protocol_version = options.protocol_version;
    state->sink = [this](wire::SwarmEvent event) {
        if (!encrypted || !encrypted->observe(event)) owner_sink(std::move(event));
    };
    session = open_session(options);
    classes.emplace(*session);
    attachments.emplace(*session, state, mutex);
    port = session->listen_port();
    state->port = port;
    state->context = &session->get_context();
    session->add_extension([shared = state, genesis = v2_hash(options.genesis)](
                               const lt::torrent_handle& handle, lt::client_data_t) {
        const auto hashes = handle.info_hashes();
        return hashes.has_v2() && hashes.v2 == genesis ? make_gossip_plugin(shared)
                                                       : make_segment_plugin(shared);
    });
    // The usual plugins of libtorrent come after ours, so that GuardedPeer sees their messages
    // first.  smart_ban is left out: it can use a freed peer, and the hashes of a v2 torrent show
    // which peer has sent a bad block.
    for (const auto create : {lt::create_ut_pex_plugin, lt::create_ut_metadata_plugin})
        session->add_extension(create);
    post([] { pthread_setname_np(pthread_self(), "libtorrent"); });
    poller = std::thread{[this] {
        pthread_setname_np(pthread_self(), "swarm");
        poll();
    }};
}

TorrentSwarm::Impl::~Impl() {
    if (encrypted) encrypted->stop();
    stopping = true;
    poller.join();
    torrents.clear();
    attachments.reset();
    // The destructor of `proxy` waits for the threads of libtorrent, which still close connections.
    const auto proxy = session->abort();
    session.reset();
}

void TorrentSwarm::Impl::post_event(wire::SwarmEvent event) {
    post([shared = state, event = std::move(event)]() mutable {
        shared->send_event(std::move(event));
    });
}

void TorrentSwarm::Impl::report(wire::SwarmEvent event) {
    const std::scoped_lock lock{state->sink_mutex};
    owner_sink(std::move(event));
}

void TorrentSwarm::Impl::send(wire::PeerId peer, std::string message) {
    JOT_ASSERT(message.size() <= wire::kMessageBytesMax);
    post([shared = state, peer, message = std::move(message)]() mutable {
        send_to(*shared, peer, std::move(message));
    });
}

void TorrentSwarm::Impl::release(wire::PeerId peer, std::size_t message_bytes) {
    if (state->handled.add(peer, message_bytes))
        post([shared = state, peer] { send_window_update(*shared, peer); });
}

bool TorrentSwarm::Impl::is_genesis(const Torrent& torrent) const {
    return torrent.version == 2 && torrent.id == options.genesis;
}

std::vector<lt::tcp::endpoint> TorrentSwarm::Impl::peer_endpoints(wire::PeerId first) {
    const std::scoped_lock lock{state->mutex};
    std::vector<lt::tcp::endpoint> endpoints;
    for (const auto& [peer, endpoint] : state->endpoints)
        if (can_be_dialled(endpoint))
            endpoints.insert(peer == first ? endpoints.begin() : endpoints.end(), endpoint);
    return endpoints;
}

void TorrentSwarm::Impl::add_torrent(lt::add_torrent_params params, Torrent torrent,
                                     const std::string& key) {
    params.save_path = torrent.fetching ? torrent.download_folder : torrent.folder;
    // Resumed after it was added, a torrent connects at once instead of within a second.
    params.flags |= lt::torrent_flags::paused;
    if (!options.lsd) params.flags |= lt::torrent_flags::disable_lsd;
    params.trackers.insert(params.trackers.end(), options.trackers.begin(), options.trackers.end());
    if (is_genesis(torrent)) {
        for (const auto& endpoint : addresses.endpoints()) params.peers.push_back(endpoint);
    } else {
        params.flags |= lt::torrent_flags::disable_pex;
    }
    // libtorrent then checks the files first.  The poll thread resumes the torrent after that.
    const bool is_checked = params.ti != nullptr && torrent.fetching;
    auto handle = session->add_torrent(std::move(params));
    torrent.handle = handle;
    torrents[key] = std::move(torrent);
    if (!is_checked) handle.resume();
}

/// Returns true if libtorrent cannot distinguish two torrents.  It compares only the first 20 bytes
/// of a v2 hash.  A malicious peer could offer a file whose hash begins like the one of our
/// torrents.
static bool is_same_for_libtorrent(const std::string& one, const std::string& other) {
    constexpr std::size_t kDigits = 40;
    return one.compare(0, kDigits, other, 0, kDigits) == 0;
}

void TorrentSwarm::Impl::share(wire::SharedFile file) {
    lt::error_code error;
    const auto info = parse(file.torrent, error);
    if (error) throw std::invalid_argument{"not a torrent: " + error.message()};
    if (const auto reason = refusal_reason(*info, file.name, static_cast<std::size_t>(-1)))
        throw std::invalid_argument{*reason};
    const auto hashes = info->info_hashes();
    Torrent torrent;
    torrent.name = std::move(file.name);
    torrent.folder = std::move(file.folder);
    torrent.version = hashes.has_v2() ? 2 : 1;
    if (hashes.has_v2()) torrent.id = {*base::hash_from_bytes({hashes.v2.data(), 32})};
    if (is_genesis(torrent)) post([shared = state] { shared->has_genesis_file = true; });

    const std::scoped_lock lock{mutex};
    cancel_similar_fetches(hex_id(hashes));
    if (torrents.contains(hex_id(hashes))) return;
    remove_seeds([&](const Torrent& other) {
        return other.name == torrent.name && other.version == torrent.version;
    });
    lt::add_torrent_params params;
    params.ti = info;
    params.flags = lt::torrent_flags::seed_mode;
    add_torrent(std::move(params), std::move(torrent), hex_id(hashes));
}

void TorrentSwarm::Impl::fetch(wire::FetchRequest request) {
    const auto refuse = [&](std::string reason) {
        post_event(wire::FetchFailed{request.id, request.name, std::move(reason)});
    };
    lt::add_torrent_params params;
    params.flags = {};
    params.info_hashes.v2 = v2_hash(request.id);
    if (!request.torrent.empty()) {
        lt::error_code error;
        const auto info = parse(request.torrent, error);
        if (error) return refuse("not a torrent: " + error.message());
        if (info->info_hashes().v2 != params.info_hashes.v2)
            return refuse("the torrent has another hash");
        if (auto reason = refusal_reason(*info, request.name, request.bytes_max))
            return refuse(std::move(*reason));
        params.ti = info;
    }
    for (const auto& endpoint : peer_endpoints(request.from)) params.peers.push_back(endpoint);

    state->last_fetch_bytes = static_cast<std::int64_t>(request.bytes_max);
    const auto key = request.id.hex();
    const std::scoped_lock lock{mutex};
    // Otherwise a peer could offer an attached file, which the end of the download would delete.
    if (attachments->contains(short_hash(request.id)))
        return refuse("this node already has a torrent with this hash");
    for (const auto& [other, torrent] : torrents) {
        if (!is_same_for_libtorrent(other, key)) continue;
        if (other != key || (!torrent.fetching && torrent.folder != request.folder))
            refuse("this node already has a torrent with this hash");
        else if (!torrent.fetching)
            post_event(wire::FileFetched{torrent.id, torrent.name, torrent.folder});
        return;
    }
    Torrent torrent{{}, request.name, request.folder, 2, request.id, true, request.bytes_max, {}};
    torrent.download_folder = request.folder + "/.fetch-" + key.substr(0, 16);
    if (deleting.contains(key)) torrent.download_folder += '-' + std::to_string(next_folder++);
    add_torrent(std::move(params), std::move(torrent), key);
}

void TorrentSwarm::Impl::cancel_similar_fetches(const std::string& key) {
    for (auto at = torrents.begin(); at != torrents.end();) {
        const auto& torrent = at->second;
        if (!torrent.fetching || !is_same_for_libtorrent(at->first, key)) {
            ++at;
            continue;
        }
        deleting[at->first] = torrent.download_folder;
        session->remove_torrent(torrent.handle, lt::session::delete_files);
        post_event(wire::FetchFailed{torrent.id, torrent.name, "this node has the file"});
        at = torrents.erase(at);
    }
}

void TorrentSwarm::Impl::cancel(const base::TorrentId& id) {
    {
        const std::scoped_lock lock{mutex};
        const auto at = torrents.find(id.hex());
        if (at == torrents.end() || !at->second.fetching) return;
    }
    forget(id);
}

void TorrentSwarm::Impl::forget(const base::TorrentId& id) {
    const std::scoped_lock lock{mutex};
    const auto at = torrents.find(id.hex());
    if (at == torrents.end()) return;
    const Torrent torrent = std::move(at->second);
    torrents.erase(at);
    if (torrent.fetching) {
        deleting[id.hex()] = torrent.download_folder;
        session->remove_torrent(torrent.handle, lt::session::delete_files);
        return;
    }
    session->remove_torrent(torrent.handle);
    remove_seeds([&](const Torrent& other) {
        return other.name == torrent.name && other.folder == torrent.folder;
    });
}

FetchedEnd TorrentSwarm::Impl::fetch_from_end(const base::TorrentId& id, std::int64_t known_bytes) {
    constexpr int kPiecesPerCall = 16;
    const std::scoped_lock lock{mutex};
    const auto at = torrents.find(id.hex());
    const auto info = at == torrents.end() ? nullptr : at->second.handle.torrent_file();
    if (info == nullptr) return {};
    const auto& torrent = at->second;
    if (refusal_reason(*info, torrent.name, torrent.bytes_max)) return {};
    const auto bytes = info->files().file_size(lt::file_index_t{0});
    const std::int64_t piece = info->piece_length();
    auto first = static_cast<int>((bytes - known_bytes + piece - 1) / piece);
    const auto lowest = std::max(first - kPiecesPerCall, 0);
    while (first > lowest && torrent.handle.have_piece(lt::piece_index_t{first - 1})) --first;
    if (torrent.fetching) prefer_pieces_before(torrent.handle, first);
    return {(torrent.fetching ? torrent.download_folder : torrent.folder) + '/' + torrent.name,
            bytes, std::max<std::int64_t>(bytes - first * piece, 0)};
}

SwarmStats TorrentSwarm::Impl::stats() const {
    SwarmStats all;
    {
        const std::scoped_lock lock{state->mutex};
        for (const auto& [peer, stats] : state->stats) all.peers.push_back(stats);
    }
    const auto statuses = session->get_torrent_status([](const auto&) { return true; });
    const std::scoped_lock lock{mutex};
    for (const auto& s : statuses) {
        const auto key = hex_id(s.info_hashes);
        const auto at = torrents.find(key);
        if (at == torrents.end()) continue;
        all.torrents.push_back({at->second.name, key, at->second.version, s.total_wanted_done,
                                s.total_wanted, s.download_payload_rate, s.upload_payload_rate,
                                s.total_payload_download, s.total_payload_upload, s.num_peers,
                                s.is_seeding, static_cast<double>(s.progress)});
    }
    return all;
}

TorrentSwarm::TorrentSwarm(SwarmOptions options, wire::SwarmSink sink)
    : impl_{std::make_unique<Impl>(std::move(options), std::move(sink))} {}
TorrentSwarm::~TorrentSwarm() = default;

void TorrentSwarm::send(wire::PeerId peer, std::string message) {
    impl_->send(peer, std::move(message));
}
void TorrentSwarm::push(wire::PeerId peer, std::string message) {
    JOT_ASSERT(message.size() <= wire::kMessageBytesMax);
    impl_->post([state = impl_->state, peer, message = std::move(message)]() mutable {
        if (queued_bytes(*state, peer) < wire::kPushQueueBytes)
            send_to(*state, peer, std::move(message));
    });
}
void TorrentSwarm::send_service(wire::PeerId peer, std::string message) {
    impl_->post([state = impl_->state, peer, message = std::move(message)]() mutable {
        if (knows_services(*state, peer) && queued_bytes(*state, peer) < wire::kPushQueueBytes)
            send_to(*state, peer, std::move(message));
    });
}
void TorrentSwarm::disconnect(wire::PeerId peer) {
    impl_->post([state = impl_->state, peer] { disconnect_after_fault(*state, peer); });
}
void TorrentSwarm::set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet) {
    if (impl_->encrypted) impl_->encrypted->set_member(peer, wallet.has_value());
    impl_->post(
        [state = impl_->state, peer, wallet] { state->connections.set_wallet(peer, wallet); });
}
void TorrentSwarm::release(wire::PeerId peer, std::size_t message_bytes) {
    impl_->release(peer, message_bytes);
}
base::Hash TorrentSwarm::tls_key() const { return impl_->state->identity.key_hash(); }
void TorrentSwarm::share(wire::SharedFile file) {
    if (impl_->encrypted) return impl_->encrypted->share(std::move(file));
    impl_->share(std::move(file));
}
void TorrentSwarm::fetch(wire::FetchRequest request) {
    if (impl_->encrypted) return impl_->encrypted->fetch(std::move(request));
    impl_->fetch(std::move(request));
}
void TorrentSwarm::forget(base::TorrentId id) {
    if (impl_->encrypted) return impl_->encrypted->forget(id);
    impl_->forget(id);
}
void TorrentSwarm::cancel(base::TorrentId id) {
    if (impl_->encrypted) return impl_->encrypted->cancel(id);
    impl_->cancel(id);
}
FetchedEnd TorrentSwarm::fetch_from_end(base::TorrentId id, std::int64_t known_bytes) {
    if (impl_->encrypted) return impl_->encrypted->fetch_from_end(id);
    return impl_->fetch_from_end(id, known_bytes);
}

void TorrentSwarm::encrypt_files(EncryptionOptions options) {
    auto files = std::make_unique<EncryptedFiles>(std::move(options), *impl_);
    const std::scoped_lock lock{impl_->state->sink_mutex};
    JOT_ASSERT(impl_->encrypted == nullptr);
    impl_->encrypted = std::move(files);
}

bool TorrentSwarm::is_encrypting(base::TorrentId id) const {
    return impl_->encrypted && impl_->encrypted->seeds().is_encrypting(id);
}

TorrentsByName TorrentSwarm::encrypted_torrents() const {
    return impl_->encrypted ? impl_->encrypted->seeds().torrents() : TorrentsByName{};
}
AttachmentTorrents& TorrentSwarm::attachments() { return *impl_->attachments; }
void TorrentSwarm::announce_snapshot(bool has_snapshot) {
    impl_->state->has_snapshot = has_snapshot;
}
void TorrentSwarm::connect(const std::string& host_port) {
    impl_->addresses.add(host_port);
    impl_->dial();
}
void TorrentSwarm::connect_announced(const std::set<std::string>& addresses) {
    impl_->announced.replace(addresses);
}
void TorrentSwarm::connect_tunnels(const std::set<std::string>& aliases) {
    const auto before = impl_->tunnels.endpoints();
    impl_->tunnels.replace(aliases);
    if (impl_->tunnels.endpoints() != before) impl_->dial();
}
std::set<std::string> TorrentSwarm::list_refused() const {
    std::set<std::string> refused;
    for (const auto& [address, endpoints] : impl_->announced.entries())
        if (!endpoints.empty() &&
            std::ranges::none_of(endpoints, impl_->options.may_dial, write_endpoint))
            refused.insert(address);
    return refused;
}
std::vector<DialAttempt> TorrentSwarm::attempts() const {
    std::vector<DialAttempt> all;
    const auto entries = impl_->addresses.entries();
    const std::scoped_lock lock{impl_->state->mutex};
    for (const auto& [address, endpoints] : entries) {
        if (endpoints.empty()) all.push_back({address, "the name cannot be resolved"});
        for (const auto& endpoint : endpoints) {
            const auto at = impl_->state->attempts.find(endpoint);
            const bool known = at != impl_->state->attempts.end();
            all.push_back({address, known ? at->second : "no answer yet"});
        }
    }
    return all;
}
int TorrentSwarm::port() const { return impl_->port; }
SwarmStats TorrentSwarm::stats() const {
    auto all = impl_->stats();
    if (impl_->encrypted) impl_->encrypted->translate(all.torrents);
    return all;
}

}  // namespace swarm
