// SPDX-License-Identifier: Apache-2.0
// Keys and numbers of the office mean one thing in imports, commands and the API.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <ranges>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "tables/import.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;

namespace {

/// The invoices have the keys 1 to 150, and the numbers 101 to 250.
struct Identifiers : testing::Test {
    test_node::TestNode node{{.source = R"(contract billing version 1;
collection invoices {
    key no: number; serial?: number unique; paid?: date; create, update by clerk;
}
collection payments { key no: number; invoice: ref invoices; create by clerk; }
collection bills { key no: number "INV-{0}"; paid?: date; create, update by clerk; }
collection fees { key id: string(1..20); create, delete by clerk; }
collection members { key no: number; email?: string(1..99) unique; create, update by clerk; }
collection letters { key no: number; mark?: number "{year}-{000}" unique; create by clerk; }
collection orders { key no: number; mark?: number "R-{0000}" unique; create by clerk; })",
                              .users = {{"alice", {"clerk"}}}}};
    const test_node::User& clerk = node.user("alice");

    void add_invoices() const {
        std::string file = "no,serial\n";
        for (int key = 1; key <= 150; ++key) file += fmt::format("{},{}\n", key, key + 100);
        clerk.import_table("invoices", file);
    }
    /// Returns the key of each invoice that is paid, or the code of the fault.
    [[nodiscard]] std::vector<std::string> pay(const std::string& cells,
                                               const std::string& find_by = "") {
        ImportChoices choices;
        if (!find_by.empty()) choices.find_by.push_back(find_by);
        std::string file = "no,invoice\n";
        for (const auto cell : std::views::split(cells, ' '))
            file += fmt::format("{},{}\n", ++payments, std::string_view{cell});
        std::vector<std::string> results;
        for (const auto& row : clerk.import_table("payments", file, {}, choices))
            results.push_back(
                row.fault ? row.fault->code
                          : client::text_of(client::member_of(row.action, "record"), "invoice"));
        return results;
    }
    [[nodiscard]] std::vector<std::string> list_faults(const char* table, const char* file) const {
        std::vector<std::string> codes;
        for (const auto& row : clerk.import_table(table, file))
            codes.push_back(row.fault ? row.fault->code : "");
        return codes;
    }
    /// Returns the doubts of a dry run.
    [[nodiscard]] std::string doubt(const std::string& action) const {
        const auto body =
            fmt::format(R"({{"actions":[{}],"wallet":"{}"}})", action, clerk.wallet());
        return base::write_json(client::member_of(clerk.node.post("/v1/dry-run", body), "doubts"));
    }
    [[nodiscard]] std::string ask(const std::string& table, const std::string& body) const {
        const auto reply =
            clerk.node.send("POST", "/v1/identifiers/" + table, {"application/json", body});
        return reply.status == 200 ? reply.body : std::to_string(reply.status);
    }

    int payments = 0;
};

}  // namespace

TEST_F(Identifiers, a_column_of_references_has_one_meaning) {
    add_invoices();
    EXPECT_THAT(pay("105 220 230 240 7"), ElementsAre("5", "120", "130", "140", "unknown_unique"));
    EXPECT_THAT(pay("105 1 2 3"), ElementsAre("105", "1", "2", "3"));
    for (const char* cells : {"105", "105 110 15", "5 220", "101 11"})
        EXPECT_THAT([&] { return pay(cells); },
                    testing::ThrowsMessage<ImportError>(HasSubstr("--find-by invoice=serial")));
    EXPECT_THAT(pay("105 15", "invoice=serial"), ElementsAre("5", "unknown_unique"));
    EXPECT_THAT(pay("105", "invoice=key"), ElementsAre("105"));
    EXPECT_THAT(pay("106", "invoice=no"), ElementsAre("106"));
    for (const char* choice : {"invoice", "invoice=", "invoice=paid", "no=key", "other=key"})
        EXPECT_THROW(static_cast<void>(pay("105", choice)), ImportError) << choice;
}

TEST_F(Identifiers, an_export_has_keys) {
    add_invoices();
    static_cast<void>(pay("105", "invoice=key"));
    EXPECT_EQ(clerk.import_table("payments", clerk.export_table("payments")).at(0).status,
              RowStatus::unchanged);
}

TEST_F(Identifiers, a_bank_file_pays_an_invoice_that_the_register_has_numbered) {
    clerk.import_table("bills", "no\nINV-1009\n");
    clerk.submit(R"([{"action":"create_bill","record":{}}])");
    const auto* bank = "no,paid\nINV-1010,2027-03-01\nINV-1011,2027-03-01\n";
    const auto rows = clerk.import_table(request_change_fields(clerk.node, "bills").action(), bank);
    EXPECT_EQ(rows.at(0).status, RowStatus::corrected);
    EXPECT_EQ(rows.at(1).fault.value().code, "no_record");
    EXPECT_THROW(request_change_fields(clerk.node, "fees"), client::UsageError);
}

TEST_F(Identifiers, a_jump_of_over_100_is_a_doubt) {
    EXPECT_THAT(list_faults("bills", "no\nINV-1009\nINV-500\n"), ElementsAre("", ""));
    EXPECT_EQ(doubt(R"({"action":"create_bill","record":{"no":"INV-1109"}})"), "[]");
    EXPECT_THAT(doubt(R"({"action":"create_bill","record":{"no":"INV-1110"}})"),
                HasSubstr("The next number would be INV-1010."));
    EXPECT_THAT(list_faults("bills", "no\nINV-1200\nINV-9010\nINV-1100\nINV-9011\n"),
                ElementsAre("", "number_jump", "", "number_jump"));
    add_invoices();
    EXPECT_THAT(doubt(R"({"action":"update_invoice","revision":1,"record":{"no":1,"serial":950}})"),
                HasSubstr("would be 251"));
    EXPECT_THAT(ask("invoices", R"({"column":"serial","count":1})"),
                HasSubstr(R"("next":["251"])"));
    clerk.import_table("letters", "mark\n2020-500\n");
    EXPECT_THAT(doubt(R"({"action":"create_letter","record":{"mark":"2021-501"}})"),
                HasSubstr("would be 2021-001"));
    EXPECT_EQ(doubt(R"({"action":"create_letter","record":{"mark":"2019-400"}})"), "[]");
}

TEST_F(Identifiers, a_look_alike_in_a_unique_column_is_a_doubt) {
    clerk.submit(R"([{"action":"create_order","record":{}}])");
    EXPECT_THAT(doubt(R"({"action":"create_order","record":{"mark":"r-0001"}})"),
                HasSubstr("look_alike"));
    clerk.import_table("members", "no,email\n1,ina.test@example.org\n");
    EXPECT_THAT(doubt(R"({"action":"create_member","record":{"email":"Ina.Test@Example.org"}})"),
                testing::AllOf(HasSubstr("look_alike"), HasSubstr("ina.test@example.org")));
    EXPECT_EQ(doubt(R"({"action":"update_member","revision":1,)"
                    R"("record":{"no":1,"email":"Ina.Test@example.org"}})"),
              "[]");
    EXPECT_THAT(
        list_faults("members", "no,email\n2,\u0456na.test@example.org\n3,a@b.org\n4,A@b.org\n"),
        ElementsAre("look_alike", "", "look_alike"));
}

TEST_F(Identifiers, typed_keys_continue_after_those_of_deleted_records) {
    clerk.import_table("fees", "id\nF059\nF060\nCN-1\n");
    clerk.submit(R"([{"action":"delete_fee","id":"F060"}])");
    EXPECT_THAT(ask("fees", R"({"column":"id","count":2})"),
                HasSubstr(R"(false,"next":["F061","F062"])"));
    for (const char* body :
         {"", "{}", R"({"column":"id","count":10001})", R"({"column":"id","texts":[1]})"})
        EXPECT_EQ(ask("fees", body), "400") << body;
    EXPECT_EQ(ask("bills", R"({"column":"paid"})"), "404");
    EXPECT_EQ(ask("nothing", R"({"column":"id"})"), "404");
}

}  // namespace tables
