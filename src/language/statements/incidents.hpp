// SPDX-License-Identifier: Apache-2.0
// The records of the template `incidents`.  The key of each has its kind and its period.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace statements {

inline constexpr const char* kIncidentsTemplate = "incidents";
/// The name of the contract and of its collection.
inline constexpr const char* kIncidents = "ledger_incidents";

struct Incident {
    bool is_restore = false;
    base::Time began = {};
    base::Time ended = {};

    /// Returns nullopt if the key has another form.
    static std::optional<Incident> parse_key(std::string_view key);
    [[nodiscard]] std::string write_key() const;
    /// Returns the action that records it.  `remedy` may be empty.
    [[nodiscard]] base::Json make_action(const std::string& description,
                                         const std::string& remedy) const;
};

/// Returns sentences, with a space before them, if a restore may have lost a block of this time.
std::string explain_lost_block(const std::vector<Incident>& incidents, base::Time block);

}  // namespace statements
