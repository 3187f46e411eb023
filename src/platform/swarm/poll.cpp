// SPDX-License-Identifier: Apache-2.0
// The poll thread.  It handles the alerts of libtorrent and connects to peers again.
#include <fcntl.h>
#include <unistd.h>

#include <libtorrent/alert_types.hpp>
#include <libtorrent/torrent_info.hpp>

#include <algorithm>
#include <iterator>
#include <system_error>
#include <thread>

#include "swarm/impl_lt.hpp"
#include "swarm/local_search.hpp"
#include "swarm/session_lt.hpp"

namespace swarm {

namespace {

constexpr std::chrono::milliseconds kPoll{200};
constexpr std::chrono::milliseconds kFloodPause{20};
constexpr std::chrono::seconds kDialInterval{2};
constexpr std::chrono::seconds kDialLostFor{600};  // after a connection broke

}  // namespace

void TorrentSwarm::Impl::poll() {
    auto next_dial = Clock::now();
    LocalSearch search{Clock::now()};
    std::vector<lt::alert*> alerts;
    while (!stopping) {
        // In a flood of connections, waking this thread for each one costs more than refusing it.
        if (classes->has_busy_address()) std::this_thread::sleep_for(kFloodPause);
        session->wait_for_alert(kPoll);
        session->pop_alerts(&alerts);
        for (const lt::alert* alert : alerts) {
            try {
                attachments->observe(alert);
                handle(alert);
            } catch (const lt::system_error&) {
                // The torrent was removed in the meantime.
            }
        }
        classes->update(state->connections.member_addresses());
        if (!state->has_new_peer.exchange(false) && Clock::now() < next_dial) continue;
        next_dial = Clock::now() + kDialInterval;
        dial();
        connect_fetches();
        addresses.set_connected(peer_endpoints());
        if (search.take_announcement(uses_lsd(options) && addresses.is_unreachable(), Clock::now()))
            announce_locally();
    }
}

void TorrentSwarm::Impl::announce_locally() {
    const std::scoped_lock lock{mutex};
    const auto at = torrents.find(options.genesis.hex());
    if (at == torrents.end()) return;
    restart_lsd(*session);
    // The flag stops only announcements.  The node always receives those of others.
    const auto& genesis = at->second.handle;
    genesis.unset_flags(lt::torrent_flags::disable_lsd);
    genesis.force_lsd_announce();
    if (!options.lsd) genesis.set_flags(lt::torrent_flags::disable_lsd);
}

void TorrentSwarm::Impl::dial() {
    auto endpoints = addresses.endpoints();
    std::ranges::copy(tunnels.endpoints(), std::back_inserter(endpoints));
    std::ranges::copy_if(announced.endpoints(), std::back_inserter(endpoints), options.may_dial,
                         write_endpoint);
    {
        const std::scoped_lock lock{state->mutex};
        std::erase_if(state->lost, [now = Clock::now()](const auto& entry) {
            return now - entry.second > kDialLostFor;
        });
        std::erase_if(state->avoid,
                      [now = Clock::now()](const auto& entry) { return now > entry.second; });
        for (const auto& [endpoint, since] : state->lost) endpoints.push_back(endpoint);
        for (const auto& [endpoint, until] : state->avoid) std::erase(endpoints, endpoint);
        for (const auto& [peer, endpoint] : state->endpoints) std::erase(endpoints, endpoint);
    }
    const std::scoped_lock lock{mutex};
    const auto at = torrents.find(options.genesis.hex());
    if (at == torrents.end()) return;
    for (const auto& endpoint : endpoints)
        at->second.handle.connect_peer(endpoint, lt::peer_info::tracker);
}

void TorrentSwarm::Impl::connect_fetches() {
    const auto endpoints = peer_endpoints();
    const std::scoped_lock lock{mutex};
    for (const auto& [key, torrent] : torrents)
        if (torrent.fetching && !is_genesis(torrent))
            for (const auto& endpoint : endpoints) torrent.handle.connect_peer(endpoint);
}

void TorrentSwarm::Impl::handle(const lt::alert* alert) {
    if (const auto* metadata = lt::alert_cast<lt::metadata_received_alert>(alert))
        check_metadata(metadata->handle);
    else if (const auto* incoming = lt::alert_cast<lt::incoming_connection_alert>(alert))
        classes->count_connection(address_group_of(incoming->endpoint.address()));
    else if (const auto* checked = lt::alert_cast<lt::torrent_checked_alert>(alert))
        checked->handle.resume();
    else if (const auto* finished = lt::alert_cast<lt::torrent_finished_alert>(alert))
        move_complete_file(finished->handle);
    else if (const auto* moved = lt::alert_cast<lt::storage_moved_alert>(alert))
        finish_fetch(moved->handle);
    else if (const auto* not_moved = lt::alert_cast<lt::storage_moved_failed_alert>(alert))
        fail_fetch(not_moved->handle, not_moved->error.message());
    else if (const auto* failed = lt::alert_cast<lt::torrent_error_alert>(alert))
        fail_fetch(failed->handle, failed->error.message());
    else if (const auto* file = lt::alert_cast<lt::file_error_alert>(alert))
        fail_fetch(file->handle, file->error.message());
    else if (const auto* deleted = lt::alert_cast<lt::torrent_deleted_alert>(alert))
        remove_download_folder(hex_id(deleted->info_hashes));
    else if (const auto* not_deleted = lt::alert_cast<lt::torrent_delete_failed_alert>(alert))
        remove_download_folder(hex_id(not_deleted->info_hashes));
}

std::optional<TorrentSwarm::Impl::Torrent> TorrentSwarm::Impl::find_fetch(
    const lt::torrent_handle& handle) {
    if (!handle.is_valid()) return std::nullopt;
    const auto key = hex_id(handle.info_hashes());
    const std::scoped_lock lock{mutex};
    const auto at = torrents.find(key);
    if (at == torrents.end() || !at->second.fetching) return std::nullopt;
    // The alert can belong to a removed torrent with the same hash, which the node has seeded.
    if (at->second.handle != handle) return std::nullopt;
    return at->second;
}

void TorrentSwarm::Impl::fail_fetch(const lt::torrent_handle& handle, std::string reason) {
    const auto torrent = find_fetch(handle);
    if (!torrent) return;
    forget(torrent->id);
    state->send_event(wire::FetchFailed{torrent->id, torrent->name, std::move(reason)});
}

void TorrentSwarm::Impl::remove_download_folder(const std::string& key) {
    const std::scoped_lock lock{mutex};
    const auto at = deleting.find(key);
    if (at == deleting.end()) return;
    ::rmdir(at->second.c_str());
    deleting.erase(at);
}

void TorrentSwarm::Impl::check_metadata(const lt::torrent_handle& handle) {
    const auto torrent = find_fetch(handle);
    const auto info = torrent ? handle.torrent_file() : nullptr;
    if (info == nullptr) return;
    if (auto reason = refusal_reason(*info, torrent->name, torrent->bytes_max))
        fail_fetch(handle, std::move(*reason));
}

void TorrentSwarm::Impl::move_complete_file(const lt::torrent_handle& handle) {
    const auto torrent = find_fetch(handle);
    if (!torrent) return;
    {
        const std::scoped_lock lock{mutex};
        remove_seeds([&](const Torrent& older) {
            return older.name == torrent->name && older.folder == torrent->folder;
        });
    }
    handle.move_storage(torrent->folder, lt::move_flags_t::always_replace_files);
}

void TorrentSwarm::Impl::finish_fetch(const lt::torrent_handle& handle) {
    const auto torrent = find_fetch(handle);
    if (!torrent) return;
    ::rmdir(torrent->download_folder.c_str());
    try {  // libtorrent does not call fsync
        sync_to_disk(torrent->folder + '/' + torrent->name, O_RDONLY);
        sync_to_disk(torrent->folder, O_RDONLY | O_DIRECTORY);
    } catch (const std::system_error& error) {
        return fail_fetch(handle, error.what());
    }
    {
        const std::scoped_lock lock{mutex};
        const auto at = torrents.find(torrent->id.hex());
        if (at == torrents.end()) return;
        at->second.fetching = false;
    }
    if (is_genesis(*torrent)) post([shared = state] { shared->has_genesis_file = true; });
    state->send_event(wire::FileFetched{torrent->id, torrent->name, torrent->folder});
}

}  // namespace swarm
