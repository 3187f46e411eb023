// SPDX-License-Identifier: Apache-2.0
// The entries of a DigestIndex, and their keys.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/private_values/digests.hpp"

namespace ledger::digest_entries {

/// The blocks after which a digest in a record stood for one value.  The last period is at the
/// `position_of` both, and each earlier one at the `numbered_key` of this position.
struct Period {
    ValueId id;
    base::Height first;
    std::optional<base::Height> end = {};  // the block that removed the digest
    std::int64_t number = 0;               // how many earlier periods there are
};

/// The first values that a record has got, in one block and from one transaction.  Most values
/// never leave their record, so their first period gets an entry of its own only when it ends.
struct FirstValues {
    base::EntryId transaction;
    base::Height height;
    std::string id_starts = {};  // half of each id, which nobody can match with another digest

    /// Returns false if the entry is full.
    bool add(const ValueId& id);
    [[nodiscard]] std::optional<Period> find_period(std::string_view digest) const;
};

/// The earlier values of one member of a record.  Each is at a `numbered_key` of the list's key.
struct KeptList {
    std::int64_t first = 0;  // those before it were erased
    std::int64_t end = 0;
};

struct KeptValue {
    ValueId id;
    base::Time until;
};

/// How long a collection has kept its earlier values.  Its entry has a list of these, in which each
/// is newer and shorter than the one before.
struct Retention {
    std::int64_t seconds = 0;
    std::optional<base::Height> end = {};  // the block that has declared another one
};

/// The reasons of a record are listed like a member.  No member has a name that is not ASCII.
inline constexpr std::string_view kReasonsMember = "\xff";

/// The keys of the entries of one record, whose own key is hashed only once.
struct RecordKeys {
    base::Hash record;  // its `key_hash`
    base::Hash first_values = position_of("");

    [[nodiscard]] base::Hash position_of(std::string_view digest) const;
};
base::Hash numbered_key(const base::Hash& key, std::int64_t number);
base::Hash kept_list_key(const RecordKey& record, std::string_view member);
base::Hash retention_key(std::string_view collection);

std::string encode(const PrivateValue& value);
std::string encode(const Period& period);
std::string encode(const FirstValues& first);
std::string encode(const KeptList& list);
std::string encode(const KeptValue& kept);
std::string encode(const std::vector<Retention>& retentions);

// These take an empty text for a missing entry, and throw DamagedFile for an incomplete one.
bool is_value(std::string_view entry);
std::optional<PrivateValue> decode_value(std::string_view entry);
std::optional<Period> decode_period(std::string_view entry);
std::optional<FirstValues> decode_first_values(std::string_view entry);
KeptList decode_kept_list(std::string_view entry);
KeptValue decode_kept_value(std::string_view entry);
std::vector<Retention> decode_retentions(std::string_view entry);

/// Returns the last period of a digest in a record.  One without first values has never had any.
std::optional<Period> find_last_period(
    const RecordKeys& keys, const std::optional<FirstValues>& first, std::string_view digest,
    const std::function<std::string(const base::Hash&)>& entry_at);

inline std::optional<ValueId> id_unless_ended(const std::optional<Period>& period) {
    return period && !period->end ? std::optional{period->id} : std::nullopt;
}

/// Joins the entries of a block.  Values that differ only in their digests share their other bytes,
/// and their keys are left out.
std::string write_entries(std::span<const std::pair<base::Hash, std::string>> entries);
/// Reads what `write_entries` has written, in another order.  The entry of a value can begin with
/// that of another one, because only its last digest counts.
void read_entries(std::string_view bytes,
                  const std::function<void(const base::Hash&, std::string_view)>& visit);

}  // namespace ledger::digest_entries
