// SPDX-License-Identifier: Apache-2.0
// What a node says about its collections.  All requests throw as those of client::Node.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "registers/cell_history.hpp"

namespace client {

/// What the read model has seen in a collection, also in one that no contract describes.
struct ListedCollection {
    struct Member {
        std::string name;
        bool is_private = false;
    };
    std::string name;
    std::int64_t count = 0;
    bool is_protocol = false;
    std::vector<Member> members = {};  // that any record has or had
    std::vector<Member> derived = {};  // such a column is private if an input is

    /// Returns null if no record has had this member.
    [[nodiscard]] const Member* find(const std::string& member) const;
    [[nodiscard]] bool has_private() const;
    /// Reads the states of a record from an item of the API.  A node of an earlier release, or one
    /// without a read model, does not say them all.  Each private gap then counts as erased.
    [[nodiscard]] registers::CellStates read_states(const base::Json& item,
                                                    const base::Json& record) const;
};

std::vector<ListedCollection> request_collections(const Node& node);
/// Throws RefusedError, with a similar name, if there is no such collection.
ListedCollection request_collection(const Node& node, const std::string& name);
/// Returns what the contract of a collection says about it, for registers::Table, or null.
base::Json request_collection_entry(const Node& node, const std::string& name);

/// Returns a sentence that begins with a space, and suggests a similar name or lists all.
std::string suggest_listed_name(const std::string& typed, const std::vector<std::string>& known);

}  // namespace client
