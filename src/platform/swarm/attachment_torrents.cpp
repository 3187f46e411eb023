// SPDX-License-Identifier: Apache-2.0
#include "swarm/address_book_lt.hpp"
#include "swarm/attachment_torrents_lt.hpp"

#include <libtorrent/alert_types.hpp>
#include <libtorrent/session.hpp>
#include <libtorrent/torrent_info.hpp>
#include <libtorrent/torrent_status.hpp>

#include <algorithm>
#include <utility>

namespace swarm {

/// Collects the events.  As a plugin, it learns of peers that ask for a torrent that is not loaded.
class SessionAttachments::Inbox final : public lt::plugin {
  public:
    bool on_unknown_torrent(const lt::info_hash_t& hashes,
                            const lt::peer_connection_handle& /*connection*/,
                            lt::add_torrent_params& /*params*/) override {
        constexpr std::size_t kRequestedMax = 64;
        const std::scoped_lock lock{mutex_};
        // Anyone can cause this event, so it wakes no thread.
        if (events_.requested.size() < kRequestedMax)
            events_.requested.insert(hashes.get_best().to_string());
        return false;
    }
    void add(std::set<ShortHash> Events::* list, const ShortHash& torrent) {
        const std::scoped_lock lock{mutex_};
        (events_.*list).insert(torrent);
        if (wake_) wake_();
    }
    Events take() {
        const std::scoped_lock lock{mutex_};
        return std::exchange(events_, {});
    }
    void set_wake(std::function<void()> wake) {
        const std::scoped_lock lock{mutex_};
        wake_ = std::move(wake);
    }

  private:
    std::mutex mutex_;
    Events events_;
    std::function<void()> wake_;
};

SessionAttachments::SessionAttachments(lt::session& session, std::shared_ptr<SharedState> state,
                                       std::mutex& mutex)
    : session_{session},
      state_{std::move(state)},
      inbox_{std::make_shared<Inbox>()},
      mutex_{mutex} {
    session_.add_extension(inbox_);
}

void SessionAttachments::open(std::function<void()> wake) { inbox_->set_wake(std::move(wake)); }

void SessionAttachments::close() {
    inbox_->set_wake(nullptr);
    const std::scoped_lock lock{mutex_};
    for (const auto& [hash, torrent] : std::exchange(torrents_, {}))
        session_.remove_torrent(torrent.handle);
}

AttachmentTorrents::Events SessionAttachments::take_events() { return inbox_->take(); }

void SessionAttachments::observe(const lt::alert* alert) {
    const auto type = alert->type();
    const bool has_failed =
        type == lt::torrent_error_alert::alert_type || type == lt::file_error_alert::alert_type;
    const bool has_finished = type == lt::torrent_finished_alert::alert_type;
    const bool is_checked = type == lt::torrent_checked_alert::alert_type;
    const bool is_flushed = type == lt::cache_flushed_alert::alert_type;
    if (!has_failed && !has_finished && !is_checked && !is_flushed) return;
    const auto& handle = static_cast<const lt::torrent_alert*>(alert)->handle;
    const auto hash = handle.info_hashes().get_best().to_string();
    const std::scoped_lock lock{mutex_};
    const auto found = torrents_.find(hash);
    if (found == torrents_.end() || found->second.handle != handle) return;
    auto& stage = found->second.stage;
    if (has_failed) {
        inbox_->add(&Events::failed, hash);
    } else if (is_checked && stage == Torrent::Stage::seeding) {
        handle.resume();
        inbox_->add(&Events::ready, hash);
    } else if (has_finished && stage == Torrent::Stage::fetching) {
        stage = Torrent::Stage::flushing;  // some pieces may be only in memory
        handle.flush_cache();
    } else if (is_flushed && stage == Torrent::Stage::flushing) {
        inbox_->add(&Events::complete, hash);
    }
}

bool SessionAttachments::seed(const std::string& torrent, const std::string& folder,
                              const std::vector<wire::PeerId>& peers) {
    lt::error_code error;
    lt::add_torrent_params params;
    params.ti =
        std::make_shared<lt::torrent_info>(lt::span<const char>{torrent}, error, lt::from_span);
    params.flags = lt::torrent_flags::seed_mode;
    return !error && add(std::move(params), folder, peers);
}

bool SessionAttachments::fetch(const base::TorrentId& id, const std::string& folder,
                               const std::vector<wire::PeerId>& peers) {
    lt::add_torrent_params params;
    params.info_hashes.v2 = lt::sha256_hash{reinterpret_cast<const char*>(id.hash.data())};
    params.flags = {};
    return add(std::move(params), folder, peers);
}

bool SessionAttachments::add(lt::add_torrent_params params, const std::string& folder,
                             const std::vector<wire::PeerId>& peers) {
    namespace flags = lt::torrent_flags;
    const auto stage = params.ti ? Torrent::Stage::seeding : Torrent::Stage::fetching;
    params.flags |= flags::paused | flags::duplicate_is_error | flags::disable_dht |
                    flags::disable_lsd | flags::disable_pex;
    params.save_path = folder;
    params.peers = endpoints(peers);
    lt::error_code error;
    const std::scoped_lock lock{mutex_};
    const auto handle = session_.add_torrent(std::move(params), error);
    if (error) return false;
    torrents_[handle.info_hashes().get_best().to_string()] = {handle, stage};
    // A torrent dials at once only when it is resumed.  A seed must be checked before that.
    if (stage == Torrent::Stage::fetching) handle.resume();
    return true;
}

void SessionAttachments::dial(const ShortHash& torrent, const std::vector<wire::PeerId>& peers) {
    const auto addresses = endpoints(peers);
    const std::scoped_lock lock{mutex_};
    if (const auto found = torrents_.find(torrent); found != torrents_.end())
        for (const auto& address : addresses) found->second.handle.connect_peer(address);
}

void SessionAttachments::remove(const ShortHash& torrent) {
    const std::scoped_lock lock{mutex_};
    if (const auto removed = torrents_.extract(torrent))
        session_.remove_torrent(removed.mapped().handle);
}

std::map<ShortHash, AttachmentTorrents::Progress> SessionAttachments::progress() const {
    const auto statuses = session_.get_torrent_status([](const auto&) { return true; });
    std::map<ShortHash, Progress> all;
    const std::scoped_lock lock{mutex_};
    for (const auto& status : statuses) {
        const auto found = torrents_.find(status.info_hashes.get_best().to_string());
        if (found == torrents_.end()) continue;
        const bool is_seed = found->second.stage == Torrent::Stage::seeding;
        all[found->first] = {status.total_payload_download, status.num_peers > 0,
                             is_seed && status.total_done < status.total_wanted};
    }
    return all;
}

std::vector<lt::tcp::endpoint> SessionAttachments::endpoints(
    const std::vector<wire::PeerId>& peers) const {
    const std::scoped_lock lock{state_->mutex};
    std::vector<lt::tcp::endpoint> found;
    for (const auto peer : peers)
        if (const auto at = state_->endpoints.find(peer);
            at != state_->endpoints.end() && can_be_dialled(at->second))
            found.push_back(at->second);
    return found;
}

std::vector<wire::PeerId> SessionAttachments::peers() const {
    const std::scoped_lock lock{state_->mutex};
    std::vector<wire::PeerId> all;
    all.reserve(state_->endpoints.size());
    for (const auto& [peer, endpoint] : state_->endpoints) all.push_back(peer);
    return all;
}

bool SessionAttachments::has_dialled(wire::PeerId peer) const {
    const std::scoped_lock lock{state_->mutex};
    const auto found = state_->stats.find(peer);
    return found != state_->stats.end() && found->second.outgoing;
}

}  // namespace swarm
