// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/erasure.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "base/loose_json.hpp"
#include "lang/builtins.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/rights/columns.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

bool declares_function(const File& file, const std::string& name) {
    return std::ranges::contains(file.functions, name, &Function::name);
}

/// A function of the contract may look at the caller too.
bool is_about_caller(std::span<const Token> term, const File& file) {
    for (std::size_t i = 0; i < term.size(); ++i) {
        const auto& name = term[i].text;
        if (term[i].kind != Token::Kind::name || (i > 0 && term[i - 1].text == ".")) continue;
        const bool is_call = i + 1 < term.size() && term[i + 1].text == "(";
        if (is_call ? name == "has_role" || declares_function(file, name) : is_caller_value(name))
            return true;
    }
    return false;
}

/// Returns the operands of the outermost `&&`.  Each but the first begins with its `&&`.
std::vector<std::span<const Token>> split_conjunction(std::span<const Token> tokens) {
    std::vector<std::span<const Token>> terms;
    std::size_t first = 0;
    int depth = 0;
    for (std::size_t i = 0; i < tokens.size(); ++i) {
        if (tokens[i].kind != Token::Kind::symbol) continue;
        const auto& symbol = tokens[i].text;
        if (symbol == "(" || symbol == "[" || symbol == "{") ++depth;
        if (symbol == ")" || symbol == "]" || symbol == "}") --depth;
        if (depth == 0 && symbol == "||") return {tokens};
        if (depth != 0 || symbol != "&&") continue;
        terms.push_back(tokens.subspan(first, i - first));
        first = i;
    }
    terms.push_back(tokens.subspan(first));
    return terms;
}

void write_item_clearing(const std::string& list, const Type& item_type, SourceWriter& out) {
    const auto item = fmt::format("_item{}", out.line_count());
    const auto items = fmt::format("_items{}", out.line_count());
    out.add(fmt::format("let {} = {};", items, list));
    out.add(items + " = [];");
    out.open(fmt::format("for ({} in {})", item, list));
    write_clearing(item, item_type, out);
    out.add(fmt::format("{0} = push({0}, {1});", items, item));
    out.close();
    out.add(fmt::format("{} = {};", list, items));
}

}  // namespace

std::vector<std::string> list_erasable_members(const Collection& collection, const File& file) {
    std::vector<std::string> names;
    for (const auto& member : collection.declared->members)
        if (const Type& type = find_field(collection.type, member.name)->type;
            type.has_private &&
            (file.generation >= 2 || type.is(Type::Kind::sealed) || is_file_or_files(type)))
            names.push_back(member.name);
    return names;
}

std::vector<std::string> list_erasable_names(const Collection& collection, const File& file) {
    auto names = list_erasable_members(collection, file);
    if (file.generation >= 3)
        for (const auto& name : collection.declared->removed) names.push_back(name.text);
    return names;
}

ErasedNames list_names_erased_along(const Collection& collection, const File& file) {
    const auto predecessors = collection.declared->lineage.describe_predecessors();
    ErasedNames pairs;
    for (const auto& name : list_erasable_names(collection, file)) {
        if (const auto* rules = find_rules(collection, name))
            for (const auto& former : rules->former_names) pairs.emplace_back(name, former);
        for (const auto& earlier : base::loose::list_texts(predecessors, name))
            if (const Field* field = find_field(collection.type, earlier);
                field == nullptr || field->type.has_private)
                pairs.emplace_back(name, earlier);
    }
    return pairs;
}

const Right* find_erase_model(const Collection& collection, const File& file) {
    for (const std::string verb : {"delete", "update", "create"}) {
        if (verb == "create" && !collection.declared->updates.empty()) break;
        if (const Right* right = find_model_right(collection, verb);
            right != nullptr &&
            (file.generation < 2 || !collection.is_owned || !right->for_any_owner))
            return right;
    }
    return nullptr;
}

std::optional<Condition> keep_terms_about_caller(const Condition& condition, const File& file) {
    Condition kept;
    for (auto term : split_conjunction(condition.tokens)) {
        if (!is_about_caller(term, file)) continue;
        if (kept.tokens.empty() && term.front().text == "&&") term = term.subspan(1);
        kept.tokens.insert(kept.tokens.end(), term.begin(), term.end());
    }
    if (kept.tokens.empty()) return std::nullopt;
    return kept;
}

std::optional<Right> derive_erase_right(const Collection& collection, const File& file) {
    const auto& rights = collection.declared->rights;
    const auto takes_no_values = [](const Right& right) {
        return !right.sign_off.empty() || right.verb == "recompute";
    };
    if (std::ranges::all_of(rights, takes_no_values) || collection.declared->history ||
        list_erasable_members(collection, file).empty() ||
        std::ranges::contains(rights, "erase", &Right::verb) ||
        declares_function(file, "erase_" + collection.declared->singular))
        return std::nullopt;
    const Right* model = find_erase_model(collection, file);
    if (model == nullptr)
        return Right{.position = rights.front().position, .verb = "erase", .is_inherited = true};
    Right erase{model->position, "erase", model->roles, model->for_any_owner};
    erase.is_inherited = true;
    erase.needs_reason = model->needs_reason;
    erase.needs_own_key = model->needs_own_key;
    if (file.generation >= 2 && model->condition)
        erase.condition = keep_terms_about_caller(*model->condition, file);
    return erase;
}

void write_clearing(const std::string& value, const Type& type, SourceWriter& out) {
    if (type.is(Type::Kind::sealed)) return out.add(value + " = none;");
    if (type.is(Type::Kind::list)) {
        if (type.item->is(Type::Kind::sealed) || is_file(*type.item))
            return out.add(value + " = [];");
        return write_item_clearing(value, *type.item, out);
    }
    for (const Field& field : *type.fields) {
        if (!field.type.has_private) continue;
        const auto member = value + '.' + field.name;
        if (field.optional) out.open("if (exists(" + member + "))");
        write_clearing(member, field.type, out);
        if (field.optional) out.close();
    }
}

}  // namespace lang
