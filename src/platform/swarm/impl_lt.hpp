// SPDX-License-Identifier: Apache-2.0
// Internal to the module.  torrent_swarm.cpp has the functions that callers use, poll.cpp handles
// the alerts of libtorrent.
#pragma once
#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <libtorrent/add_torrent_params.hpp>
#include <libtorrent/fwd.hpp>
#include <libtorrent/session.hpp>
#include <libtorrent/torrent_handle.hpp>

#include "swarm/address_book_lt.hpp"
#include "swarm/attachment_torrents_lt.hpp"
#include "swarm/encrypted/encrypted_files.hpp"
#include "swarm/gossip_lt.hpp"
#include "swarm/peer_classes_lt.hpp"
#include "swarm/torrent_swarm.hpp"

namespace swarm {

/// Returns the v2 hash, or the v1 hash if there is no v2 hash.
std::string hex_id(const lt::info_hash_t& hashes);
/// Returns why the torrent is refused, or nothing if it contains exactly the file `name` with at
/// most `bytes_max` bytes.
std::optional<std::string> refusal_reason(const lt::torrent_info& info, const std::string& name,
                                          std::size_t bytes_max);

struct TorrentSwarm::Impl final : PlainSwarm {
    struct Torrent {
        lt::torrent_handle handle;
        std::string name;
        std::string folder;
        int version = 2;
        base::TorrentId id;  // only of v2
        // Only while it is downloaded:
        bool fetching = false;
        std::size_t bytes_max = 0;
        std::string download_folder;
    };

    SwarmOptions options;
    wire::SwarmSink owner_sink;
    std::unique_ptr<EncryptedFiles> encrypted;  // null in an open network
    std::shared_ptr<SharedState> state =
        std::make_shared<SharedState>(options.connections_per_address);
    AddressBook addresses;
    AddressBook announced;  // apart, so that a member's slow name delays none of the operator's
    AddressBook tunnels;
    std::unique_ptr<lt::session> session;
    std::optional<PeerClasses> classes;
    std::optional<SessionAttachments> attachments;
    int port = 0;

    /// Protects the members below.  The network thread of libtorrent never locks it, so a thread
    /// may wait for libtorrent while it holds the mutex.
    mutable std::mutex mutex;
    std::map<std::string, Torrent> torrents;  // by hex info-hash
    /// Download folders whose files libtorrent is still deleting, by hex info-hash.
    std::map<std::string, std::string> deleting;
    std::uint64_t next_folder = 1;

    std::atomic<bool> stopping = false;
    std::thread poller;

    Impl(SwarmOptions o, wire::SwarmSink sink);
    ~Impl() override;

    /// Runs a function on the network thread.
    template <class Work>
    void post(Work work) {
        lt::post(session->get_context(), [work = std::move(work)]() mutable {
            try {
                work();
            } catch (...) {
                // An exception would end the process.  Nodes ask again for lost messages.
            }
        });
    }
    /// Sends an event from the network thread, because the caller may not expect it yet.
    void post_event(wire::SwarmEvent event);
    bool is_genesis(const Torrent& torrent) const;
    /// Returns where the connected peers listen, with `first` at the beginning.
    std::vector<lt::tcp::endpoint> peer_endpoints(wire::PeerId first = {});

    /// Requires: the caller holds the mutex.
    void add_torrent(lt::add_torrent_params params, Torrent torrent, const std::string& key);

    /// Stops seeding the torrents for which `matches` returns true.  Requires: the caller holds the
    /// mutex.
    template <class Matches>
    void remove_seeds(Matches matches) {
        for (auto at = torrents.begin(); at != torrents.end();) {
            const bool remove = !at->second.fetching && matches(at->second);
            if (remove) session->remove_torrent(at->second.handle);
            at = remove ? torrents.erase(at) : std::next(at);
        }
    }
    void send(wire::PeerId peer, std::string message) override;
    void release(wire::PeerId peer, std::size_t message_bytes) override;
    void report(wire::SwarmEvent event) override;
    void share(wire::SharedFile file) override;
    void fetch(wire::FetchRequest request) override;
    FetchedEnd fetch_from_end(const base::TorrentId& id, std::int64_t known_bytes) override;
    void forget(const base::TorrentId& id) override;
    void cancel(const base::TorrentId& id) override;
    /// Cancels downloads that libtorrent cannot distinguish from this torrent.  Requires: the
    /// caller holds the mutex.
    void cancel_similar_fetches(const std::string& key);
    SwarmStats stats() const override;

    /// Connects to all known addresses.  libtorrent does this too, but after each failure it waits
    /// one second longer, up to 32 seconds.  So dial() passes the addresses to it every few seconds
    /// as if a tracker had named them, and libtorrent then forgets one failure.
    void dial();

    // The rest runs on the poll thread.
    void poll();
    /// Announces the genesis torrent in the local network.
    void announce_locally();
    /// Connects all downloads to all connected peers, because these may have the files.
    void connect_fetches();
    void handle(const lt::alert* alert);

    /// Returns a copy of the entry of a torrent that is being downloaded.
    std::optional<Torrent> find_fetch(const lt::torrent_handle& handle);
    void fail_fetch(const lt::torrent_handle& handle, std::string reason);
    void remove_download_folder(const std::string& key);
    void check_metadata(const lt::torrent_handle& handle);
    /// Moves a complete file to its folder.  Before that, libtorrent writes what is still in
    /// memory.
    void move_complete_file(const lt::torrent_handle& handle);
    void finish_fetch(const lt::torrent_handle& handle);
};

}  // namespace swarm
