// SPDX-License-Identifier: Apache-2.0
// What an office changes and repeats in its second year, on a node.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "client/client.hpp"
#include "client/lists/collections.hpp"
#include "client/sign_in.hpp"
#include "design/json/design_json.hpp"
#include "design/json/edit_json.hpp"
#include "tables/import.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kLicensingSource = R"(contract office version 1;
collection holders keep history {
    key id: string(1..9); name: private string(1..40); rate?: private decimal(2);
    create, update, erase by clerk;
    read rate by trainee if id == "H1";
}
collection licences keep history, label "Licences" {
    key no: number; holder: ref holders; state: string("a", "b") default "a";
    ends?: private date; seen?: date; scan?: private file;
    derived remind = ends - 30;
    derived visits = count(fees by licence) + if(exists(seen), 1, 0);
    create, update, erase by clerk;
}
collection fees keep history {
    key no: number; licence: ref licences; invoice?: private string(1..20);
    amount?: private decimal(2); paid?: date;
    create, update, erase by clerk;
}
collection reminders { key no: number; fee: ref fees; create by clerk; }
labels { licences.state."b": "Renewed"; }
labels "de" { licences: "Lizenzen"; licence: "Lizenz"; }
)";

struct SecondYear : testing::Test {
    SecondYear() {
        clerk.import_table("holders", "id,name,rate\nH1,Ada,10.25\nH2,Bob,20.00\n");
        clerk.import_table("licences", "holder,ends\nH1,2027-01-31\nH2,2027-06-30\nH2,\n");
        clerk.import_table("fees", "licence,invoice,amount\n1,INV-1160,5.00\n1,INV-1001,7.00\n");
    }

    void edit(const std::string& table, const std::string& members) const {
        node.user("founder").change_register(
            "office",
            {parse_edit(base::parse_json(fmt::format(R"({{"collection":"{}",{}}})", table, members))
                            .value())},
            "values_unconverted");
    }
    [[nodiscard]] Json read(const std::string& path) const {
        return clerk.node.get("/v1/state/" + path);
    }
    /// Takes the three steps of a conversion.
    void make_invoices_numbers() const {
        edit("fees", R"("verb":"convert","member":"invoice","label":"Old","type":"number",)"
                     R"("pattern":"INV-{0}")");
        clerk.submit(R"([{"action":"create_fee","record":{"licence":"3"}}])");
        EXPECT_EQ(read("fees/3").find("invoice_2"), nullptr) << "the highest number is unknown";
        clerk.import_table("update_fee", "no,invoice_2\n1,INV-1160\n2,INV-1001\n");
        edit("fees", R"("verb":"remove","member":"invoice")");
    }
    /// Returns the last line of the answer.
    [[nodiscard]] std::string compute(const std::string& formulas, const char* user = "alice",
                                      const char* keys = R"("1","2","3","9")",
                                      const char* more = "") const {
        auto reply = node.user(user).node.send(
            "POST", "/v1/design/values",
            {"application/json",
             fmt::format(R"({{"collection":"licences","today":"2027-02-01","keys":[{}],)"
                         R"("formulas":[{}]{}}})",
                         keys, formulas, more)});
        if (reply.status != 200) return std::to_string(reply.status);
        return reply.body.substr(reply.body.rfind("{}\n") + 3);
    }
    static std::string fill(const std::string& path, const std::string& formula,
                            const char* form = "text") {
        const auto dot = path.find('.');
        return base::write_json(Json::object({{"collection", path.substr(0, dot)},
                                              {"column", path.substr(dot + 1)},
                                              {form, formula}}));
    }

    test_node::TestNode node{
        {kLicensingSource,
         {{"alice", {"clerk", "reads_fees", "reads_holders", "reads_licences"}},
          {"bob", {"trainee"}}}}};
    const test_node::User& clerk = node.user("alice");
};

TEST_F(SecondYear, gives_a_new_record_the_next_number_of_a_converted_column) {
    make_invoices_numbers();
    clerk.submit(R"([{"action":"create_fee","record":{"licence":"2"}}])");
    EXPECT_EQ(client::text_of(read("fees/4"), "invoice_2"), "INV-1161");
    EXPECT_THAT(clerk.import_table("fees", "no,licence,Invoice\n5,2,INV-1001\n").at(0).note,
                HasSubstr("already used"));
    const auto fees = client::request_table(clerk.node, "fees");
    const auto& column = fees->column("invoice_2");
    EXPECT_TRUE(column.is_unique && !column.type.is_private && !column.is_askable);
    EXPECT_THROW(edit("fees", R"("verb":"convert","member":"invoice_2","label":"Old")"),
                 tables::ImportError);
}

TEST_F(SecondYear, reports_the_duplicates_and_the_pattern_of_numbers) {
    const auto request = R"({"member":"m","schema":{"type":"string"},"series":true,)"
                         R"("cells":["A-1","A-2 ","","","A-2"]})";
    const auto answer = check_requested_cells(base::parse_json(request).value(), node.clock());
    EXPECT_EQ(base::write_json(client::member_of(answer, "series")),
              R"({"looks_dated":false,"next":"A-3","others":0,"pattern":"A-{0}"})");
    std::vector<std::int64_t> faulty;
    for (const Json& one : client::list_of(answer, "remarks"))
        faulty.push_back(client::number_of(one, "index"));
    EXPECT_THAT(faulty, testing::ElementsAre(1, 4));
}

TEST_F(SecondYear, finds_records_and_the_targets_of_references_by_a_unique_column) {
    make_invoices_numbers();
    const auto* bank =
        "Invoice,Paid,Bank\nINV-1001,2027-03-01,x\nINV-7,2027-03-01,y\n,2027-03-02,z\n";
    const auto rows = clerk.import_table("update_fee", bank);
    EXPECT_EQ(client::text_of(read("fees/2"), "paid"), "2027-03-01");
    EXPECT_EQ(read("fees/1").find("paid"), nullptr);
    EXPECT_THAT(clerk.export_table("fees"), HasSubstr("7.00"));
    for (const auto& row : {rows.at(1), rows.at(2)})
        EXPECT_EQ(row.fault.value().code, "unknown_unique");
    EXPECT_EQ(clerk.import_table("update_fee", bank).at(0).status, tables::RowStatus::unchanged);

    EXPECT_EQ(clerk.import_table("reminders", "fee\nINV-1001\nINV-7\n").at(1).status,
              tables::RowStatus::faulty);
    clerk.import_table("reminders", "no,fee\n2,1\n");
    EXPECT_EQ(client::text_of(read("reminders/1"), "fee"), "2");
    EXPECT_EQ(client::text_of(read("reminders/2"), "fee"), "1");
}

TEST_F(SecondYear, makes_a_private_column_of_any_type_public) {
    for (const std::string column : {"ends", "scan"}) {
        edit("licences", fmt::format(R"("verb":"convert","member":"{}","label":"Old",)"
                                     R"("type":"{}","public":true)",
                                     column, column == "ends" ? "date" : "file"));
        edit("licences", fmt::format(R"("verb":"remove","member":"{}")", column));
        EXPECT_FALSE(
            client::request_table(clerk.node, "licences")->find(column + "_2")->has_private_part());
    }
}

TEST_F(SecondYear, changes_the_label_of_a_table) {
    edit("licences", R"("verb":"rename_collection","label":"Permits","value":"Permit")");
    edit("fees", R"("verb":"rename_collection","label":"Invoices","value":"Invoice")");
    edit("licences", R"("verb":"rename_collection","label":"Erlaubnisse","language":"de")");
    const auto contract = client::request_register(clerk.node, "office");
    EXPECT_EQ(contract->table("fees").labels.choose("en"), "Invoices");
    EXPECT_EQ(contract->table("licences").labels.choose("de"), "Erlaubnisse");
    EXPECT_EQ(contract->table("licences").name_record("en"), "Permit");
    EXPECT_EQ(contract->table("licences").name_record("de"), "Lizenz");
    EXPECT_THROW(edit("holders", R"("verb":"rename_collection","label":"Invoices")"),
                 tables::ImportError);
}

TEST_F(SecondYear, computes_the_formulas_of_a_button_for_the_columns_that_they_fill) {
    const auto answer = compute(fmt::format(
        "{},{},{},{},{}", fill("licences.ends", "EDATE(Ends, 13)"),
        fill("licences.state", R"("renewed")"), fill("licences.seen", "TODAY()"),
        fill("fees.amount", "Holder.Rate / 3 + SUM(Fees.Amount)"), fill("fees.paid", "")));
    EXPECT_THAT(answer, HasSubstr(R"({"key":"1","revision":1,"values":[{"value":"2028-02-29"},)"
                                  R"({"value":"b"},{"value":"2027-02-01"},{"value":"15.42"},)"
                                  R"({"value":null}]})"));
    EXPECT_THAT(answer, HasSubstr(R"({"key":"3","revision":1,"values":[{"value":null})"));
    EXPECT_THAT(answer, Not(HasSubstr(R"("key":"9")")));
}

TEST_F(SecondYear, says_which_derived_columns_a_button_changes) {
    const auto formulas =
        fill("licences.ends", "EDATE(Ends, 12)") + ',' + fill("licences.seen", "TODAY()");
    const auto preview = [&](const char* more, const char* user = "alice") {
        return compute(formulas, user, R"("1")", more);
    };
    const std::string remind =
        R"("remind":{"after":{"value":"2028-01-01"},"before":{"value":"2027-01-01"}})";
    EXPECT_THAT(preview(R"(,"edits":2)"),
                HasSubstr(remind + R"(,"visits":{"after":{"value":3},"before":{"value":2}})"));
    EXPECT_THAT(preview(R"(,"edits":1)"), HasSubstr('{' + remind + '}'));
    EXPECT_THAT(preview(R"(,"edits":2,"adds_to":["fees"])"), HasSubstr('{' + remind + '}'));
    EXPECT_THAT(preview(R"(,"edits":1)", "bob"), HasSubstr(R"("derived":{})"));
    EXPECT_THAT(preview(""), Not(HasSubstr("derived")));
    EXPECT_EQ(preview(R"(,"edits":3)"), "400");
    EXPECT_THAT(compute(fill("licences.ends", ""), "alice", R"("1")", R"(,"edits":1)"),
                HasSubstr(R"("remind":{"after":{"value":null})"));
}

TEST_F(SecondYear, computes_a_button_with_the_rights_of_its_user_and_logs_the_read) {
    EXPECT_THAT(compute(fill("fees.amount", "Holder.Rate"), "bob"),
                AllOf(HasSubstr(R"("1","revision":1,"values":[{"value":"10.25"}])"),
                      HasSubstr(R"("2","revision":1,"values":[{"cause":"withheld"}])")));
    const auto& admin = node.user("founder");
    const auto reads = client::sign_in(admin.node, "private", &admin.key)
                           .get("/v1/reads?wallet=" + node.user("bob").wallet());
    EXPECT_THAT(base::write_json(reads), HasSubstr(R"("H1")"));
    clerk.submit(R"([{"action":"erase_holder","id":"H1","erased":["rate"]}])");
    EXPECT_THAT(compute(fill("fees.amount", "Holder.Rate")), HasSubstr(R"({"cause":"erased"})"));
}

TEST_F(SecondYear, follows_renamed_columns_in_a_stored_formula) {
    edit("holders", R"("verb":"rename","member":"rate","label":"Tariff")");
    edit("fees", R"("verb":"rename","member":"amount","label":"Due")");
    const auto formula = fill("fees.amount", "holder.rate + sum(fees.amount by licence)", "source");
    EXPECT_THAT(compute(formula), AllOf(HasSubstr("Holder.Tariff + SUM(Fees.Due)"),
                                        HasSubstr(R"({"value":"22.25"})")));
    edit("holders", R"("verb":"take_right","right":"read","roles":["trainee"])");
    edit("holders", R"("verb":"remove","member":"tariff")");
    EXPECT_THAT(compute(formula), AllOf(HasSubstr("formula_stale"), HasSubstr(R"("records":[])")));
}

TEST_F(SecondYear, refuses_a_formula_that_cannot_fill_its_column) {
    for (const auto& [formula, code] : std::vector<std::pair<std::string, std::string>>{
             {fill("licences.seen", "Ends"), "private_input"},
             {fill("licences.seen", "if(exists(ends), today, none)", "source"), "private_input"},
             {fill("licences.seen", "1"), "formula_type"},
             {fill("licences.state", R"("c")"), "formula_choice"},
             {fill("licences.scan", "1"), "no_column"},
             {fill("licences.revision", "1"), "no_column"},
             {fill("wallets.name", "1"), "no_column"},
             {fill("licences.seen", "1 +", "source"), "formula_stale"}})
        EXPECT_THAT(compute(formula), HasSubstr(code)) << formula;
    std::string keys = R"("1")";
    for (int count = 0; count < 100; ++count) keys += R"(,"1")";
    EXPECT_EQ(compute("", "alice", keys.c_str()), "400");
    EXPECT_EQ(compute(R"({"collection":"fees","column":"paid"})"), "400");
}

}  // namespace

}  // namespace design
