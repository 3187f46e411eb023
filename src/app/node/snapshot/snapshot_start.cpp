// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/snapshot_start.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

#include "chain_store/chain_store.hpp"
#include "node/files/pinned_block.hpp"
#include "node/peers/early_peers.hpp"
#include "node/snapshot/admission.hpp"
#include "node/snapshot/snapshot_download.hpp"
#include "node/snapshot/snapshot_peers.hpp"
#include "store/file_names.hpp"

namespace node {

namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;

constexpr const char* kSnapshotDownloadFolder = "snapshot.download";
constexpr auto kSnapshotPoll = 20ms;
constexpr auto kOfferFirstPartWait = 20s;
constexpr auto kOfferNextPartWait = 5s;  // is added for each part
/// How long a newcomer waits for its first peer.  Without a pin, the network is probably new.
constexpr auto kPeerWaitWithPin = 15s;
constexpr auto kPeerWaitWithoutPin = 3s;

/// Tries the snapshots of the peers, one after the other.
class SnapshotSearch {
  public:
    explicit SnapshotSearch(const NewcomerContext& context)
        : context_{context},
          torrents_{context.network.torrents()},
          peers_{torrents_},
          pinned_{context.dir, context.network_id},
          trust_{context.network_id, pinned_.read()} {}

    void run(bool wants_snapshot) {
        for (auto& event : context_.network.take_early_events()) handle(std::move(event));
        if (is_closed()) wait_for_admission();
        if (wants_snapshot) ask_peers();
        context_.network.set_early_events(peers_.events());
    }

  private:
    void wait_for_admission() {
        Admission admission{context_, peers_};
        while (!is_stopped() && !admission.update()) handle_events(kSnapshotPoll);
    }

    void ask_peers() {
        SnapshotPeers order{
            std::max<std::size_t>(torrents_.attempts().size(), context_.has_link ? 1 : 0),
            steady_clock::now() + (trust_.pin ? kPeerWaitWithPin : kPeerWaitWithoutPin)};
        for (; !is_stopped(); handle_events(kSnapshotPoll)) {
            const auto peer = order.take_next(is_closed() ? peers_.admitting() : peers_.connected(),
                                              steady_clock::now());
            if (peer && try_peer(*peer)) return;
            if (!peer && !order.should_wait(steady_clock::now())) break;
        }
        if (order.has_asked() && !is_stopped())
            context_.log.write("no_snapshot",
                               "No peer has a usable snapshot. The node validates all blocks.");
    }

    bool try_peer(const wire::PeerUp& peer) {
        try {
            const auto snapshot = check_offer(receive_offer(peer.peer));
            download(snapshot, peer.peer);
            install(snapshot);
            return true;
        } catch (const UnusableSnapshot& error) {
            download_.reset();
            if (!is_stopped())
                context_.log.write("snapshot_refused",
                                   "The snapshot of peer " + peer.address + " is not used. " +
                                       error.what(),
                                   base::Json::object(), logging::Level::warning);
            return false;
        }
    }

    std::string receive_offer(wire::PeerId peer) {
        peers_.greet(context_.network_id);
        std::string offer;
        for (auto until = steady_clock::now() + kOfferFirstPartWait;; until += kOfferNextPartWait) {
            const auto part = receive_part(peer, std::ssize(offer), until);
            offer += part.bytes;
            if (offer.size() > chain::kSnapshotOfferBytesMax ||
                (part.more && part.bytes.size() != wire::kLinesBytesMax))
                throw UnusableSnapshot{"The offer has a wrong length."};
            if (!part.more) return offer;
        }
    }

    wire::SnapshotPart receive_part(wire::PeerId peer, std::int64_t from,
                                    steady_clock::time_point until) {
        const auto start = trust_.pin ? trust_.pin->height : base::Height{0};
        torrents_.send(peer, wire::encode(wire::GetSnapshot{start, from}));
        asked_ = peer;
        for (answer_.reset(); !answer_; handle_events(kSnapshotPoll))
            if (is_stopped() || !peers_.contains(peer) || steady_clock::now() > until)
                throw UnusableSnapshot{"The peer does not answer."};
        return std::move(*answer_);
    }

    [[nodiscard]] chain::ProvenSnapshot check_offer(const std::string& bytes) const {
        if (bytes.empty()) throw UnusableSnapshot{"The peer cannot prove yet that it is final."};
        auto offer = chain::decode_snapshot_offer(bytes);
        if (!offer) throw UnusableSnapshot{"The offer is malformed."};
        jose::Verifier verifier;
        auto proven = chain::ProvenSnapshot::check(std::move(*offer), trust_, verifier);
        if (!proven) throw UnusableSnapshot{"Its proof is false (" + proven.error().detail + ")."};
        return std::move(*proven);
    }

    void download(const chain::ProvenSnapshot& snapshot, wire::PeerId from) {
        download_.emplace(context_.options, torrents_, snapshot,
                          fmt::format("{}/{}", kSnapshotDownloadFolder, from.value), from);
        for (auto next_line = steady_clock::now(); !download_->is_complete();) {
            if (is_stopped()) throw UnusableSnapshot{"The node stops."};
            if (steady_clock::now() >= next_line) {
                log_progress(snapshot.file());
                next_line = steady_clock::now() + 1s;
            }
            handle_events(download_->check_next_part() ? 0ms : kSnapshotPoll);
        }
        log_progress(snapshot.file());
    }

    void log_progress(const chain::SnapshotFile& file) const {
        const auto checked = download_->checked_bytes();
        context_.log.write(
            "snapshot_progress",
            fmt::format("Snapshot of block {}: {}% of {:.1f} MB are downloaded and checked.",
                        file.height.value, checked * 100 / file.bytes,
                        static_cast<double>(file.bytes) / 1e6),
            base::Json::object({{"bytes", file.bytes}, {"checked", checked}}));
    }

    /// The pin is on the disk before the store that relies on it.
    void install(const chain::ProvenSnapshot& snapshot) {
        torrents_.forget(snapshot.file().torrent);
        auto blocks = snapshot.blocks(download_->state());
        store::SystemDisk disk{context_.options.home};
        const auto folder = disk::join(kSnapshotDownloadFolder, "store");
        chain_store::ChainStore::create_from_snapshot(
            disk, folder, {download_->path(), blocks.last, std::move(blocks.earlier)});
        pinned_.write(snapshot.pin());
        disk.rename(folder, store::kSnapshotFolder);
        disk.sync_folder("");
        disk.sync_folder(kSnapshotDownloadFolder);
        const auto height = snapshot.file().height.value;
        context_.log.write("snapshot",
                           fmt::format("The node starts from the snapshot of block {}.", height),
                           base::Json::object({{"height", height}}));
    }

    /// Waits for an event, and handles those that follow.  A flood cannot keep it from returning.
    void handle_events(std::chrono::milliseconds timeout) {
        context_.heartbeat.beat();
        context_.network.keep_tunnels();
        for (const auto until = steady_clock::now() + kSnapshotPoll; steady_clock::now() < until;) {
            auto next = context_.queue.pop(std::exchange(timeout, 0ms));
            if (!next) return;
            if (auto* event = std::get_if<wire::SwarmEvent>(&*next)) handle(std::move(*event));
        }
    }

    void handle(wire::SwarmEvent event) {
        if (auto* up = std::get_if<wire::PeerUp>(&event)) {
            context_.network.observe(event);  // saves the address for a start without the link
            peers_.add(std::move(*up));
        } else if (const auto* down = std::get_if<wire::PeerDown>(&event)) {
            context_.network.observe(event);
            peers_.remove(down->peer);
        } else if (auto* message = std::get_if<wire::MessageReceived>(&event)) {
            if (auto& services = context_.network.services(); services.receive(*message))
                return services.release_dropped();
            const bool was_asked = message->peer == asked_;
            auto part = peers_.receive(std::move(*message));
            if (part && was_asked) answer_ = std::move(part);
        } else if (download_) {
            download_->observe(event);
        }
    }

    [[nodiscard]] bool is_closed() const { return context_.renew_link != nullptr; }
    [[nodiscard]] bool is_stopped() const { return context_.queue.is_stopped(); }

    const NewcomerContext& context_;
    swarm::TorrentSwarm& torrents_;
    EarlyPeers peers_;
    PinnedBlock pinned_;
    chain::NetworkTrust trust_;
    wire::PeerId asked_;
    std::optional<wire::SnapshotPart> answer_;
    std::optional<SnapshotDownload> download_;
};

bool lacks_state(const disk::Disk& home) {
    if (home.exists(store::kSnapshotFolder)) return false;
    return home.exists(kSnapshotWantedFile) ||
           (!home.exists("blocks.log") && home.list("segments").empty());
}

}  // namespace

void fetch_snapshot_if_new(const NewcomerContext& context) {
    const auto delete_downloads = [&] {
        std::error_code ignored;  // libtorrent may still delete files in the folder
        std::filesystem::remove_all(context.options.home + '/' + kSnapshotDownloadFolder, ignored);
    };
    store::SystemDisk home{context.options.home};
    delete_downloads();
    const bool wants_snapshot = !home.exists(kFullSyncFile);
    if (lacks_state(home) && (wants_snapshot || context.renew_link))
        SnapshotSearch{context}.run(wants_snapshot);
    delete_downloads();
    if (!context.queue.is_stopped()) home.remove(kSnapshotWantedFile);
}

}  // namespace node
