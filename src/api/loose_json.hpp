// SPDX-License-Identifier: Apache-2.0
// An admin can register any JSON as a description, and a client reads the records of a node that it
// does not trust.  So these functions assume no member and no type.
#pragma once
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "contract/contract.hpp"

namespace api::loose {

inline const base::Json& member_or_null(const base::Json& object, std::string_view name) {
    static const base::Json null;
    const auto* member = object.find(name);
    return member != nullptr ? *member : null;
}

inline const base::Json& part_or_null(const base::Json& value,
                                      std::initializer_list<std::string_view> path) {
    const base::Json* part = &value;
    for (const auto name : path) part = &member_or_null(*part, name);
    return *part;
}

inline const base::Json::Array& items_or_none(const base::Json& list) {
    static const base::Json::Array none;
    return list.array() != nullptr ? *list.array() : none;
}

inline std::vector<std::string> list_texts(const base::Json& list) {
    std::vector<std::string> texts;
    for (const auto& item : items_or_none(list))
        if (const auto* text = item.string()) texts.push_back(*text);
    return texts;
}

inline const base::Json::Object& members_or_none(const base::Json& object) {
    static const base::Json::Object none;
    return object.members() != nullptr ? *object.members() : none;
}

inline std::string text_or_empty(const base::Json& object, std::string_view name) {
    const auto* text = member_or_null(object, name).string();
    return text != nullptr ? *text : "";
}

inline std::int64_t number_or(const base::Json& object, std::string_view name,
                              std::int64_t otherwise) {
    const auto* number = member_or_null(object, name).integer();
    return number != nullptr ? *number : otherwise;
}

inline std::int64_t version_in(const base::Json& record) { return number_or(record, "version", 0); }

inline base::Json record_or_null(const contract::RecordView& state,
                                 const contract::RecordKey& key) {
    return base::parse_json(state.get(key).value_or("null")).value_or(base::Json{});
}

}  // namespace api::loose
