// SPDX-License-Identifier: Apache-2.0
#include "read_model/choice_search.hpp"

#include "registers/labels.hpp"

namespace read_model {

ChoiceSearch::ChoiceSearch(const base::Json& contract, const std::string& name) {
    for (const auto& label : registers::list_labels(contract, name + '.')) {
        const auto sign = label.subject.find('=');
        if (sign == std::string::npos) continue;
        auto& choice =
            choices_.emplace_back(label.subject.substr(name.size() + 1, sign - name.size() - 1),
                                  label.subject.substr(sign + 1));
        append_words(label.text, choice.words);
        choice.words += ' ';
    }
}

RecordIds ChoiceSearch::find(const Collection& collection, const text::SearchTerm& term,
                             bool is_whole) const {
    RecordIds records;
    for (const auto& [member, value, words] : choices_) {
        if (!has_term(words, term, is_whole) || !collection.members.contains(member) ||
            (collection.is_private(member) && collection.private_terms == nullptr))
            continue;
        const auto filter =
            make_plain_filter({member, value}, collection.description.type_of(member).kind);
        records = unite(records, apply_filters(collection, std::nullopt, {filter}).value());
    }
    return records;
}

}  // namespace read_model
