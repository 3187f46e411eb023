// SPDX-License-Identifier: Apache-2.0
// Asks a node which keys it has.  The texts go to the node, so they must not be private.  The
// functions also work with a node that lacks `POST /v1/keys` or a read model.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/node.hpp"

namespace client {

/// A key that is a given text, or looks like it.
struct KeyMatch {
    std::string text;
    std::string collection;
    std::string key;
    bool exists = false;  // otherwise its record was deleted
};

/// Each list fits into one request.  It leaves out the texts that cannot be keys.
std::vector<base::Json::Array> split_into_key_requests(const std::set<std::string>& texts);

/// Searches the index of all collections.  Returns nothing if the node cannot answer now.
std::optional<std::vector<KeyMatch>> request_key_matches(const Node& node,
                                                         const std::set<std::string>& texts);

/// Maps each of `keys` to another key of the collection that looks like it, if there is one.
/// Without a read model, the result is empty.
std::map<std::string, std::string> find_similar_keys(const Node& node,
                                                     const std::string& collection,
                                                     const std::set<std::string>& keys);

struct StoredKeys {
    std::set<std::string> current;
    std::set<std::string> former;  // of deleted records, which others may still refer to
};
/// Returns the texts that are exactly a key in some collection.
StoredKeys find_stored_keys(const Node& node, const std::set<std::string>& texts);

/// Returns `typed` if the collection has or had this key.  Otherwise returns the key that has the
/// same normal form, or `typed` if there is none.
std::string resolve_key(const Node& node, const std::string& collection, const std::string& typed);

}  // namespace client
