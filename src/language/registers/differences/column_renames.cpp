// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/column_renames.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "lang/rights/paths.hpp"

namespace registers {

namespace {

/// Returns true if the column `to` reads the stored values of the column `from`, and no others.
bool is_plain_rename(const Table& before, const Table& after, const std::string& from,
                     const std::string& to) {
    const bool was_used = before.find(to) != nullptr || before.lineage.is_removed(to) ||
                          before.lineage.current_name(to) != to;
    auto names = before.lineage.stored_names(from);
    names.push_back(to);
    return !was_used && std::ranges::is_permutation(names, after.lineage.stored_names(to));
}

}  // namespace

std::string ColumnRenames::rename(std::string collection, const std::string& path) const {
    auto names = lang::split_path(path);
    for (auto& name : names) {
        const auto& before = before_.table(collection);
        const auto& after = after_.table(collection);
        if (before.find(name) == nullptr) break;
        collection = before.type_of(name).target;
        if (const auto to = after.lineage.current_name(name);
            is_plain_rename(before, after, name, to))
            name = to;
    }
    return fmt::format("{}", fmt::join(names, "."));
}

PublishedView ColumnRenames::rename(PublishedView view) const {
    const auto& table = view.collection;
    for (auto* columns : {&view.columns, &view.private_columns})
        for (auto& column : *columns) column = rename(table, column);
    for (auto* inputs : {&view.shown_inputs, &view.tested_inputs})
        for (const auto& input : std::exchange(*inputs, {})) inputs->insert(rename(table, input));
    for (auto& condition : view.where) condition.column = rename(table, condition.column);
    view.sort = view.sort.starts_with('-') ? '-' + rename(table, view.sort.substr(1))
                                           : rename(table, view.sort);
    for (auto& linked : view.linked) {
        linked = rename(std::move(linked));
        linked.name = rename(table, linked.name);
    }
    return view;
}

std::string ColumnRenames::respell(const std::string& collection,
                                   std::span<const lang::Token> tokens) const {
    std::vector<std::string> words;  // a path is one word
    for (const auto& token : tokens) {
        if (token.kind == lang::Token::Kind::text)
            words.push_back(base::quote_json(token.text));
        else if (!words.empty() && (token.text == "." || words.back().ends_with('.')))
            words.back() += token.text;
        else
            words.push_back(token.text);
    }
    for (auto& word : words) word = rename(collection, word);
    return fmt::format("{}", fmt::join(words, " "));
}

}  // namespace registers
