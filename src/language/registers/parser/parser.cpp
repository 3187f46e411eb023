// SPDX-License-Identifier: Apache-2.0
#include "registers/parser/parser.hpp"

#include <memory>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "lang/compiler.hpp"
#include "registers/parser/parts.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

Action parse_action(const std::string& name, const Json& entry) {
    const auto reason = loose::text_or_empty(entry, "reason");
    Action action{.name = name,
                  .verb = parse_verb(loose::text_or_empty(entry, "verb")),
                  .sign_off = loose::text_or_empty(entry, "sign"),
                  .condition = loose::text_or_empty(entry, "condition"),
                  .needs_own_key = entry.find("own_key") != nullptr,
                  .is_for_any_owner = entry.find("any_owner") != nullptr,
                  .parties = loose::list_texts(entry, "for"),
                  .order = loose::list_texts(entry, "order"),
                  .spelling = entry};
    if (action.verb != Verb::written) action.collection = loose::text_or_empty(entry, "collection");
    if (!reason.empty()) action.reason = reason == "required" ? Reason::required : Reason::optional;
    return action;
}

View parse_view(const Json& entry) {
    return {.collection = loose::text_or_empty(entry, "collection"),
            .name = loose::text_or_empty(entry, "name"),
            .where = parse_conditions(loose::member_or_null(entry, "where")),
            .sort = loose::text_or_empty(entry, "sort"),
            .group = loose::text_or_empty(entry, "group"),
            .columns = loose::list_texts(entry, "columns"),
            .needs_attention = loose::member_or_null(entry, "attention") == Json{true},
            .roles = loose::list_texts(entry, "roles"),
            .spelling = entry};
}

void add_record(const Json& contract, Register& parsed) {
    parsed.name = loose::text_or_empty(contract, "name");
    parsed.version = loose::number_or(contract, "version", 0);
    parsed.height = loose::number_or(contract, "height", 0);
    parsed.is_retired = contract.find("retired") != nullptr;
    parsed.has_parts = contract::has_parts(contract);
    // In an answer of the API, `source` is the text.
    parsed.source_id =
        loose::text_or_empty(contract, contract.find("source_id") ? "source_id" : "source");
    parsed.token = loose::text_or_empty(contract, "token");
    parsed.functions = loose::list_texts(contract, "functions");
    parsed.powerful_roles = loose::list_texts(contract, "powerful_roles");
}

}  // namespace

Json extract_table(const Json& contract, const std::string& collection) {
    auto entry = loose::part_or_null(contract, {"collections", collection});
    const bool is_index = collection == loose::text_or_empty(contract, "name") + "_index";
    if (is_index && entry.is_null()) return Json::object({{"hidden", true}});
    if (!is_index && entry.find("hidden") != nullptr) entry.erase("hidden");
    return entry;
}

SharedRegister parse_register(const Json& contract) {
    const Json& description = loose::member_or_null(contract, "description");
    Register parsed;
    add_record(contract, parsed);
    parsed.is_described = !description.is_null();
    parsed.generation = lang::read_generation(contract);
    parsed.utc_offset = lang::read_utc_offset(contract);
    if (const Json* group = description.find("register"))
        parsed.group = {loose::text_or_empty(*group, "name"), loose::list_texts(*group, "tables")};
    for (const auto& entry : loose::members_or_none(contract, "collections"))
        parsed.tables.push_back(parse_table(entry.name, extract_table(contract, entry.name)));
    parsed.formulas = DerivedColumns{parsed.tables, parsed.utc_offset};
    for (const auto& [name, entry] : loose::members_or_none(description, "actions"))
        parsed.actions.push_back(parse_action(name, entry));
    for (const Json& entry : loose::items_or_none(loose::member_or_null(description, "views")))
        parsed.views.push_back(parse_view(entry));
    if (!parsed.is_retired) add_offers(contract, parsed);
    add_labels(contract, parsed);
    return std::make_shared<const Register>(std::move(parsed));
}

SharedRegister parse_register(const lang::Contract& compiled) {
    return parse_register(Json::object({{"collections", compiled.collections},
                                        {"description", compiled.description},
                                        {"name", compiled.file.name},
                                        {"version", compiled.file.version}}));
}

}  // namespace registers
