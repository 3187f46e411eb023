// SPDX-License-Identifier: Apache-2.0
// The two texts of an entry of a trail (SPEC 4, Trails).  The consensus hashes them and keeps none.
// The read model keeps their parts, and writes the same texts for a statement.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "ledger/trails/authorship.hpp"

namespace ledger {

bool has_trail(std::string_view collection, std::string_view key);

/// Returns the member `owner` of a record if it is a name, and otherwise an empty text.  Requires:
/// the record is canonical JSON.
std::string_view find_owner(std::string_view record);

/// The parts of an entry.  Those that are JSON must be canonical.
struct TrailEntry {
    std::string_view collection;
    std::int64_t number = 0;  // in its trail, from 1
    std::string_view key = {};
    base::Height height = {};
    base::Time time = {};
    /// The hash of the signature of the transaction, or for a seed of the block's token.
    base::Hash secret = {};
    /// Nullopt if the record did not exist.  For an erasure, it is the owner that the port got.
    std::optional<std::string_view> owner_before = {};
    std::optional<std::string_view> value = {};  // nullopt for a deletion and for an erasure
    std::string_view erased = {};                // see write_erased; empty unless it is an erasure

    // These are empty for a seed.
    std::string_view transaction = {};  // in hex
    std::string_view wallet = {};
    std::string_view actions = {};    // see write_actions
    std::string_view approvals = {};  // see write_approvals
    std::string_view proposer = {};
};

std::string write_label(const TrailEntry& entry);
std::string write_body(const TrailEntry& entry);

/// The member `actions` for a record that the transaction has changed.
std::string write_actions(const Authorship& authorship, const contract::RecordKey& record);
/// The member `actions` for an erasure of this action.
std::string write_actions(const ActionChanges& action);
std::string write_erased(const contract::Erasure& erasure);
/// Returns an empty text unless the transaction has applied a change.
std::string write_approvals(const Authorship& authorship);

}  // namespace ledger
