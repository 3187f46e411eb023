// SPDX-License-Identifier: Apache-2.0
// Copies the trails of a statement from a node, and withholds all that it need not show.
//
// Which private values and foreign entries a statement needs is known only at the end of a trail.
// So such a trail is first written to a draft, which has only what all members of the network can
// read.
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "archive/zip.hpp"
#include "statement_files/node_source.hpp"
#include "statements/clearings.hpp"
#include "statements/fates.hpp"
#include "statements/findings.hpp"
#include "statements/scope.hpp"
#include "statements/trail.hpp"

namespace statement_files {

/// Stands for the private reasons among the names of members.
inline constexpr const char* kReasons = "reason";

/// The private values that the user gives.
struct DisclosureChoice {
    bool has_all = false;
    std::set<std::string> members = {};
};

class TrailCopier {
  public:
    /// `zip` appends to `output`.  All arguments must outlive it.
    TrailCopier(NodeSource& node, const statements::Proven& proven, archive::ZipWriter& zip,
                const archive::Output& output, archive::Output& draft)
        : node_{node}, proven_{proven}, zip_{zip}, output_{output}, draft_{draft} {}

    /// Returns the part of each trail.  Throws UsageError if a chosen member does not exist.
    std::map<std::string, archive::Part> copy(const statements::Subject& subject,
                                              const DisclosureChoice& choice);

    /// Returns the transaction of the last replayed entry of each collection, by its name.  Leaves
    /// out those with a withheld entry, because their receipts have events.
    [[nodiscard]] std::map<std::string, std::string> list_last_transactions() const;

  private:
    /// The number of an entry, and an index in its digests.
    using Wanted = std::deque<std::pair<std::int32_t, std::uint32_t>>;
    using LineFilter = std::function<bool(std::int64_t number, const statements::Line&)>;

    statements::Trail copy_lines(const std::string& name, bool is_draft, const LineFilter& shows);
    archive::Part copy_collection(const std::string& name, const statements::Scope& scope,
                                  const DisclosureChoice& choice);
    /// Returns true if the statement shows the entry.  `keys` collects those with private values.
    bool choose_entry(const std::string& name, const statements::Scope& scope,
                      const statements::Entry& entry, bool is_needed, std::set<std::string>& keys);
    /// `shown` has an item for each line.
    archive::Part copy_draft(const statements::Trail& draft, const std::vector<bool>& shown,
                             Wanted wanted, const statements::Fates& fates,
                             const statements::Clearings& clearings);
    void note_authors(const statements::Entry& entry);

    NodeSource& node_;
    const statements::Proven& proven_;
    archive::ZipWriter& zip_;
    const archive::Output& output_;
    archive::Output& draft_;
    std::set<std::string> authors_;
    std::map<std::string, std::string> last_transactions_;
    std::vector<std::size_t> foreign_transactions_;  // their hashes; a collision costs one voucher
};

}  // namespace statement_files
