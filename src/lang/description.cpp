// SPDX-License-Identifier: Apache-2.0
#include "lang/description.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "contract/values.hpp"
#include "lang/documentation.hpp"
#include "lang/ownership.hpp"

namespace lang {

using base::Json;

namespace {

/// With the ids of 64 functions, the token then fits into a transaction that proposes it.
constexpr std::size_t kDescriptionBytesMax = 28 * 1024;
constexpr std::size_t kDescribedCollectionsMax = 64;
constexpr int kDescribedDepthMax = 24;

std::optional<Json> describe_collection(const Collection& collection, std::string_view source,
                                        const TypeTable& types) {
    auto type = collection.type_expr;
    auto members = types.members_of(type);
    if (collection.is_owned &&
        std::ranges::find(members, kOwnerMember, &TypeExpr::Member::name) == members.end()) {
        members.push_back({{}, kOwnerMember, {}, false});
        members.back().type_expr.name = "string";
        type.name = "{}";
        type.members = members;
    }
    auto schema = types.schema(type);
    if (!schema) return std::nullopt;
    Json::Array order;
    for (const auto& member : members) order.emplace_back(member.name);
    auto entry = Json::object({{"members", std::move(order)}, {"schema", std::move(*schema)}});
    if (auto text = comment_above(source, collection.position.line); !text.empty())
        entry.set("description", std::move(text));
    if (collection.type.has_private)
        entry.set("private", collection.type.has_own ? "owner" : "readers");
    if (collection.is_owned) entry.set("owned", true);
    if (collection.is_shared) entry.set("shared", true);
    return entry;
}

}  // namespace

Json describe_collections(const File& file, std::string_view source, const TypeTable& types,
                          std::vector<Diagnostic>& diagnostics) {
    auto all = Json::object();
    for (const auto& collection : file.collections) {
        if (collection.is_foreign) continue;
        auto entry = describe_collection(collection, source, types);
        if (entry) all.set(collection.name, *entry);
        if (entry && base::write_json(all).size() <= kDescriptionBytesMax &&
            all.members()->size() <= kDescribedCollectionsMax &&
            contract::depth_of(all) <= kDescribedDepthMax)
            continue;
        diagnostics.push_back(
            {collection.position,
             "with " + quoted(collection.name) + ", the collections of this contract are too large",
             "a contract can have 64 collections, whose schemas have 28 KiB and 22 levels"});
        break;
    }
    return all;
}

}  // namespace lang
