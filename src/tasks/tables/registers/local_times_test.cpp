// SPDX-License-Identifier: Apache-2.0
// Tests the cells for times, organisations and wallets.
#include "tables/registers/local_times.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tables/import_file.hpp"

namespace tables {

namespace {

using Lines = std::vector<std::string>;
using testing::ElementsAre;

client::ArgumentFields make_one_field(const std::string& format) {
    return {"note",
            base::parse_json(R"({"additionalProperties":false,"properties":{"it":{"format":")" +
                             format + R"(","type":"string"},"n":{"type":"integer"}},
                                     "required":["it"],"type":"object"})")
                .value()};
}

/// Returns the open question, or else the value or the fault of each row, with its warnings.
Lines read_formatted(const ImportFile& file) {
    if (file.has_open_questions()) return {'?' + file.questions().back().option};
    client::NormalTexts texts{
        client::StoredKeyFinder{[](const std::set<std::string>&) { return client::StoredKeys{}; }}};
    client::PartyNames parties{[](client::PartyNames::Kind) {
        return client::PartyNames::Names{{"forest", "Forst Müller"},
                                         {"mill", "Sawmill"},
                                         {"old", "Trader"},
                                         {"trade", "Trader"},
                                         {"wood", "mill"}};
    }};
    Lines lines;
    for (const auto& row : file.read_rows(texts, &parties)) {
        lines.push_back(row.fault ? '!' + row.fault->code : write_cell(*row.action.find("it")));
        for (const auto& warning : row.warnings) lines.back() += " ~" + warning.code;
    }
    return lines;
}

Lines read_formatted(const std::string& format, const Lines& cells,
                     const ImportChoices& choices = {}) {
    std::string text = "it;n\n";
    for (const auto& cell : cells) text += '"' + cell + "\";1\n";
    return read_formatted(ImportFile{text, make_one_field(format), choices});
}

const ImportChoices kInBerlin{.time_zone = "Europe/Berlin"};

TEST(TimeCells, need_no_question_if_they_name_their_zone) {
    EXPECT_THAT(read_formatted("instant", {"2027-03-01T09:30:00Z", "2027-01-25 14:30:07 +01:00",
                                           "Jan 25, 2027, 12:30\u202fAM GMT-8",
                                           "26.1.2027 9:05 UTC+0530", "2027-03-02T09:30:00.000Z"}),
                ElementsAre("2027-03-01T09:30:00Z", "2027-01-25T13:30:07Z", "2027-01-25T08:30:00Z",
                            "2027-01-26T03:35:00Z", "2027-03-02T09:30:00Z"));
}

TEST(TimeCells, follow_the_summer_time_of_the_stated_zone) {
    const Lines cells{"25.01.2027 14:30 Uhr", "25.07.2027 14:30", "28.03.2027 02:30",
                      "31.10.2027 02:30", "26.01.2027"};
    EXPECT_THAT(read_formatted("instant", cells), ElementsAre("?time-zone"));
    EXPECT_THAT(read_formatted("instant", cells, kInBerlin),
                ElementsAre("2027-01-25T13:30:00Z", "2027-07-25T12:30:00Z", "!skipped_time",
                            "2027-10-31T00:30:00Z ~repeated_time",
                            "2027-01-25T23:00:00Z ~no_time"));
    EXPECT_THAT(read_formatted("instant", {cells[1]}, {.time_zone = "-03:30"}),
                ElementsAre("2027-07-25T18:00:00Z"));
    for (const char* name : {"Mars/Base", "BST", "+25:00"})
        EXPECT_THROW(read_formatted("instant", cells, {.time_zone = name}), ImportError) << name;
}

TEST(TimeCells, can_have_a_local_spelling) {
    for (const char* cell :
         {"2027-06-21 2:30 p.m.", "June 21, 2027 at 2:30 P.M.", "21 juin 2027 à 14h30",
          "21/06/2027 14 h 30", "21.6.2027 14.30", "21. Juni 2027 um 14.30 Uhr",
          "2027-06-21 07:30 -05:00", "2027-06-21T07:30-05:00", "2027-06-21 07:30:00-05"})
        EXPECT_THAT(read_formatted("instant", {cell}, kInBerlin),
                    ElementsAre("2027-06-21T12:30:00Z"))
            << cell;
    EXPECT_THAT(read_formatted("instant", {"21/06/2027 14h", "21/06/2027 2 pm"}, kInBerlin),
                testing::Each("2027-06-21T12:00:00Z"));
}

TEST(TimeCells, take_no_range_for_an_offset) {
    for (const char* cell :
         {"21/05/2027 6:00-14:00", "22/05/2027 7:30-13", "21/05/2027 22:00-06:00",
          "2027-05-21 09:00-11:00", "2027-05-21 09:00 - 11:00", "21.5.2027 9:00–11:00",
          "21/05/2027 9h-11h", "21.5.2027 9.00-11.00"})
        EXPECT_THAT(read_formatted("instant", {cell}, kInBerlin), ElementsAre("!not_a_time"))
            << cell;
    EXPECT_TRUE(split_local_time("2027-06-21 09:05:00.250+00") ==
                std::unexpected{TimeFault::fraction});
}

TEST(TimeCells, keep_an_offset_that_is_hardly_the_end_of_a_range) {
    for (const char* cell : {"2027-05-21 14:30-05:00", "05/21/2027 14:30-05:00"})
        EXPECT_THAT(read_formatted("instant", {cell}, kInBerlin),
                    ElementsAre(testing::AllOf(testing::StartsWith("2027-05-21T19:30:00Z"),
                                               testing::HasSubstr("may_be_range"))));
}

TEST(TimeCells, lose_nothing) {
    for (const char* cell :
         {"14:30", "2027-01-25 24:00", "2027-01-25 14:3", "2027-01-25 13:00 pm",
          "2027-01-25 14:30:00.5", "2027-01-25 14:30:00.05", "2027-01-25 14:30 CST",
          "2027-01-25 14:30+", "2027-01-25 114:30", "46412.6", "soon"})
        EXPECT_THAT(read_formatted("instant", {cell}, kInBerlin), ElementsAre("!not_a_time"))
            << cell;
    EXPECT_THAT(read_formatted("instant", {"03/04/2027 10:00"}, kInBerlin),
                ElementsAre("?date-order"));
}

TEST(TimeCells, of_a_workbook_get_the_zone_of_the_user_as_a_proposal) {
    sheets::Sheet sheet;
    sheet.format = sheets::Format::xlsx;
    sheet.rows.add_cell(1, 0, {"it", "it"});
    sheet.rows.end_row(1, 0, false);
    sheet.rows.add_cell(2, 0, {"25.07.27 14:30", "2027-07-25T14:30:09", sheets::CellType::date});
    sheet.rows.end_row(2, 0, false);
    const ImportFile file{ChosenSheet{std::move(sheet)},
                          make_one_field("instant"),
                          {.own_time_zone = "America/New_York"}};
    EXPECT_EQ(file.questions().at(0).proposal, "America/New_York");
    EXPECT_THAT(read_formatted(file), ElementsAre("2027-07-25T18:30:09Z"));
}

TEST(PartyCells, have_an_id_or_a_name_that_only_one_has) {
    EXPECT_THAT(read_formatted("organisation", {"forest", "Forst Müller", "forst muller", "Forest",
                                                "Trader", "trade", "mill", "Sawmil", "???"}),
                ElementsAre("forest", "forest", "forest ~similar_party", "forest ~similar_party",
                            "!ambiguous_party", "trade", "mill ~similar_party", "!unknown_party",
                            "!unknown_party"));
}

}  // namespace

}  // namespace tables
