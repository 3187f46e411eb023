// SPDX-License-Identifier: Apache-2.0
// Copies the final blocks of a node into PostgreSQL.  docs/POSTGRESQL.md describes the result.
//
// There is no queue between the node and the database.  The node leaves its newest view here, and a
// thread compares the database with it.  So a slow or absent database costs the node neither time
// nor a growing amount of memory.
#pragma once
#include <exception>
#include <memory>
#include <mutex>
#include <optional>

#include "os/worker.hpp"
#include "postgres/session.hpp"

namespace postgres {

/// The thread that writes to the database.  It connects again after any failure except a Mismatch.
class Replicator {
  public:
    /// The thread calls `log`.
    Replicator(Options options, Log log);

    struct Progress {
        std::optional<base::Height> height;  // nullopt until the first connection
        bool is_interrupted = false;
    };
    /// Does not wait for the database.  Throws the Mismatch that has ended the replication, if any.
    Progress follow(std::shared_ptr<const engine::View> view);

  private:
    os::Worker::Pause run_round(const std::stop_token& stop);
    os::Worker::Pause step(const std::stop_token& stop);

    const Options options_;
    const Log log_;
    std::string problem_;             // that the thread has logged, and that still exists
    std::optional<Session> session_;  // of the thread

    std::mutex mutex_;  // guards the next three members
    std::shared_ptr<const engine::View> view_;
    std::exception_ptr mismatch_;
    Progress progress_;

    os::Worker worker_;
};

}  // namespace postgres
