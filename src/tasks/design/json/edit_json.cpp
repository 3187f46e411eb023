// SPDX-License-Identifier: Apache-2.0
#include "design/json/edit_json.hpp"

#include <algorithm>
#include <utility>

#include "client/errors.hpp"
#include "contract/formats.hpp"
#include "design/json/optional_members.hpp"
#include "design/names.hpp"
#include "registers/types/kind.hpp"

namespace design {

using base::Json;

namespace {

/// The edit that uses a condition refuses an unknown operator, or a wrong number of values.
registers::Condition parse_edited_condition(const Json& json) {
    using registers::Operator;
    const OptionalMembers given{json, {"days", "member", "op", "other", "values", "variable"}};
    const auto op = given.text("op");
    const auto values = given.texts("values");
    registers::Condition condition{.column = given.text("member"),
                                   .op = op == "not_empty" ? Operator::empty
                                                           : registers::parse_operator(op),
                                   .variable = registers::parse_variable(given.text("variable")),
                                   .days = given.integer("days"),
                                   .other = given.text("other")};
    if (condition.op == Operator::empty)
        condition.value = op == "empty";
    else if (condition.op == Operator::in || values.size() > 1)
        condition.value = Json::Array(values.begin(), values.end());
    else if (!values.empty())
        condition.value = values.front();
    return condition;
}

NewType parse_new_type(const OptionalMembers& given) {
    const auto kind = registers::parse_kind(given.has("type") ? given.text("type") : "string");
    if (!kind) throw client::RefusedError{"A type is unknown."};
    NewType type{.kind = *kind,
                 .is_private =
                     *kind != Kind::ref && *kind != Kind::number && given.flag("public") != true,
                 .target = given.text("target"),
                 .characters = given.integer("characters"),
                 .pattern = given.text("pattern")};
    if (const auto decimals = given.number("decimals", contract::kDeclaredDecimalsMax))
        type.decimals = decimals;
    for (const auto& written : given.texts("choices"))
        if (auto choice = make_label(written);
            !choice.empty() && !std::ranges::contains(type.choices, choice))
            type.choices.push_back(std::move(choice));
    return type;
}

/// A `DesignEdit` under the names of its JSON.  All verbs share that schema, so the constructor
/// checks each member, also if the verb does not use it.
struct EditRequest {
    explicit EditRequest(const OptionalMembers& members) : given{members} {
        for (const Json& item : given.list("where")) where.push_back(parse_edited_condition(item));
        if (const Json* found = given.find("sign")) sign = parse_sign_off_choices(*found);
    }

    const OptionalMembers& given;
    std::string member = given.text("member");
    std::string label = given.text("label");
    std::string value = given.text("value");
    std::string language = given.text("language");
    NewType type = parse_new_type(given);
    std::string formula = given.text("formula");
    std::optional<std::size_t> decimals =
        given.has("decimals")
            ? std::optional{given.number("decimals", contract::kDeclaredDecimalsMax)}
            : std::nullopt;
    std::vector<std::string> columns = given.texts("columns");
    std::vector<std::string> published = given.texts("published");
    std::string sort = given.text("sort");
    std::string group = given.text("group");
    bool attention = given.flag("attention") == true;
    std::string introduction = given.text("introduction");
    std::string office = given.text("office");
    std::string declaration = given.text("declaration");
    std::string right = given.text("right");
    std::vector<std::string> roles = given.texts("roles");
    Transition transition{member, given.text("from"), given.text("to")};
    bool reason = given.flag("reason") == true;
    std::string number_label =
        given.has("number_label") ? given.text("number_label") : AddTable{}.number_label;
    registers::Conditions where;
    SignOffChoices sign;
};

Change choose_change(const std::string& verb, const EditRequest& asked) {
    const auto& column = asked.member;
    const auto& label = asked.label;
    const auto& value = asked.value;
    if (verb == "add") return AddColumn{label, asked.type, value};
    if (verb == "add_check") return AddCheck{asked.where, value};
    if (verb == "add_choice") return AddChoices{column, asked.type.choices};
    if (verb == "add_collection")
        return AddTable{value, label, asked.type.is_private, asked.number_label};
    if (verb == "add_form" || verb == "change_form")
        return SetForm{value,        asked.columns,    asked.introduction, verb == "add_form",
                       asked.office, asked.declaration};
    if (verb == "add_sign_off") return AddSignOff{asked.sign};
    if (verb == "add_view")
        return AddView{value,       asked.where,   asked.attention, asked.sort,
                       asked.group, asked.columns, asked.published};
    if (verb == "close_collection") return CloseTable{};
    if (verb == "close_contract") return CloseAllTables{};
    if (verb == "colour_choice") return ColourChoice{column, value, label};
    if (verb == "compute")
        return SetFormula{column, label, asked.formula, asked.decimals, asked.language};
    if (verb == "convert") return ConvertColumn{column, label, asked.type, value};
    if (verb == "correct") return NoChange{};
    if (verb == "decline_history") return DecideHistory{false};
    if (verb == "give_right")
        return SetRight{asked.right, asked.roles, asked.columns, asked.where, true};
    if (verb == "keep_history") return DecideHistory{true};
    if (verb == "make_optional") return SetRequired{column, false};
    if (verb == "publish_view") return PublishView{value, asked.published};
    if (verb == "remove") return RemoveColumn{column};
    if (verb == "remove_check") return RemoveCheck{value};
    if (verb == "remove_collection") return RemoveTable{};
    if (verb == "remove_form") return RemoveForm{value};
    if (verb == "remove_step") return RemoveStep{asked.transition};
    if (verb == "remove_view") return RemoveView{value};
    if (verb == "rename") return RenameColumn{column, label, asked.language};
    if (verb == "rename_choice") return RenameChoice{column, value, label, asked.language};
    if (verb == "rename_collection") return RenameTable{label, value, asked.language};
    if (verb == "require") return SetRequired{column, true};
    if (verb == "retire_choice") return RetireChoice{column, value};
    if (verb == "set_certificate")
        return SetCertificate{value, asked.columns, asked.roles, asked.where, column};
    if (verb == "set_first_state") return SetFirstState{column, value};
    if (verb == "upgrade_template") return UpgradeTemplate{};
    if (verb == "set_group") return SetGroup{value};
    if (verb == "set_length") return SetLength{column, asked.type.characters};
    if (verb == "set_step") return SetStep{asked.transition, asked.roles, label, asked.reason};
    if (verb == "set_time_zone") return SetTimeZone{value};
    if (verb == "take_right")
        return SetRight{asked.right, asked.roles, asked.columns, asked.where, false};
    throw client::RefusedError{"A verb is unknown."};
}

}  // namespace

SignOffChoices parse_sign_off_choices(const Json& json) {
    const OptionalMembers given{json, {"locks", "meaning", "not_author", "role"}};
    SignOffChoices choices{.meaning = given.text("meaning"),
                           .excludes_authors = given.flag("not_author") == true,
                           .locks = given.flag("locks") == true};
    if (given.has("role")) choices.role = given.text("role");
    return choices;
}

Edit parse_edit(const Json& json) {
    const OptionalMembers given{
        json, {"attention",    "characters", "choices",      "collection",  "columns",  "decimals",
               "formula",      "from",       "group",        "label",       "language", "member",
               "number_label", "public",     "published",    "reason",      "right",    "roles",
               "sign",         "sort",       "target",       "to",          "type",     "value",
               "verb",         "where",      "introduction", "declaration", "office",   "pattern"}};
    return {given.text("collection"), choose_change(given.text("verb"), EditRequest{given})};
}

}  // namespace design
