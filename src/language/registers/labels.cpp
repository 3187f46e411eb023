// SPDX-License-Identifier: Apache-2.0
#include "registers/labels.hpp"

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

}  // namespace registers
