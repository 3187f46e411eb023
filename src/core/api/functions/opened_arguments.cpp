// SPDX-License-Identifier: Apache-2.0
#include "api/functions/opened_arguments.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/access/reader_sources.hpp"
#include "registers/catalog.hpp"
#include "registers/differences/schema_members.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

/// Clients add such a reader without asking their user.
bool adds_reader(const Json& earlier, const Json& params) {
    const auto known = registers::read_reader_sources(earlier);
    return std::ranges::any_of(registers::read_reader_sources(params), [&](const auto& source) {
        return !std::ranges::contains(known, source);
    });
}

/// A restricted argument that is gone counts if a new one could be the same under another name.
Json::Array compare_readers(const Json& earlier, const Json& params) {
    const auto before = registers::list_schema_members(&earlier);
    const auto after = registers::list_schema_members(&params);
    const bool was_restricted = contract::has_readers_argument(earlier);
    const bool is_widened = !contract::has_readers_argument(params) || adds_reader(earlier, params);
    const auto is_open = [&](const registers::SchemaMember& member) {
        return !member.is_private || (was_restricted && is_widened);
    };
    const bool may_be_renamed = was_restricted && std::ranges::any_of(after, [&](const auto& item) {
                                    return !before.contains(item.first) && is_open(item.second);
                                });
    Json::Array opened;
    for (const auto& [path, member] : before) {
        const auto now = after.find(path);
        if (member.is_private && (now == after.end() ? may_be_renamed : is_open(now->second)))
            opened.emplace_back(path);
    }
    return opened;
}

}  // namespace

std::optional<Json> find_opened_arguments(const Json& params,
                                          const Json::Array& earlier_functions) {
    std::optional<Json> found;
    for (const Json& earlier : earlier_functions) {
        const auto& earlier_params = loose::member_or_null(earlier, "params");
        auto arguments = compare_readers(earlier_params, params);
        if (arguments.empty()) continue;
        const bool was_restricted = contract::has_readers_argument(earlier_params);
        found = Json::object({{"arguments", std::move(arguments)},
                              {"restricted", was_restricted},
                              {"version", registers::read_version(earlier)}});
        if (was_restricted) break;
    }
    return found;
}

}  // namespace api
