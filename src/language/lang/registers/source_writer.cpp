// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/source_writer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <tuple>

#include "lang/cursor.hpp"
#include "lang/parser.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr std::size_t kGeneratedBytesMax = 1024 * 1024;

using Relocate = std::function<void(Position&)>;

void relocate_expr(Expr& expr, const Relocate& relocate) {
    relocate(expr.position);
    for (Expr& part : expr.parts) relocate_expr(part, relocate);
}

void relocate_body(std::vector<Statement>& body, const Relocate& relocate) {
    for (auto& statement : body) {
        relocate(statement.position);
        for (Expr& part : statement.parts) relocate_expr(part, relocate);
        relocate_body(statement.body, relocate);
        relocate_body(statement.else_body, relocate);
    }
}

}  // namespace

void SourceWriter::add(const std::string& line) {
    text_.append(4 * depth_, ' ').append(line).append("\n");
    origins_.push_back(origin_);
    if (text_.size() > kGeneratedBytesMax) throw TooLong{origin_};
}

void SourceWriter::add_lines(std::string_view text) {
    for (const auto line : std::views::split(text, '\n')) add({line.begin(), line.end()});
}

void SourceWriter::add_function(std::string_view text, const std::string& collection) {
    functions_.emplace_back(collection, true);
    for (const auto part : std::views::split(text, '\n'))
        if (const std::string line{part.begin(), part.end()};
            line.find_first_not_of(' ') != std::string::npos)
            add(line);
    add("");
}

void SourceWriter::open(const std::string& head) {
    add(head + " {");
    ++depth_;
}

void SourceWriter::add_else() {
    --depth_;
    open("} else");
}

void SourceWriter::close() {
    --depth_;
    add("}");
    if (depth_ == 0) add("");
}

void SourceWriter::open_function(const std::string& head, const std::string& collection,
                                 bool writes_directly) {
    functions_.emplace_back(collection, writes_directly);
    open(head);
}

void SourceWriter::walk(const std::string& value, const std::string& path, const Field& field,
                        bool (*is_wanted)(const Type&), const Visitor& visit) {
    const Type& type = field.type;
    if (!has_part(type, is_wanted)) return;
    if (field.optional) open("if (exists(" + value + "))");
    if (is_wanted(type)) visit(value, path, type);
    if (type.is(Type::Kind::list) && has_part(*type.item, is_wanted)) {
        const auto item = "item" + std::to_string(depth_);
        open(fmt::format("for ({} in {})", item, value));
        walk(item, path, {"", *type.item}, is_wanted, visit);
        close();
    } else if (type.is(Type::Kind::record)) {
        for (const Field& inner : *type.fields)
            walk(value + '.' + inner.name, path + '.' + inner.name, inner, is_wanted, visit);
    }
    if (field.optional) close();
}

std::vector<Function> SourceWriter::parse(std::vector<Diagnostic>& diagnostics) const {
    const Relocate relocate = [&](Position& position) {
        position =
            origins_.at(std::min(static_cast<std::size_t>(position.line), origins_.size()) - 1);
    };
    std::vector<Diagnostic> errors;
    auto functions = parse_functions(lex(text_, errors), errors);
    if (!errors.empty()) {  // the first error causes the others
        relocate(errors.front().position);
        diagnostics.push_back(errors.front());
        return {};
    }
    for (std::size_t i = 0; i < functions.size(); ++i) {
        auto& function = functions[i];
        std::tie(function.generated_for, function.writes_directly) = functions_.at(i);
        relocate(function.position);
        relocate_body(function.body, relocate);
        for (auto& parameter : function.parameters)
            parameter.position = parameter.type_expr.position = function.position;
    }
    return functions;
}

std::vector<std::size_t> find_member_uses(const Condition& condition,
                                          const Collection& collection) {
    const auto& tokens = condition.tokens;
    const auto is_at = [&](std::size_t i, std::string_view text) {
        return i < tokens.size() && tokens[i].kind != Token::Kind::text && tokens[i].text == text;
    };
    std::vector<std::size_t> uses;
    for (std::size_t i = 0; i < tokens.size(); ++i) {
        if (tokens[i].kind != Token::Kind::name ||
            find_field(collection.type, tokens[i].text) == nullptr)
            continue;
        const bool is_unit =  // 1 day
            i > 0 && (tokens[i - 1].kind != Token::Kind::symbol || is_at(i - 1, ")"));
        if (!is_unit && !is_at(i - 1, ".") && !is_at(i + 1, "(") && !is_at(i + 1, ":"))
            uses.push_back(i);
    }
    return uses;
}

std::string write_condition(const Condition& condition, const Collection& collection,
                            const std::string& record) {
    auto tokens = condition.tokens;
    for (const auto i : find_member_uses(condition, collection))
        tokens[i].text.insert(0, record + '.');
    return spell(tokens);
}

std::string write_key(const Collection& collection, const std::string& prefix) {
    std::vector<std::string> parts;
    bool is_string = false;
    for (const auto& member : collection.declared->members)
        if (member.is_key) {
            parts.push_back(prefix + member.name);
            is_string = find_field(collection.type, member.name)->type.is(Type::Kind::text);
        }
    if (parts.size() == 1) return is_string ? parts.front() : "text(" + parts.front() + ')';
    return parts.empty() ? "" : fmt::format("key({})", fmt::join(parts, ", "));
}

std::set<std::string> list_needed_optionals(const Condition& condition,
                                            const Collection& collection) {
    std::set<std::string> optional;
    std::set<std::string> tested;
    for (std::size_t i = 0; i < condition.tokens.size(); ++i) {
        const auto& name = condition.tokens[i].text;
        const Field* field = condition.tokens[i].kind == Token::Kind::name
                                 ? find_field(collection.type, name)
                                 : nullptr;
        if (field == nullptr || !field->optional || (i > 0 && condition.tokens[i - 1].text == "."))
            continue;
        (i > 1 && condition.tokens[i - 2].text == "exists" ? tested : optional).insert(name);
    }
    for (const auto& name : tested) optional.erase(name);
    return optional;
}

}  // namespace lang
