// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "hash_index/run.hpp"
#include "ledger/private_values/layered_map.hpp"

namespace hash_index {

using Runs = std::vector<std::shared_ptr<const Run>>;  // the oldest first

/// The entries of an index at one moment.  It is cheap to copy, and any thread may read it. Reading
/// throws ledger::DamagedFile.
struct Version {
    ledger::LayeredMap unsaved = {};  // newer than all runs
    std::shared_ptr<const Runs> runs = std::make_shared<const Runs>();

    /// Returns an empty text if the key has no value.  The text is valid as long as the version.
    [[nodiscard]] std::string_view find(const base::Hash& key) const;
    /// Leaves out runs.  The result is correct only for keys with the same first 8 bytes as `key`.
    [[nodiscard]] Version narrowed_to(const base::Hash& key) const;
};

/// Reads the newest entry of each key, also of erased ones, in the order of the keys.
class Cursor {
  public:
    explicit Cursor(Version version, const base::Hash& from = {});
    /// The value is valid as long as the cursor.
    std::optional<Entry> next();

  private:
    struct Position {
        std::uint64_t next = 0;
        std::optional<Entry> entry;
    };
    void advance(std::size_t run);

    Version version_;
    const ledger::LayeredMap::Entry* unsaved_;
    std::vector<Position> positions_;  // one for each run
};

}  // namespace hash_index
