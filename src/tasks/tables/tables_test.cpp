// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/errors.hpp"
#include "tables/exports/export_table.hpp"
#include "tables/import_journal.hpp"
#include "tests/support/temporary_folder.hpp"

namespace tables {

namespace {

using testing::ElementsAre;

TEST(ImportJournal, tells_the_next_run_which_rows_were_sent) {
    const TemporaryFolder folder;
    const auto transaction = base::hex(base::sha256("transaction"));
    ImportRow sent;
    sent.fingerprint = base::hex(base::sha256("sent"));
    ImportRow other;
    other.fingerprint = base::hex(base::sha256("other"));
    {
        ImportJournal journal{folder / "journal", true};
        journal.add(transaction, {&sent});
        EXPECT_THROW((ImportJournal{folder / "journal", true}), client::UsageError);
    }
    const ImportJournal journal{folder / "journal", false};
    EXPECT_THAT(journal.find(sent),
                ElementsAre(testing::Field(&RowReceipt::transaction, transaction)));
    EXPECT_THAT(journal.find(other), testing::IsEmpty());
}

TEST(ExportRow, keeps_values_and_causes_apart_in_scratch_rows) {
    const auto row = ExportRow::unpack(
        ExportRow{"B1",
                  {{"fee", std::unexpected{registers::Cause::withheld}}, {"shelf", base::Json{0}}},
                  {"name"}}
            .pack());
    EXPECT_EQ(row.key, "B1");
    EXPECT_EQ(row.find_value("fee"), nullptr);
    EXPECT_EQ(row.find_cause("fee"), registers::Cause::withheld);
    EXPECT_EQ(row.cells.at("shelf").value(), base::Json{0});
    EXPECT_EQ(row.find_cause("shelf"), std::nullopt);
    EXPECT_THAT(row.incomplete, ElementsAre("name"));
}

TEST(ExportTable, counts_the_cells_that_the_node_has_not_received) {
    const auto value = *base::parse_json(
        R"({"id":"B1","lent":{"...":"not_delivered"},"reader":{"...":"withheld"}})");
    ExportTable table{client::make_bare_table("books")};
    table.add({"B1", value, registers::Row{value}});
    EXPECT_EQ(table.count_undelivered(), 1U);
}

TEST(ExportTable, leaves_out_what_the_user_may_not_read_and_writes_no_formula) {
    const auto value =
        *base::parse_json(R"({"id":"B1","place":{"shelf":"=A1"},"reader":{"...":"withheld"}})");
    ExportTable table{client::make_bare_table("books")};
    table.add({"B1", value, registers::Row{value}});
    const auto sheet = table.to_sheet(table.choose_columns({}));
    EXPECT_EQ(sheet.write_csv(',', csv::Formulas::escaped), "id,place.shelf\nB1,'=A1\n");
    EXPECT_THAT(sheet.find_columns(csv::gets_apostrophe), ElementsAre("place.shelf"));
    EXPECT_EQ(sheet.write_csv(',', csv::Formulas::kept), "id,place.shelf\nB1,=A1\n");
    EXPECT_THROW((void)table.choose_columns({"reader"}), client::RefusedError);
}

}  // namespace

}  // namespace tables
