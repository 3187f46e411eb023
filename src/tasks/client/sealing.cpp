// SPDX-License-Identifier: Apache-2.0
#include "client/sealing.hpp"

#include <map>

#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "client/organisations/value_readers.hpp"
#include "ledger/actions.hpp"
#include "os/random.hpp"

namespace client {

using base::Json;

namespace {

std::string read_action_name(const Json& action) {
    const Json* name = action.find("action");
    if (name == nullptr || name->string() == nullptr)
        throw RefusedError{"Each action must be a JSON object whose member `action` is its name."};
    return *name->string();
}

/// Refuses the action of a contract inside `propose_change`, where nothing would seal it.
void check_proposed_actions(const Json& action) {
    const Json* proposed = action.find("actions");
    if (proposed == nullptr || proposed->array() == nullptr) return;
    for (const Json& inner : *proposed->array()) {
        if (const auto name = read_action_name(inner); !ledger::find_protocol_action(name))
            throw RefusedError{"Admins can only approve actions of the protocol. Submit " + name +
                               " in another transaction."};
        check_proposed_actions(inner);
    }
}

}  // namespace

std::string add_fields_hint(const std::string& action, const std::string& mistake) {
    return mistake + " `jotchain actions " + action + "` shows the fields.";
}

void refuse_arguments(const std::string& action, const std::string& mistake) {
    throw RefusedError{add_fields_hint(action, mistake)};
}

Json seal_action(const Node& node, const ArgumentFields& fields, Json action,
                 std::vector<contract::Disclosure>& disclosures) {
    const auto& schema = fields.schema();
    add_declared_readers(node, schema.document(), action);
    auto sealed = contract::seal(schema.document(), action, os::random_bytes, disclosures);
    if (!sealed) throw RefusedError{sealed.error()};
    if (const auto valid = schema.check(*sealed, "action"); !valid)
        throw RefusedError{valid.error()};
    return std::move(*sealed);
}

std::vector<std::string> seal_actions(const Node& node, std::vector<Json>& actions,
                                      std::vector<contract::Disclosure>& disclosures) {
    std::map<std::string, ArgumentFields> functions;
    std::vector<std::string> sign_offs;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        Json& action = actions[i];
        const auto name = read_action_name(action);
        if (ledger::find_protocol_action(name)) {
            check_proposed_actions(action);
            continue;
        }
        if (!functions.contains(name)) functions.emplace(name, ArgumentFields::request(node, name));
        if (const auto mistake = functions.at(name).find_mistake(action))
            refuse_arguments(name, actions.size() == 1
                                       ? *mistake
                                       : "Action " + std::to_string(i + 1) + ": " + *mistake);
        action = seal_action(node, functions.at(name), action, disclosures);
        if (functions.at(name).description().verb() == registers::Verb::sign)
            sign_offs.push_back("You give this sign-off: " +
                                functions.at(name).write_for_shell(action));
    }
    return sign_offs;
}

std::set<std::string> find_reader_roles(const lang::File& contract) {
    std::set<std::string> roles;
    for (const auto& collection : contract.collections)
        if (collection.type.has_private) roles.insert("reads_" + collection.name);
    return roles;
}

Json give_roles_action(const std::string& wallet, const std::set<std::string>& roles) {
    return Json::object({{"action", "set_roles"},
                         {"give", Json::Array(roles.begin(), roles.end())},
                         {"take", Json::Array{}},
                         {"wallet", wallet}});
}

}  // namespace client
