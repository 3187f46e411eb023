// SPDX-License-Identifier: Apache-2.0
#include "lang/documentation.hpp"

#include <algorithm>
#include <map>

#include "lang/parser.hpp"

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

std::optional<Json> read_literal(const Expr& expr);

std::optional<Json> read_literal_members(const std::vector<std::string>& names,
                                         const std::vector<Expr>& parts) {
    if (names.size() != parts.size()) return std::nullopt;
    auto object = Json::object();
    for (std::size_t i = 0; i < names.size(); ++i) {
        auto value = read_literal(parts[i]);
        if (!value) return std::nullopt;
        object.set(names[i], std::move(*value));
    }
    return object;
}

std::optional<Json> read_literal(const Expr& expr) {
    using Kind = Expr::Kind;
    const bool fits = expr.number >= -base::kJsonIntegerMax && expr.number <= base::kJsonIntegerMax;
    if (expr.kind == Kind::integer && fits) return Json{expr.number};
    if (expr.kind == Kind::text) return Json{expr.text};
    if (expr.kind == Kind::boolean) return Json{expr.number != 0};
    if (expr.kind == Kind::object) return read_literal_members(expr.names, expr.parts);
    if (expr.kind != Kind::list) return std::nullopt;
    Json::Array items;
    for (const Expr& part : expr.parts) {
        auto item = read_literal(part);
        if (!item) return std::nullopt;
        items.push_back(std::move(*item));
    }
    return Json{std::move(items)};
}

Json::Array find_tested_calls(const File& file, const Function& action) {
    std::vector<std::string> names;
    for (const auto& parameter : action.parameters) names.push_back(parameter.name);
    Json::Array calls;
    for (const auto& test : file.tests)
        for (const auto& step : test.steps) {
            if (step.kind != Step::Kind::call || step.refusal) continue;
            if (const Expr& call = step.parts.at(0); call.text == action.name)
                if (auto arguments = read_literal_members(names, call.parts))
                    calls.push_back(std::move(*arguments));
        }
    return calls;
}

}  // namespace

std::string comment_above(std::string_view source, int line) {
    return join_comment(find_comment_lines(source), line - 1);
}

Documentation read_documentation(std::string_view source, std::string_view action) {
    std::vector<Diagnostic> diagnostics;
    const auto file = parse(source, diagnostics);
    const auto found = std::ranges::find(file.functions, action, &Function::name);
    if (!diagnostics.empty() || found == file.functions.end()) return {};
    const auto comments = find_comment_lines(source);
    return {join_comment(comments, 1), join_comment(comments, found->position.line - 1),
            find_tested_calls(file, *found)};
}

}  // namespace lang
