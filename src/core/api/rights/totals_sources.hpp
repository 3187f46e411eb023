// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "api/records/read_notes.hpp"
#include "api/rights/read_rights.hpp"

namespace api {

/// Finds out for the log of reads from which records the totals of a partial reader can come.
class TotalsSources {
  public:
    /// Requires: the totals are not computed yet, because that ends the use of private values.
    TotalsSources(const RecordQuery& records, const std::vector<std::string>& members,
                  Queries& queries);

    void note(const std::string& member, ReadNotes& reads);

  private:
    using Keys = std::optional<std::set<std::string>>;  // nullopt: any record
    struct Source {
        ReadNotes::Subject subject;
        Keys keys;
    };
    static constexpr std::int64_t kNotedKeysMax = 10'000;

    void add_inputs(const std::string& member);

    Keys list_totalled(const std::string& member);

    Keys list_opened(const ReadRights& rights, const std::string& collection,
                     const std::string& member);

    const Keys& list_once(const ReadRule* rule, const RecordQuery& query);

    const RecordQuery& records_;
    Queries& queries_;
    std::map<const ReadRule*, Keys> lists_;               // null: the records of the request
    std::map<std::string, std::vector<Source>> sources_;  // by member
};

}  // namespace api
