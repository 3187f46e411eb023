// SPDX-License-Identifier: Apache-2.0
// An *entry* is what a stranger has sent through a form.
#pragma once
#include <algorithm>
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

/// Of one file, and of all files in the inbox.
inline constexpr std::int64_t kFileBytesMax = 10'000'000;
inline constexpr std::int64_t kFilesQuota = 1'000'000'000;
/// Returns what a file takes of a quota.  The minimum limits the number of files.
inline std::int64_t weigh_file(std::int64_t bytes) {
    return std::max<std::int64_t>(bytes, 500'000);
}

struct NewEntry {
    std::string collection;
    std::string form;
    std::int64_t version = 0;  // of the contract
    /// By column or by a path such as `holder.name`.  They are spelled as the arguments of
    /// `create`, but are not sealed.  A file is the JSON of a SentFile.
    base::Json values;
    std::string linked_collection = {};  // at which its paths end
    std::string declaration = {};        // that the sender has ticked
};

struct SentFile {
    std::string path;
    std::int64_t index = 0;  // its place among the files of its entry
    std::string name;
    std::string type;
    std::int64_t size = 0;

    /// It lacks the path.
    [[nodiscard]] base::Json to_json() const;
};
std::vector<SentFile> list_files(const NewEntry& sent);

enum class Refusal : std::uint8_t { full, too_large, unavailable, no_space_for_files };

struct Entry {
    NewEntry sent;
    std::vector<std::string> private_columns;  // those of `sent` that were private on its day
    std::string secret;                        // random, and never shown
    base::Time received;
    /// The organisation that it belongs to, if a table of it was `owned`.  No later version of
    /// the contract changes this or the next two members, because the admins could register any.
    std::string organisation = {};
    bool is_for_owner = false;         // its private values are restricted to that organisation
    bool is_linked_for_owner = false;  // the same for those of the linked collection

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

/// What an entry has for one record.
struct EntryPart {
    std::string collection;
    std::string reference = {};                // that leads to it; empty for the own record
    base::Json values = base::Json::object();  // by the column of its day
    std::vector<std::string> private_columns = {};
    bool is_for_owner = false;
};
/// The own record comes first.  The linked one follows if the entry has a value for it.
std::vector<EntryPart> list_parts(const Entry& entry);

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
/// Returns what the files of this entry take of a quota.
std::int64_t weigh_files(const NewEntry& sent);

}  // namespace inbox
