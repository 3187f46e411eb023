// SPDX-License-Identifier: Apache-2.0
// Derived columns and the search in titles, from the read model to the export.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "contract/formats.hpp"
#include "read_model/terms.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/record_comparison.hpp"
#include "test_node/test_node.hpp"

namespace tables {

namespace {

using testing::HasSubstr;

constexpr const char* kBillingSource = R"(contract billing version {};
collection holders title "{{name}}" {{
    key id: string(1..9);
    name: private string(1..40);
    town?: private string(1..40);
    create;
}}
collection invoices title "{{holder}}", keep history {{
    key id: string(1..9);
    holder: ref holders;
    amount?: private decimal(2);
    due?: date;
    {}
    create, update, erase;
}}
collection payments keep history {{
    key id: string(1..9);
    invoice: ref invoices;
    amount?: private decimal(2);
    create, update, delete, erase;
}}
{})";

/// The derived columns are younger than the records.
class Billing : public testing::Test {
  protected:
    Billing() {
        admin().import_table("holders", "id,name,town\nH1,Ada Müller,Kiel\nH2,Bo Lund,Adana");
        admin().import_table(
            "invoices", "id,holder,amount,due\nA,H1,100.00,2020-01-10\nB,H1,50.00,\nC,H2,9.00,");
        admin().import_table("payments", "id,invoice,amount\nP1,A,30.00\nP2,A,0.50\nP3,B,50.00");
        admin().register_source(
            fmt::format(kBillingSource, 2, R"x(
            derived paid: decimal(2) = sum(payments.amount by invoice);
            derived balance: decimal(2) = amount - paid label "Amount (open)";
            derived parts: int = count(payments by invoice);
            derived late: int = today - due;)x",
                        R"(view "Open" attention = invoices where balance > 0 sort balance;)"));
    }

    [[nodiscard]] const test_node::User& admin() const { return node.user("founder"); }
    [[nodiscard]] base::Json get(const std::string& path, const char* user = "founder") const {
        return node.user(user).node.get("/v1/" + path);
    }
    /// Returns the keys of a page, each with its cell or the cause of its mark.
    [[nodiscard]] std::string list(const std::string& path, const char* column = "",
                                   const char* user = "founder") const {
        const auto page = get(path, user);
        std::string text;
        for (const auto& row : client::list_of(page, "records")) {
            text += (text.empty() ? "" : " ") + client::text_of(row, "key");
            if (const auto& cell = base::loose::part_or_null(row, {"derived", column});
                !cell.is_null())
                text += '=' + write_cell(cell.members() ? *cell.find("missing") : cell);
        }
        return page.find("undecided") ? text + " ?" + write_cell(*page.find("undecided")) : text;
    }
    [[nodiscard]] std::string add_up(const std::string& column,
                                     const char* user = "founder") const {
        const auto totals = base::loose::part_or_null(
            get("totals/invoices/private?of=" + column, user), {"members", column});
        return fmt::format("{}, lacking {}, missing {}", write_cell(*totals.find("sum")),
                           client::number_of(totals, "lacking"),
                           base::loose::number_or(totals, "missing", 0));
    }
    [[nodiscard]] Report report(const std::string& options, const char* user = "founder") const {
        const auto request =
            fmt::format(R"({{"collection":"invoices","labels":"en",{}}})", options);
        return read_list_report(node.user(user).node, base::parse_json(request).value(), {});
    }
    static std::string write(const ExportSheet& sheet) {
        auto text = sheet.write_csv(';', csv::Formulas::kept);
        std::erase_if(text, [](char c) { return c == '\r' || c == '"'; });
        return text;
    }

    test_node::TestNode node{
        {.source = fmt::format(kBillingSource, 1, "", ""),
         .users = {{"alice", {"reads_invoices"}}, {"bob", {"reads_payments", "reads_holders"}}}}};
};

TEST_F(Billing, derived_columns_serve_lists_filters_orders_views_and_totals) {
    EXPECT_EQ(list("private/invoices", "balance"), "A=69.50 B=0.00 C=9.00");
    EXPECT_EQ(list("records/invoices?today=2020-01-13", "late"), "A=3 B C");
    EXPECT_EQ(list("records/invoices?today=2020-01-14&key=A", "late"), "A=4");
    EXPECT_EQ(list("records/invoices?sort=parts&where.holder=H1", "parts"), "B=1 A=2");
    EXPECT_EQ(list("private/invoices?ge.balance=9&lt.balance=69.5"), "C");
    EXPECT_EQ(list("private/invoices?view=Open"), "C A");
    EXPECT_THAT(base::write_json(get("attention/views")), HasSubstr(R"("count":2)"));
    EXPECT_THAT(base::write_json(get("keys/invoices/private?where.balance=0")),
                HasSubstr(R"(["B"])"));
    const std::string sorted = "private/invoices?sort=-balance&limit=2";
    EXPECT_EQ(list(sorted), "A C");
    const auto next = client::text_of(get(sorted), "next");
    const base::Json last{"9.00"};
    EXPECT_FALSE(base::base64url_decode(next.substr(2))
                     .value()
                     .contains(read_model::sort_key_of(&last, &registers::kDecimalType)))
        << "a cursor has no value in plain";
    EXPECT_EQ(list(sorted + "&after=" + next), "B");
    EXPECT_EQ(add_up("balance"), "78.50, lacking 0, missing 0");
    EXPECT_THAT(base::write_json(get("totals/invoices/private?group=parts&of=amount")),
                HasSubstr(R"("sum":"100.00"}},"value":2)"));
    EXPECT_ANY_THROW((void)get("private/invoices?gt.balance=much"));
}

TEST_F(Billing, a_reader_who_lacks_an_input_learns_nothing_of_the_result) {
    EXPECT_EQ(list("private/invoices?sort=balance", "balance", "alice"),
              "C=9.00 A=withheld B=withheld");
    EXPECT_EQ(list("private/invoices?ne.balance=0", "", "alice"), "C ?2");
    EXPECT_EQ(list("private/invoices?empty.balance=true", "", "alice"), " ?2");
    EXPECT_EQ(list("private/invoices?empty.balance=or_missing", "", "alice"), "A B");
    EXPECT_EQ(add_up("balance", "alice"), "9.00, lacking 2, missing 0");
    EXPECT_EQ(list("records/invoices?key=A", "paid"), "A=withheld");
    EXPECT_EQ(list("records/invoices?key=A&linked=true", "balance"), "A=withheld");
    EXPECT_EQ(list("records/invoices?key=A&linked=true", "paid", "alice"), "A=withheld");
    const auto made = report(R"("columns":["id","paid","balance"],"of":["balance"])", "bob");
    EXPECT_THAT(write(made.rows), HasSubstr("A;30.50;#withheld;"));
    EXPECT_THAT(write(made.totals.value()), HasSubstr("(not readable)"));
    EXPECT_TRUE(made.has_private_values);
}

TEST_F(Billing, results_follow_linked_records_and_are_right_for_an_earlier_day) {
    const auto day = contract::write_date(node.clock().now().seconds / contract::kSecondsPerDay);
    const auto earlier = "private/invoices?at=" + day.value();
    const auto late = list("private/invoices", "late");
    node.clock().sleep_for(std::chrono::days{2});
    admin().import_table("payments", "id,invoice,amount\nP2,C,1.00\nP4,C,2.00");
    admin().submit(R"([{"action":"update_payment","revision":1,
                        "record":{"id":"P3","invoice":"B","amount":[]}}])");
    EXPECT_EQ(list("private/invoices", "balance"), "A=70.00 B=50.00 C=6.00");
    EXPECT_NE(list("private/invoices", "late"), late);
    EXPECT_EQ(list(earlier, "late"), late);
    EXPECT_EQ(list(earlier + "&view=Open", "balance"), "A=69.50 C=9.00");

    admin().submit(R"([{"action":"erase_payment","id":"P1","erased":["amount"]}])");
    EXPECT_EQ(list("private/invoices", "balance"), "A=erased B=50.00 C=6.00");
    EXPECT_EQ(add_up("balance"), "56.00, lacking 0, missing 1");
    // An earlier day has an erased value until the node deletes it, a week later.
    node.clock().sleep_for(std::chrono::days{9});
    EXPECT_EQ(list(earlier, "balance"), "A=erased B=0.00 C=9.00");
}

TEST_F(Billing, an_export_has_derived_columns_but_an_import_and_a_statement_do_not) {
    const auto plain = admin().export_table("invoices");
    EXPECT_THAT(plain, HasSubstr("due,paid,balance,parts,late,revision"));
    const auto made = report(R"("hidden":["amount"],"sort":"balance","of":["balance"])");
    EXPECT_THAT(write(made.rows), HasSubstr("Paid;Amount (open);Parts"));
    EXPECT_THAT(write(made.totals.value()), HasSubstr("Total;3;3;78.50;"));
    std::string workbook;
    made.write_xlsx([&workbook](std::string_view piece) { workbook += piece; });
    for (const auto& file : {plain, workbook})
        EXPECT_THAT(admin().import_table("invoices", file),
                    testing::AllOf(
                        testing::SizeIs(3),
                        testing::Each(testing::Field(&ImportRow::status, RowStatus::unchanged))));
    const auto findings =
        admin().make_statement({.collections = {"invoices"}}, node.path_of("audit.zip")).findings;
    EXPECT_THAT(testing::PrintToString(findings.describe({false, findings.subject.zone})),
                HasSubstr("cover only their inputs"));
}

TEST_F(Billing, a_search_finds_titles_if_it_is_asked_to_and_may_read_them) {
    EXPECT_EQ(list("private/invoices?q=ada"), "");
    EXPECT_EQ(list("private/invoices?titles=true&q=ada"), "A B") << "the town is not in the title";
    EXPECT_EQ(list("private/invoices?titles=true&q=mueller+100"), "A");
    EXPECT_EQ(list("private/invoices?titles=true&q=%22ad%22"), "");
    EXPECT_EQ(list("private/payments?titles=true&q=ada&ne.id=P2"), "P1 P3");
    EXPECT_EQ(list("private/invoices?titles=true&q=ada", "", "alice"), " ?3");
    EXPECT_EQ(list("records/invoices?titles=true&q=ada", "", "bob"), " ?3");
    EXPECT_EQ(write(report(R"("columns":["id"],"q":"lund","titles":true)", "bob").rows),
              "ID;revision\nC;1\n");
}

TEST_F(Billing, passes_over_whole_columns_give_the_results_of_single_look_ups) {
    std::string invoices = "id,holder,amount,due";
    std::string payments = "id,invoice,amount";
    for (int i = 0; i < 400; ++i) {
        invoices += fmt::format("\nN{},H2,{}", i, i % 2 == 0 ? "-2.25,2020-01-11" : ",");
        payments += fmt::format("\nQ{0},N{0},{1}", i, i % 4 == 0 ? "" : "1.00");
    }
    admin().import_table("invoices", invoices);
    admin().import_table("payments", payments);
    EXPECT_EQ(add_up("balance"), "-671.50, lacking 0, missing 0");
    EXPECT_EQ(add_up("balance", "alice"), "-216.00, lacking 302, missing 0");
    EXPECT_EQ(
        list("private/invoices?sort=-late&today=2020-01-13&where.balance=-3.25&limit=1", "late"),
        "N398=2");
}

}  // namespace

}  // namespace tables
