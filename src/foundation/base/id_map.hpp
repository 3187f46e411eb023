// SPDX-License-Identifier: Apache-2.0
// Hash tables with the ids of signed tokens as keys.  Each attempt at a collision costs an attacker
// a signature.  The order of the elements differs between compilers, so nothing may depend on it.
#pragma once
#include <cstddef>
#include <unordered_map>
#include <unordered_set>

#include "base/id.hpp"

namespace base {

struct EntryIdHasher {
    std::size_t operator()(const EntryId& id) const noexcept { return id.first_bytes(); }
};

template <class Value>
using EntryIdMap = std::unordered_map<EntryId, Value, EntryIdHasher>;
using EntryIdSet = std::unordered_set<EntryId, EntryIdHasher>;

}  // namespace base
