// SPDX-License-Identifier: Apache-2.0
// Small files with a JSON object whose member `checksum` is the hash of its other members.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "base/json.hpp"

namespace store {

inline std::string write_checked_json(base::Json object) {
    object.set("checksum", base::hex(base::sha256(base::write_json(object))));
    return base::write_json(object);
}

/// Returns the other members, or nullopt if the text is damaged.  Files of older versions have no
/// checksum, so the caller must refuse unknown members: the name `checksum` can be damaged too.
inline std::optional<base::Json> parse_checked_json(std::string_view text) {
    const auto json = base::parse_json(text);
    if (!json || json->members() == nullptr) return std::nullopt;
    base::Json object = *json;
    if (object.erase("checksum") && write_checked_json(object) != base::write_json(*json))
        return std::nullopt;
    return object;
}

}  // namespace store
