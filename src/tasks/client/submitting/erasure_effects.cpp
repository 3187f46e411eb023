// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/erasure_effects.hpp"

#include <set>

#include "base/loose_json.hpp"
#include "client/lists/collections.hpp"

namespace client {

std::vector<std::string> describe_erasure_effects(const Node& node,
                                                  const base::Json::Array& actions) {
    namespace loose = base::loose;
    std::set<std::string> names;
    for (const auto& action : actions)
        if (action.find("erased") != nullptr) names.insert(loose::text_or_empty(action, "action"));
    std::vector<std::string> texts;
    if (names.empty()) return texts;
    for (const auto& contract : request_registers(node)) {
        if (contract->is_retired) continue;
        for (const auto& action : contract->actions) {
            if (!names.contains(action.name) || action.verb != registers::Verb::erase) continue;
            texts.push_back(action.name +
                            " also erases the private reasons of all changes of the record, and "
                            "the earlier values of these columns, also under their earlier names.");
            if (!contract->table(action.collection).sign_offs.empty())
                texts.back() += " If the record loses a value, its sign-offs and their locks end.";
        }
    }
    return texts;
}

}  // namespace client
