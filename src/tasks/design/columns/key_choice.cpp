// SPDX-License-Identifier: Apache-2.0
#include "design/columns/key_choice.hpp"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "design/columns/drop_downs.hpp"
#include "design/columns/kinds.hpp"
#include "design/columns/row_ids.hpp"

namespace design {

namespace {

class KeyChooser {
  public:
    KeyChooser(std::span<const SheetSurvey> surveys, const Choices& choices,
               std::span<ProposedSheet> proposed, References& references)
        : surveys_{surveys}, choices_{choices}, sheets_{proposed}, references_{references} {}

    void choose(std::size_t index, const SheetChoices& chosen) {
        auto& sheet = sheets_[index];
        const auto& survey = surveys_[index];
        if (!survey.list_of.empty()) {
            sheet.number = {.kind = Kind::number, .is_key = true};
            return;
        }
        for (const auto& [column, wish] : chosen.columns)
            if (wish.is_key && !wish.is_left_out && column < survey.columns.size())
                sheet.key.push_back(column);
        if (sheet.key.empty())
            propose_key(survey, chosen, sheet);
        else
            sheet.key_faults = find_key_faults(survey, sheet.key);
        references_.set_targets(index, list_targets(index, chosen));
    }

    /// Today each licence may have one invoice, but as the key it could never get a second one.
    void keep_references_out(std::size_t index) {
        auto& sheet = sheets_[index];
        auto chosen = choices_.of(surveys_[index].name);
        bool is_affected = false;
        for (std::size_t column = 0; column < surveys_[index].columns.size(); ++column) {
            const bool is_key = std::ranges::contains(sheet.key, column);
            if (chosen.of(column).is_key || !references_.clearly_refers({index, column})) continue;
            if (!is_key || chosen.has_number != false) chosen.columns[column].is_left_out = true;
            is_affected = is_affected || is_key || sheet.missed_key == column ||
                          sheet.possible_key == column || references_.is_target({index, column});
        }
        if (!is_affected) return;
        sheet.key_faults = {};
        sheet.missed_key.reset();
        sheet.key.clear();
        sheet.number.reset();
        choose(index, chosen);
    }

  private:
    void propose_key(const SheetSurvey& survey, const SheetChoices& chosen,
                     ProposedSheet& sheet) const {
        const auto [id, doubtful] =
            choose_row_id(survey, sheet.label, chosen, surveys_, choices_.finds_keys_by_values);
        if (chosen.has_number.value_or(!id))
            sheet.number = {.kind = Kind::number, .is_key = true};
        else
            sheet.key =
                id || doubtful ? std::vector{id ? *id : *doubtful} : find_key(survey, chosen);
        sheet.has_doubtful_key = !id && !sheet.key.empty();
        sheet.possible_key = sheet.number ? doubtful : std::nullopt;
        const auto missed = find_missed_key(survey, chosen, sheet.number || !sheet.key.empty());
        if (missed) sheet.key_faults = find_key_faults(survey, {&*missed, 1});
        sheet.missed_key = missed;
    }

    /// No other sheet can know a running number, but it can have the names in the first column,
    /// or the ids that have not become the key.
    [[nodiscard]] std::vector<std::size_t> list_targets(std::size_t index,
                                                        const SheetChoices& chosen) const {
        const auto& survey = surveys_[index];
        const auto& key = sheets_[index].key;
        if (key.size() == 1 && guess_kind(survey.columns[key[0]], false) != Kind::date) return key;
        const auto first = sheets_[index].possible_key.value_or(static_cast<std::size_t>(
            std::ranges::find_if(survey.columns, &ColumnSurvey::filled) - survey.columns.begin()));
        if (sheets_[index].number && tells_rows_apart(survey, {}, first) &&
            can_name_rows(surveys_, {index, first}, chosen.of(first)))
            return {first};
        return {};
    }

    std::span<const SheetSurvey> surveys_;
    const Choices& choices_;
    std::span<ProposedSheet> sheets_;
    References& references_;
};

}  // namespace

void choose_keys(std::span<const SheetSurvey> surveys, const Choices& choices,
                 std::span<ProposedSheet> proposed, References& references) {
    KeyChooser chooser{surveys, choices, proposed, references};
    for (std::size_t sheet = 0; sheet < surveys.size(); ++sheet)
        if (!surveys[sheet].is_left_out) chooser.choose(sheet, choices.of(surveys[sheet].name));
    for (std::size_t sheet = 0; sheet < surveys.size(); ++sheet)
        if (!surveys[sheet].is_left_out) chooser.keep_references_out(sheet);
}

}  // namespace design
