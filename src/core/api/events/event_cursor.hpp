// SPDX-License-Identifier: Apache-2.0
// The events of `GET /v1/events`.
//
// The node keeps neither a log of events nor a queue for each listener.  A listener has a position
// in the tree of blocks, and its events are the path from there to the tip.  The id of an event is
// the position after it.  So a slow listener needs no more memory than a fast one, a replay uses
// the same code as a live stream, and an id is still valid after a restart and on other nodes.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/events/event_index.hpp"
#include "api/events/event_request.hpp"

namespace api {

/// In protocol version 1, a listener that is more blocks behind gets `reset`.
inline constexpr std::int64_t kReplayBlocksMax = 1'000;
/// Returns that limit for any version.  In version 2, it is what the fastest leader can add in the
/// time of kReplayBlocksMax full blocks.  A longer replay does not load the node more, because all
/// listeners share one budget of time.
std::int64_t replay_blocks_max(const ledger::Rules& rules);
/// `EventCursor::read` begins no further event after this number of bytes.
inline constexpr std::size_t kEventBatchBytes = 16 << 10;

/// Returns the id after which a stream begins that is opened now.
std::string name_event_position(const engine::View& view);

/// The position of one listener.  It returns text in the format `text/event-stream`.
class EventCursor {
  public:
    /// Begins after `last_event_id`, or at the tip.  `attention` is as in EventIndex::update.
    EventCursor(EventRequest request, const engine::View& view, std::uint64_t attention);

    /// Returns the next events, from at most one block.  The text is empty if the listener wants
    /// none of them.  Returns nullopt if the listener is up to date.  Requires: the view of `index`
    /// is not older than any that this cursor has seen.  Throws ledger::DamagedFile.
    std::optional<std::string> read(EventIndex& index);
    /// Returns a message that is not an event, but tells the client the position.
    [[nodiscard]] std::string heartbeat() const;

  private:
    void resume(std::string_view event_id, const engine::View& view);
    void move_to_tip(const engine::View& view);
    void move_to(const engine::View& view, base::Height height);
    [[nodiscard]] std::optional<base::Height> find_fork(const engine::View& view) const;
    std::optional<std::string> read_after(base::Height fork, EventIndex& index);
    [[nodiscard]] bool needs_reset(const engine::View& view, base::Height fork) const;
    std::string read_block(EventIndex& index);
    std::string read_final(EventIndex& index);
    std::optional<std::string> read_unmined(EventIndex& index);
    [[nodiscard]] std::string write(const BlockEvents::Event& event, const BlockEvents& all) const;
    [[nodiscard]] std::string write_block(const BlockEvents& all) const;
    [[nodiscard]] std::string write_record(const BlockEvents::Event& event,
                                           const BlockEvents& all) const;
    [[nodiscard]] std::string write(const ledger::Receipt& receipt, base::Height height,
                                    bool is_final) const;
    [[nodiscard]] std::string message(std::string_view name, std::string_view data) const;
    [[nodiscard]] std::string id() const;

    EventRequest request_;

    // An id consists of these four members.
    std::optional<ledger::Checkpoint> block_;  // nullopt if the node does not know it
    std::size_t events_left_ = 0;              // of `block_`
    base::Height final_;                       // the listener knows that this block is final
    std::size_t final_entries_ = 0;            // and that this many entries of the next block are

    /// A chain that contains `block_`.  Each `read` replaces it, so that it keeps no old files
    /// open.
    chain::ValidBlockPtr branch_;

    std::uint64_t unmined_ = 0;  // the last number of EventIndex::unmined that was handled
    std::optional<std::uint64_t> attention_;  // not known for a client that resumes
    std::string status_;                      // the data of the last event `status`
};

}  // namespace api
