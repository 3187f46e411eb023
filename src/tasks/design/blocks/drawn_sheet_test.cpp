// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "design/blocks/drawn_sheet_fixture.hpp"
#include "design/blocks/sheet_blocks.hpp"
#include "design/file_survey.hpp"
#include "design/proposal.hpp"
#include "tables/sheet_choice.hpp"

namespace design {

namespace {

using testing::IsEmpty;

constexpr unsigned kDrawnSheets = 300;

/// Returns the rows that an import reads with the options of the survey.
std::vector<int> list_imported_rows(const std::string& file, const SheetSurvey& survey) {
    const client::ArgumentFields fields{
        "add",
        *base::parse_json(R"({"additionalProperties":false,"properties":{},"type":"object"})")};
    const auto sheet = tables::choose_sheet(file, fields, survey.import).sheet;
    const auto header = tables::find_header(sheet.rows, fields, survey.import).index;
    const tables::ImportColumns columns{fields, sheet.rows, header, survey.import};
    const tables::SheetLayout layout{sheet, header, columns, survey.import};
    std::vector<int> rows;
    for (const auto index : layout.body())
        if (!layout.find_fault(sheet.rows[index])) rows.push_back(sheet.rows[index].number());
    return rows;
}

TEST(DrawnSheets, get_no_question_if_they_are_clean) {
    for (unsigned seed = 0; seed < kDrawnSheets; ++seed) {
        const DrawnSheet drawn{seed, true};
        const auto surveys = survey_file(drawn.write_file(), {}, [] {});
        SCOPED_TRACE(fmt::format("seed {}\n{}", seed, drawn.write_text()));
        EXPECT_EQ(surveys[0].row_numbers, drawn.records);
        EXPECT_TRUE(surveys.size() == 1 && surveys[0].questions.empty() &&
                    surveys[0].notes.empty());
    }
}

TEST(DrawnSheets, publish_only_their_own_numbers_and_do_not_refer_to_each_other) {
    unsigned series = 0;
    for (unsigned seed = 0; seed < kDrawnSheets / 3; ++seed) {
        const DrawnSheet one{seed, true};
        DrawnSheet other{seed + (seed % 2), true};
        other.repeat_id();
        SCOPED_TRACE(fmt::format("seed {}\n{}{}", seed, one.write_text(), other.write_text()));
        const Choices choices{.finds_keys_by_values = seed % 3 > 0};
        const auto file = make_workbook({{"Altos", one.table}, {"Tenors", other.table}});
        for (const auto& sheet : propose(survey_file(file, choices, [] {}), choices).sheets)
            for (const auto& column : sheet.columns) {
                const auto& member = column.member;
                if (column.is_left_out) continue;
                if (member.label.contains("€")) {
                    EXPECT_NE(member.kind, Kind::integer);
                }
                // Few names are drawn, so one sheet can have only those of the other.
                if (member.is_private || member.label == "Member") continue;
                EXPECT_THAT(member.label, testing::AnyOf("Card", "No."));
                EXPECT_TRUE(member.is_key && member.kind != Kind::ref);
                EXPECT_EQ(member.kind == Kind::number, choices.finds_keys_by_values);
                ++series;
            }
    }
    EXPECT_GT(series, 10U);
}

TEST(DrawnSheets, gain_no_record_and_lose_none_without_a_note) {
    unsigned whole = 0;
    unsigned asked = 0;
    for (unsigned seed = 0; seed < kDrawnSheets; ++seed) {
        const DrawnSheet drawn{seed, false};
        SCOPED_TRACE(fmt::format("seed {}\n{}", seed, drawn.write_text()));
        const auto file = drawn.write_file();
        Choices choices;
        const auto survey = [&] {
            // A side table can be the larger one.
            const auto all = survey_file(file, choices, [] {});
            return std::ranges::min(all, {}, [](const auto& one) {
                return std::pair{one.range.first_column > 1, one.range.first_row};
            });
        };
        auto found = survey();
        if (found.is_left_out) {
            choose_block(choices, found.name).is_left_out = false;
            found = survey();
        }
        if (!found.questions.empty() && found.questions[0].remark.code == "rival_headers") {
            ++asked;
            choose_block(choices, found.name).header_row = drawn.header_row;
            found = survey();
        }
        // A record can have words in place of several numbers.
        std::erase_if(found.questions, [&drawn](const tables::Question& one) {
            return one.remark.code == "text_row" &&
                   std::ranges::contains(drawn.records, std::stoi(one.choices[0].value));
        });
        EXPECT_EQ(std::ranges::any_of(found.questions, &tables::Question::is_open),
                  !drawn.has_header);
        if (drawn.has_header) {
            EXPECT_EQ(found.header_row, drawn.header_row);
        }
        EXPECT_THAT(found.row_numbers, testing::IsSubsetOf(drawn.records));
        for (auto index = drawn.last_column() + 1; index < found.columns.size(); ++index)
            EXPECT_EQ(found.columns[index].filled, 0U);
        std::set lost(drawn.records.begin(), drawn.records.end());
        for (const int row : found.row_numbers) lost.erase(row);
        if (lost.empty()) ++whole;
        for (const auto& odd : found.odd_rows) lost.erase(odd.row);
        EXPECT_THAT(lost, IsEmpty());
        EXPECT_EQ(list_imported_rows(file, found), found.row_numbers);
    }
    EXPECT_GT(whole, kDrawnSheets * 19 / 20) << "To ask about every row would lose none either.";
    EXPECT_LT(asked, kDrawnSheets / 10) << "Only a single line of a form is a rival of the header.";
}

}  // namespace

}  // namespace design
