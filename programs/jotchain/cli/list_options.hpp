// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <vector>

#include "cli/command_line.hpp"
#include "client/organisations/value_readers.hpp"

namespace programs {

/// Splits each value of a repeated option at its commas.  Returns each item once, sorted.
inline std::vector<std::string> split_lists(const std::vector<std::string>& lists) {
    std::set<std::string> items;
    for (const auto& list : lists)
        for (const auto& item : cli::split_list(list)) items.insert(item);
    return {items.begin(), items.end()};
}

/// The options of commands that sign `private(owner)` values.
struct ReaderOptions {
    std::vector<std::string> readers;
    bool accept_new_readers = false;

    void add_to(cli::Command& command) {
        command.add_list("--readers IDS", readers,
                         "organisations besides yours that may read the `private(owner)` values, "
                         "separated by commas");
        command.add_flag(
            "--accept-new-readers", accept_new_readers,
            "sign values although an earlier version of the action had fewer readers for them");
    }
    [[nodiscard]] client::ReaderChoice choice() const {
        return {split_lists(readers), accept_new_readers};
    }
};

}  // namespace programs
