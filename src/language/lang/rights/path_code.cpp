// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/path_code.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <expected>
#include <ranges>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "lang/cursor.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/source_writer.hpp"
#include "lang/rights/paths.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

struct PathUse {
    std::size_t token;  // the first one; a dot is between two steps
    MemberPath steps;
};

/// The language itself reads the members of these types.
bool has_own_members(const Type& type) {
    return type.is(Type::Kind::record) || type.is(Type::Kind::value);
}

std::expected<std::vector<PathUse>, Diagnostic> list_path_uses(const Condition& condition,
                                                               const Collection& collection,
                                                               const File& file) {
    const auto& tokens = condition.tokens;
    std::vector<PathUse> uses;
    for (const auto first : find_member_uses(condition, collection)) {
        Token path = tokens[first];
        MemberPath steps{{&collection, find_field(collection.type, path.text)}};
        for (auto dot = first + 1; dot + 1 < tokens.size() && tokens[dot].text == "." &&
                                   !has_own_members(steps.back().field->type);
             dot += 2) {
            path.text += '.' + tokens[dot + 1].text;
            auto longer = resolve_path(path, collection, file);
            if (!longer) return std::unexpected{longer.error()};
            steps = std::move(*longer);
        }
        if (steps.size() == 1) continue;
        if (steps.back().field->type.is(Type::Kind::sealed))
            return std::unexpected{Diagnostic{
                path.position,
                "a writing right cannot use " + quoted(path.text) + ", because it is private",
                "every node checks a write, and a contract cannot read a private value; make the "
                "column public"}};
        uses.push_back({first, std::move(steps)});
    }
    return uses;
}

/// Whether the condition has `exists(PATH)`.
bool tests_presence_of(const Condition& condition, std::span<const PathStep> path) {
    std::vector<std::string> words{"exists", "("};
    for (const auto& step : path) words.insert(words.end(), {step.field->name, "."});
    words.back() = ")";
    return !std::ranges::search(condition.tokens, words, {}, &Token::text).empty();
}

/// Returns the test whether the steps from `index` on can be read from `record`.
std::string write_path_guard(const Condition& condition, std::span<const PathStep> path,
                             std::size_t index, const std::string& record) {
    const auto value = record + '.' + path[index].field->name;
    std::string rest = "true";
    if (index + 1 < path.size()) {
        const auto next = fmt::format("{}[{}]", path[index + 1].collection->name, value);
        rest = fmt::format("exists({}) && {}", next,
                           write_path_guard(condition, path, index + 1, next));
    }
    if (!path[index].field->optional) return rest;
    return tests_presence_of(condition, path.first(index + 1))
               ? fmt::format("(!exists({}) || {})", value, rest)
               : fmt::format("exists({}) && {}", value, rest);
}

}  // namespace

std::optional<Diagnostic> find_path_error(const Condition& condition, const Collection& collection,
                                          const File& file) {
    const auto uses = list_path_uses(condition, collection, file);
    return uses ? std::nullopt : std::optional{uses.error()};
}

std::string write_right_condition(const Condition& condition, const Collection& collection,
                                  const File& file, const std::string& record) {
    const auto uses = list_path_uses(condition, collection, file).value();
    auto followed = condition;
    std::set<std::string> guards;
    for (const auto& [first, steps] : uses) {
        guards.insert(write_path_guard(condition, steps, 0, record));
        auto& tokens = followed.tokens;
        tokens[first].text.insert(0, record + '.');
        for (std::size_t i = 1; i < steps.size(); ++i) {
            tokens[first].text.insert(0, steps[i].collection->name + '[');
            tokens[first + 2 * (i - 1)].text += ']';
        }
    }
    auto test = write_condition(followed, collection, record);
    return guards.empty() ? test : fmt::format("{} && ({})", fmt::join(guards, " && "), test);
}

std::string write_kept_references_test(const Condition& condition, const Collection& collection,
                                       const File& file) {
    const auto uses = list_path_uses(condition, collection, file).value();
    std::set<std::string> tests;
    for (const auto& use : uses) {
        const auto& [name, type, optional] = *use.steps.front().field;
        if (find_rules(collection, name)->is_key) continue;
        const auto same = fmt::format("_old.{0} == _stored.{0}", name);
        tests.insert(optional ? fmt::format("exists(_old.{0}) == exists(_stored.{0}) && "
                                            "(!exists(_old.{0}) || {1})",
                                            name, same)
                              : same);
    }
    return fmt::format("{}", fmt::join(tests, " && "));
}

}  // namespace lang
