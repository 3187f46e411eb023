// SPDX-License-Identifier: Apache-2.0
// What lists, totals, exports and the change log show after the register has changed.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <string>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "registers/table.hpp"
#include "tables/exports/labelled_log.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/fields/field_reader.hpp"
#include "test_node/test_node.hpp"

namespace tables {

namespace {

using testing::HasSubstr;
using testing::Not;

std::string write_dues_source(int version, const std::string& members) {
    return fmt::format(R"(contract club version {};
collection dues keep history {{
    key id: string(1..9);
    {}
    note?: private string(1..9);
    create, update, erase;
}})",
                       version, members);
}

class ChangingDues {
  public:
    ChangingDues(const std::string& members, const std::string& file)
        : node_{{.source = write_dues_source(1, members), .users = {}}} {
        user().import_table("dues", file);
    }

    [[nodiscard]] const test_node::User& user() const { return node_.user("founder"); }
    void change(const std::string& members) {
        user().register_source(write_dues_source(++version_, members), "values_unconverted");
    }
    [[nodiscard]] std::int64_t height() const {
        return client::number_of(user().node.get("/v1/collections"), "height");
    }
    /// Returns both sheets of the web application's export.
    [[nodiscard]] std::string report(std::int64_t at, const std::string& options) const {
        const auto request =
            fmt::format(R"({{"collection":"dues","labels":"en","at":{},{}}})", at, options);
        const auto made = read_list_report(user().node, base::parse_json(request).value(), {});
        return write(made.rows) + (made.totals ? write(*made.totals) : "");
    }
    [[nodiscard]] std::string total(const std::string& member) const {
        client::RecordReader reader{user().node, client::request_collection(user().node, "dues")};
        const auto answer = reader.read_totals({}, "&of=" + member);
        const auto totals = base::loose::part_or_null(answer, {"members", member});
        return fmt::format("{}, lacking {}, missing {}", client::text_of(totals, "sum"),
                           client::number_of(totals, "lacking"),
                           base::loose::number_or(totals, "missing", 0));
    }
    [[nodiscard]] std::string log() const {
        const auto wording = make_labelled_wording(
            user().node, base::parse_json(R"({"labels":{"dues.fee_2":"Dues"}})").value());
        client::ChangeLogSelection selection;
        selection.collections = {"dues"};
        return write(read_log_sheet(user().node, selection, *wording).sheet);
    }

  private:
    static std::string write(const ExportSheet& sheet) {
        auto text = sheet.write_csv(';', csv::Formulas::kept);
        std::erase_if(text, [](char c) { return c == '\r' || c == '"'; });
        return text;
    }

    test_node::TestNode node_;
    int version_ = 1;
};

TEST(ChangedColumns, have_a_complete_total_if_an_emptied_value_is_not_converted) {
    ChangingDues dues{"fee?: private int;", "id;fee\nA;12\nB;7"};
    dues.user().submit(R"([{"action":"update_due","record":{"id":"B","fee":null},"revision":1}])");
    dues.change("fee_2?: private decimal(2); fee?: private int replaced by fee_2;");
    EXPECT_EQ(dues.total("fee_2"), "12.00, lacking 0, missing 0");
}

TEST(ChangedColumns, keep_their_private_values_through_a_conversion) {
    ChangingDues dues{"fee?: private string(1..9);", "id;fee\nA;12,5\nB;much\nC;7.00\nD;"};
    const auto first_day = dues.height();
    const auto expect_first_day = [&] {
        const auto report = dues.report(first_day, R"("columns":["id","fee_2"],"of":["fee_2"])");
        EXPECT_THAT(report, HasSubstr("ID;Fee;revision\nA;12.50;1\nB;much;1\nC;7.00;1\nD;;1\n"));
        EXPECT_THAT(report, HasSubstr("Fee (values);Fee (missing);Fee (sum)"));
        EXPECT_THAT(report, HasSubstr("Total;4;2;1;19.50;"));
    };
    const std::string next = R"(fee_2?: private decimal(2) label "Fee";)";
    dues.change(next + R"(fee?: private string(1..9) replaced by fee_2 label "Old fee";)");
    dues.user().import_table("update_due", "id,fee_2,fee\nC,7.00,");
    EXPECT_EQ(dues.total("fee_2"), "19.50, lacking 0, missing 1");
    EXPECT_THAT(
        dues.report(dues.height(), R"("sort":"key")"),
        HasSubstr("ID;Fee;Old fee;Note;revision\nA;12.50;12,5;;1\nB;much;much;;1\nC;7.00;;;2\n"));
    expect_first_day();
    dues.user().import_table("update_due", "id,fee_2,fee\nA,12.50,\nB,,");
    const auto exported = dues.user().export_table("dues");
    const auto log = dues.log();
    for (const char* entry :
         {";Dues;;12,5;", ";Dues;12,5;12.50;", ";Dues;7.00;7.00;", ";Dues;much;"})
        EXPECT_THAT(log, HasSubstr(entry));
    EXPECT_THAT(log, Not(HasSubstr(";Fee")));

    dues.change(next + "removed fee;");
    expect_first_day();
    EXPECT_EQ(dues.log(), log);
    for (const auto& row : dues.user().import_table("dues", exported))
        EXPECT_EQ(row.status, RowStatus::unchanged);
    dues.user().import_table("dues", "id,fee\nE,0.50");
    EXPECT_EQ(dues.total("fee_2"), "20.00, lacking 0, missing 0");
}

TEST(ChangedColumns, filter_an_earlier_day_after_two_conversions_or_say_that_they_cannot) {
    ChangingDues dues{"fee?: string(1..9);", "id,fee\nA,5\nB,much"};
    const auto with_misfit = dues.height();
    dues.user().import_table("dues", "id,fee\nB,20");
    const auto with_texts = dues.height();
    dues.change("fee_2?: int; fee?: string(1..9) replaced by fee_2;");
    dues.user().import_table("update_due", "id,fee_2,fee\nA,5,");
    const auto halfway = dues.height();
    const std::string last = R"(fee_3?: decimal(2) label "Fee";)";
    dues.change(last + "fee_2?: int replaced by fee_3; removed fee;");
    dues.change(last + "removed fee, fee_2;");
    const std::string filter = R"("where":{"fee_3":{"ge":"10.00"}})";
    for (const auto at : {with_texts, halfway}) {
        EXPECT_EQ(dues.report(at, filter), "ID;Fee;Note;revision\nB;20.00;;2\n");
        EXPECT_THAT(dues.report(at, R"("of":["fee_3"])"), HasSubstr("Total;2;2;25.00;"));
    }
    EXPECT_THAT([&] { return dues.report(with_misfit, filter); },
                testing::ThrowsMessage<std::exception>(HasSubstr("cannot compare")));
    EXPECT_THAT(dues.report(dues.height(), R"("sort":"key")"), Not(HasSubstr("20")));
}

TEST(ChangedColumns, mark_totals_with_erased_or_outdated_cells) {
    const std::string members = "fee?: private decimal(2); rate: decimal(2);";
    ChangingDues dues{members + "due = rate * 2;", "id,fee,rate\nA,10.00,1.00\nB,90.00,2.00"};
    dues.change(members + "due = rate * 3;");
    dues.user().submit(R"([{"action":"erase_due","id":"B","erased":["fee"]},
        {"action":"recompute_due","id":"A"},
        {"action":"create_due","record":{"id":"C","fee":null,"rate":"0.00"}}])");
    EXPECT_EQ(dues.total("fee"), "10.00, lacking 0, missing 1");
    EXPECT_EQ(dues.total("due"), "7.00, lacking 0, missing 1");
    const auto earlier = dues.height();
    dues.user().submit(R"([{"action":"recompute_due","id":"B"}])");
    EXPECT_EQ(dues.total("due"), "9.00, lacking 0, missing 0");
    EXPECT_THAT(dues.report(earlier, R"("of":["fee"])"), HasSubstr("Total;3;1;1;10.00;"));
    EXPECT_THAT(dues.report(earlier, R"("of":["due"])"), HasSubstr("Total;3;3;1;7.00;"));
    EXPECT_THAT(dues.report(dues.height(), R"("of":["due"])"), Not(HasSubstr("missing")));
}

TEST(ChangedColumns, mark_totals_with_a_cell_that_was_erased_before_a_conversion) {
    ChangingDues dues{"fee?: private int;", "id,fee\nA,10\nB,90"};
    dues.user().submit(R"([{"action":"erase_due","id":"B","erased":["fee"]}])");
    dues.change("fee_2?: private decimal(2); fee?: private int replaced by fee_2;");
    dues.user().import_table("update_due", "id,fee_2,fee\nA,10.00,");
    dues.change("fee_2?: private decimal(2); removed fee;");
    EXPECT_EQ(dues.total("fee_2"), "10.00, lacking 0, missing 1");
    EXPECT_THAT(dues.report(dues.height(), R"("of":["fee_2"])"), HasSubstr("Total;2;1;1;10.00;"));
}

TEST(ChangedColumns, do_not_miss_a_cell_that_a_correction_has_emptied) {
    const ChangingDues dues{"fee?: private decimal(2);", "id,fee\nA,10.00\nB,90.00"};
    dues.user().submit(R"([{"action":"update_due","record":{"id":"B","fee":[]},"revision":1}])");
    EXPECT_EQ(dues.total("fee"), "10.00, lacking 0, missing 0");
    EXPECT_THAT(dues.report(dues.height(), R"("of":["fee"])"), Not(HasSubstr("missing")));
}

TEST(ChangedColumns, are_exported_with_the_signer_and_what_they_have_not_signed) {
    const std::string members = R"(fee: int; sign checked "Checked" by admin;)";
    ChangingDues dues{members, "id,fee\nA,1\nB,2"};
    dues.user().submit(R"([{"action":"sign_due_checked","id":"A","revision":1}])");
    dues.change(members + R"(unit: string(1..9) default "EUR";)");
    dues.user().submit(R"([{"action":"sign_due_checked","id":"B","revision":1}])");
    const auto name =
        client::text_of(dues.user().node.get("/v1/wallets/" + dues.user().wallet()), "name");
    const auto report = dues.report(dues.height(), R"("sort":"key")");
    EXPECT_THAT(report, HasSubstr(";checked.name;checked.unsigned\nA;"));
    EXPECT_THAT(report, HasSubstr(';' + name + ";Unit\nB;"));
    EXPECT_THAT(report, testing::EndsWith(';' + name + ";\n"));
}

TEST(ChangedColumns, read_an_old_value_only_if_it_is_clear) {
    const registers::ColumnType amount{&registers::kDecimalType, 2};
    EXPECT_EQ(registers::read_in_type(-7, amount), base::Json{"-7.00"});
    for (const char* text : {"1.500", "1,500", "007", "1.2.3", "", "5 EUR"})
        EXPECT_FALSE(registers::read_in_type(text, amount)) << text;
}

TEST(ImportedDates, follow_the_clock_of_the_task) {
    test_node::TestNode node;
    const auto before = write_today(node.clock());
    node.clock().sleep_for(std::chrono::days{2});
    EXPECT_GT(write_today(node.clock()), before);
}

}  // namespace

}  // namespace tables
