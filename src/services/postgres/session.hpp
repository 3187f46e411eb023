// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

#include "engine/view.hpp"
#include "postgres/backfill.hpp"
#include "postgres/block_writer.hpp"
#include "postgres/private_writer.hpp"

namespace postgres {

struct Options {
    std::string url;  // may contain a password, so it must never be logged
    bool has_private_values = false;
    std::int64_t commit_blocks = 1'000'000;  // limit for one transaction
};

/// A line for the log of the node.
struct LogLine {
    enum class Level { warning, info, debug };
    std::string_view event;
    std::string text;
    Level level = Level::info;
    base::Json values = base::Json::object();
};
using Log = std::function<void(LogLine)>;

/// Everything that the replication does with one connection, and in which order.  It keeps nothing
/// that a new session could not read from the database.  After an exception, destroy it.
class Session {
  public:
    /// Connects, and creates the tables if there are none.
    Session(const Options& options, Log log, const std::stop_token& stop);

    /// Writes at most one transaction of blocks.  Returns true if there is more to write at once.
    bool step(const engine::View& view);
    /// The last block in the database.
    [[nodiscard]] base::Height height() const { return blocks_.height(); }

  private:
    using Clock = std::chrono::steady_clock;

    /// Returns true once the node has the blocks of its network, as far as it can know.
    bool is_node_synchronised(const engine::View& view);
    void write_blocks(const engine::View& view, base::Height last);
    void end_backfill();
    void update_views(const chain::ValidBlock& final);
    void update_private_values(const engine::View& view);
    /// Logs the line unless it is the last one that this function has got.
    void log_once(LogLine line);

    const Log log_;
    Connection database_;
    BlockWriter blocks_;
    std::optional<PrivateWriter> private_values_;
    std::optional<BackfillProgress> backfill_;  // nullopt after the first time without work

    bool is_synchronised_ = false;
    base::Height last_tip_;
    Clock::time_point last_tip_change_ = Clock::now();
    std::optional<Clock::time_point> views_due_ = Clock::now();
    std::string last_line_;
};

}  // namespace postgres
