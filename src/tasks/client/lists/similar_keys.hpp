// SPDX-License-Identifier: Apache-2.0
// Asks a node which keys it has.  The texts go to the node, so they must not be private.  The
// functions also work with a node that lacks `POST /v1/keys` or a read model.
#pragma once
#include <set>
#include <string>

#include "client/node.hpp"

namespace client {

/// Returns those of `keys` that a record of the collection has had, in any branch of the chain, and
/// that none has now.  Without a read model, the result is empty.
std::set<std::string> find_former_keys(const Node& node, const std::string& collection,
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
