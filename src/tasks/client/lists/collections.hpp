// SPDX-License-Identifier: Apache-2.0
// What a node says about its contracts and collections.  All requests throw as those of
// client::Node.  No result is null.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "registers/register.hpp"

namespace client {

/// Returns all, also the retired ones, in the order of their names.
registers::Registers request_registers(const Node& node);
/// Throws RefusedError if there is no such contract.
registers::SharedRegister request_register(const Node& node, const std::string& name);
/// These two return a register or a table without a name if no contract describes the collection.
registers::SharedRegister request_owning_register(const Node& node, const std::string& collection);
registers::SharedTable request_table(const Node& node, const std::string& collection);

/// Returns each collection as the read model has seen it, also one that no contract describes.
/// Its `columns` are those that any record has or had, in the order of their names.  These and
/// `derived` say only whether they are private.
std::vector<registers::SharedTable> request_collections(const Node& node);
/// Returns one of `request_collections`.  Throws RefusedError, with a similar name, if there is no
/// such collection.
registers::SharedTable request_collection(const Node& node, const std::string& name);
/// Returns a table without columns, for a reader that needs only the name.
registers::SharedTable make_bare_table(std::string name);

/// Returns the number of records by collection.
std::map<std::string, std::int64_t> request_record_counts(const Node& node);
/// Returns 0 for an unknown collection.
std::int64_t request_record_count(const Node& node, const std::string& collection);

/// Returns a sentence that begins with a space, and suggests a similar name or lists all.
std::string suggest_listed_name(const std::string& typed, const std::vector<std::string>& known);

}  // namespace client
