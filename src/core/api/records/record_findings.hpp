// SPDX-License-Identifier: Apache-2.0
// What only the history of a record shows: which sign-offs hold, and what has become of its private
// values.  The rules are those of audit statements, so that both always agree.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "base/json.hpp"
#include "registers/register.hpp"
#include "statements/sign_offs.hpp"

namespace api {

class RecordFindings {
  public:
    RecordFindings(Queries& queries, std::string collection);

    /// Sets `sign_offs` in a row of a list, if its value claims any.
    void add_sign_offs(base::Json& row) const;
    /// Sets `sign_offs` and `fates` in some versions of one record, which are given by position.
    void add_to_versions(const std::string& key,
                         const std::map<std::int64_t, base::Json*>& versions) const;

  private:
    [[nodiscard]] std::vector<statements::Entry> read_writes(const base::Json& row) const;
    [[nodiscard]] bool claims_sign_off(const base::Json& item) const;

    Queries& queries_;
    std::string collection_;
    registers::SharedTable table_;
    statements::SignOffRules rules_;
};

}  // namespace api
