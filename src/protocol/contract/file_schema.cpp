// SPDX-License-Identifier: Apache-2.0
#include "contract/file_schema.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "contract/disclosure.hpp"

namespace contract {

using base::Json;

namespace {

/// The largest first.
constexpr std::array<std::pair<std::string_view, std::int64_t>, 7> kSizeUnits{
    {{"GiB", 1'073'741'824},
     {"GB", 1'000'000'000},
     {"MiB", 1'048'576},
     {"MB", 1'000'000},
     {"KiB", 1'024},
     {"KB", 1'000},
     {"bytes", 1}}};

Json make_text_schema(std::int64_t least, std::int64_t most) {
    return Json::object({{"maxLength", most}, {"minLength", least}, {"type", "string"}});
}

/// Only `key` is optional.
Json make_closed_object_schema(Json properties) {
    Json::Array required;
    for (const auto& member : *properties.members())
        if (member.name != "key") required.emplace_back(member.name);
    return Json::object({{"additionalProperties", false},
                         {"properties", std::move(properties)},
                         {"required", std::move(required)},
                         {"type", "object"}});
}

}  // namespace

bool FileLimits::allows(std::string_view media_type) const {
    return media_types.empty() || std::ranges::any_of(media_types, [&](std::string_view allowed) {
               if (!allowed.ends_with("/*")) return allowed == media_type;
               return media_type.starts_with(allowed.substr(0, allowed.size() - 1));
           });
}

std::string FileLimits::to_source() const {
    auto text = (is_private ? "private file(" : "file(") + write_exact_size(bytes_max);
    for (const auto& type : media_types) text += ", " + base::quote_json(type);
    return text + ')';
}

Json make_file_schema(const FileLimits& limits) {
    auto members = Json::object({{"key", make_text_schema(1, 128)},
                                 {"name", make_text_schema(1, 255)},
                                 {"sha256", make_text_schema(64, 64)},
                                 {"type", make_text_schema(3, 127)}});
    if (limits.is_private)
        members =
            Json::object({{kFileSecretMember, private_schema(make_closed_object_schema(members))}});
    auto root = make_text_schema(64, 64);
    std::string allowed;
    for (const auto& type : limits.media_types) allowed += (allowed.empty() ? "" : ",") + type;
    if (!allowed.empty()) root.set("description", allowed);
    members.set(kFileRootMember, std::move(root));
    members.set("size",
                Json::object({{"maximum", limits.bytes_max}, {"minimum", 1}, {"type", "integer"}}));
    return make_closed_object_schema(std::move(members));
}

std::optional<FileLimits> read_file_limits(const Json& schema) {
    const Json* members = schema.find("properties");
    const Json* root = members != nullptr ? members->find(kFileRootMember) : nullptr;
    if (root == nullptr) return std::nullopt;
    FileLimits limits{base::kJsonIntegerMax, {}, members->find(kFileSecretMember) != nullptr};
    const Json* size = members->find("size");
    if (const Json* most = size != nullptr ? size->find("maximum") : nullptr;
        most != nullptr && most->integer() != nullptr)
        limits.bytes_max = *most->integer();
    const Json* allowed = root->find("description");
    if (allowed == nullptr || allowed->string() == nullptr) return limits;
    for (std::string_view rest = *allowed->string(); !rest.empty();) {
        const auto& type = limits.media_types.emplace_back(rest.substr(0, rest.find(',')));
        rest.remove_prefix(std::min(type.size() + 1, rest.size()));
    }
    return limits;
}

std::optional<std::int64_t> find_size_unit(std::string_view name) {
    for (const auto& [unit, bytes] : kSizeUnits)
        if (unit == name) return bytes;
    return std::nullopt;
}

std::string write_exact_size(std::int64_t bytes) {
    const auto& [name, unit] = *std::ranges::find_if(
        kSizeUnits, [&](const auto& known) { return bytes % known.second == 0; });
    return std::to_string(bytes / unit) + ' ' + std::string{name};
}

const Json* find_file_details(const Json& value) {
    if (value.find(kFileRootMember) == nullptr) return nullptr;
    const Json* secret = value.find(kFileSecretMember);
    if (secret == nullptr) return &value;
    return secret->members() != nullptr ? secret : nullptr;
}

}  // namespace contract
