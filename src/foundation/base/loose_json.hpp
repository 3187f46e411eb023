// SPDX-License-Identifier: Apache-2.0
// Reads JSON that nobody has checked, such as the description of a contract.  These functions
// assume no member and no type.  Those in client/client.hpp refuse what they do not expect.
#pragma once
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace base::loose {

inline const Json& member_or_null(const Json& object, std::string_view name) {
    static const Json null;
    const auto* member = object.find(name);
    return member != nullptr ? *member : null;
}

inline const Json& part_or_null(const Json& value, std::initializer_list<std::string_view> path) {
    const Json* part = &value;
    for (const auto name : path) part = &member_or_null(*part, name);
    return *part;
}

inline const Json::Array& items_or_none(const Json& list) {
    static const Json::Array none;
    return list.array() != nullptr ? *list.array() : none;
}

inline std::vector<std::string> list_texts(const Json& list) {
    std::vector<std::string> texts;
    for (const auto& item : items_or_none(list))
        if (const auto* text = item.string()) texts.push_back(*text);
    return texts;
}

inline std::vector<std::string> list_texts(const Json& object, std::string_view name) {
    return list_texts(member_or_null(object, name));
}

inline const Json::Object& members_or_none(const Json& object) {
    static const Json::Object none;
    return object.members() != nullptr ? *object.members() : none;
}

inline const Json::Object& members_or_none(const Json& object, std::string_view name) {
    return members_or_none(member_or_null(object, name));
}

inline std::string text_or_empty(const Json& object, std::string_view name) {
    const auto* text = member_or_null(object, name).string();
    return text != nullptr ? *text : "";
}

inline std::int64_t number_or(const Json& object, std::string_view name, std::int64_t otherwise) {
    const auto* number = member_or_null(object, name).integer();
    return number != nullptr ? *number : otherwise;
}

}  // namespace base::loose
