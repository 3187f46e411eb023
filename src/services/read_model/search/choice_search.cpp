// SPDX-License-Identifier: Apache-2.0
#include "read_model/search/choice_search.hpp"

#include <ranges>

namespace read_model {

ChoiceSearch::ChoiceSearch(const registers::Table& table) {
    for (const auto& column : table.columns)
        for (const auto& choice : column.choices)
            for (const auto& label : choice.labels.by_language | std::views::values) {
                auto& words = choices_.emplace_back(column.name, choice.value).words;
                append_words(label, words);
                words += ' ';
            }
}

RecordIds ChoiceSearch::find(const Collection& collection, const text::SearchTerm& term,
                             bool is_whole) const {
    RecordIds records;
    for (const auto& [member, value, words] : choices_) {
        if (!has_term(words, term, is_whole) || !collection.members.contains(member) ||
            (collection.is_private(member) && collection.private_terms == nullptr))
            continue;
        const auto filter = make_plain_filter({member, registers::Operator::eq, value},
                                              collection.description->type_of(member).kind);
        records = unite(records, apply_filters(collection, std::nullopt, {filter}).value());
    }
    return records;
}

}  // namespace read_model
