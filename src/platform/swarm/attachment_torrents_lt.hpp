// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <libtorrent/fwd.hpp>

#include "swarm/attachment_torrents.hpp"
#include "swarm/gossip_lt.hpp"

namespace swarm {

class SessionAttachments final : public AttachmentTorrents {
  public:
    /// `mutex` is held by all who add a torrent to the session.
    SessionAttachments(lt::session& session, std::shared_ptr<SharedState> state, std::mutex& mutex);

    /// Call this for each alert.
    void observe(const lt::alert* alert);
    /// Requires: the caller holds the mutex.
    [[nodiscard]] bool contains(const ShortHash& hash) const { return torrents_.contains(hash); }

    void open(std::function<void()> wake) override;
    void close() override;
    Events take_events() override;
    bool seed(const std::string& torrent, const std::string& folder,
              const std::vector<wire::PeerId>& peers) override;
    bool fetch(const base::TorrentId& id, const std::string& folder,
               const std::vector<wire::PeerId>& peers) override;
    void dial(const ShortHash& torrent, const std::vector<wire::PeerId>& peers) override;
    void remove(const ShortHash& torrent) override;
    [[nodiscard]] std::map<ShortHash, Progress> progress() const override;
    [[nodiscard]] std::vector<wire::PeerId> peers() const override;
    [[nodiscard]] bool has_dialled(wire::PeerId peer) const override;

  private:
    class Inbox;
    struct Torrent {
        enum class Stage : std::uint8_t { seeding, fetching, flushing };
        lt::torrent_handle handle;
        Stage stage = Stage::seeding;
    };

    bool add(lt::add_torrent_params params, const std::string& folder,
             const std::vector<wire::PeerId>& peers);
    [[nodiscard]] std::vector<lt::tcp::endpoint> endpoints(
        const std::vector<wire::PeerId>& peers) const;

    lt::session& session_;
    std::shared_ptr<SharedState> state_;
    std::shared_ptr<Inbox> inbox_;
    std::mutex& mutex_;  // guards `torrents_`
    std::map<ShortHash, Torrent> torrents_;
};

}  // namespace swarm
