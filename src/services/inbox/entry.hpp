// SPDX-License-Identifier: Apache-2.0
// An *entry* is what a stranger has sent through a form.
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace inbox {

inline constexpr std::int64_t kDaysKept = 90;
/// Of the values, as JSON.
inline constexpr std::size_t kEntryBytesMax = 32 << 10;

struct NewEntry {
    std::string collection;
    std::string form;
    std::int64_t version = 0;  // of the contract
    base::Json values;         // by column, as the arguments of `create`, but not sealed
};

enum class Refusal : std::uint8_t { full, too_large, unavailable };

struct Entry {
    NewEntry sent;
    std::vector<std::string> private_columns;  // those of `sent` that were private on its day
    std::string secret;                        // random, and never shown
    base::Time received;
    /// The organisation that it belongs to, if its table was `owned`.  No later version of the
    /// contract changes this or the next member, because the admins could register any.
    std::string organisation = {};
    bool is_for_owner = false;  // its private values are restricted to that organisation

    // These follow from the members above.
    std::string number = {};
    std::string words = {};  // for the search
    std::size_t bytes = 0;   // of the values
};

using EntryPtr = std::shared_ptr<const Entry>;
/// The oldest comes first.
using Entries = std::vector<EntryPtr>;

/// Fills the members that follow from the others.
EntryPtr complete_entry(Entry entry);
base::Time find_expiry(base::Time received);

/// What the entries of one form, or all entries, take of the limits.
struct Usage {
    std::size_t entries = 0;
    std::size_t bytes = 0;
};
/// A flood on one form leaves space for the others.
inline constexpr Usage kFormLimit{2'000, 4 << 20};
inline constexpr Usage kInboxLimit{6'000, 16 << 20};

/// Whether the form of this entry takes no further one.
bool is_full(const Entries& entries, const NewEntry& sample);

}  // namespace inbox
