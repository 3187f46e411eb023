// SPDX-License-Identifier: Apache-2.0
// Lists of names and ids, as records of the protocol and arguments of its actions have them.
#pragma once
#include <algorithm>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace ledger {

/// The strings in a list that need not be valid.
inline std::vector<std::string> strings_in(const base::Json* list) {
    std::vector<std::string> strings;
    if (list == nullptr || list->array() == nullptr) return strings;
    for (const base::Json& item : *list->array())
        if (item.string() != nullptr) strings.push_back(*item.string());
    return strings;
}

inline base::Json strings_to_json(const std::vector<std::string>& strings) {
    return base::Json::Array(strings.begin(), strings.end());
}

template <class Id>
base::Json ids_to_json(const std::vector<Id>& ids) {
    base::Json::Array texts;
    for (const auto& id : ids) texts.emplace_back(base::text(id));
    return texts;
}

/// A missing list is empty.  Requires: the ids are valid.
template <class Id>
std::vector<Id> ids_from_json(const base::Json* list) {
    std::vector<Id> ids;
    for (const auto& text : strings_in(list)) ids.push_back(*base::id_from_text<Id>(text));
    return ids;
}

/// Adds an item to a sorted list.  Returns false if it was there.
template <class Item>
bool insert_sorted(std::vector<Item>& list, const Item& item) {
    const auto at = std::ranges::lower_bound(list, item);
    if (at != list.end() && *at == item) return false;
    list.insert(at, item);
    return true;
}

}  // namespace ledger
