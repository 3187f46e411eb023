// SPDX-License-Identifier: Apache-2.0
#include "design/columns/labels.hpp"

#include <algorithm>
#include <string_view>

#include "design/names.hpp"
#include "tables/fields/currencies.hpp"

namespace design {

namespace {

bool can_have_unit(const Member& member) {
    return member.kind == Kind::integer || member.kind == Kind::decimal ||
           member.kind == Kind::computed;
}

}  // namespace

std::string choose_label(const SheetSurvey& survey, const Choices& choices) {
    for (const auto* written :
         {&choices.of(survey.name).label, &survey.list_of, &survey.title, &survey.name})
        if (auto label = make_label(*written); !label.empty()) return label;
    return make_label(choices.title);
}

std::string name_column(const Member& member, std::size_t index) {
    return member.label.empty() ? "Column " + std::to_string(index + 1) : member.label;
}

void add_percent_to_label(Member& member) {
    using tables::kPercentLabel;
    if (!can_have_unit(member) || member.label.contains(kPercentLabel)) return;
    const auto words = member.label.substr(0, member.label.find_last_not_of(" %") + 1);
    member.label = make_label(words + ' ' + kPercentLabel);
    if (!member.label.contains(kPercentLabel))
        member.label = make_label(kPercentLabel + (' ' + words));
}

void add_unit_to_label(Member& member, const std::string& unit) {
    auto words = ' ' + member.label + ' ';
    std::ranges::replace_if(
        words, [](char c) { return std::string_view{"()[]/,"}.contains(c); }, ' ');
    if (can_have_unit(member) && !unit.empty() &&
        !tables::is_same_currency(tables::find_currency(member.label), unit) &&
        !words.contains(' ' + unit + ' ') && !member.label.contains('(' + unit + ')'))
        member.label = make_label(member.label + " (" + unit + ')');
}

}  // namespace design
