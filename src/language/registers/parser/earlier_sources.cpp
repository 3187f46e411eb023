// SPDX-License-Identifier: Apache-2.0
#include "registers/parser/earlier_sources.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "lang/description.hpp"
#include "lang/parser.hpp"
#include "ledger/contracts/records.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

bool needs_earlier_sources(const Json& contract) {
    return lang::read_generation(contract) < 4 &&
           std::ranges::any_of(
               loose::members_or_none(contract, "collections"),
               [](const auto& one) { return one.value.find("removed") != nullptr; });
}

lang::Lineage derive_lineage(const Json& contract, const std::vector<std::string>& sources) {
    std::map<std::int64_t, std::vector<lang::Collection>> versions;
    for (const auto& source : sources) {
        std::vector<lang::Diagnostic> errors;
        auto file = lang::parse(source, errors);
        if (errors.empty() && file.name == loose::text_or_empty(contract, "name") &&
            file.version < loose::number_or(contract, "version", 0))
            versions[file.version] = std::move(file.collections);
    }
    lang::Lineage lineage;
    for (const auto& [version, collections] : versions)
        for (const auto& collection : collections)
            if (collection.declared)
                lineage[collection.name].add_version(lang::describe_names(*collection.declared));
    return lang::read_lineage(contract, std::move(lineage));
}

lang::Lineage find_lineage(const Json& contract, const ledger::State& state) {
    std::vector<std::string> sources;
    const auto first = ledger::source_key("");
    if (needs_earlier_sources(contract))
        state.for_each_from(first, [&](auto collection, auto key, auto text) {
            if (collection != first.collection || !key.starts_with(first.key)) return false;
            sources.push_back(loose::text_or_empty(base::parse_json(text).value(), "source"));
            return true;
        });
    return derive_lineage(contract, sources);
}

}  // namespace registers
