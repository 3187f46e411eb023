// SPDX-License-Identifier: Apache-2.0
#include "registers/labels.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "lang/derived/derived_columns.hpp"
#include "registers/table.hpp"
#include "registers/time_zone.hpp"

namespace registers {

namespace loose = base::loose;

namespace {

/// Returns COLLECTION.COLUMN of the stored column whose value the formula only repeats.  The result
/// names no column if the formula does anything else.
std::string find_looked_up(const base::Json& contract, std::string collection, std::string formula,
                           int depth = 0) {
    const auto entry = [&]() -> const base::Json& {
        return loose::part_or_null(contract, {"collections", collection});
    };
    for (auto dot = formula.find('.'); dot != std::string::npos; dot = formula.find('.')) {
        collection = Table::parse(entry()).type_of(formula.substr(0, dot)).target;
        if (collection.empty()) return {};
        formula.erase(0, dot + 1);
    }
    for (const auto& column : loose::items_or_none(loose::member_or_null(entry(), "derived")))
        if (loose::text_or_empty(column, "name") == formula && depth < lang::kDerivedChainMax)
            return find_looked_up(contract, collection, loose::text_or_empty(column, "formula"),
                                  depth + 1);
    return collection + '.' + formula;
}

/// Returns the lookups whose labels can begin with the prefix, and the columns that they repeat.
/// Each name ends with `=`, as the subject of a choice goes on.
std::map<std::string, std::string> list_lookups(const base::Json& contract,
                                                const std::string& prefix) {
    std::map<std::string, std::string> lookups;
    for (const auto& [collection, entry] : loose::members_or_none(contract, "collections"))
        for (const auto& column : loose::items_or_none(loose::member_or_null(entry, "derived")))
            if (const auto own = collection + '.' + loose::text_or_empty(column, "name") + '=';
                own.starts_with(prefix))
                lookups[own] =
                    find_looked_up(contract, collection, loose::text_or_empty(column, "formula")) +
                    '=';
    return lookups;
}

}  // namespace

std::vector<Label> list_labels(const base::Json& contract, const std::string& prefix) {
    std::vector<Label> labels;
    const auto lookups = list_lookups(contract, prefix);
    for (const auto& [language, texts] :
         loose::members_or_none(loose::part_or_null(contract, {"description", "labels"})))
        for (const auto& [subject, text] : loose::members_or_none(texts)) {
            const auto add = [&](const std::string& escaped) {
                labels.push_back(
                    {language, base::percent_decode(escaped).value_or(""), *text.string()});
            };
            if (text.string() == nullptr || language == kColourLanguage ||
                language == kZoneLanguage)
                continue;
            if (subject.starts_with(prefix)) add(subject);
            for (const auto& [own, source] : lookups)
                if (subject.starts_with(source)) add(own + subject.substr(source.size()));
        }
    return labels;
}

std::map<std::string, std::string> choose_labels(const base::Json& contract,
                                                 const std::string& prefix,
                                                 const std::string& language) {
    std::map<std::string, std::string> texts;
    // The labels for all languages come first.
    for (auto& [code, subject, text] : list_labels(contract, prefix))
        if ((code.empty() || code == language) && !text.empty() && subject.starts_with(prefix))
            texts[subject.substr(prefix.size())] = std::move(text);
    return texts;
}

std::string write_in_words(std::string name) {
    if (name == "id") return "ID";
    std::ranges::replace_if(name, [](char c) { return c == '_' || c == '.'; }, ' ');
    if (!name.empty()) name[0] = static_cast<char>(std::toupper(name[0] & 0x7F));
    return name;
}

}  // namespace registers
