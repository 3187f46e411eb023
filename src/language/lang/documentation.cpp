// SPDX-License-Identifier: Apache-2.0
#include "lang/documentation.hpp"

#include <algorithm>
#include <map>

#include "lang/parser.hpp"
#include "lang/registers/expansion.hpp"
#include "lang/registers/literals.hpp"

namespace lang {

using base::Json;

namespace {

/// The text of each line that contains only a comment, by line number.
using CommentLines = std::map<int, std::string_view>;

std::string_view strip_blanks(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

CommentLines find_comment_lines(std::string_view source) {
    CommentLines comments;
    for (int number = 1; !source.empty(); ++number) {
        const auto line = source.substr(0, source.find('\n'));
        if (const auto text = strip_blanks(line); text.starts_with("//"))
            comments[number] = strip_blanks(text.substr(2));
        source.remove_prefix(std::min(line.size() + 1, source.size()));
    }
    return comments;
}

/// Returns the whole comment that contains this line, as one paragraph.
std::string join_comment(const CommentLines& comments, int line) {
    if (!comments.contains(line)) return {};
    while (comments.contains(line - 1)) --line;
    std::string text;
    for (; comments.contains(line); ++line) {
        if (!text.empty() && !comments.at(line).empty()) text += ' ';
        text += comments.at(line);
    }
    return text;
}

std::optional<Json> read_literal(const Expr& expr, const Type& type, const File& file);

std::optional<Json> read_literal_members(const std::vector<std::string>& names,
                                         const std::vector<Expr>& parts, const Type& type,
                                         const File& file) {
    if (names.size() < parts.size()) return std::nullopt;
    auto object = Json::object();
    for (std::size_t i = 0; i < parts.size(); ++i) {  // a call can leave out the last ones
        const Field* field = type.is(Type::Kind::record) ? find_field(type, names[i]) : nullptr;
        auto value = read_literal(parts[i], field == nullptr ? Type{} : field->type, file);
        if (!value) return std::nullopt;
        object.set(names[i], std::move(*value));
    }
    return object;
}

std::optional<Json> read_literal(const Expr& expr, const Type& type, const File& file) {
    using Kind = Expr::Kind;
    if (type.is(Type::Kind::sealed)) return read_literal(expr, *type.item, file);
    if (type.is_quantity()) return read_typed_literal(expr, type, file);
    const bool fits = expr.number >= -base::kJsonIntegerMax && expr.number <= base::kJsonIntegerMax;
    if (expr.kind == Kind::integer && fits) return Json{expr.number};
    if (expr.kind == Kind::text) return Json{expr.text};
    if (expr.kind == Kind::boolean) return Json{expr.number != 0};
    if (expr.kind == Kind::object) return read_literal_members(expr.names, expr.parts, type, file);
    if (expr.kind != Kind::list) return std::nullopt;
    Json::Array items;
    for (const Expr& part : expr.parts) {
        auto item = read_literal(part, type.item ? *type.item : Type{}, file);
        if (!item) return std::nullopt;
        items.push_back(std::move(*item));
    }
    return Json{std::move(items)};
}

Json::Array find_tested_calls(const File& file, const Function& action, TypeTable& types) {
    std::vector<std::string> names;
    std::vector<Field> fields;
    for (const auto& parameter : action.parameters) {
        names.push_back(parameter.name);
        fields.push_back({parameter.name, types.resolve(parameter.type_expr)});
    }
    const auto type = make_record_type(std::move(fields), "the arguments");
    Json::Array calls;
    for (const auto& test : file.tests)
        for (const auto& step : test.steps) {
            if (step.kind != Step::Kind::call || step.refusal) continue;
            if (const Expr& call = step.parts.at(0); call.text == action.name)
                if (auto arguments = read_literal_members(names, call.parts, type, file))
                    calls.push_back(std::move(*arguments));
        }
    return calls;
}

/// A generated action has the comment above its right, or else that of its collection.
std::string find_comment(const CommentLines& comments, const File& file, const Function& action) {
    auto own = join_comment(comments, action.position.line - 1);
    const auto collection =
        std::ranges::find(file.collections, action.generated_for, &Collection::name);
    if (collection == file.collections.end()) return own;
    // The comment above one of several rights does not describe the whole action.
    if (collection->declared && collection->declared->updates.size() > 1 &&
        action.name.starts_with("update_"))
        own.clear();
    // A right that the source does not name has the position of another one.
    const bool is_named =
        (!action.name.starts_with("erase_") && !action.name.starts_with("recompute_")) ||
        std::ranges::find(file.functions, action.position, &Function::position)->name ==
            action.name;
    return is_named && !own.empty() ? own : join_comment(comments, collection->position.line - 1);
}

}  // namespace

std::string comment_above(std::string_view source, int line) {
    return join_comment(find_comment_lines(source), line - 1);
}

Documentation read_documentation(std::string_view source) {
    std::vector<Diagnostic> diagnostics;
    auto file = parse(source, diagnostics);
    if (!diagnostics.empty()) return {};
    TypeTable types{file, diagnostics};
    resolve_collections(file, types);
    expand(file, types, diagnostics);
    const auto comments = find_comment_lines(source);
    Documentation found{join_comment(comments, 1), {}};
    for (const auto& function : file.functions)
        if (function.is_action)
            found.actions.try_emplace(function.name, find_comment(comments, file, function),
                                      find_tested_calls(file, function, types));
    return found;
}

}  // namespace lang
