// SPDX-License-Identifier: Apache-2.0
#include "registers/register_json.hpp"

#include <algorithm>
#include <utility>

#include "registers/access/readers.hpp"
#include "registers/parser/parser.hpp"
#include "registers/types/changes.hpp"
#include "registers/types/type_json.hpp"

namespace registers {

using base::Json;

namespace {

const char* name_presence(Presence presence) {
    switch (presence) {
        case Presence::optional: return "optional";
        case Presence::required_in_new_records: return "required_in_new_records";
        case Presence::required: return "required";
        case Presence::always_stored: return "always_stored";
    }
    std::unreachable();
}

const char* name_origin(Origin origin) {
    switch (origin) {
        case Origin::entered: return "entered";
        case Origin::initial: return "initial";
        case Origin::numbered: return "numbered";
        case Origin::automatic: return "automatic";
        case Origin::sign_off: return "sign_off";
        case Origin::computed: return "computed";
        case Origin::derived: return "derived";
    }
    std::unreachable();
}

const char* name_clock_default(ClockDefault value) {
    switch (value) {
        case ClockDefault::none: return "none";
        case ClockDefault::today: return "today";
        case ClockDefault::now: return "now";
    }
    std::unreachable();
}

const char* name_privacy(Privacy privacy) {
    switch (privacy) {
        case Privacy::none: return "none";
        case Privacy::readers: return "readers";
        case Privacy::owner: return "owner";
    }
    std::unreachable();
}

const char* name_purpose(Check::Purpose purpose) {
    switch (purpose) {
        case Check::Purpose::rule: return "rule";
        case Check::Purpose::requires_column:
        case Check::Purpose::requires_converted:
        case Check::Purpose::requires_in_new_records: return "requires";
        case Check::Purpose::closes_table: return "closes";
    }
    std::unreachable();
}

const char* name_reason(Reason reason) {
    switch (reason) {
        case Reason::none: return "none";
        case Reason::optional: return "optional";
        case Reason::required: return "required";
    }
    std::unreachable();
}

class RegisterWriter {
  public:
    RegisterWriter(const Register& parsed, const std::string& language, TableSchemas schemas)
        : register_{parsed}, language_{language}, schemas_{schemas} {}

    [[nodiscard]] Json write() const {
        Json::Array messages;
        for (const auto& [text, labels] : register_.messages)
            messages.push_back(Json::object({{"label", write(labels)}, {"text", text}}));
        auto json = Json::object({{"actions", write(register_.actions)},
                                  {"forms", write(register_.forms)},
                                  {"functions", write(register_.functions)},
                                  {"generation", register_.generation},
                                  {"height", register_.height},
                                  {"messages", std::move(messages)},
                                  {"name", register_.name},
                                  {"powerful_roles", write(register_.powerful_roles)},
                                  {"retired", register_.is_retired},
                                  {"source_id", register_.source_id},
                                  {"tables", write(register_.tables)},
                                  {"time_zone", register_.time_zone},
                                  {"utc_offset", register_.utc_offset.minutes},
                                  {"version", register_.version},
                                  {"views", write(register_.views)}});
        if (const auto& group = register_.group)
            json.set("group",
                     Json::object({{"name", group->name}, {"tables", write(group->tables)}}));
        return json;
    }

  private:
    template <class Item, class... Context>
    [[nodiscard]] Json write(const std::vector<Item>& items, const Context&... context) const {
        Json::Array list;
        list.reserve(items.size());
        for (const auto& item : items) list.push_back(write(item, context...));
        return Json(std::move(list));
    }

    [[nodiscard]] static Json write(const std::string& text) { return text; }

    [[nodiscard]] Json write(const Labels& labels) const { return labels.choose(language_); }

    [[nodiscard]] Json write(const Choice& choice) const {
        return Json::object({{"colour", choice.colour},
                             {"label", write(choice.labels)},
                             {"retired", choice.is_retired},
                             {"value", choice.value}});
    }

    [[nodiscard]] Json write(const Column& column, const Table& table) const {
        const auto& path = column.path;
        auto json = Json::object({{"askable", column.is_askable},
                                  {"choices", write(column.choices)},
                                  {"clock_default", name_clock_default(column.clock_default)},
                                  {"comment", column.comments.choose(language_, column.comment)},
                                  {"formula", column.formula},
                                  {"key", column.is_key},
                                  {"label", write(column.labels)},
                                  {"linked_tables", write(column.linked_tables)},
                                  {"name", column.name},
                                  {"names_reader", std::ranges::contains(table.readers, path)},
                                  {"origin", name_origin(column.origin)},
                                  {"parts", write(column.parts, table)},
                                  {"path", path},
                                  {"presence", name_presence(column.presence)},
                                  {"private", column.type.is_private},
                                  {"prominence", name_prominence(column.prominence)},
                                  {"replaces", table.lineage.find_replaced(path)},
                                  {"successor", table.lineage.find_successor(path)},
                                  {"target", column.type.target},
                                  {"unique", column.is_unique}});
        if (column.number_pattern) json.set("number_pattern", *column.number_pattern);
        if (!column.schema.is_null()) {
            json.set("schema", column.schema);
            json.set("type", write_type(column.schema, column.name));
            if (auto changes = write_changes(column)) json.set("changes", std::move(*changes));
        }
        if (!column.default_value.is_null()) json.set("default", column.default_value);
        if (table.lineage.defaults.contains(path))
            json.set("stored_default", table.lineage.defaults.at(path));
        return json;
    }

    [[nodiscard]] Json write(const Check& check) const {
        return Json::object({{"column", check.column},
                             {"named_columns", write(check.named_columns)},
                             {"purpose", name_purpose(check.purpose)},
                             {"source", check.source}});
    }

    [[nodiscard]] Json write(const ColumnRight& right) const {
        auto json = Json::object({{"condition", right.condition},
                                  {"needs_own_key", right.needs_own_key},
                                  {"needs_reason", right.needs_reason},
                                  {"roles", write(right.roles)},
                                  {"where", write_conditions(right.where)}});
        if (right.columns) json.set("columns", write(*right.columns));
        if (right.is_without_history) json.set("without_history", true);
        return json;
    }

    [[nodiscard]] Json write(const StepRight& step) const {
        auto json = write(step.right);
        json.erase("columns");
        json.set("column", step.column);
        json.set("from", write(step.from));
        json.set("label", write(step.labels));
        json.set("name", step.name);
        json.set("to", step.to);
        return json;
    }

    [[nodiscard]] Json write(const Rights& rights) const {
        Json::Array states;
        for (const auto& [column, state] : rights.states)
            states.push_back(Json::object(
                {{"column", column}, {"creators", write(state.creators)}, {"first", state.first}}));
        return Json::object({{"reached", write(rights.reached)},
                             {"read", write(rights.reads)},
                             {"states", std::move(states)},
                             {"steps", write(rights.steps)},
                             {"update", write(rights.updates)}});
    }

    [[nodiscard]] Json write(const SignOff& sign_off) const {
        return Json::object({{"excludes_authors", sign_off.excludes_authors},
                             {"locks", sign_off.locks},
                             {"meaning", sign_off.meaning},
                             {"name", sign_off.name},
                             {"roles", write(sign_off.roles)}});
    }

    [[nodiscard]] Json write(const Certificate& certificate) const {
        auto json = Json::object({{"roles", write(certificate.roles)},
                                  {"shown", write(certificate.shown)},
                                  {"title", certificate.title},
                                  {"until", certificate.until},
                                  {"where", write_conditions(certificate.where)}});
        if (certificate.is_until_stated) json.set("stated", true);
        if (const auto& rows = certificate.rows)
            json.set("rows", Json::object({{"fallbacks", write(rows->fallbacks)},
                                           {"formulas", rows->formulas},
                                           {"reference", rows->reference},
                                           {"shown", write(rows->shown)},
                                           {"table", rows->table},
                                           {"where", write_conditions(rows->where)}}));
        return json;
    }

    [[nodiscard]] Json write(const Lineage& lineage) const {
        Json::Array columns;
        for (const auto& column : lineage.list_changed_columns())
            columns.push_back(
                Json::object({{"column", column},
                              {"former_names", write(lineage.list_former_names(column))},
                              {"predecessors", write(lineage.list_predecessors(column))},
                              {"stored_names", write(lineage.list_all_names(column))}}));
        return Json(std::move(columns));
    }

    [[nodiscard]] Json write(const Table& table) const {
        auto json = Json::object(
            {{"checks", write(table.checks)},
             {"closed", table.is_closed()},
             {"columns", write(table.with_derived().columns, table)},
             {"comment", table.comments.choose(language_, table.comment)},
             {"declared", table.is_declared},
             {"hidden", table.is_hidden},
             {"key", write(table.key)},
             {"label", write(table.labels)},
             {"lineages", write(table.lineage)},
             {"name", table.name},
             {"order", write(table.order)},
             {"owned", table.is_owned},
             {"privacy", name_privacy(table.privacy)},
             {"prominence", name_prominence(table.prominence)},
             {"removed", write(table.lineage.removed)},
             {"schema", schemas_ == TableSchemas::whole ? table.schema : Json::object()},
             {"shared", table.is_shared},
             {"sign_offs", write(table.sign_offs)},
             {"singular", table.singular},
             {"singular_label", write(table.singular_labels)},
             {"title", table.title}});
        if (!table.has_objects && !table.columns.empty()) json.set("single_value", true);
        if (has_ballots(table)) json.set("secret_choices", true);
        if (!table.menu_group.empty()) json.set("menu_group", table.menu_group);
        if (table.number_pattern) json.set("number_pattern", *table.number_pattern);
        if (table.history) json.set("history_years", table.history->years.value_or(0));
        if (table.rights.is_declared) json.set("rights", write(table.rights));
        if (table.certificate) json.set("certificate", write(*table.certificate));
        return json;
    }

    [[nodiscard]] Json write(const View& view) const {
        const auto& offers = register_.published_views;
        const auto offer = std::ranges::find(offers, view.name, &PublishedView::name);
        const bool is_published = offer != offers.end() && offer->collection == view.collection;
        return Json::object(
            {{"attention", view.needs_attention},
             {"columns", write(view.columns)},
             {"group", view.group},
             {"label", write(view.labels)},
             {"name", view.name},
             {"published", is_published ? write(offer->columns) : Json(Json::Array{})},
             {"roles", write(view.roles)},
             {"sort", view.sort},
             {"table", view.collection},
             {"where", write_conditions(view.where)}});
    }

    [[nodiscard]] Json write(const Form& form) const {
        return Json::object({{"columns", write(form.columns)},
                             {"comment", form.introductions.choose(language_, form.introduction)},
                             {"declaration", form.declaration},
                             {"introduction", form.introduction},
                             {"office", form.office},
                             {"label", write(form.labels)},
                             {"name", form.name},
                             {"table", form.collection}});
    }

    [[nodiscard]] Json write(const Argument& argument) const {
        return Json::object({{"choices", write(argument.choices)},
                             {"comment", write(argument.comments)},
                             {"label", write(argument.labels)},
                             {"offered_column", argument.offered_column},
                             {"path", argument.path}});
    }

    [[nodiscard]] Json write(const Action& action) const {
        return Json::object({{"arguments", write(action.arguments)},
                             {"comment", write(action.comments)},
                             {"condition", action.condition},
                             {"for_any_owner", action.is_for_any_owner},
                             {"label", write(action.labels)},
                             {"name", action.name},
                             {"needs_own_key", action.needs_own_key},
                             {"order", write(action.order)},
                             {"parties", write(action.parties)},
                             {"prominence", name_prominence(action.prominence)},
                             {"reason", name_reason(action.reason)},
                             {"sign_off", action.sign_off},
                             {"table", action.collection},
                             {"verb", name_verb(action.verb)}});
    }

    const Register& register_;
    const std::string& language_;
    TableSchemas schemas_;
};

}  // namespace

Json write_register(const Register& parsed, const std::string& language, TableSchemas schemas) {
    return RegisterWriter{parsed, language, schemas}.write();
}

}  // namespace registers
