// SPDX-License-Identifier: Apache-2.0
#include "tables/import_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "contract/disclosure.hpp"
#include "sheets/sheet_fixture.hpp"

namespace tables {

namespace {

using Lines = std::vector<std::string>;
using testing::ElementsAre;
using testing::IsEmpty;

client::ArgumentFields pupil_fields() {
    const auto as_private = [](const std::string& plain) {
        return base::write_json(contract::private_schema(*base::parse_json(plain)));
    };
    return {"add_pupil", *base::parse_json(R"({"additionalProperties":false,"properties":{
        "born":)" + as_private(R"({"maxLength":10,"minLength":10,"type":"string"})") +
                                           R"(,
        "department":{"maxLength":200,"minLength":1,"type":"string"},
        "grade":{"maxLength":20,"type":"string"},
        "id":{"maxLength":32,"minLength":1,"type":"string"},
        "name":)" + as_private(R"({"maxLength":200,"minLength":1,"type":"string"})") +
                                           R"(,
        "paid":{"type":"boolean"},"seats":{"maximum":9999999,"minimum":-9,"type":"integer"}},
        "required":["department","id","name"],"type":"object"})")};
}

/// Returns the open questions, or else each row as its values or fault, followed by its warnings.
Lines describe(const ImportFile& file, const Lines& members = {"id", "name", "department"}) {
    Lines lines;
    for (const auto& question : file.questions())
        if (question.is_open()) lines.push_back('?' + question.remark.code);
    if (!lines.empty()) return lines;
    client::NormalTexts texts{client::StoredKeyFinder{[](const std::set<std::string>&) {
        client::StoredKeys stored;
        stored.current = {"OLD "};
        return stored;
    }}};
    for (const auto& row : file.read_rows(texts)) {
        std::string line;
        for (const auto& member : members)
            if (const auto* value = row.action.find(member))
                line += (line.empty() ? "" : "|") + write_cell(*value);
        for (const auto& warning : row.warnings) line += " ~" + warning.code;
        lines.push_back(row.fault ? '!' + row.fault->code : line);
    }
    return lines;
}

Lines read(const std::string& text, const ImportChoices& choices = {}) {
    return describe({text, pupil_fields(), choices});
}

Lines list_notes(const std::string& text) {
    const ImportFile file{text, pupil_fields(), {}};
    Lines notes;
    for (const auto& [row, remark] : file.notes())
        notes.push_back(std::to_string(row) + ' ' + remark.code);
    return notes;
}

/// Reads a file in which one field has these cells.
Lines read_column(const std::string& field, const Lines& cells, const ImportChoices& choices = {},
                  const std::string& hint = "") {
    std::map<std::string, std::string> others{{"id", "P1"}, {"name", "Ann"}, {"department", "Art"}};
    others.erase(field);
    std::string text;
    std::string values;
    for (const auto& [name, value] : others) {
        text += name + ';';
        values += value + ';';
    }
    text += field + hint + '\n';
    for (const auto& cell : cells) text += values + '"' + cell + "\"\n";
    return describe({text, pupil_fields(), choices}, {field});
}

void expect_cells(const std::string& field, const std::map<std::string, std::string>& cases) {
    for (const auto& [cell, result] : cases)
        EXPECT_THAT(read_column(field, {cell}), ElementsAre(result)) << cell;
}

const std::string kHeader = "id,name,department\n";
const std::string kAnn = "P1|Ann|Art";

TEST(ImportColumns, understand_usual_names_translations_and_hints) {
    for (const char* name : {"Born", " BORN:", "Date\u00a0of\u202fbirth", "DOB*", "Geburtsdatum",
                             "Date of birth (YYYY-MM-DD)", "Birthday DD.MM.YYYY",
                             "ｂｏｒｎ（任意）", "\"Born\n(optional)\""})
        EXPECT_THAT(ImportFile(std::string{"x,"} + name, pupil_fields(), {}).columns().paths(),
                    ElementsAre("", "born"))
            << name;
    EXPECT_THAT(read("Name (father),Fachbereich,Name,ID\nBob,Art,Ann,P1"), ElementsAre(kAnn));
}

TEST(ImportColumns, ask_for_a_missing_or_doubled_column) {
    const std::string text = "Nr,name,department\nP1,Ann,Art";
    EXPECT_THAT(read(text), ElementsAre("?no_column"));
    EXPECT_THAT(read(text, {.maps = {"nr=id"}}), ElementsAre(kAnn));
    EXPECT_THAT(read(text, {.maps = {"#1=id"}}), ElementsAre(kAnn));
    EXPECT_THROW(read(text, {.maps = {"#4=id"}}), ImportError);
    EXPECT_THROW(read(text, {.joins = {"Nr+name=seats"}}), ImportError);
    EXPECT_THAT(read("id,name,Full name,department"), ElementsAre("?several_columns"));
}

TEST(ImportColumns, join_the_parts_of_a_name) {
    for (const char* text : {"id,Last name,First name,department\nP1,Berg,Ann,Art",
                             "id,Name,Surname,department\nP1,Ann,Berg,Art",
                             "id,Name (required),Surname,department\nP1,Ann,Berg,Art",
                             "id,Name (father),First name,Last name,department\nP1,Bo,Ann,Berg,Art",
                             "id,Name,Vorname,department\nP1,Berg,Ann,Art",
                             "id,Name,Surname,department\nP1,Ann Berg,Berg,Art"})
        EXPECT_THAT(read(text), ElementsAre("P1|Ann Berg|Art")) << text;
    const std::string mixed = "id,Name,Surname,department\nP1,Ann Berg,Berg,Art\nP2,Bo,Lee,Art";
    EXPECT_THAT(read("id,Name,Surname,department\nP1,Ann Berg,Lee,Art"), ElementsAre("?join"));
    EXPECT_THAT(read(mixed), ElementsAre("?join"));
    EXPECT_THAT(read(mixed, {.joins = {"#2=name"}}), ElementsAre("P1|Ann Berg|Art", "P2|Bo|Art"));
    EXPECT_THAT(read("id,a,b,department\nP1,Ann,Berg,Art\nP2,Bo,,Art", {.joins = {"b+a=name"}}),
                ElementsAre("P1|Berg Ann|Art", "P2|Bo|Art ~half_name"));
}

TEST(SheetLayout, leaves_out_what_is_no_data_and_says_so) {
    const auto text =
        "Pupils\nName:,Ms Lee\n\n" + kHeader + "(text),(text),(text)\nP1,Ann,Art\n" +
        "\u00a0,,\nPupils\n\ufeffID,Name,Department\nP2,Bo,Art\nTotal,2,\n* part time";
    EXPECT_THAT(read(text), ElementsAre(kAnn, "P2|Bo|Art"));
    EXPECT_THAT(list_notes(text),
                ElementsAre("1 title_row", "2 title_row", "5 title_row", "8 title_row",
                            "9 repeated_header", "11 footer_row", "12 footer_row"));
    EXPECT_THAT(read(",id,,name,department\n,P1,,Ann,Art"), ElementsAre(kAnn));
    EXPECT_THAT(read("a,b,c\nd,e,f\nP1,Ann,Art",
                     {.header_row = 2, .maps = {"#1=id", "#2=name", "#3=department"}}),
                ElementsAre(kAnn));
    EXPECT_THAT(read(kHeader), IsEmpty());
    EXPECT_THAT(list_notes(kHeader), ElementsAre("1 no_rows"));
}

TEST(SheetLayout, only_warns_of_an_odd_row_unless_it_is_omitted) {
    const std::string text = "id,name,department,seats\nAll,pupils,together,137\nP1,Ann,Art,"
                             "100\nP2,Bo,Art,30\nP3,Cy,Art,7\nTotal,3,3\n";
    EXPECT_THAT(read(text), ElementsAre("All|pupils|together ~odd_total", kAnn, "P2|Bo|Art",
                                        "P3|Cy|Art", "!summary_row"));
    EXPECT_THAT(read(text, {.range = "a1:c4", .omitted_rows = "2"}),
                ElementsAre(kAnn, "P2|Bo|Art"));
    EXPECT_THAT(read(text, {.range = "A:D", .omitted_rows = "2, 4-5"}),
                ElementsAre(kAnn, "Total|3|3 ~odd_total"));
    EXPECT_THAT(read("P1,Ann,Art",
                     {.maps = {"#1=id", "#2=name", "Column 3=department"}, .lacks_header = true}),
                ElementsAre(kAnn));
    for (const char* rows : {"0", "3-2", "2,", "two", "1-6", "2-999999"})
        EXPECT_THROW(read(text, {.omitted_rows = rows}), ImportError) << rows;
}

TEST(SheetLayout, makes_doubtful_rows_faulty) {
    const auto first = kHeader + "P1,Ann,Art\n";
    EXPECT_THAT(read(first + "P2"), ElementsAre(kAnn, "!missing"));
    EXPECT_THAT(read(first + "Total,1,1"), ElementsAre(kAnn, "!summary_row"));
    EXPECT_THAT(read(first + "Source: office, May, draft"), ElementsAre(kAnn, "!summary_row"));
    EXPECT_THAT(read(first + "id,department,name\nP2,Art,Bo"),
                ElementsAre(kAnn, "!other_header", "!other_header"));
    EXPECT_THAT(read(first + "Pupil,id,Faculty,Full name\nP2,Art,Bo"),
                ElementsAre(kAnn, "!other_header", "!other_header"));
    EXPECT_THAT(read(first + "id,Faculty,name\nP2,Art,Bo"),
                ElementsAre(kAnn, "!other_header", "!other_header"));
    EXPECT_THAT(read(first + "Prepared by,Jane,Registrar"), ElementsAre(kAnn, "!summary_row"));
    EXPECT_THAT(read(first + "*2,Bo,Art"), ElementsAre(kAnn, "*2|Bo|Art"));
    EXPECT_THAT(read(kHeader + "ann,Ann,Art\nP1,Al,Art\nbo lee,Bo,Art"),
                ElementsAre("ann|Ann|Art", "P1|Al|Art", "bo lee|Bo|Art"));
}

TEST(SheetLayout, notices_a_stray_separator_in_a_row_that_lacks_an_optional_cell) {
    const std::string header = "id,name,department,notes\n";
    EXPECT_THAT(read(header + "P1,Ann,Art\nP2,Lee, Bo,Art"), ElementsAre(kAnn, "!stray_separator"));
    EXPECT_THAT(read(header + "P2,Lee, Bo,Art"), ElementsAre("P2|Lee|Bo ~stray_separator"));
    EXPECT_THAT(
        read(header + "P1,Ann,Art\nP2, Bo, Art, late\nP3,\"Lee, Al\", Art,late\nP4,Cy, Art"),
        ElementsAre(kAnn, "P2|Bo|Art", "P3|Lee, Al|Art", "P4|Cy|Art"));
}

TEST(ImportColumns, ask_about_half_a_name_beside_a_column_without_a_name) {
    const std::string text = "id,name,,department\nP1,Ann,Lee,Art";
    EXPECT_THAT(read(text), ElementsAre("?join"));
    EXPECT_THAT(read(text, {.joins = {"#2+#3=name"}}), ElementsAre("P1|Ann Lee|Art"));
    EXPECT_THAT(read(text, {.joins = {"#2=name"}}), ElementsAre(kAnn));
    EXPECT_THAT(read("id,name,,department\nP1,Ann Lee,late,Art"), ElementsAre("P1|Ann Lee|Art"));
}

TEST(SheetLayout, counts_empty_cells_at_the_end_of_a_row) {
    const std::string fault = "!too_many_cells";
    EXPECT_THAT(read("id,name,department,notes\nP1,Berg, Ann,Art,\nP2,Lee, Bo,Art,"),
                ElementsAre(fault, fault));
    EXPECT_THAT(read(kHeader + "P1,Ann,Art\nP2,Lee, Bo,"), ElementsAre(kAnn, fault));
    EXPECT_THAT(read("id,name,department,,\nP1,Ann,Art,,\nP2,Lee, Bo,Art,"),
                ElementsAre(kAnn, fault));
    EXPECT_THAT(read(kHeader + "P1,Ann,Art,\nP2,Bo,Art,"), ElementsAre(kAnn, "P2|Bo|Art"));
}

TEST(SheetLayout, allows_a_line_break_in_an_ignored_cell_unless_it_hides_a_row) {
    const std::string last = "id,name,department,notes\nP1,Ann,Art,";
    EXPECT_THAT(read(last + "\"1 High St\nBath, UK\""), ElementsAre(kAnn));
    EXPECT_THAT(read(last + "\"late\nP2,Bo,Art,early\""), ElementsAre("!line_break"));
    EXPECT_THAT(read("id,notes,name,department\nP1,\"x,Ann,Art\nP2,y\",Bo,Art"),
                ElementsAre("!line_break"));
}

TEST(ImportFile, normalises_texts_except_stored_keys) {
    expect_cells("id",
                 {{"P1 ", "P1"}, {"\u202aP1\u200b", "P1"}, {"OLD ", "OLD "}, {" ", "!missing"}});
    expect_cells("name", {{"Zoe\u0308\u00a0", "Zoë"}, {"Ann\n", "Ann"}, {"\u3000", "[]"}});
}

TEST(ImportFile, applies_edits_and_leaves_out_rows) {
    const ImportFile file{kHeader + "P1,Ann\nP2,Bo,Art",
                          pupil_fields(),
                          {.edits = {{{2, 2}, "Art"}}, .left_out = {3}}};
    EXPECT_THAT(describe(file), ElementsAre(kAnn, "!left_out"));
    EXPECT_THAT(file.cells(0), ElementsAre("P1", "Ann", "Art"));
}

TEST(ImportFile, asks_for_an_encoding_unless_the_letters_are_western) {
    const auto polish = kHeader + "P1,Micha\xb3 Wa\xb3\xeasa,Art";
    EXPECT_THAT(read(polish), ElementsAre("?encoding"));
    EXPECT_THAT(read(polish, {.encoding = "Windows-1250"}), ElementsAre("P1|Michał Wałęsa|Art"));
    const ImportFile western{kHeader + "P1,J\xfcrgen,Art", pupil_fields(), {}};
    EXPECT_THAT(describe(western), ElementsAre("P1|Jürgen|Art"));
    EXPECT_EQ(western.questions().at(0).proposal, "Windows-1252");
}

TEST(ImportFile, proposes_the_only_sheet_that_fits_and_otherwise_asks) {
    const auto sheet = [](const std::vector<Lines>& rows) {
        std::string xml;
        for (const auto& row : rows) {
            xml += "<row>";
            for (const auto& cell : row) xml += "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
            xml += "</row>";
        }
        return "<sheetData>" + xml + "</sheetData>";
    };
    const auto notes = sheet({{"Read this first"}});
    const auto pupils = sheet({{"Pupils"}, {"id", "name", "department"}, {"P1", "Ann", "Art"}});
    EXPECT_THAT(read(sheets::make_xlsx({{notes, pupils}})), ElementsAre(kAnn));
    const auto two = sheets::make_xlsx({{notes, pupils, pupils}});
    EXPECT_THAT(read(two), ElementsAre("?sheet"));
    EXPECT_THAT(read(two, {.sheet = "C"}), ElementsAre(kAnn));
}

TEST(DateColumn, reads_local_spellings) {
    for (const char* cell : {"2004-02-29 ",
                             "29.02.2004",
                             "2/29/2004",
                             "2004/2/29",
                             "2004. 02. 29.",
                             "20040229",
                             "29022004",
                             "29-Feb-04",
                             "February 29th, 2004",
                             "Sunday, 29 February 2004",
                             "29. Februar 2004",
                             "29 févr. 2004",
                             "29 de febrero de 2004",
                             "29 февраля 2004 г.",
                             "29 lutego 2004",
                             "29.II.2004",
                             "2004年2月29日",
                             "2004년 2월 29일",
                             "٢٩/٠٢/٢٠٠٤",
                             "２００４－０２－２９",
                             "2004-02-29T00:00:00.000Z",
                             "2/29/2004 12:00:00 AM",
                             "2/29/04"})
        EXPECT_THAT(read_column("born", {cell}), ElementsAre("2004-02-29")) << cell;
    expect_cells("born", {{"30.02.2004", "!no_such_day"},
                          {"2004-13-01", "!no_such_day"},
                          {"38046", "!not_a_date"},
                          {"Feb 2004", "!not_a_date"},
                          {"before 29.02.2004", "!not_a_date"},
                          {"3 May June 2004", "!not_a_date"},
                          {"16年2月29日", "!not_a_date"},
                          {"3 listopada 2004", "!not_a_date"},
                          {"31.12.98", "1998-12-31"},
                          {"2004-02-28T23:00:00Z", "2004-02-28 ~time_zone"},
                          {"2964-02-29", "2964-02-29 ~unlikely_birth"},
                          {"0204-02-29", "0204-02-29 ~early_year"},
                          {"1899-12-30", "1899-12-30 ~unlikely_birth"}});
}

TEST(DateColumn, lets_the_whole_column_decide_or_asks) {
    EXPECT_THAT(read_column("born", {"03/04/2004", "13/04/2004"}),
                ElementsAre("2004-04-03", "2004-04-13"));
    EXPECT_THAT(read_column("born", {"03/04/2004", "04/13/2004"}),
                ElementsAre("2004-03-04", "2004-04-13"));
    EXPECT_THAT(read_column("born", {"3 listopada 2004", "3 lutego 2004"}),
                ElementsAre("2004-11-03", "2004-02-03"));
    EXPECT_THAT(read_column("born", {"04.04.2004"}), ElementsAre("2004-04-04"));
    for (const auto& cells : std::vector<Lines>{{"03/04/2004", "2004-04-13"},
                                                {"03/04/2004", "13.04.2004"},
                                                {"03/04/2004", "13/04/2004", "04/13/2004"},
                                                {"13/04/05"},
                                                {"31/04/05"},
                                                {"13/04/05", "32/04/05"}})
        EXPECT_THAT(read_column("born", cells), ElementsAre("?date_order")) << cells.back();
    EXPECT_THAT(read_column("born", {"03/04/2004", "13/04/2004"}, {.date_order = "mdy"}),
                ElementsAre("2004-03-04", "!no_such_day"));
    EXPECT_THAT(read_column("born", {"03/04/2004"}, {}, " (DD/MM/YYYY)"),
                ElementsAre("2004-04-03"));
    EXPECT_THROW(read_column("born", {"03/04/2004"}, {.date_order = "dym"}), ImportError);
}

TEST(NumberColumn, reads_local_spellings_and_asks_about_ambiguous_ones) {
    for (const char* cell : {"1200 ", "1200.0", "1200,00", "1.200,00", "1,200.00", "1\u202f200",
                             "1’200", "+01200", "1.200E+03", "١٢٠٠", "１２００"})
        EXPECT_THAT(read_column("seats", {cell}), ElementsAre("1200")) << cell;
    for (const char* cell : {"12.5", "0,500", "1 20", "1.2E+03", "10²", "12 seats", "1,2,3"})
        EXPECT_THAT(read_column("seats", {cell}), ElementsAre("!not_a_whole_number")) << cell;
    expect_cells("seats", {{"\u22125", "-5"},
                           {"12,34,567", "1234567"},
                           {"-10", "!invalid"},
                           {"1.000", "?decimal_mark"},
                           {"1,200", "?decimal_mark"}});
    EXPECT_THAT(read_column("seats", {"1.000", "5,0"}), ElementsAre("1000", "5"));
    EXPECT_THAT(read_column("seats", {"1.000"}, {.decimal_mark = "point"}), ElementsAre("1"));
}

TEST(FieldReader, reads_truth_values) {
    EXPECT_THAT(read_column("paid", {"Yes", "WAHR", "1", "Sí", "no", "FALSCH", "0", "maybe"}),
                ElementsAre("true", "true", "true", "true", "false", "false", "false", "!invalid"));
}

TEST(FieldReader, notices_what_a_spreadsheet_has_done_to_ids_and_grades) {
    expect_cells("id", {{"2.02412E+11", "!shortened_id"},
                        {"1,00E+05", "!shortened_id"},
                        {"1001.0", "1001.0 ~decimal_id"},
                        {"20,241,001", "20,241,001 ~decimal_id"},
                        {"2024001234567890000", "2024001234567890000 ~rounded_id"},
                        {"P\u200b1", "P\u200b1 ~hidden_character"},
                        {"Mar-01", "Mar-01 ~became_date"}});
    for (const char* id :
         {"1E5", "007", "2024001234567890123", "MAR-10", "6.001", "18.01", "CS 101"})
        EXPECT_THAT(read_column("id", {id}), ElementsAre(id));
    EXPECT_THAT(read_column("id", {"007", "8", "100"}), ElementsAre("007", "8 ~lost_zeros", "100"));
    EXPECT_THAT(read_column("id", {"12345", "23456", "4567"}).back(), "4567 ~lost_zeros");
    EXPECT_THAT(read_column("id", {"9", "10", "11"}), ElementsAre("9", "10", "11"));
    for (const std::string grade : {"01. Mär", "3-Jan", "01. Mrz", "01.03.2026", "1月3日", "46082"})
        EXPECT_THAT(read_column("grade", {grade}), ElementsAre(grade + " ~became_date"));
    for (const char* grade : {"1.3", "1,3", "A-", "15/20", "2 (good)", "1 - sehr gut"})
        EXPECT_THAT(read_column("grade", {grade}), ElementsAre(grade));
}

TEST(FieldReader, warns_of_damaged_and_rare_texts) {
    for (const std::string name : {"ZoÃ«", "Å\u0081ukasz", "Oâ€™Neil", "Ð˜Ð²Ð°Ð½", "Р\u0098РІР°РЅ",
                                   "Zo√´", "Wa³êsa", "Èâàí", "M”ller"})
        EXPECT_THAT(read_column("name", {name}), ElementsAre(name + " ~garbled"));
    for (const std::string name : {"Micha? Lis", "Lis Micha?", "??? ???", "?ukasz", "Zo\ufffd"})
        EXPECT_THAT(read_column("name", {name}), ElementsAre(name + " ~lost_letter"));
    for (const char* name : {"JOÃO", "Þórður", "VÍŠEK", "Ілля", "Nguyễn", "l’école d’été", "山田",
                             "Åsa Öberg", "Määttä", "What is Life?", "?"})
        EXPECT_THAT(read_column("name", {name}), ElementsAre(name));
    expect_cells("name", {{"A\tB", "A\tB ~hidden_character"},
                          {"NULL", "NULL ~placeholder"},
                          {"#N/A", "!error_value"}});
    Lines departments(10, "History");
    departments.insert(departments.end(), {"Histroy", "Physics"});
    const auto lines = read_column("department", departments);
    EXPECT_EQ(lines[10], "Histroy ~misspelt");
    EXPECT_EQ(lines[11], "Physics");
}

TEST(FieldReader, takes_a_question_mark_and_a_date_among_words_in_a_workbook_as_meant) {
    const auto warn = [](const char* other) {
        sheets::Sheet sheet;
        sheet.format = sheets::Format::xlsx;
        const sheets::Cell day{"2026-03-01", "2026-03-01", sheets::CellType::date};
        const std::vector<std::vector<sheets::Cell>> cells{
            {{"id", "id"}, {"name", "name"}, {"department", "department"}},
            {{"P1", "P1"}, {"Ann (Lee?)", "Ann (Lee?)"}, {other, other}},
            {{"P2", "P2"}, {"Bo", "Bo"}, day}};
        for (int number = 1; const auto& row : cells) {
            for (std::size_t column = 0; column < row.size(); ++column)
                sheet.rows.add_cell(number, column, row[column]);
            sheet.rows.end_row(number++, 0, false);
        }
        return describe({ChosenSheet{std::move(sheet)}, pupil_fields(), {}}, {"id"});
    };
    EXPECT_THAT(warn("open"), ElementsAre("P1", "P2"));
    EXPECT_THAT(warn("1.4"), ElementsAre("P1", "P2 ~became_date"));
}

TEST(FieldReader, takes_values_of_a_workbook_for_dates_and_numbers_and_what_it_shows_for_ids) {
    using sheets::CellType;
    const auto text = [](const char* shown) { return sheets::Cell{shown, shown}; };
    const std::vector<std::vector<sheets::Cell>> cells{
        {text("id"), text("name"), text("department"), text("born"), text("seats"), text("grade")},
        {{"007", "7", CellType::number},
         text("Ann"),
         text("Art"),
         {"4/3/04", "2004-04-03T10:00:00", CellType::date},
         {"1.200", "1200", CellType::number},
         {"1.3.", "2026-03-01", CellType::date}},
        {text("008"), text("Bo"), text("Art"), text("13/04/2004")},
        {text("009"), {"=", "", CellType::formula}, text("Art")}};
    sheets::Sheet sheet;
    sheet.format = sheets::Format::ods;
    for (int number = 1; const auto& row : cells) {
        for (std::size_t column = 0; column < row.size(); ++column)
            sheet.rows.add_cell(number, column, row[column]);
        sheet.rows.end_row(number, 0, number == 3);
        ++number;
    }
    EXPECT_THAT(
        describe({ChosenSheet{std::move(sheet)}, pupil_fields(), {}}, {"id", "born", "seats"}),
        ElementsAre("007|2004-04-03|1200 ~time_of_day ~swapped_date ~became_date",
                    "008|2004-04-13 ~hidden_row", "!formula"));
}

}  // namespace

}  // namespace tables
