// SPDX-License-Identifier: Apache-2.0
#include "registers/labels.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"

namespace registers {

namespace loose = base::loose;

std::vector<Label> list_labels(const base::Json& contract, const std::string& prefix) {
    std::vector<Label> labels;
    for (const auto& [language, texts] :
         loose::members_or_none(loose::part_or_null(contract, {"description", "labels"})))
        for (const auto& [subject, text] : loose::members_or_none(texts))
            if (subject.starts_with(prefix) && text.string() != nullptr)
                labels.push_back(
                    {language, base::percent_decode(subject).value_or(""), *text.string()});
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
