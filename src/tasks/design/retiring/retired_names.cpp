// SPDX-License-Identifier: Apache-2.0
#include "design/retiring/retired_names.hpp"

#include <fmt/format.h>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/lists/collections.hpp"
#include "client/node.hpp"
#include "lang/registers/parse_register.hpp"

namespace design {

namespace loose = base::loose;

std::string RetiredNames::name_contract(std::string_view label) const {
    Names names;
    for (const auto& name : contracts) names.reserve(name);
    return names.add(label, "register");
}

TableNames RetiredNames::name_table(std::string_view label, const std::string& context,
                                    Names& used_collections, Names& used_singulars) const {
    for (const auto& name : singulars) used_singulars.reserve(name);
    for (const auto& name : collections) used_collections.reserve(name);
    const auto collection = used_collections.add(label, context);
    // A name with a number has no plural ending.
    const auto plain = Names{}.add(label, context);
    const auto singular = lang::guess_singular(collections.contains(plain) ? plain : collection);
    return {collection, used_singulars.add(singular, context)};
}

// A contract forgets the tables that it has removed, but their retired functions still name them.
RetiredNames request_retired_names(const client::Node& node) {
    RetiredNames retired;
    const auto functions = node.get("/v1/state/functions");
    for (const auto& [name, function] : client::members_of(functions)) {
        if (function.find("retired") == nullptr) continue;
        retired.singulars.insert(name.substr(name.find('_') + 1));
        const auto last = fmt::format("{}@{}", name, client::number_of(function, "version"));
        for (const auto& used :
             loose::list_texts(loose::member_or_null(functions, last), "collections"))
            retired.collections.insert(used);
    }
    for (const auto& one : client::request_registers(node)) {
        if (one->is_retired) {
            retired.contracts.insert(one->name);
            continue;
        }
        for (const auto& table : one->tables) {
            retired.collections.erase(table.name);
            retired.singulars.erase(table.singular);
        }
    }
    return retired;
}

}  // namespace design
