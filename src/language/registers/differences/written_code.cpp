// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/written_code.hpp"

#include <algorithm>

#include "lang/cursor.hpp"
#include "lang/parser.hpp"

namespace registers {

namespace {

bool assigns_to(const std::vector<lang::Statement>& body, const std::string& collection) {
    return std::ranges::any_of(body, [&](const lang::Statement& statement) {
        using Kind = lang::Statement::Kind;
        if (statement.kind != Kind::assign && statement.kind != Kind::delete_statement)
            return assigns_to(statement.body, collection) ||
                   assigns_to(statement.else_body, collection);
        const lang::Expr* root = &statement.parts.front();
        while (!root->parts.empty()) root = &root->parts.front();
        return root->text == collection;
    });
}

}  // namespace

WrittenCode::WrittenCode(const std::string& source) {
    std::vector<lang::Diagnostic> errors;
    file_ = lang::parse(source, errors);
    if (!errors.empty()) file_ = {};
    if (file_.name.empty()) return;
    for (const auto& tokens : lang::split_declarations(source)) {
        const auto& keyword = tokens.front().text;
        const auto& name = tokens.at(1).text;
        const auto has_rules = [&](const auto& one) { return one.name == name && one.declared; };
        if (keyword == "action")
            actions_.push_back(tokens);
        else if (keyword == "collection" && std::ranges::any_of(file_.collections, has_rules))
            tables_.push_back(tokens);
        else if (keyword == "collection" || keyword == "const" || keyword == "function" ||
                 keyword == "type")
            named_.emplace(name, tokens);
    }
}

void WrittenCode::add_tokens(const std::vector<lang::Token>& tokens, Reach& reach) const {
    for (const auto& token : tokens) {
        if (token.kind != lang::Token::Kind::name || !reach.names.insert(token.text).second)
            continue;
        for (auto [found, end] = named_.equal_range(token.text); found != end; ++found) {
            reach.declarations.insert(lang::spell(found->second));
            add_tokens(found->second, reach);
        }
    }
}

WrittenCode::Reach WrittenCode::follow(const std::vector<lang::Token>& tokens) const {
    Reach reach;
    add_tokens(tokens, reach);
    return reach;
}

bool WrittenCode::writes_to(const Reach& reach, const std::string& collection) const {
    const auto is_generated = [](const std::string& name) { return name.starts_with("__"); };
    return std::ranges::any_of(reach.names, is_generated) ||
           std::ranges::any_of(file_.functions, [&](const lang::Function& function) {
               return reach.names.contains(function.name) && assigns_to(function.body, collection);
           });
}

WrittenCode::Reach WrittenCode::find_writers(const std::string& collection) const {
    const auto writes = [&](const auto& tokens) { return writes_to(follow(tokens), collection); };
    const bool rules_write = std::ranges::any_of(tables_, writes);
    Reach all;
    for (const auto* declarations : {&actions_, &tables_})
        for (const auto& tokens : *declarations) {
            if (!rules_write && !writes(tokens)) continue;
            all.declarations.insert(lang::spell(tokens));
            add_tokens(tokens, all);
        }
    return all;
}

}  // namespace registers
