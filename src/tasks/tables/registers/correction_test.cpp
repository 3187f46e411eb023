// SPDX-License-Identifier: Apache-2.0
// Tests how cells and typed fields become generated actions.
#include "tables/registers/correction.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/files/local_file.hpp"
#include "client/submitting/repeated_values.hpp"
#include "lang/compiler.hpp"
#include "registers/examples.hpp"
#include "registers/parser/parser.hpp"
#include "tables/import_file.hpp"

namespace tables {

namespace {

using base::Json;
using Lines = std::vector<std::string>;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kShop = R"jot(
contract shop version 2;
collection parts {
    key shelf: string(1..9);
    key slot: int(1..99);
    price?: decimal(3) was cost;
    bought?: date;
    day?: string(10..10);
    grade: string("A+", "used") default "used";
    notes?: text;
    size?: { width: decimal(1); depth?: int; };
    offers?: [{ price: decimal(2); }];
    supplier?: private string(1..20);
    create, update;
}
labels "de" { part: "Teil"; parts.shelf: "Regal"; parts.price: "Preis (€)";
              parts.grade."used": "Gebraucht"; }
)jot";

client::ArgumentFields shop_fields(const std::string& action) {
    static const auto kContract = lang::compile(kShop).value();
    const auto found = std::ranges::find(kContract.actions, action, &lang::CompiledAction::name);
    return {action, found->params, {registers::parse_register(kContract), action}};
}

/// Returns the open questions, or else the member or the fault of each row.
Lines read_member(const ImportFile& file, const std::string& member) {
    for (const auto& question : file.questions())
        if (question.is_open()) return {'?' + question.remark.code};
    client::NormalTexts texts{
        client::StoredKeyFinder{[](const std::set<std::string>&) { return client::StoredKeys{}; }}};
    Lines lines;
    for (const auto& row : file.read_rows(texts))
        lines.push_back(row.fault ? '!' + row.fault->code + std::to_string(*row.fault->column)
                                  : write_cell(*row.action.find("record")->find(member)));
    return lines;
}

Lines read_cells(const std::string& member, const Lines& cells, const std::string& more = "") {
    std::string text = "shelf;slot;" + member + more + '\n';
    for (const auto& cell : cells) text += "A;1;\"" + cell + "\"\n";
    return read_member({text, shop_fields("create_part"), {}}, member);
}

/// Returns the record of the update, or the mistake.
std::string correct(const char* current, const client::ArgumentFields::Texts& texts,
                    const std::set<std::string>& blank = {}) {
    const auto update = shop_fields("update_part");
    auto given = texts;
    given.insert(given.end(), {{"shelf", "A"}, {"slot", "1"}});
    auto record = *base::parse_json(current);
    record.set("revision", 7);
    const auto correction =
        make_correction(update, record, require_only_key(update).make_action(given).value(), blank);
    if (!correction) return correction.error();
    EXPECT_EQ(*correction->action.find("revision"), Json{7});
    auto written = *correction->action.find("record");
    written.erase("shelf");
    written.erase("slot");
    return base::write_json(written);
}

TEST(RegisterFields, have_the_declared_order_and_short_paths) {
    const auto fields = shop_fields("update_part");
    Lines paths;
    for (const auto& field : fields.fields()) paths.push_back(field.short_path());
    EXPECT_THAT(paths, ElementsAre("shelf", "slot", "price", "bought", "day", "grade", "notes",
                                   "size.width", "size.depth", "offers", "supplier", "reason",
                                   "revision"));
    const auto create = shop_fields("create_part");
    EXPECT_EQ(find_record_key(create, *create.make_action({{"record.slot", "7"}, {"shelf", "A"}})),
              R"(["A",7])");
    EXPECT_THAT(create.make_action({{"prize", "1"}}).error(), HasSubstr("Did you mean price?"));
}

TEST(RegisterFiles, stay_in_an_imported_edit_and_leave_with_a_blank_field) {
    const char* source = "contract c; collection docs { key id: string(1..9); note?: string; "
                         "scan: file; photo?: file; report?: private file; create, update; }";
    const auto contract = lang::compile(source).value();
    const auto fields_of = [&](const std::string& action) -> client::ArgumentFields {
        const auto found = std::ranges::find(contract.actions, action, &lang::CompiledAction::name);
        return {action, found->params, {registers::parse_register(contract), action}};
    };
    const ImportFile file{
        "id,note,scan,photo,report\nA,new,a.pdf,,r.pdf", fields_of("create_doc"), {}};
    EXPECT_THAT(file.columns().paths(), ElementsAre("record.id", "record.note", "", "", ""));
    EXPECT_THAT(read_member(file, "note"), ElementsAre("new"));

    const std::string hash(64, 'a');
    const auto scan = client::LocalFile{"", "a.pdf", "a/b", 5}.make_placeholder(hash, hash);
    const auto report = client::LocalFile{"", "r.pdf", "a/b", 5, true}.make_placeholder(hash, hash);
    const auto current = Json::object(
        {{"id", "A"}, {"photo", scan}, {"report", report}, {"revision", 1}, {"scan", scan}});
    const auto update = fields_of("update_doc");
    const auto given = require_only_key(update).make_action({{"id", "A"}}).value();
    EXPECT_EQ(make_correction(update, current, given, {"record.note"}).value().after, current);
    EXPECT_EQ(
        make_correction(update, current, given, {"record.photo", "record.report"}).value().after,
        Json::object({{"id", "A"}, {"revision", 1}, {"scan", scan}}));
}

TEST(RegisterFields, survive_any_description) {
    const auto params = shop_fields("create_part").schema().document();
    for (const char* text :
         {"1", R"({"description":{"actions":[],"labels":{"de":7}}})",
          R"({"collections":{"c":{"key":[1,"x"],"order":3,"was":[],"singular":{}}},"description":
              {"actions":{"a":{"collection":"c","verb":"create"}},"labels":{"":{"c.slot":1}}}})"}) {
        const client::ArgumentFields fields{
            "a", params, {registers::parse_register(*base::parse_json(text)), "a"}};
        EXPECT_THAT(read_member({"shelf,slot\nA,1", fields, {}}, "slot"), ElementsAre("1"));
    }
}

TEST(RegisterFields, get_an_example_with_valid_dates_and_decimals) {
    const auto contract =
        lang::compile("contract c; action a(d: date, n: decimal(2), t: text) {}").value();
    EXPECT_EQ(base::write_json(registers::choose_examples(contract.actions.at(0).params, {})),
              R"([{"d":"2027-03-01","n":"1.00","t":"text"}])");
}

TEST(RegisterColumns, are_found_by_labels_and_former_names) {
    const auto paths_of = [](const char* header) {
        return ImportFile{header, shop_fields("create_part"), {}}.columns().paths();
    };
    EXPECT_THAT(paths_of("REGAL,Teil slot,Preis (€),revision"),
                ElementsAre("record.shelf", "record.slot", "record.price", ""));
    EXPECT_THAT(paths_of("shelf,slot,Cost"),
                ElementsAre("record.shelf", "record.slot", "record.price"));
}

TEST(RegisterCells, have_decimals_in_local_spelling_and_are_never_rounded) {
    EXPECT_THAT(
        read_cells("price", {"1,5", "1.234,56", "-0,0", "12", "1.250", "0,12340", "1,5 kg"}),
        ElementsAre("1.500", "1234.560", "0.000", "12.000", "1250.000", "!invalid2", "!invalid2"));
    EXPECT_THAT(read_cells("price", {"999999999999999.999", "1000000000000000"}),
                ElementsAre("999999999999999.999", "!invalid2"));
    EXPECT_THAT(read_cells("price", {"1.250"}), ElementsAre("?decimal_mark"));
    EXPECT_THAT(read_cells("price", {"1.250"}, ";revision"), ElementsAre("1.250"));
    EXPECT_THAT(read_cells("price", {"1,250"}, ";revision"), ElementsAre("?decimal_mark"));
    EXPECT_THAT(read_cells("offers", {R"([{""price"":""1.5""},{""price"":2}])",
                                      R"([{""price"":""1.505""}])"}),
                ElementsAre(R"([{"price":"1.50"},{"price":"2.00"}])", "!invalid2"));
}

TEST(RegisterCells, of_a_workbook_give_their_values) {
    using sheets::CellType;
    sheets::Sheet sheet;
    sheet.format = sheets::Format::ods;
    int number = 0;
    for (const sheets::Cell& cell : {sheets::Cell{"price", "price"},
                                     {"1,23 €", "1.234", CellType::number},
                                     {"1,23", "1.2345", CellType::number},
                                     {"01.03", "2026-03-01", CellType::date}}) {
        const bool is_header = ++number == 1;
        sheet.rows.add_cell(number, 0, {is_header ? "shelf" : "A", is_header ? "shelf" : "A"});
        sheet.rows.add_cell(number, 1, {is_header ? "slot" : "1", is_header ? "slot" : "1"});
        sheet.rows.add_cell(number, 2, cell);
        sheet.rows.end_row(number, 0, false);
    }
    EXPECT_THAT(
        read_member({ChosenSheet{std::move(sheet)}, shop_fields("create_part"), {}}, "price"),
        ElementsAre("1.234", "!invalid2", "!invalid2"));
}

TEST(RegisterCells, get_their_type_from_the_declaration_and_not_from_the_name) {
    EXPECT_THAT(read_cells("bought", {"29.02.2028", "1. März 2027", "29.02.2027", "0000-01-01"}),
                ElementsAre("2028-02-29", "2027-03-01", "!no_such_day2", "!invalid2"));
    EXPECT_THAT(read_cells("day", {"Wednesdays"}), ElementsAre("Wednesdays"));
    EXPECT_THAT(read_cells("grade", {"Gebraucht", "USED", "a+", "A-"}),
                ElementsAre("used", "used", "A+", "!invalid2"));
}

TEST(RegisterCells, of_a_text_have_line_breaks_unless_these_can_hide_a_row) {
    EXPECT_THAT(read_cells("notes", {"bent,\nbut usable", "bent\nB;2;new"}),
                ElementsAre("bent,\nbut usable", "!line_break2"));
}

TEST(TypedField, may_have_a_local_spelling_that_leaves_no_doubt) {
    const auto fields = shop_fields("create_part");
    EXPECT_EQ(read_local_spelling(*fields.find("bought"), "29.02.2028"), "2028-02-29");
    EXPECT_EQ(read_local_spelling(*fields.find("bought"), "03/04/2028"), "03/04/2028");
    EXPECT_EQ(read_local_spelling(*fields.find("price"), "1,5"), "1.5");
    EXPECT_EQ(read_local_spelling(*fields.find("price"), "1,500"), "1,500");
}

TEST(Correction, keeps_what_is_not_given) {
    EXPECT_EQ(correct(R"({"grade":"A+","size":{"depth":2,"width":"1.0"},"supplier":"X"})",
                      {{"size.width", "3"}}),
              R"({"grade":"A+","size":{"depth":2,"width":"3.0"}})");
    EXPECT_EQ(correct(R"({"grade":"A+","supplier":[]})", {{"supplier", "Y"}}),
              R"({"grade":"A+","supplier":"Y"})");
}

TEST(Correction, removes_blank_members_unless_they_are_private_or_have_a_default) {
    const char* current =
        R"({"grade":"A+","notes":"","price":"1.000","size":{"depth":2,"width":"1.0"},
            "supplier":"X"})";
    EXPECT_EQ(correct(current, {},
                      {"record.grade", "record.notes", "record.price", "record.size.depth",
                       "record.size.width", "record.supplier"}),
              R"({"grade":"A+","notes":""})");
    EXPECT_EQ(correct(current, {}, {"record.size.width"}), "record.size.width is missing.");
}

}  // namespace

}  // namespace tables
