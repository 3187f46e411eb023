// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/typed_actions.hpp"

#include <fmt/core.h>

#include <map>

#include "client/client.hpp"
#include "client/normal_texts.hpp"
#include "client/sealing.hpp"
#include "ledger/actions.hpp"

namespace client {

using base::Json;

namespace {

void check_typed_dates(const ArgumentFields& fields, const Json& action, const std::string& place) {
    visit_texts(fields, action, [&](const ArgumentField& field, const std::string& text) {
        // If a date may be empty or is missing, the check of the schema says so.
        if (field.is_date() && !text.empty())
            if (const auto date = field.parse(text); !date)
                refuse_arguments(fields.action(), place + date.error());
        return text;
    });
}

}  // namespace

void prepare_typed_actions(const Node& node, std::vector<Json>& actions) {
    std::map<std::string, ArgumentFields> functions;
    std::map<std::size_t, const ArgumentFields*> calls;  // by the index of the action
    NormalTexts texts{node};
    for (std::size_t i = 0; i < actions.size(); ++i) {
        const Json* member = actions[i].find("action");
        const auto* name = member == nullptr ? nullptr : member->string();
        if (name == nullptr || ledger::find_protocol_action(*name)) continue;
        if (!functions.contains(*name))
            functions.emplace(*name, ArgumentFields::request(node, *name));
        calls[i] = &functions.at(*name);
        texts.note(*calls[i], actions[i]);
    }
    for (const auto& [i, fields] : calls) {
        actions[i] = texts.normalise(*fields, actions[i]);
        check_typed_dates(*fields, actions[i],
                          actions.size() == 1 ? "" : fmt::format("Action {}: ", i + 1));
    }
}

}  // namespace client
