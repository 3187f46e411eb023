// SPDX-License-Identifier: Apache-2.0
// The part of a node that keeps the files which records name (docs/BEHAVIOUR.md).
//
// Consensus knows nothing of it, and the loop never waits for it.  One thread follows the chain,
// talks to the other members, and owns the index.  Three more hash and sync.  Memory has only the
// files that are being transferred, so it does not grow with their number.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

#include "api/status/node_info.hpp"
#include "attachments/copies.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "os/worker.hpp"

namespace attachments {

/// Any thread may call the functions.
class FileKeeper {
  public:
    struct Parts {
        FileIndex& index;
        Inventory& inventory;
        Members& members;
        Seeds& seeds;
        Fetches& fetches;
        Copies& copies;
        bool is_current = false;  // the index has the files of the newest view
    };

    FileKeeper(FileOptions options, swarm::ServiceChannel& channel,
               swarm::AttachmentTorrents& torrents, std::shared_ptr<const engine::View> view,
               const logging::Logger& log);
    ~FileKeeper();
    FileKeeper(const FileKeeper&) = delete;
    FileKeeper& operator=(const FileKeeper&) = delete;

    /// Does not block.  Call this before clients can see the view.
    void follow(std::shared_ptr<const engine::View> view);
    [[nodiscard]] api::AttachmentInfo info() const { return *info_.get(); }
    /// `listener` is called on the thread whenever a file may have got its second copy.
    void set_listener(std::function<void()> listener);

    /// Calls `use` while no other thread uses the parts.  Returns false if the index has failed, or
    /// if `may_wait` is false and another thread uses them.
    bool use_parts(const std::function<void(const Parts&)>& use, bool may_wait = true);
    /// Makes the thread send what was said, and begin what was demanded.
    void wake();

    [[nodiscard]] const FileOptions& options() const { return options_; }
    [[nodiscard]] const FileFolder& folder() const { return inventory_.folder(); }
    /// Runs a job that syncs a file, and then its result while no other thread uses the parts.
    void run_job(std::function<std::function<void(Inventory&)>()> job);

  private:
    using Clock = std::chrono::steady_clock;

    os::Worker::Pause run_round();
    bool try_step();
    bool step(const engine::View& view);
    void open_index(base::Time now);
    void follow_policy(const engine::View& view);
    void read_blocks_again();
    void add_findings(const Findings& findings);
    void handle_transfers();
    void tick();
    void publish_info();
    void fail(const std::string& problem);

    const FileOptions options_;
    swarm::ServiceChannel& channel_;
    swarm::AttachmentTorrents& torrents_;
    const logging::Logger& log_;
    base::Latest<engine::View> view_;
    base::Latest<api::AttachmentInfo> info_;
    base::Latest<std::function<void()>> listener_;

    os::Worker worker_;  // the destructor stops it first

    // Only the thread uses these.
    ChainScanner scanner_{std::nullopt};
    std::optional<std::string> organisation_;  // of the node's wallet, if it matters and is known
    base::BlockId checked_tip_;                // for the policy and for revocations
    Clock::time_point next_tick_;
    Clock::time_point next_review_;
    bool is_prepared_ = false;
    std::string problem_;

    std::mutex mutex_;  // guards the parts and the next two members
    std::string damage_;
    std::optional<base::Height> scanned_transactions_;  // `last_transaction` of the scanned tip
    FileIndex index_;
    Workers workers_{[this] { wake(); }};
    Inventory inventory_;
    Members members_{channel_, index_};
    Seeds seeds_{inventory_, members_, torrents_};
    Fetches fetches_{index_, inventory_, members_, workers_, torrents_};
    Copies copies_{index_, inventory_, members_, seeds_, fetches_};
};

}  // namespace attachments
