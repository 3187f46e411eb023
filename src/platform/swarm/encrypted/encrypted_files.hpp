// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

#include "os/worker.hpp"
#include "swarm/encrypted/encrypted_seeds.hpp"

namespace swarm {

/// The files of a closed network.  Callers name plain files, but BitTorrent carries only encrypted
/// ones.  The functions are those of TorrentSwarm, and any thread may call them.
///
/// A member gets the key of a file that this node shares.  It gets none for a download, whose
/// blocks the node has not executed yet: they may revoke this member.
///
/// A download asks the offering peer and all members for the key.  A thread tries their answers one
/// after the other, until a decrypted file has the requested info-hash.
class EncryptedFiles {
  public:
    EncryptedFiles(EncryptionOptions options, PlainSwarm& swarm);

    /// Ends the threads.  Afterwards, this object no longer uses the swarm.
    void stop();

    /// Returns true if the owner of the swarm must not get this event.  Does not block.
    bool observe(const wire::SwarmEvent& event);
    void set_member(wire::PeerId peer, bool is_member);

    void share(wire::SharedFile file);
    void fetch(wire::FetchRequest request);
    FetchedEnd fetch_from_end(const base::TorrentId& id);
    void forget(const base::TorrentId& id);
    void cancel(const base::TorrentId& id);
    /// Lists the downloads under their plain names and ids.
    void translate(std::vector<TorrentStats>& torrents) const;

    [[nodiscard]] const EncryptedSeeds& seeds() const { return seeds_; }

  private:
    using Time = std::chrono::steady_clock::time_point;
    struct Fetch;
    using FetchPtr = std::shared_ptr<Fetch>;

    void receive(wire::PeerId from, const KeyMessage& message);

    // These functions run on the thread.
    os::Worker::Pause run_round();
    /// Returns true if there was something to do.
    bool advance(Fetch& fetch, Time now);
    void ask_for_key(Fetch& fetch, Time now);
    [[nodiscard]] std::optional<FileKey> choose_key(const Fetch& fetch) const;
    void end_attempt(Fetch& fetch, const std::string& problem, Time now);
    void finish(Fetch& fetch, wire::SwarmEvent event);

    EncryptionOptions options_;
    PlainSwarm& swarm_;
    EncryptedSeeds seeds_{options_, swarm_};

    // Only the thread uses these.
    std::uint64_t attempts_ = 0;
    std::vector<FetchPtr> running_;
    Time next_release_;

    mutable std::mutex mutex_;  // guards the members below
    bool is_stopped_ = false;
    std::set<wire::PeerId> members_;
    std::map<base::TorrentId, FetchPtr> fetches_;
    std::vector<wire::FetchFailed> refused_;  // for the thread to report
    /// Messages are released once per second, so that flow control limits a flood of them.
    std::vector<std::pair<wire::PeerId, std::size_t>> unreleased_;

    os::Worker worker_;
};

}  // namespace swarm
