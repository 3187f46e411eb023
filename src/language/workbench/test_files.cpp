// SPDX-License-Identifier: Apache-2.0
#include "workbench/test_files.hpp"

#include <fmt/format.h>

#include "base/hash.hpp"
#include "contract/file_schema.hpp"

namespace workbench {

using base::Json;
using contract::kFileRootMember;
using contract::kFileSecretMember;

Json make_test_file(const std::string& name, const std::string& type, std::int64_t size) {
    const auto hash = base::hex(base::sha256(base::write_json(Json::Array{name, type, size})));
    return Json::object({{kFileRootMember, base::hex(base::sha256(hash))},
                         {"name", name},
                         {"sha256", hash},
                         {"size", size},
                         {"type", type}});
}

Json make_file_private(const Json& file) {
    if (file.find(kFileRootMember) == nullptr) return file;
    auto result = file;
    auto secret = Json::object();
    for (const char* name : {"key", "name", "sha256", "type"}) {
        if (const Json* detail = file.find(name)) secret.set(name, *detail);
        result.erase(name);
    }
    if (file.find(kFileSecretMember) == nullptr) result.set(kFileSecretMember, std::move(secret));
    return result;
}

std::optional<std::string> write_test_file(const Json& value) {
    const Json* size = value.find("size");
    if (value.find(kFileRootMember) == nullptr || size == nullptr) return std::nullopt;
    const Json* details = contract::find_file_details(value);
    const auto quote = [&](const char* name) {
        const Json* detail = details != nullptr ? details->find(name) : nullptr;
        return base::write_json(detail != nullptr ? *detail : Json{""});
    };
    return fmt::format("file({}, {}, {}){}", quote("name"), quote("type"), base::write_json(*size),
                       details == nullptr ? " with { secret: none }" : "");
}

}  // namespace workbench
