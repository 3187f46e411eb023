// SPDX-License-Identifier: Apache-2.0
// A copy counts as long as that of a private value does: see private_data/copies.hpp.
#include "attachments/file_row.hpp"

#include <algorithm>
#include <utility>

#include "private_data/copies.hpp"

namespace attachments {

namespace {

using private_data::kAskKeeperSeconds;
using private_data::kAskOthersSeconds;
using private_data::kConfirmedSeconds;

constexpr std::int64_t kRetrySecondsMin = 2;
constexpr std::int64_t kRetrySecondsMax = std::int64_t{60} * 60;

FileKind kind_of(const FileRow& row, std::int64_t now) {
    using enum FileKind;
    if (row.is_erased) return erased;
    if (!row.is_named) return unclaimed;
    if (!row.is_stored && !row.is_wanted) return elsewhere;
    if (!row.is_stored) return row.was_stored ? damaged : missing;
    if (!has_copy(row, now)) return only_here;
    return row.is_wanted ? saved : cached;
}

std::int64_t first_review(const FileRow& row, std::int64_t now) {
    using enum FileKind;
    switch (row.kind) {
        case saved:
        case cached: return row.confirmed + kAskKeeperSeconds;
        case only_here:
        case missing:
        case damaged: return now;
        case unclaimed:
        case elsewhere:
        case erased: return kNever;
    }
    std::unreachable();
}

}  // namespace

bool has_copy(const FileRow& row, std::int64_t now) {
    return !row.keeper.empty() && now - row.confirmed < kConfirmedSeconds;
}

void settle(FileRow& row, std::int64_t now) {
    const auto kind = kind_of(row, now);
    if (std::exchange(row.kind, kind) == kind) return;
    row.since = now;
    row.due = first_review(row, now);
}

void confirm_copy(FileRow& row, const std::string& keeper, std::int64_t now) {
    if (!row.keeper.empty() && now - row.confirmed < kAskKeeperSeconds) return;
    row.keeper = keeper;
    row.confirmed = now;
}

Ask review(FileRow& row, std::int64_t now, bool has_members) {
    settle(row, now);
    row.due = first_review(row, now);
    if (row.due > now) return Ask::nobody;
    if (row.kind == FileKind::saved || row.kind == FileKind::cached) {
        row.due = std::min(now + kRetrySecondsMax, row.confirmed + kConfirmedSeconds);
        return now - row.confirmed < kAskOthersSeconds ? Ask::keeper : Ask::everybody;
    }
    // The pauses double, so a value that names no real file soon costs nearly nothing.
    row.due = has_members ? now + std::clamp(now - row.since, kRetrySecondsMin, kRetrySecondsMax)
                          : kNever;
    return has_members ? Ask::everybody : Ask::nobody;
}

}  // namespace attachments
