// SPDX-License-Identifier: Apache-2.0
// Writes the values of one trail for people: with labels, names, and why a value is missing.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "statements/contents.hpp"
#include "statements/people.hpp"
#include "statements/record.hpp"
#include "statements/scope.hpp"
#include "statements/trail_fates.hpp"
#include "statements/wording.hpp"

namespace statements {

/// All members must outlive it.
struct CellWriter {
    const Contents& contents;
    const People& people;
    const Wording& words;
    const std::string& trail;
    const Scope& scope;
    TrailFates& fates;

    /// A member without a label has its name in words.
    [[nodiscard]] std::string label_member(const std::string& path) const;
    [[nodiscard]] std::string label_action(const std::string& name) const;
    /// Returns the name and the organisation, or an empty text if the wallet is not shown.
    [[nodiscard]] std::string name_person(const std::string& id, std::int64_t height) const;
    /// Returns the same with the id, or only the id.
    [[nodiscard]] std::string identify_person(const std::string& id, std::int64_t height) const;
    /// Returns a remark with a blank before it if a node has signed for the wallet in this block.
    [[nodiscard]] const char* remark_on_key(const std::string& id, std::int64_t height) const;

    /// Returns the cell of one member.
    [[nodiscard]] base::Json write_cell(const std::string& key, const Record& record,
                                        const std::string& member) const;
    /// Returns a line with the label and the value for each of the members that the record has.
    [[nodiscard]] std::string write_lines(const std::string& key, const Record& record,
                                          const std::vector<std::string>& members) const;
    /// Returns any part of a record in one line.
    [[nodiscard]] std::string write_phrase(const std::string& key, const Record& record,
                                           const std::string& path, const base::Json& part) const;
};

}  // namespace statements
