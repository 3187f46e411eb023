// SPDX-License-Identifier: Apache-2.0
// The changes of records in final blocks, as `GET /v1/changes` and webhooks deliver them.
//
// They are read from the blocks, so a reader needs nothing but a position, however far behind it
// is.  A position means the same on every node.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/request.hpp"
#include "base/json.hpp"
#include "chain/valid_block.hpp"

namespace api {

inline constexpr std::size_t kChangesPerPageMax = 1'000;
/// A page begins no further change after this number of bytes of records.
inline constexpr std::size_t kChangePageBytes = 1 << 20;

/// The place behind a change, or behind a block.  Its text is HEIGHT, HEIGHT-BLOCK or
/// HEIGHT-BLOCK-NUMBER.  It has no full stop, which the id of a webhook's event must not have.
struct ChangePosition {
    base::Height height;
    /// The first 16 hex digits of the block's id, which reveal a position of another chain.  Empty
    /// for any block at this height.
    std::string block = {};
    std::optional<std::int64_t> passed = {};  // changes of this block; nullopt for all

    /// The position before all changes.  Its text is `start`.
    static ChangePosition start() { return {{0}, {}, 0}; }
    static std::optional<ChangePosition> parse(std::string_view text);
    [[nodiscard]] std::string text() const;
    bool operator==(const ChangePosition&) const = default;
};

/// A change must pass both sets.  An empty set passes all changes.
struct ChangeFilter {
    std::set<std::string> collections;
    std::set<std::string> actions;  // its transaction must have one of them
    bool operator==(const ChangeFilter&) const = default;
};
/// Returns a sentence that says what is wrong with the filter, if anything.
std::optional<std::string> find_mistake(const ChangeFilter& filter);

struct Change {
    ChangePosition position;
    base::Json document;
};

struct ChangePage {
    std::vector<Change> changes;
    ChangePosition next;    // behind these changes, and behind those that the filter has left out
    bool has_more = false;  // final blocks follow `next`
};

/// Returns the next changes.  The page can be empty although more follow, because the work is
/// limited.  The error says that the position belongs to another chain.  Throws ledger::DamagedFile
/// and chain::BeforeSnapshot.  Requires: `limit` is at least 1.
std::expected<ChangePage, std::string> read_changes(const chain::ValidBlock& tip,
                                                    const ChangePosition& after,
                                                    const ChangeFilter& filter, std::size_t limit);

/// Answers `GET /v1/changes`.
Response list_changes(const chain::ValidBlock& tip, std::string_view query);

}  // namespace api
