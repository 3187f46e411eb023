// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/typed_actions.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>

#include "client/client.hpp"
#include "client/identifiers/identifier_doubts.hpp"
#include "client/normal_texts.hpp"
#include "client/sealing.hpp"
#include "ledger/actions.hpp"
#include "log/notes.hpp"
#include "text/normal_form.hpp"

namespace client {

using base::Json;

namespace {

/// The public texts that the actions of one function may use as keys.
using PossibleKeys = std::set<std::string>;

void check_typed_dates(const ArgumentFields& fields, const Json& action, const std::string& place) {
    visit_texts(fields, action, [&](const ArgumentField& field, const std::string& text) {
        // If a date may be empty or is missing, the check of the schema says so.
        if (field.is_date() && !text.empty())
            if (const auto date = field.parse(text); !date)
                refuse_arguments(fields.action(), place + date.error());
        return text;
    });
}

/// If no field is named like an id, any of them may be one.
void add_possible_keys(const ArgumentFields& fields, const Json& action, PossibleKeys& keys) {
    const bool has_id = std::ranges::any_of(fields.fields(), is_id_field);
    visit_texts(fields, action, [&](const ArgumentField& field, const std::string& text) {
        if (!field.is_private && (is_id_field(field) || !has_id)) keys.insert(text);
        return text;
    });
}

std::vector<std::string> request_function_collections(const Node& node, const std::string& name) {
    const auto path = "/v1/state/functions/" + name;
    const auto version = number_of(node.get(path), "version");
    return texts_of(node.get(path + '@' + std::to_string(version)), "collections");
}

void warn_of_look_alike(const std::string& id, const std::string& other) {
    logging::write_note(
        fmt::format("warning: The id {} looks like {}, but differs from it. A record with "
                    "this id becomes a second record.",
                    base::quote_json(id), other));
}

/// A node that cannot answer now must not delay the transaction, so there is no warning then.
void warn_of_look_alike_keys(const Node& node, const ArgumentFields& fields, PossibleKeys keys) {
    auto matches = request_key_matches(node, keys).value_or(std::vector<KeyMatch>{});
    std::vector<std::string> used;
    if (!matches.empty()) used = request_function_collections(node, fields.action());
    std::erase_if(matches, [&used](const KeyMatch& match) {
        return !match.exists || !std::ranges::contains(used, match.collection);
    });
    for (const auto& match : matches)
        if (match.key == match.text) keys.erase(match.text);
    for (const auto& match : matches)
        if (keys.erase(match.text) > 0)
            warn_of_look_alike(match.text, base::quote_json(match.key) + " in " + match.collection);
    if (std::ranges::none_of(fields.fields(), is_id_field)) return;
    std::map<std::string, std::string> by_look;
    for (const auto& key : keys)
        if (const auto [other, is_new] = by_look.emplace(text::look_alike_key(key), key); !is_new)
            warn_of_look_alike(key, base::quote_json(other->second) + " in this transaction");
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
    std::map<std::string, PossibleKeys> keys;  // by function
    std::map<std::string, std::vector<const Json*>> valid;
    for (const auto& [i, fields] : calls) {
        actions[i] = texts.normalise(*fields, actions[i]);
        check_typed_dates(*fields, actions[i],
                          actions.size() == 1 ? "" : fmt::format("Action {}: ", i + 1));
        // A mistake can have put a private value into a public field.  Sealing reports it.
        if (fields->find_mistake(actions[i])) continue;
        add_possible_keys(*fields, actions[i], keys[fields->action()]);
        valid[fields->action()].push_back(&actions[i]);
    }
    for (const auto& [name, possible] : keys) {
        warn_of_look_alike_keys(node, functions.at(name), possible);
        warn_of_identifiers(node, functions.at(name), valid.at(name));
    }
}

}  // namespace client
