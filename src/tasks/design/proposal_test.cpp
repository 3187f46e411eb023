// SPDX-License-Identifier: Apache-2.0
#include "design/proposal.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <random>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "design/json/design_json.hpp"
#include "design/workbook_fixture.hpp"
#include "lang/compiler.hpp"
#include "registers/parser/parser.hpp"
#include "tables/fields/frequent_warnings.hpp"
#include "tables/import_file.hpp"
#include "tables/record_comparison.hpp"
#include "workbench/calls.hpp"

namespace design {

namespace {

using testing::AnyOf;
using testing::ElementsAre;
using testing::FieldsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Optional;

Proposal propose_for(std::string_view file, const Choices& choices = {.title = "Tools"}) {
    return propose(survey_file(file, choices, [] {}), choices);
}

std::string make_column(const std::string& header, const std::vector<std::string>& cells) {
    Table table{{"Id", header}};
    for (const auto& cell : cells) table.push_back({fmt::format("T{}", table.size()), cell});
    return make_workbook({{"Tools", table}});
}

/// Returns the declaration that a column with these cells gets.
std::string declare(const std::string& header, const std::vector<std::string>& cells,
                    const ColumnChoices& chosen = {}) {
    Choices choices;
    choices.other_sheets.columns[1] = chosen;
    return write_member(
        propose_for(make_column(header, cells), choices).sheets[0].columns[1].member);
}

struct Converted {
    std::vector<std::string> values;
    std::vector<std::string> warnings;  // their codes
};

/// Returns what an import saves of a column, or nothing if the user is asked.
std::optional<Converted> convert(const std::string& header, const std::vector<std::string>& cells,
                                 const ColumnChoices& chosen = {}) {
    const auto file = make_column(header, cells);
    Choices choices{.title = "Tools"};
    choices.other_sheets.columns[1] = chosen;
    auto proposal = propose_for(file, choices);
    if (!proposal.sheets[0].questions.empty()) return std::nullopt;
    proposal.sheets[0].import.time_zone = "UTC";
    const auto compiled = lang::compile(proposal.source).value();
    const auto& action =
        *std::ranges::find(compiled.actions, "create_tool", &lang::CompiledAction::name);
    const client::ArgumentFields fields{
        action.name, action.params, {registers::parse_register(compiled), action.name}};
    client::NormalTexts texts{[](const auto&) { return client::StoredKeys{}; }};
    Converted converted;
    auto rows = tables::ImportFile{file, fields, proposal.sheets[0].import}.read_rows(texts);
    tables::merge_frequent_warnings(rows);
    for (const auto& row : rows) {
        const auto& member = proposal.sheets[0].columns[1].member.name;
        const auto& value = base::loose::part_or_null(row.action, {"record", member});
        converted.values.push_back(row.fault         ? row.fault->message
                                   : value.is_null() ? ""
                                                     : tables::write_cell(value));
        for (const auto& warning : row.warnings) converted.warnings.push_back(warning.code);
    }
    return converted;
}

/// Imports all sheets as the command would.  Returns the first fault, or an empty text.
std::string import_own_rows(std::string_view file, const Proposal& proposal, std::size_t& saved) {
    const auto compiled = lang::compile(proposal.source);
    if (!compiled) return lang::format_diagnostic(compiled.error()[0], proposal.source, "proposal");
    const auto parsed = registers::parse_register(*compiled);
    workbench::Records records;
    for (const auto index : proposal.order) {
        const auto& sheet = proposal.sheets[index];
        const auto& action = *std::ranges::find(compiled->actions, "create_" + sheet.singular,
                                                &lang::CompiledAction::name);
        const client::ArgumentFields fields{action.name, action.params, {parsed, action.name}};
        const tables::ImportFile read{file, fields, sheet.import};
        client::NormalTexts texts{[](const auto&) { return client::StoredKeys{}; }};
        const auto function = workbench::make_function(action);
        for (auto& row : read.read_rows(texts)) {
            if (row.fault) return row.fault->message;
            // The importer has checked the private values, and a contract cannot.
            for (const auto& field : fields.fields())
                if (field.is_private) field.set_in(row.action, base::Json::Array{});
            const auto report = workbench::call(function, row.action, {{}, {"clerk"}}, {}, records);
            if (!report.refusal.empty()) return report.refusal;
            records.apply(report.result.diff);
            ++saved;
        }
    }
    return {};
}

TEST(Proposal, has_a_collection_for_each_sheet_and_puts_referenced_ones_first) {
    const auto file = make_workbook(
        {{"Loans",
          {{"Loans of March"},
           {"Loan no.", "Tool", "Due", "Fee", "Notes"},
           {"1", "T1", "25.01.2027", "12,50", ""},
           {"2", "T1", "03.02.2027", "8,00", "Scratched"},
           {"Total", "", "", "20,50"}}},
         {"Tools", {{"Id", "Größe", "Type"}, {"T1", "=12", "Saw"}, {"T2", "=3", "Drill"}}}});
    Choices choices{.title = "Workshop 2027"};
    choices.sheets["Tools"].columns[2].is_public = true;
    EXPECT_EQ(propose_for(file, choices).source, R"(contract workshop_2027 version 1;

const REGISTER_CONTRACTS = "workshop_2027";
const REGISTER_TABLES = "loans, tools";

collection tools title "{id} {tool_type}", keep history {
    key id: string(1..64);
    grosse?: private int label "Größe";
    tool_type?: string(1..100) label "Type";
    create, update, delete by clerk;
    erase by admin;
}

collection loans keep history {
    key loan_no: string(1..64) label "Loan no.";
    tool?: ref tools;
    due?: private date;
    fee?: private decimal(2);
    notes?: private string(1..100);
    create, update, delete by clerk;
    erase by admin;
}
)");
}

TEST(Proposal, offers_history_reasons_and_a_sign_off) {
    const auto write = [](const char* json) {
        return propose_for(make_column("Reason", {"Rust"}), parse_choices(*base::parse_json(json)))
            .source;
    };
    const auto source = write(R"({"title":"Tools","history_years":6,"erase_role":"officer",
        "reasons":true,"sign":{"meaning":"Geprüft \"A\"","not_author":true,"locks":true}})");
    EXPECT_TRUE(lang::compile(source)) << source;
    for (const char* line : {"keep history 6 years {", "delete by clerk with reason;",
                             "erase by officer with reason;", "tool_reason?: private",
                             R"(sign gepruft_a "Geprüft \"A\"" by reviewer, not author, locks;)"})
        EXPECT_THAT(source, testing::HasSubstr(line));
    EXPECT_THAT(write("{}"), HasSubstr("keep history {"));
    EXPECT_THAT(write(R"({"history":false})"),
                testing::AllOf(Not(HasSubstr("keep history")),
                               HasSubstr(R"(const TABLES_WITHOUT_HISTORY = "tools";)")));
    for (const char* json : {R"({"sign":{"meaning":" "}})", R"({"erase_role":"a b"})",
                             R"({"sign":{"meaning":"OK","role":"locks"}})"})
        EXPECT_THROW(write(json), tables::ImportError) << json;
    EXPECT_THROW(write(R"({"history_years":101})"), client::RefusedError);
}

TEST(Proposal, takes_a_type_only_if_it_keeps_every_value) {
    EXPECT_EQ(declare("A", {"1 200", "-3"}), "a?: private int;");
    EXPECT_EQ(declare("A", {"=1.25", "=0.125"}), "a?: private decimal(3);");
    EXPECT_EQ(declare("A", {"45", "=1200.5"}), "a?: private decimal(2);");
    EXPECT_EQ(declare("A", {"=40 €", "=0 €"}), "a?: private decimal(2) label \"A (€)\";");
    EXPECT_EQ(declare("A", {"1.5"}, {.decimals = 4}), "a?: private decimal(4);");
    EXPECT_EQ(declare("A", {"=0.125"}, {.decimals = 1}), "a?: private decimal(3);");
    EXPECT_EQ(declare("A", {"Ja", "nein", ""}), "a?: private bool;");
    EXPECT_EQ(declare("A", {"0", "1"}), "a?: private int;");
    EXPECT_EQ(declare("A", {"29 févr. 2004", "2004-03-01 00:00"}), "a?: private date;");
    EXPECT_EQ(declare("A", {"one\ntwo", "three"}), "a?: private text;");
    EXPECT_EQ(declare("A", {"#N/A", "3"}), "a?: private int;");
    for (const char* cell : {"007", "+4930123", "12345678901234567", "=0.0000000000033", "many"})
        EXPECT_EQ(declare("A", {"12", cell}), "a?: private string(1..100);") << cell;
    for (const char* cell : {"2004-03-01 13:45", "2003-02-29", "soon"})
        EXPECT_EQ(declare("A", {"2004-02-29", cell}), "a?: private string(1..100);") << cell;
    for (const char* header : {"Zip", "Phone at work", "Door key (old)"})
        EXPECT_THAT(declare(header, {"12345", "54321"}), HasSubstr("private string")) << header;
    EXPECT_EQ(declare("Item code", {"1.10", "1.2"}), "item_code?: private string(1..100);");
    for (const char* header : {"Key deposit", "Phone bill", "Code fee", "Number of plots"}) {
        EXPECT_THAT(declare(header, {"20.5", "1200.75"}), HasSubstr("private decimal(2)"))
            << header;
        EXPECT_THAT(declare(header, {"20", "9"}), HasSubstr("private int")) << header;
    }
    EXPECT_EQ(declare("A", {"F", "F"}), "a?: private string(1..100);");
    EXPECT_EQ(declare("A", {"2004-02-29", "soon"}, {.type = "date"}), "a?: private date;");
}

TEST(Proposal, keeps_a_column_as_text_if_a_second_reading_is_plausible) {
    for (const auto& cells : Table{{"S41.05.09", "H09.11.04"},
                                   {"1.1", "1.10", "1.2"},
                                   {"1", "3", "2,2", "4"},
                                   {"101,102", "105", "201,202,203"},
                                   {"1.2.10", "7.14.10"},
                                   {"NO", "SI", "NO"},
                                   {"2027-03-01 13:45", "2027-03-02"}})
        EXPECT_THAT(convert("A", cells), Optional(FieldsAre(cells, IsEmpty())));
    EXPECT_THAT(convert("A", {"=5 kg", "=5 g"})->values, ElementsAre("5 kg", "5 g"));
    EXPECT_THAT(convert("A", {"=40 €", "=40 $"})->values, ElementsAre("40.00 €", "$40.00"));
    EXPECT_THAT(convert("A", {"=1234.56 whole", "=0.4 whole", "none yet"})->values,
                ElementsAre("1234.56", "0.4", "none yet"));
    EXPECT_THAT(convert("A", {"=0.05 %", "=5"})->values, ElementsAre("5%", "5"));
    EXPECT_THAT(convert("A", {"=1 code", "=12 code"})->values, ElementsAre("INV-0001", "INV-0012"));
    EXPECT_THAT(convert("A", {"1402/02/15"})->warnings, ElementsAre("unlikely_date"));
    EXPECT_THAT(convert("A", {"https://example.org/a?id=1"})->warnings, IsEmpty());
    EXPECT_THAT(convert("Date de naissance", {"13/05/45", "25/01/98"})->values,
                ElementsAre("1945-05-13", "1998-01-25"));
    const auto doubt = propose_for("Id;A\nT1;1.10\nT2;1.1\n").sheets[0].columns[1].doubt.value();
    EXPECT_EQ(doubt.row, 3);
    EXPECT_EQ(doubt.remark.code, "last_zero");
}

TEST(Proposal, warns_of_what_a_chosen_type_loses_and_only_once_for_a_whole_column) {
    EXPECT_THAT(convert("A", {"=5 kg", "=5 g"}, {.type = "int"}),
                Optional(FieldsAre(ElementsAre("5", "5"), ElementsAre("other_unit"))));
    EXPECT_THAT(
        convert("A", std::vector<std::string>(9, "2027-03-01 13:45"), {.type = "date"})->warnings,
        ElementsAre("time_of_day"));
    std::vector<std::string> running;
    for (int number = 9980; number < 10'900; ++number) running.push_back(std::to_string(number));
    EXPECT_THAT(convert("Item no.", running)->warnings, IsEmpty());
}

TEST(Proposal, keeps_the_type_and_the_row_of_an_odd_cell_and_says_so) {
    const auto expect = [](const std::vector<std::string>& cells, const char* saved,
                           const std::string& code) {
        SCOPED_TRACE(cells[1]);
        const auto notes = propose_for(make_column("A", cells)).sheets[0].columns[1].notes;
        ASSERT_EQ(notes.size(), 1U);
        EXPECT_EQ(notes[0].row, 3);
        EXPECT_EQ(notes[0].remark.code, code + "_cells");
        const auto converted = convert("A", cells).value();
        EXPECT_EQ(fmt::format("{}", fmt::join(converted.values, "|")), saved);
        EXPECT_THAT(converted.warnings, ElementsAre(code));
    };
    expect({"=18", "100/7=>14.285714285714286", "=9.9"}, "18.00|14.29|9.90", "rounded");
    expect({"=18", "=50.65000000000009"}, "18.00|50.65", "rounded");
    expect({"18", "-99,99999999999991"}, "18.00|-100.00", "rounded");
    expect({"=1", "=0.000333333333333"}, "1.000000|0.000333", "rounded");
    expect({"=18", "#N/A"}, "18|", "emptied");
    expect({"Weir", "#REF!"}, "Weir|", "emptied");
    EXPECT_EQ(declare("A", {"=1", "waived", "=3", "=4"}), "a?: private string(1..100);");
    EXPECT_EQ(declare("A", {"2027-03-01", "revoked", "2027-03-02", "2027-03-03"}),
              "a?: private string(1..100);");
    EXPECT_EQ(declare("A", {"2027-03-01", "-", "2027-03-02", "2027-03-03"}), "a?: private date;");
    EXPECT_EQ(declare("A", {"=54.32133333333", "=10.13488888889"}), "a?: private decimal(9);");
    EXPECT_EQ(declare("A", {"1", "12a", "3", "4"}), "a?: private string(1..100);");
    EXPECT_THAT(convert("A", {"=18", "#N/A"}, {.is_optional = false}).value().values,
                ElementsAre("18", HasSubstr("error value")));
}

/// The meaning of a cell is known here, while the proposal has to guess it.
struct MeantCell {
    std::string cell;
    std::string text;     // which keeps all of it
    std::string value;    // if it is a number or a date; without zeros after the last decimal
    std::string meaning;  // differs between cells that must not become one value
};

constexpr int kCellFamilies = 10;

MeantCell draw_cell(int family, std::mt19937& random) {
    const auto draw = [&](int max) {
        return 1 + static_cast<int>(random() % static_cast<unsigned>(max));
    };
    const auto as_text = [](const std::string& text) { return MeantCell{text, text, text, text}; };
    const auto amount = fmt::format("{}.{}", draw(3), draw(9));
    const auto whole = std::to_string(draw(9));
    switch (family) {
        case 0: return {whole, whole, whole, whole};
        case 1: return {'=' + amount + " whole", amount, amount, amount};
        case 2: {
            const auto text = whole + (draw(2) == 1 ? " kg" : " g");
            return {'=' + text, text, whole, text};
        }
        case 3: {  // a section
            const auto text = fmt::format("{}.{}{}", draw(2), draw(2), draw(2) == 1 ? "0" : "");
            return {text, text, text.substr(0, 3), text};
        }
        case 4: return as_text(fmt::format("{}.{}.{}", draw(12), draw(12), 9 + draw(20)));
        case 5: return as_text(fmt::format("{}{}.05.09", "SHR"[draw(3) - 1], 9 + draw(40)));
        case 6:
            return as_text(std::array{"NO", "SI", "SE"}.at(static_cast<std::size_t>(draw(3)) - 1));
        case 7: return as_text(fmt::format("0{}", whole));
        case 8: {
            const auto day = 12 + draw(16);
            const auto text = fmt::format("{}/03/2027", day);
            return {text, text, fmt::format("2027-03-{}", day), text};
        }
        default: {
            const auto text = fmt::format("2027-03-01 1{}:30", whole);
            return {text, text, fmt::format("2027-03-01T1{}:30:00Z", whole), text};
        }
    }
}

TEST(Proposal, converts_a_column_only_if_nothing_is_lost_silently) {
    int typed = 0;
    for (unsigned seed = 0; seed < 400; ++seed) {
        std::mt19937 random{seed};
        const std::array families{random() % kCellFamilies, random() % kCellFamilies};
        std::vector<MeantCell> meant(2 + (random() % 6));
        std::vector<std::string> cells;
        for (auto& one : meant) {
            one = draw_cell(static_cast<int>(families.at(random() % 2 * (seed % 2))), random);
            cells.push_back(one.cell);
        }
        const auto converted = convert("A", cells);
        if (!converted) continue;
        SCOPED_TRACE(fmt::format("seed {}: {}", seed, fmt::join(cells, " | ")));
        std::map<std::string, std::string> meanings;  // by the saved value
        for (std::size_t row = 0; row < cells.size(); ++row) {
            const auto& [cell, text, value, meaning] = meant[row];
            const auto& saved = converted->values[row];
            if (saved.empty()) {  // a stray word among numbers
                EXPECT_THAT(cell, AnyOf("NO", "SI", "SE"));
                EXPECT_EQ(std::ranges::count(converted->values, ""), 1);
                EXPECT_THAT(converted->warnings, testing::Contains("emptied"));
                continue;
            }
            EXPECT_THAT(saved, AnyOf(text, value, value + '0', value + ".00"));
            const auto& other = meanings.try_emplace(saved, meaning).first->second;
            // A cell without a unit has that of its column.
            EXPECT_TRUE(other == meaning || other.starts_with(meaning + ' ') ||
                        meaning.starts_with(other + ' '))
                << other << " and " << meaning << " have become " << saved;
            typed += saved != text ? 1 : 0;
        }
    }
    EXPECT_GT(typed, 100) << "Text alone would keep everything.";
}

TEST(Proposal, leaves_out_a_sheet_that_is_no_table_and_says_why) {
    const Table notes{{"Remember the keys"}};
    const Table index{{"Sheet"}, {"a"}, {"a"}};
    const auto file =
        make_workbook({{"Index", index}, {"Tools", {{"Id"}, {"T1"}}}, {"Notes", notes}});
    const auto surveys = survey_file(file, {}, [] {});
    EXPECT_EQ(surveys[0].why_left_out.value().code, "no_key");
    EXPECT_EQ(surveys[2].why_left_out.value().code, "no_table");
    EXPECT_THAT(propose_for(file).order, ElementsAre(1));
    const Table listed{{"Sheet", "About"}, {"Tools", "All tools"}, {"Hints", "Read first"}};
    const Table hints{{"Hints"}, {"Call the office if one breaks."}, {"Lock the shed at night."}};
    EXPECT_THAT(propose_for(make_workbook(
                                {{"Index", listed}, {"Tools", {{"Id"}, {"T1"}}}, {"Hints", hints}}))
                    .order,
                ElementsAre(1));
    Table wide(2);
    for (int column = 0; column < 65; ++column)
        for (auto& row : wide)
            row.push_back(fmt::format("{}{}", &row == wide.data() ? 'h' : 'v', column));
    EXPECT_EQ(
        survey_file(make_workbook({{"Wide", wide}, {"Tools", {{"Id"}, {"T1"}}}}), {}, [] {})[0]
            .why_left_out.value()
            .code,
        "too_many_columns");
    // Without any table, the user must see what each sheet lacks.
    const auto alone = survey_file(make_workbook({{"A", index}, {"B", index}}), {}, [] {});
    EXPECT_FALSE(alone[0].is_left_out || alone[1].is_left_out);
}

TEST(Proposal, declares_the_day_of_its_user) {
    EXPECT_THAT(propose_for("Id\nT1\n", {.title = "Tools", .utc_offset = {-480}}).source,
                HasSubstr("version 1;\nutc_offset \"-08:00\";\n"));
}

TEST(Proposal, declares_the_zone_of_its_user_if_that_is_a_place) {
    const auto write = [](const char* zone) {
        return propose_for("Id\nT1\n", {.title = "Tools", .time_zone = zone}).source;
    };
    const auto source = write("America/Denver");
    EXPECT_THAT(source, HasSubstr("labels \"x-zone\" {\n    tools: \"America/Denver\";\n}\n"));
    EXPECT_TRUE(lang::compile(source).has_value());
    for (const char* zone : {"UTC", "Etc/UTC", "Europe/Nowhere", ""})
        EXPECT_FALSE(write(zone).contains("x-zone")) << zone;
}

TEST(Proposal, never_writes_the_values_of_a_private_column_into_the_source) {
    const std::vector<std::string> cells{"flu", "gout", "flu", "gout", "flu", "flu"};
    EXPECT_EQ(declare("A", cells, {.type = "choice"}), "a?: private string(1..100);");
    EXPECT_EQ(declare("A", cells, {.is_public = true}), R"(a?: string("flu", "gout");)");
}

TEST(Proposal, makes_names_of_any_header) {
    const auto proposal = propose_for(
        "Id;Имя;owner;revision;for;;2027;a\"};b;Name;name;🙂\nT1;a;a;a;a;a;a;a;a;a;a;a\n");
    std::vector<std::string> names;
    for (const auto& column : proposal.sheets[0].columns) names.push_back(column.member.name);
    EXPECT_THAT(names,
                ElementsAre("id", "ima", "tool_owner", "tool_revision", "tool_for", "column_6",
                            "tool_2027", "a", "b", "name", "name_2", "column_12"));
    EXPECT_THAT(propose_for("Id,Fee,First name,Surname\n1,2,Ann,\n").source,
                HasSubstr(R"(title "{id} {first_name} {surname}")"));
    EXPECT_THAT(propose_for("Id,Room,Tool name\n1,a,Saw\n").source,
                HasSubstr(R"("{id} {tool_name}")"));
    EXPECT_EQ(declare("a\n\u202eB", {"x"}), R"(a_b?: private string(1..100) label "a B";)");
}

TEST(Proposal, finds_a_key_of_several_columns_or_none_without_a_running_number) {
    const Choices unnumbered{.title = "Tools", .other_sheets = {.has_number = false}};
    EXPECT_THAT(propose_for("Name,Code\na,x\nb,y\n", unnumbered).sheets[0].key, ElementsAre(1));
    EXPECT_THAT(
        propose_for("Course,Student,Grade\nA,s,1\nA,t,2\nB,s,3\n", unnumbered).sheets[0].key,
        ElementsAre(0, 1));
    const char* repeated = "Name,Fee\na,1.5\na,2.5\n";
    EXPECT_THAT(propose_for(repeated, unnumbered).sheets[0].key, ElementsAre());
    EXPECT_EQ(propose_for(repeated, unnumbered).source, "");
    Choices choices;
    choices.other_sheets.columns[0].is_key = true;
    EXPECT_THAT(propose_for(repeated, choices).sheets[0].key_faults, FieldsAre(1U, 3, 2));
    const auto moved =
        propose_for("Tools\nName,Id,Day\na,1,2027-03-01\nb,,2027-03-02\nc,3,soon\n", unnumbered)
            .sheets[0];
    EXPECT_THAT(moved.key, ElementsAre(0));
    EXPECT_EQ(moved.missed_key, 1U);
    EXPECT_THAT(moved.key_faults, FieldsAre(1U, 4, 0));
    EXPECT_THAT(moved.columns[2].missed_type,
                Optional(FieldsAre(Kind::date, 1U, 0U, 5, false, std::nullopt, "")));
}

TEST(Proposal, gives_a_running_number_unless_one_column_is_meant_as_the_key) {
    Choices choices{.title = "Proofs"};
    for (const char* file : {"Name,Fee\na,1.5\na,1.5\n", "Course,Student\nA,s\nA,t\nB,s\n",
                             "Day,Fee\n2027-03-01,1.5\n2027-03-02,2.5\n"}) {
        const auto proposal = propose_for(file, choices);
        EXPECT_THAT(proposal.source, HasSubstr("{\n    key no: number label \"No.\";")) << file;
        EXPECT_EQ(proposal.sheets[0].key_faults.count, 0U);
        std::size_t saved = 0;
        EXPECT_EQ(import_own_rows(file, proposal, saved), "");
        EXPECT_GE(saved, 2U);
    }
    choices.other_sheets.has_number = false;
    EXPECT_THAT(propose_for("A,B\nA,s\nA,t\nB,s\n", choices).sheets[0].key, ElementsAre(0, 1));
    choices.other_sheets.has_number = true;
    EXPECT_THAT(propose_for("No.,Fee\n1,1\n", choices).source, HasSubstr("key no_2: number"));
}

TEST(Proposal, takes_a_time_only_if_each_cell_has_one) {
    const auto propose_column = [](const std::vector<std::string>& cells) {
        const auto file = make_column("A", cells);
        return propose_for(file, {}).sheets[0].columns[1].member.kind;
    };
    EXPECT_EQ(propose_column({"2027-03-01 13:45", "25.03.2027 0:00"}), Kind::time);
    EXPECT_EQ(propose_column({"2027-03-01 00:00"}), Kind::date);
    EXPECT_EQ(propose_column({"2027-03-01 13:45", "2027-03-02"}), Kind::string);
}

TEST(Proposal, takes_numbers_for_references_only_if_the_header_agrees) {
    const auto file = make_workbook(
        {{"Tools", {{"Id"}, {"1"}, {"2"}}}, {"Loans", {{"Id", "Tool", "Days"}, {"1", "2", "2"}}}});
    const auto source = propose_for(file).source;
    EXPECT_THAT(
        source,
        HasSubstr("key id: string(1..64);\n    tool?: ref tools;\n    days?: private int;"));
    Choices choices;
    choices.sheets["Loans"].columns[1].is_public = false;
    EXPECT_THAT(propose_for(file, choices).source, Not(HasSubstr("ref")));
}

TEST(Proposal, asks_what_the_cells_leave_open) {
    const char* file = "Id;Day;Weight\nT1;03/04/2027;1.200\n";
    const auto open = propose_for(file);
    ASSERT_EQ(open.sheets[0].questions.size(), 2U);
    EXPECT_EQ(open.sheets[0].questions[0].option, "date-order");
    EXPECT_EQ(open.source, "");
    Choices choices{.other_sheets = {.date_order = "dmy", .decimal_mark = "point"}};
    EXPECT_THAT(propose_for(file, choices).source, HasSubstr("weight?: private decimal(3);"));
    choices.other_sheets.decimal_mark = "comma";
    EXPECT_THAT(propose_for(file, choices).source, HasSubstr("weight?: private int;"));
}

TEST(Proposal, offers_as_many_choices_as_a_contract_can_have) {
    const ColumnChoices chosen{.type = "choice", .is_public = true};
    std::vector<std::string> cells;
    while (cells.size() < 64) cells.push_back(fmt::format("Region {}", cells.size()));
    EXPECT_THAT(declare("Region", cells, chosen), HasSubstr("Region 63"));
    EXPECT_EQ(convert("Region", cells, chosen).value().values, cells);
    cells.emplace_back("Abroad");
    EXPECT_EQ(declare("Region", cells, chosen), "region?: string(1..100);");
}

TEST(Proposal, takes_a_text_up_to_its_limit_and_the_import_names_it) {
    const std::string longest(10'000, 'x');
    EXPECT_THAT(convert("Notes", {longest, "a", longest + 'x'}).value().values,
                ElementsAre(longest, "a", testing::ContainsRegex("10,?000")));
}

TEST(Proposal, gives_a_sheet_its_own_writing_role) {
    EXPECT_THAT(propose_for("Id\n1\n", {.other_sheets = {.role = "cashier"}}).source,
                HasSubstr("create, update, delete by cashier;"));
    EXPECT_THROW(propose_for("Id\n1\n", {.other_sheets = {.role = "a; }"}}), tables::ImportError);
}

TEST(Proposal, refuses_bad_files_and_choices) {
    EXPECT_THROW(propose_for(""), tables::ImportError);
    EXPECT_THROW(propose_for("PK\3\4 damaged"), tables::ImportError);
    EXPECT_THROW(propose_for("Id\n1\n", {.role = "a; }"}), tables::ImportError);
    EXPECT_THROW(propose_for("Id\n1\n", {.other_sheets = {.header_row = 9}}), tables::ImportError);
}

TEST(Proposal, leaves_out_the_sheets_that_a_contract_cannot_have) {
    NamedTables named;
    for (std::size_t i = 0; i <= kSheetsMax; ++i)
        named.push_back({fmt::format("S{}", i),
                         {{"Id", "Name"}, {fmt::format("K{}", i), named.size() % 2 ? "a" : "b"}}});
    const auto file = make_workbook(named);
    std::size_t saved = 0;
    EXPECT_EQ(import_own_rows(file, propose_for(file), saved), "");
    EXPECT_EQ(saved, kSheetsMax);
    EXPECT_THROW(propose_for(file, {.other_sheets = {.is_left_out = false}}), tables::ImportError);
}

/// Makes workbooks with hostile headers and cells.
class RandomWorkbook {
  public:
    explicit RandomWorkbook(unsigned seed) : random_{seed} {
        choices.title = pick(kHeaders);
        for (auto count = 1 + below(3); named.size() < count;) add_sheet();
        // Without a node, the import finds a record only by its key, and not by its name.
        for (std::size_t sheet = 0; sheet + 1 < named.size(); ++sheet)
            choices.sheets[named[sheet].first].has_number = false;
    }

    NamedTables named;
    Choices choices;
    std::size_t rows = 0;

  private:
    static inline const std::vector<std::string> kHeaders{"",           "Name",
                                                          "name",       "First name",
                                                          "Surname",    "revision",
                                                          "Owner",      "key",
                                                          "type",       "action",
                                                          "record",     "erased",
                                                          "today",      "check",
                                                          "int",        "date",
                                                          "text",       "len",
                                                          "ref",        "label",
                                                          "was",        "exists",
                                                          "roles",      "wallets",
                                                          "index",      "records",
                                                          "Tools",      "tool",
                                                          "Born",       "Цена",
                                                          "名前",       "اسم",
                                                          "🙂",         "2027",
                                                          "_sd",        "...",
                                                          "a\"; }",     "// x",
                                                          "{id}",       "back\\slash",
                                                          "two\nlines", "\u202eevil",
                                                          "a=b+c",      "#1",
                                                          "Total",      std::string(300, 'x')};
    static inline const std::vector<std::vector<std::string>> kCells{
        {"1", "-7", "1 200", "=42", "0"},
        {"12,50", "0,5", "-3,125", "=2.75", "7"},
        {"25.01.2027", "2027-03-01", "29 févr. 2004", "2004年2月29日"},
        {"yes", "Nein", "✓", "0"},
        {"007", "12", "+49 30", "1E5", "=0.333333333333333"},
        {"open", "a \"b\"", "c\\d", "Größe", "e\u0301"},
        {"<b>", "'; }", " padded ", "名前", "\u202ex", "a\tb", "NULL"},
        {"one\ntwo", std::string(400, 'y'), "short"}};

    std::size_t below(std::size_t end) { return random_() % end; }
    const std::string& pick(const std::vector<std::string>& texts) {
        return texts[below(texts.size())];
    }

    void add_sheet() {
        const auto number = named.size();
        auto name = pick(kHeaders).substr(0, 31);
        while (name.empty() || choices.sheets.contains(name)) name += 's';
        auto& chosen = choices.sheets[name] = {.header_row = 1, .decimal_mark = "comma"};
        Table table(2 + below(7));
        for (std::size_t row = 0; row < table.size(); ++row)
            table[row].push_back(row == 0 ? pick(kHeaders) : fmt::format("K{}-{}", number, row));
        for (std::size_t column = 1, end = 2 + below(6); column < end; ++column) {
            const auto kind = below(kCells.size() + (number > 0 ? 3 : 0));
            const bool has_blanks = below(3) == 0;
            if (below(2) == 0) chosen.columns[column].is_public = true;
            table[0].push_back(pick(kHeaders));
            for (std::size_t row = 1; row < table.size(); ++row)
                table[row].push_back(has_blanks && below(2) == 0 ? ""
                                     : kind < kCells.size() ? pick(kCells[kind])
                                                            : fmt::format("K{}-1", number - 1));
        }
        if (table[0].back().empty()) table[0].back() = "Last";  // the importer needs this name
        rows += table.size() - 1;
        named.emplace_back(name, std::move(table));
    }

    std::mt19937 random_;
};

TEST(Proposal, always_compiles_and_takes_its_own_rows) {
    for (unsigned seed = 0; seed < 60; ++seed) {
        const RandomWorkbook workbook{seed};
        const auto file = make_workbook(workbook.named);
        const auto proposal = propose_for(file, workbook.choices);
        std::size_t saved = 0;
        EXPECT_EQ(import_own_rows(file, proposal, saved), "") << "seed " << seed << '\n'
                                                              << proposal.source;
        EXPECT_EQ(saved, workbook.rows) << "seed " << seed;
    }
}

}  // namespace

}  // namespace design
