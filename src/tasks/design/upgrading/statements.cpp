// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/statements.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace design {

namespace {

/// Returns an empty text for a declaration whose items are not listed.
std::string name_block(const SourceText& text, TokenRange declaration) {
    const auto [first, last] = declaration;
    if (!text.is(last, "}")) return {};
    if (text.is(first, "labels")) return text.spell({first, text.find_partner(last) - 1});
    if (text.is(first, "collection")) return "collection " + text.at(first + 1).text;
    if (text.is(first, "certificate")) return "certificate " + text.at(first + 3).text;
    return {};
}

}  // namespace

bool Statement::extends(const Statement& other) const {
    if (block != other.block || kind != other.kind || words.front() != other.words.front())
        return false;
    auto next = words.begin();
    for (const auto& word : other.words) {
        next = std::find(next, words.end(), word);
        if (next == words.end()) return false;
        ++next;
    }
    return true;
}

bool Statement::labels_the_same(const Statement& other) const {
    const auto subject = std::views::take_while([](const std::string& one) { return one != ":"; });
    return kind == Kind::label && block == other.block &&
           std::ranges::equal(words | subject, other.words | subject);
}

Statements list_statements(const SourceText& text) {
    using enum Statement::Kind;
    Statements all;
    for (const auto whole : text.list_declarations()) {
        if (text.is(whole.first, "contract")) continue;
        const auto block = name_block(text, whole);
        const auto add = [&](Statement::Kind kind, TokenRange tokens) {
            Statement statement{kind, block, tokens, whole};
            for (auto index = tokens.first; index <= tokens.last; ++index)
                statement.words.push_back(text.spell({index, index}));
            all.push_back(std::move(statement));
        };
        const bool has_labels = text.is(whole.first, "labels");
        if (block.empty()) {
            add(declaration, whole);
            continue;
        }
        if (!has_labels) add(head, {whole.first, text.find_partner(whole.last) - 1});
        for (const auto one : text.list_items(whole)) add(has_labels ? label : item, one);
    }
    return all;
}

}  // namespace design
