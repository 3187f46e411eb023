// SPDX-License-Identifier: Apache-2.0
// What a node knows about one file, and what follows from that.  The functions are pure.  Times are
// Unix times in seconds.
#pragma once
#include <cstdint>
#include <limits>
#include <string>

#include "attachments/file_value.hpp"

namespace attachments {

inline constexpr std::int64_t kNever = std::numeric_limits<std::int64_t>::max();

/// The numbers are in the index.
enum class FileKind : std::uint8_t {
    unclaimed = 0,  // stored, but no block names it
    saved = 1,      // kept here and by another node
    only_here = 2,  // stored, and no other node is known to keep it
    cached = 3,     // stored until the space is needed, because another node keeps it
    missing = 4,    // to be kept, but it has not arrived
    damaged = 5,    // to be fetched again
    elsewhere = 6,  // fetched only on demand
    erased = 7,
};
inline constexpr std::size_t kFileKinds = 8;

struct FileRow {
    FileId file;
    bool is_stored = false;
    bool was_stored = false;  // until it was found damaged
    bool is_wanted = false;   // this node keeps it permanently
    bool is_named = false;    // by a block, which need not be final
    bool is_public = false;   // a final block has named it without a secret
    bool is_erased = false;
    std::string uploader = {};      // empty if it was not uploaded to this node
    std::int64_t expires = kNever;  // unless a final block names it before
    std::string keeper = {};        // the wallet on whose copy this node relies
    std::int64_t confirmed = 0;     // by the keeper
    std::int64_t checked = 0;       // when all stored bytes were last hashed

    // `settle` and `review` set these.
    FileKind kind = FileKind::erased;
    std::int64_t since = 0;     // when it got its kind, or was last read from the cache
    std::int64_t due = kNever;  // of the next review

    bool operator==(const FileRow&) const = default;
};

/// Returns true if the confirmation of the keeper still counts.
bool has_copy(const FileRow& row, std::int64_t now);

/// Brings the kind up to date.  Call it after each change.
void settle(FileRow& row, std::int64_t now);

/// Takes the word of a member that it keeps the file, unless the row relies on a recent one.
void confirm_copy(FileRow& row, const std::string& keeper, std::int64_t now);

enum class Ask : std::uint8_t { nobody, keeper, everybody };
/// Says whom the node asks for the file now, and sets the time of the next review.  A row that
/// needs a member while none is connected waits until one connects.
Ask review(FileRow& row, std::int64_t now, bool has_members);

}  // namespace attachments
