// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "api/records/read_notes.hpp"

namespace api {

/// Finds out for the log of reads from which records totals can come.  It names only
/// tables and records in which the caller may read.
class TotalsSources {
  public:
    /// Requires: the totals are not computed yet, because that ends the use of private values.
    /// `reads_table` says whether the caller may read private values of the totalled table.
    TotalsSources(const RecordQuery& records, const std::vector<std::string>& members,
                  bool reads_table, Queries& queries);

    void note(const std::string& member, ReadNotes& reads);

  private:
    using Keys = std::optional<std::vector<std::string>>;  // nullopt: any record
    struct Source {
        ReadNotes::Subject subject;
        Keys keys;
    };
    static constexpr std::int64_t kNotedKeysMax = 10'000;

    void add_inputs(const std::string& member);
    /// Returns the records of the query in which its caller sees a value of the member.
    Keys list_shown(RecordQuery query, const std::string& member);

    const RecordQuery& records_;
    Queries& queries_;
    std::map<std::string, std::vector<Source>> sources_;  // by member
};

}  // namespace api
