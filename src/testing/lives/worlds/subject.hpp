// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lives/world.hpp"
#include "lives/worlds/twin_values.hpp"

namespace lives {

/// A column with hidden values, or one that depends on them.
struct Probe {
    std::string collection;
    std::string column;
    bool is_number = false;
    std::vector<std::string> guesses = {};  // each is right in one of the worlds
};

/// What the questions to one world are about.  Those of both worlds differ only in hashes.
struct Subject {
    Subject(const World& asked, const HiddenValues& values);

    /// Adds an entry to the inbox, which has the guess with this index in each hidden column.
    void add_entry(std::size_t guess);
    /// Returns the path of an endpoint with each combination of values for its parameters.
    [[nodiscard]] std::vector<std::string> fill_path(std::string_view path) const;

    const World& world;
    const HiddenValues& hidden;
    std::int64_t height;
    std::string wallet;         // of kPartialUser
    base::Json::Array changes;  // of `items`, as the public change log has them
    std::vector<Probe> probes;
    std::vector<std::string> words;  // of hidden values, reasons and names of files
    std::map<std::string, std::vector<std::string>> path_values;
};

}  // namespace lives
