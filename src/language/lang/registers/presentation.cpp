// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/presentation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <expected>
#include <map>

#include "lang/cursor.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/registers/certificates.hpp"
#include "lang/registers/generated_actions.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/published_columns.hpp"
#include "lang/rights/view_conditions.hpp"

namespace lang {

using base::Json;

namespace {

template <class T>
using OrDiagnostic = std::expected<T, Diagnostic>;

std::unexpected<Diagnostic> make_error(Position position, std::string message,
                                       std::string hint = {}) {
    return std::unexpected{Diagnostic{position, std::move(message), std::move(hint)}};
}

/// Returns the type of the items of a list, or of the plain value of a private one.
const Type& innermost_type(const Type& type) {
    // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): no caller passes a temporary
    return type.item ? innermost_type(*type.item) : type;
}

/// Reads `caller`, `organisation`, `today` and `today + 30 days`.
std::optional<Json> describe_variable(const Expr& value, const Type& type, const File& file) {
    const auto is_name = [](const Expr& expr, const char* name) {
        return expr.kind == Expr::Kind::name && expr.text == name;
    };
    const bool is_text = type.is(Type::Kind::text);
    if ((type.is(Type::Kind::date) && is_name(value, "today")) ||
        (is_text && type.party != Party::organisation && is_name(value, "caller")) ||
        (is_text && type.party != Party::wallet && is_name(value, "organisation")))
        return Json::object({{"variable", value.text}});
    const bool is_sum =
        value.kind == Expr::Kind::binary && (value.text == "+" || value.text == "-");
    if (!is_sum || !type.is(Type::Kind::date) || !is_name(value.parts[0], "today"))
        return std::nullopt;
    const auto days = read_typed_literal(value.parts[1], basic_type(Type::Kind::integer), file);
    if (!days) return std::nullopt;
    return Json::object({{"days", value.text == "+" ? *days->integer() : -*days->integer()},
                         {"variable", "today"}});
}

OrDiagnostic<Json> describe_comparison(const View::Filter& filter, Type type, const File& file,
                                       const std::string& subject) {
    const auto& [member, relation, value] = filter;
    for (const Expr* amount : {&value, value.parts.empty() ? &value : &value.parts.back()})
        if (amount->unit != TimeUnit::none && amount->unit != TimeUnit::day)
            return make_error(amount->position, subject + " can only count days",
                              "write `today + 30 days`");
    if (relation == "revoked")
        return make_error(member.position, subject + " cannot test `revoked` here",
                          "only the condition of a view that is not published can");
    if (relation == "empty") return Json::object({{"value", value.number != 0}});
    if (type.is(Type::Kind::sealed)) type = Type{*type.item};
    const bool is_range = relation != "eq" && relation != "ne" && relation != "in";
    if (is_range ? !type.is_quantity() && !type.is(Type::Kind::integer)
                 : !type.is_word() && !type.is(Type::Kind::text))
        return make_error(member.position,
                          subject + " cannot compare " + type.name + " in this way");
    if (is_range) type.limits = nullptr;
    if (relation == "in") type = make_list_type(type);
    if (auto misfit = find_misfit(resolve_constant(value, file), type, true))
        return std::unexpected{*misfit};
    if (auto literal = read_typed_literal(value, type, file))
        return Json::object({{"value", *literal}});
    if (auto variable = describe_variable(value, type, file)) return *variable;
    return make_error(
        value.position, subject + " cannot compare " + quoted(member.text) + " with this value",
        value.text == "none"
            ? "write " + quoted("!exists(" + member.text + ')')
            : "use a literal, `caller` or `organisation`, or for a `date` also `today + 30 days`");
}

OrDiagnostic<std::string> describe_group(const View& view, const Type& record) {
    const Token& member = *view.group;
    const auto type = find_member_type(record, member);
    if (!type) return std::unexpected{type.error()};
    const Type& plain = type->is(Type::Kind::sealed) ? *type->item : *type;
    if (!plain.is_word() && !plain.is(Type::Kind::text))
        return make_error(member.position, "a view cannot group by " + plain.name);
    if (view.group_period.empty()) return member.text;
    if (!plain.is(Type::Kind::date) && !plain.is(Type::Kind::instant))
        return make_error(member.position, quoted(view.group_period) + " needs a date or a time");
    return view.group_period + ':' + member.text;
}

OrDiagnostic<Json::Array> describe_columns(const std::vector<Token>& members, const Type& record) {
    Json::Array columns;
    for (const Token& member : members) {
        if (const auto type = find_member_type(record, member); !type)
            return std::unexpected{type.error()};
        if (std::ranges::contains(columns, Json{member.text}))
            return make_error(member.position, quoted(member.text) + " is shown twice");
        columns.emplace_back(member.text);
    }
    return columns;
}

OrDiagnostic<Json> describe_view(const View& view, const File& file) {
    const auto& name = view.collection.text;
    const auto collection = std::ranges::find(file.collections, name, &Collection::name);
    if (collection == file.collections.end() || collection->is_hidden)
        return make_error(view.collection.position,
                          "this contract has no collection " + quoted(name));
    if (view.name.empty() || &*std::ranges::find(file.views, view.name, &View::name) != &view)
        return make_error(view.position, "each view needs a name of its own");
    const auto shown = make_shown_type(*collection);
    const auto filters = describe_view_condition(view, *collection, file);
    if (!filters) return std::unexpected{filters.error()};
    auto entry = Json::object({{"collection", name}, {"name", view.name}, {"where", *filters}});
    if (view.needs_attention) entry.set("attention", true);
    if (!view.roles.empty()) entry.set("roles", Json::Array(view.roles.begin(), view.roles.end()));
    const auto columns = describe_columns(view.columns, shown);
    if (!columns) return std::unexpected{columns.error()};
    if (!columns->empty()) entry.set("columns", *columns);
    if (!view.published.empty()) {
        const auto reached = add_path_fields(shown, view.published, *collection, file);
        if (!reached) return std::unexpected{reached.error()};
        const auto published = describe_columns(view.published, *reached);
        if (!published) return std::unexpected{published.error()};
        if (auto error = find_publishing_error(view, *collection, *reached))
            return std::unexpected{*error};
        entry.set("published", *published);
    }
    if (view.group) {
        const auto group = describe_group(view, shown);
        if (!group) return std::unexpected{group.error()};
        entry.set("group", *group);
    }
    if (!view.sort) return entry;
    if (const auto type = find_member_type(shown, *view.sort); !type)
        return std::unexpected{type.error()};
    entry.set("sort", (view.is_descending ? "-" : "") + view.sort->text);
    return entry;
}

std::vector<std::string> list_step_labels(const File& file) {
    std::vector<std::string> labels;
    for (const auto& collection : file.collections)
        if (collection.declared)
            for (const auto& right : collection.declared->updates)
                if (right.step && !right.step->label.empty()) labels.push_back(right.step->label);
    return labels;
}

void collect_messages(const std::vector<Statement>& body, std::vector<std::string>& messages) {
    for (const auto& statement : body) {
        const bool refuses =
            statement.kind == Statement::Kind::require || statement.kind == Statement::Kind::fail;
        if (refuses && statement.parts.back().kind == Expr::Kind::text)
            messages.push_back(statement.parts.back().text);
        collect_messages(statement.body, messages);
        collect_messages(statement.else_body, messages);
    }
}

/// Returns the literals with which the author's own code refuses a call.
std::vector<std::string> list_own_messages(const File& file) {
    std::vector<std::string> messages;
    for (const auto& function : file.functions)
        if (function.generated_for.empty()) collect_messages(function.body, messages);
    return messages;
}

/// Returns the name of a label in the description, and the type whose members can follow.
OrDiagnostic<std::pair<std::string, Type>> resolve_label_root(const Token& root, const File& file) {
    std::vector<std::string> known;
    const auto is_root = [&](const std::string& name) {
        return known.emplace_back(name) == root.text;
    };
    if (root.kind == Token::Kind::text) {
        if (std::ranges::any_of(file.views, is_root, &View::name) ||
            std::ranges::any_of(file.forms, is_root, &Form::name))
            return std::pair{"view:" + root.text, Type{}};
        for (const auto& certificate : file.certificates)
            if (is_root(certificate.title))
                return std::pair{"singular:" + name_issued_collection(certificate), Type{}};
        if (std::ranges::any_of(list_step_labels(file), is_root))
            return std::pair{"step:" + root.text, Type{}};
        if (std::ranges::any_of(list_own_messages(file), is_root))
            return std::pair{"message:" + root.text, Type{}};
        return make_error(root.position,
                          (file.certificates.empty()
                               ? "this contract has no view "
                               : "this contract has no view or certificate ") +
                              quoted(root.text),
                          suggest_name(root.text, known));
    }
    for (const auto& collection : file.collections)
        if (is_root(collection.name)) return std::pair{root.text, make_shown_type(collection)};
    for (const auto& action : file.functions) {
        if (!action.is_action || !is_root(action.name)) continue;
        std::vector<Field> fields;
        fields.reserve(action.parameters.size());
        for (std::size_t i = 0; i < action.parameters.size(); ++i)
            fields.push_back({action.variables[i].name, action.variables[i].type});
        return std::pair{root.text, make_record_type(std::move(fields), action.name)};
    }
    for (const auto& collection : file.collections)
        if (collection.declared && is_root(collection.declared->singular))
            return std::pair{"singular:" + collection.name, Type{}};
    return make_error(root.position,
                      "this contract has no collection or action " + quoted(root.text),
                      suggest_name(root.text, known));
}

OrDiagnostic<std::string> resolve_label(const Label& label, const File& file) {
    auto root = resolve_label_root(label.path.front(), file);
    if (!root) return std::unexpected{root.error()};
    auto [name, type] = std::move(*root);
    for (const Token& step : std::span{label.path}.subspan(1)) {
        const Type outer = innermost_type(type);
        if (step.kind == Token::Kind::text) {
            const auto choices = outer.limits ? outer.limits->choices : std::vector<std::string>{};
            if (!std::ranges::contains(choices, step.text))
                return make_error(step.position,
                                  quoted(step.text) + " is not one of the allowed values",
                                  suggest_name(step.text, choices));
            name += '=' + step.text;
            type = {};
        } else if (const auto member = find_member_type(outer, step)) {
            name += '.' + step.text;
            type = *member;
        } else {
            return std::unexpected{member.error()};
        }
    }
    // The comment of a form is its introduction.
    const bool is_form = name.starts_with("view:") &&
                         std::ranges::contains(file.forms, label.path.front().text, &Form::name);
    if (!label.comment.empty() && !is_form && name.find_first_of(":=") != std::string::npos)
        return make_error(label.path.back().position,
                          "only a collection, a member, an action or a parameter has a comment");
    return name;
}

Json describe_labels(const File& file, std::vector<Diagnostic>& diagnostics) {
    std::map<std::string, Json> languages;
    for (const auto& label : file.labels) {
        if (diagnostics.size() >= kDiagnosticsMax) break;
        auto& texts = languages.try_emplace(label.language, Json::object()).first->second;
        const auto name = resolve_label(label, file);
        if (!name)
            diagnostics.push_back(name.error());
        else if (texts.find(escape_label_name(*name)) != nullptr)
            diagnostics.push_back({label.path.back().position, "this has a label already", ""});
        else
            texts.set(escape_label_name(*name), label.text);
        if (name && !label.comment.empty())
            texts.set("comment:" + escape_label_name(*name), label.comment);
        // A view can have the same name as a step.
        if (const Token& root = label.path.front();
            name && root.kind == Token::Kind::text &&
            std::ranges::contains(list_step_labels(file), root.text))
            texts.set(escape_label_name("step:" + root.text), label.text);
    }
    auto all = Json::object();
    for (auto& [language, texts] : languages) all.set(language, std::move(texts));
    return all;
}

Json describe_actions(const File& file, const TypeTable& types) {
    auto actions = Json::object();
    for (const auto& action : file.functions) {
        if (!action.is_action || !action.generated_for.empty()) continue;
        std::vector<TypeExpr::Member> parameters;
        parameters.reserve(action.parameters.size());
        for (const auto& [position, name, type, optional] : action.parameters)
            parameters.push_back({position, name, type, optional});
        auto entry = Json::object({{"order", list_member_paths(parameters, types)}});
        if (action.for_any_owner) entry.set("any_owner", true);
        if (action.needs_own_key) entry.set("own_key", true);
        Json::Array parties;
        for (const Token& party : action.parties) parties.emplace_back(party.text);
        if (!parties.empty()) entry.set("for", std::move(parties));
        if (const auto* reason = find_reason(action); reason != nullptr && file.generation >= 3)
            entry.set("reason", reason->optional ? "optional" : "required");
        actions.set(action.name, std::move(entry));
    }
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        for (const auto& right : collection.declared->rights) {
            auto entry = Json::object({{"collection", collection.name}, {"verb", right.verb}});
            if (right.condition) entry.set("condition", spell(right.condition->tokens));
            if (right.for_any_owner) entry.set("any_owner", true);
            if (right.needs_own_key) entry.set("own_key", true);
            if (!right.sign_off.empty()) entry.set("sign", right.sign_off);
            if (takes_reason(right, collection, file))
                entry.set("reason", right.needs_reason ? "required" : "optional");
            actions.set(name_action(right, collection), std::move(entry));
        }
    }
    return actions;
}

}  // namespace

std::string escape_label_name(std::string_view name) {
    std::string escaped;
    for (const char c : name) {
        const auto byte = static_cast<unsigned char>(c);
        escaped += byte >= 0x80U || c == '%' ? fmt::format("%{:02X}", byte) : std::string(1, c);
    }
    return escaped;
}

OrDiagnostic<Type> find_member_type(const Type& record, const Token& member) {
    if (!record.is(Type::Kind::record))
        return make_error(member.position, record.name + " has no members");
    if (const Field* field = find_field(record, member.text)) return field->type;
    return make_error(member.position, record.name + " has no member " + quoted(member.text),
                      suggest_name(member.text, list_field_names(record)));
}

OrDiagnostic<Json::Array> describe_filters(const std::vector<View::Filter>& filters,
                                           const Type& record, const File& file,
                                           const std::string& subject) {
    Json::Array described;
    for (const auto& filter : filters) {
        const auto type = find_member_type(record, filter.member);
        if (!type) return std::unexpected{type.error()};
        auto entry = describe_comparison(filter, *type, file, subject);
        if (!entry) return std::unexpected{entry.error()};
        entry->set("member", filter.member.text);
        entry->set("op", filter.relation);
        described.push_back(std::move(*entry));
    }
    return described;
}

Json::Array list_member_paths(const std::vector<TypeExpr::Member>& members,
                              const TypeTable& types) {
    Json::Array paths;
    for (const auto& member : members) {
        paths.emplace_back(member.name);
        const TypeExpr* inner = &member.type_expr;
        while (!inner->item.empty()) inner = &inner->item.front();
        for (const auto& path : list_member_paths(types.members_of(*inner), types))
            paths.emplace_back(member.name + '.' + *path.string());
    }
    return paths;
}

Json describe_presentation(const File& file, const TypeTable& types,
                           std::vector<Diagnostic>& diagnostics) {
    auto description = Json::object({{"actions", describe_actions(file, types)}});
    Json::Array views;
    for (const auto& view : file.views) {
        if (auto entry = describe_view(view, file))
            views.push_back(std::move(*entry));
        else
            diagnostics.push_back(entry.error());
    }
    if (!views.empty()) description.set("views", std::move(views));
    if (!file.labels.empty()) description.set("labels", describe_labels(file, diagnostics));
    return description;
}

}  // namespace lang
