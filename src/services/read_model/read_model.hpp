// SPDX-License-Identifier: Apache-2.0
// The read model is a second copy of the records in one SQLite file.  It serves what the Merkle
// state cannot: pages in any order, search, histories, and SQL for auditors.
//
// The file follows from the blocks, and may be deleted at any time.  Consensus never reads it, and
// the loop of the node never waits for it.  One thread writes it (Follower).  Six threads read it
// (QueryThread), so that strangers cannot delay clients that have signed in, nor totals a list.
#pragma once
#include <functional>
#include <memory>
#include <string>

#include "api/records/queries.hpp"
#include "api/status/node_info.hpp"

namespace read_model {

/// Any thread may call the functions.  Only `stop_answering` blocks.
class ReadModel {
  public:
    /// `warn` receives lines for the log, on another thread.  With `reserve_bytes` of disk space,
    /// it can add the last blocks and new orders while the disk is full.
    ReadModel(std::string path, std::shared_ptr<const engine::View> view,
              std::function<void(const std::string&)> warn, std::uint64_t reserve_bytes = 0);
    /// Queries that still wait get no response.
    ~ReadModel();

    /// Call this before clients can see the view, so that their queries wait for its tip.
    void follow(std::shared_ptr<const engine::View> view);
    /// Calls `respond`, usually later and on another thread.
    void ask(const api::Request& request, api::Query query,
             std::function<void(api::Response)> respond);
    /// The same for a published view or its preview, which may read a whole collection.  Each of
    /// the two has one thread of low priority, and no index of private values.
    void ask_published(const std::string& client, bool is_preview, api::Query query,
                       std::function<void(api::Response)> respond);
    /// Waits for the running queries.  Afterwards, no thread of the read model calls `respond`.
    void stop_answering();
    [[nodiscard]] api::ReadModelInfo info() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace read_model
