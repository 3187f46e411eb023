// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/register_parts.hpp"

#include <fmt/core.h>

#include <filesystem>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "lang/registers/outline.hpp"

namespace client {

std::vector<Source> compile_register_parts(const Node& node, const Source& source) {
    const auto& given = source.contract.file;
    const auto outline = lang::read_outline(given);
    if (!outline || given.version > 1) return {source};
    std::vector<Source> parts;
    for (const auto& name : outline->contracts) {
        if (name == given.name) {
            parts.push_back(source);
            continue;
        }
        const auto registered = node.find("/v1/contracts/" + name);
        if (registered && number_of(*registered, "version") > 1) continue;
        const auto path = std::filesystem::path{source.file}.replace_filename(name + ".jot");
        const auto problem = fmt::format("Nothing was registered. The register also needs version "
                                         "1 of the contract {} in the file {}.",
                                         name, path.string());
        if (!std::filesystem::exists(path)) throw UsageError{problem};
        auto part = compile_file(path.string(), request_generation(node));
        if (part.contract.file.name != name || part.contract.file.version > 1)
            throw UsageError{problem};
        parts.push_back(std::move(part));
    }
    return parts;
}

RoleGrants list_import_roles(const Node& node, const std::string& wallet,
                             const std::vector<Source>& parts) {
    const auto node_wallet = base::loose::text_or_empty(node.get("/v1/status"), "wallet");
    RoleGrants grants;
    for (const auto& part : parts) {
        for (const auto& reader : {wallet, node_wallet})
            grants[reader].merge(find_reader_roles(part.contract.file));
        for (const auto& action : part.contract.actions)
            if (action.name.starts_with("create_") && action.roles.size() == 1)
                grants[wallet].insert(action.roles.front());
    }
    return grants;
}

}  // namespace client
