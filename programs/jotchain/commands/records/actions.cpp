// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "api/request.hpp"
#include "cli/common_options.hpp"
#include "client/argument_fields.hpp"
#include "client/client.hpp"
#include "client/files/file_arguments.hpp"
#include "client/node.hpp"
#include "contract/disclosure.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/schema.hpp"
#include "tables/registers/correction.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ActionsOptions {
    cli::CommonOptions common;
    std::string name;  // empty: all
};

std::string describe_callers(const Json& function, const ArgumentFields& fields) {
    const auto roles = texts_of(function, "roles");
    return (roles.empty() ? "any wallet" : fmt::format("{}", fmt::join(roles, " or "))) +
           (fields.description().needs_own_key() ? " with an own key" : "");
}

void list_actions(const Node& node, bool json) {
    const auto answer = node.get("/v1/functions");
    const auto& functions = list_of(answer, "functions");
    if (json) return print_json(answer);
    std::map<std::string, registers::SharedRegister> contracts;  // by name
    for (const Json& function : functions) {
        const Json* about = function.find("contract");
        const auto owner = about && about->find("name") ? text_of(*about, "name") : "";
        if (!owner.empty() && !contracts.contains(owner))
            contracts[owner] = request_register(node, owner);
        const auto name = text_of(function, "name");
        const auto fields = tables::require_only_key(
            {name, member_of(function, "params"),
             owner.empty() ? registers::ActionDescription{}
                           : registers::ActionDescription{contracts.at(owner), name}});
        print(fields.action() + ", for " + describe_callers(function, fields));
        std::string line = " ";
        for (const auto& field : fields.fields())
            line += field.is_required ? ' ' + field.short_path() : " [" + field.short_path() + ']';
        if (!fields.fields().empty()) print(line);
    }
    print("");
    print("Fields in brackets are optional. `jotchain actions NAME` shows their types.");
}

/// Returns the fields of the items, if the field is a list of records.
std::vector<ArgumentField> list_item_fields(const ArgumentField& list) {
    const Json* items = list.schema.find("items");
    if (items == nullptr || registers::list_member_schemas(*items).empty() || takes_files(list))
        return {};
    return ArgumentFields{{}, *items}.fields();
}

std::string describe_action_field(const ArgumentField& field) {
    return field.describe() + (field.is_required ? "" : "; optional") +
           (field.is_private ? "; private" : "");
}

void print_action_fields(const ArgumentFields& all) {
    const auto& fields = all.fields();
    std::size_t width = 0;
    for (const auto& field : fields) width = std::max(width, field.short_path().size());
    print(fields.empty() ? "Fields: none" : "Fields:");
    for (const auto& field : fields) {
        auto text = describe_action_field(field);
        if (field.about.is_key) text += "; key";
        if (all.description().verb() == registers::Verb::create &&
            !field.about.default_value.is_null())
            text += "; by default " + base::write_json(field.about.default_value);
        print(fmt::format("  {:{}}  {}", field.short_path(), width, text));
        if (!field.about.hint.empty())
            print(fmt::format("  {:{}}  {}", "", width, field.about.hint));
        for (const auto& inner : list_item_fields(field))
            print(fmt::format("  {:{}}    {}: {}", "", width, inner.path,
                              describe_action_field(inner)));
    }
    if (all.description().verb() == registers::Verb::update)
        print("Fields that you leave out keep their values, and FIELD= removes an optional one. "
              "With revision, the action is refused if the record has another.");
}

void show_action(const Node& node, const ActionsOptions& options) {
    const auto fields = tables::require_only_key(ArgumentFields::request(node, options.name));
    const auto function = node.get("/v1/functions/" + options.name);
    if (options.common.json) return print_json(function);
    print(fmt::format("{}, version {}, for {}", options.name, number_of(function, "version"),
                      describe_callers(function, fields)));
    if (function.find("description")) print(text_of(function, "description"));
    print_action_fields(fields);
    if (contract::has_readers_argument(fields.schema().document()))
        print("The private fields are only for your organisation, and for those that you name with "
              "--readers.");
    const auto& examples = list_of(function, "examples");
    if (examples.empty()) return;
    print("Example:");
    print("  jotchain submit " + fields.write_for_shell(examples.front()));
}

}  // namespace

void add_actions(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "actions",
         .summary = "List the actions that can be submitted, with their fields and roles.",
         .details = "These are the actions of the registered contracts. The actions of the "
                    "protocol have their own commands, such as `jotchain admit`.",
         .example = "jotchain actions add_course"});
    auto& options = command.make_options<ActionsOptions>();
    command.add_text("name", options.name, "action to show with the types of its fields");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] {
        const auto& node = options.common.node();
        if (options.name.empty()) return list_actions(node, options.common.json);
        show_action(node, options);
    });
}

}  // namespace programs
