// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_value.hpp"

#include <optional>

#include "base/json.hpp"
#include "base/torrent_root.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"

namespace attachments {

namespace {

std::optional<FileValue> read_file_value(const base::Json& object) {
    const auto* digits = object.find(contract::kFileRootMember);
    const auto* size = object.find("size");
    if (digits == nullptr || digits->string() == nullptr || size == nullptr ||
        size->integer() == nullptr)
        return std::nullopt;
    const auto root = base::hash_from_hex(*digits->string());
    const auto bytes = *size->integer();
    if (!root || bytes < 1 || bytes > kFileBytesMax) return std::nullopt;
    const auto* secret = object.find(contract::kFileSecretMember);
    if (secret == nullptr)
        return FileValue{{*root, object.find("key") != nullptr ? encrypted_size(bytes) : bytes},
                         {}};
    const auto* digest = contract::digest_in(*secret);
    if (digest == nullptr || digest->size() != contract::kDigestLength) return std::nullopt;
    return FileValue{{*root, encrypted_size(bytes)}, *digest};
}

void collect_file_values(const base::Json& json, std::vector<FileValue>& values) {
    if (const auto* items = json.array())
        for (const auto& item : *items) collect_file_values(item, values);
    if (json.members() == nullptr) return;
    if (auto value = read_file_value(json)) values.push_back(std::move(*value));
    for (const auto& member : *json.members()) collect_file_values(member.value, values);
}

bool is_media_type_part(std::string_view part) {
    constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789!#$&^_.+-";
    return !part.empty() && part.find_first_not_of(kAllowed) == std::string_view::npos;
}

}  // namespace

base::TorrentId FileId::torrent() const {
    return base::torrent_id(name(), static_cast<std::uint64_t>(bytes), root);
}

std::vector<FileValue> find_file_values(std::string_view json) {
    std::vector<FileValue> values;
    if (!json.contains(contract::kFileRootMember)) return values;
    if (const auto parsed = base::parse_json(json)) collect_file_values(*parsed, values);
    return values;
}

bool is_file_name(std::string_view name) {
    return !name.empty() && name.size() <= 255 && base::is_utf8(name) && !base::has_control(name);
}

bool is_media_type(std::string_view type) {
    const auto slash = type.find('/');
    return type.size() <= 127 && slash != std::string_view::npos &&
           is_media_type_part(type.substr(0, slash)) && is_media_type_part(type.substr(slash + 1));
}

}  // namespace attachments
