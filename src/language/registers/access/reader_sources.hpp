// SPDX-License-Identifier: Apache-2.0
// Where a client finds the organisations that `@readers` must have (SPEC, "Readers that follow from
// a member").  The list is in the schema of that argument, because the state keeps the schemas of
// earlier versions.  So clients can notice that a new version adds a reader.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace registers {

/// It names an argument, a member of a stored record, or both.  Then the argument comes first.
struct ReaderSource {
    std::string argument;  // a path, such as `record.buyer`
    std::string collection;
    std::string key;  // the path of the argument that has the key of the record
    std::string member;

    bool operator==(const ReaderSource&) const = default;
};

/// `params` is the schema of a function.  It need not be valid.
std::vector<ReaderSource> read_reader_sources(const base::Json& params);

/// Returns null if the path is empty, or if the action lacks the argument.
const base::Json& find_argument(const base::Json& action, std::string_view path);

}  // namespace registers
