// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/erasure_effects.hpp"

#include <set>

#include "base/loose_json.hpp"
#include "registers/table.hpp"

namespace client {

std::vector<std::string> describe_erasure_effects(const Node& node,
                                                  const base::Json::Array& actions) {
    namespace loose = base::loose;
    std::set<std::string> names;
    for (const auto& action : actions)
        if (action.find("erased") != nullptr) names.insert(loose::text_or_empty(action, "action"));
    std::vector<std::string> texts;
    if (names.empty()) return texts;
    const auto answer = node.get("/v1/contracts");
    for (const auto& one : loose::items_or_none(loose::member_or_null(answer, "contracts"))) {
        if (one.find("retired") != nullptr) continue;
        const auto& all =
            loose::member_or_null(loose::member_or_null(one, "description"), "actions");
        for (const auto& [name, action] : loose::members_or_none(all)) {
            if (!names.contains(name) || loose::text_or_empty(action, "verb") != "erase") continue;
            texts.push_back(name +
                            " also erases the private reasons of all changes of the record, and "
                            "the earlier values of these columns, also under their earlier names.");
            const auto entry =
                registers::find_collection_entry(one, loose::text_or_empty(action, "collection"));
            if (entry.find("signs") != nullptr)
                texts.back() += " If the record loses a value, its sign-offs and their locks end.";
        }
    }
    return texts;
}

}  // namespace client
