// SPDX-License-Identifier: Apache-2.0
#include "published/pictures.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/id.hpp"
#include "base/loose_json.hpp"
#include "contract/file_schema.hpp"

namespace published {

namespace loose = base::loose;

std::optional<api::Picture> read_picture(const base::Json& value) {
    constexpr std::array<std::string_view, 3> kTypes{"image/jpeg", "image/png", "image/webp"};
    const auto* details = contract::find_file_details(value);
    const auto root = base::hash_from_hex(loose::text_or_empty(value, contract::kFileRootMember));
    if (details == nullptr || !root ||
        !std::ranges::contains(kTypes, loose::text_or_empty(*details, "type")))
        return std::nullopt;
    return api::Picture{*root, loose::number_or(value, "size", 0),
                        loose::text_or_empty(*details, "key")};
}

}  // namespace published
