// SPDX-License-Identifier: Apache-2.0
// Tests whole imports and exports on a node.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "client/transport.hpp"
#include "http/http_client.hpp"
#include "log/notes.hpp"
#include "tables/import_journal.hpp"
#include "tables/import_row.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using test_node::Loss;
using test_node::make_people_csv;
using testing::Each;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;

namespace {

/// Passes the requests of a user on to the node, and lets a test see and change the answers.
class WatchedTransport final : public client::Transport {
  public:
    using Watch = std::function<void(const std::string& target, http::HttpReply&)>;
    WatchedTransport(const test_node::User& user, Watch watch)
        : user_{user}, watch_{std::move(watch)} {}

    std::vector<ImportRow> import_people(std::string_view file) {
        auto watched = user_;
        watched.node = client::Node{"watched", std::nullopt, *this, user_.node.clock()};
        return watched.import_table("people", file);
    }
    http::HttpReply send(std::string_view method, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& body) override {
        auto reply = target.starts_with("/v1/private/")
                         ? http::HttpReply{200, "application/json",
                                           base::write_json(user_.node.get_signed_in(target))}
                         : user_.node.send(method, target, body);
        watch_(target, reply);
        return reply;
    }
    http::HttpReply stream(const std::string& /*address*/, const std::string& target,
                           const http::StreamedRequest& request) override {
        return user_.node.stream(target, request);
    }
    [[nodiscard]] bool has_caller() const override { return true; }

  private:
    const test_node::User& user_;
    Watch watch_;
};

class UsualTable : public testing::Test {
  protected:
    using enum RowStatus;

    std::vector<RowStatus> import_people(std::string_view file) const {
        std::vector<RowStatus> statuses;
        for (const auto& row : clerk.import_table("people", file)) statuses.push_back(row.status);
        return statuses;
    }

    test_node::TestNode node;
    const test_node::User& clerk = node.user("alice");
};

}  // namespace

TEST_F(UsualTable, exports_what_was_imported_and_finds_no_change_in_its_export) {
    EXPECT_THAT(import_people(make_people_csv(2)), ElementsAre(added, added));
    EXPECT_THAT(clerk.export_table("people", {"id", "name", "born", "fee"}),
                EndsWith("id,name,born,fee\n"
                         "P0001,Person 1,1980-05-17,1.50\n"
                         "P0002,Person 2,1980-05-17,2.50\n"));
    EXPECT_THAT(import_people(clerk.export_table("people")), ElementsAre(unchanged, unchanged));
}

TEST_F(UsualTable, saves_the_new_and_corrected_rows_beside_faulty_ones) {
    import_people(make_people_csv(2));
    EXPECT_THAT(import_people("id,section,name\n"
                              "P0001,rowing,Person 1\n"
                              "P0002,sailing,Zoë\n"
                              "P0003,diving,Max\n"
                              "P0004,rowing,Ida\n"
                              "P0004,rowing,Eva\n"),
                ElementsAre(unchanged, corrected, faulty, added, faulty));
    EXPECT_THAT(clerk.export_table("people", {"name", "town"}),
                EndsWith("name,town\nPerson 1,Kiel\nZoë,Kiel\nIda,\n"));
}

TEST_F(UsualTable, takes_a_year_before_1000_only_if_the_record_has_it_already) {
    import_people(make_people_csv(1));
    clerk.submit(R"([{"action":"create_people",
        "record":{"id":"P0002","section":"rowing","name":"Ida","born":"0085-04-03"}}])");
    const auto rows = clerk.import_table("people", "id,section,name,born\n"
                                                   "P0001,rowing,Person 1,0085-04-03\n"
                                                   "P0002,sailing,Ida,0085-04-03\n"
                                                   "P0003,rowing,Max,23.04.0085\n");
    EXPECT_EQ(rows.at(0).fault.value().code, "early_year");
    EXPECT_EQ(rows.at(1).status, corrected);
    EXPECT_EQ(rows.at(2).fault.value().code, "early_year");
}

TEST(ImportedAddress, is_refused_if_it_is_mistyped_and_new) {
    const test_node::TestNode node{{R"(contract club version 1;
        collection people { key id: int; mail: private email; town: string(1..9);
                            create, update by clerk; })",
                                    {{"alice", {"clerk", "reads_people"}}}}};
    const auto& clerk = node.user("alice");
    clerk.submit(
        R"([{"action":"create_people","record":{"id":1,"mail":"ada.@example.org","town":"Ulm"}}])",
        "mistyped_address");
    const auto rows = clerk.import_table(
        "people", "id,mail,town\n1,ada.@example.org,Kiel\n2,mailto:bo@example.org,Kiel\n");
    EXPECT_EQ(rows.at(0).status, RowStatus::corrected);
    EXPECT_EQ(rows.at(1).fault.value().code, "mistyped_address");
}

TEST_F(UsualTable, needs_roles_for_an_import_and_for_private_columns) {
    const auto& guest = node.user("carol");
    EXPECT_THAT([&] { guest.import_table("people", make_people_csv(1)); },
                testing::ThrowsMessage<client::RefusedError>(HasSubstr("needs the role clerk")));
    import_people(make_people_csv(1));
    EXPECT_THAT(guest.export_table("people"),
                testing::AllOf(HasSubstr("rowing"), testing::Not(HasSubstr("Kiel"))));
    EXPECT_THROW((void)guest.export_table("people", {"town"}), client::RefusedError);
}

TEST_F(UsualTable, does_not_get_an_erased_value_back_from_an_old_file) {
    import_people(make_people_csv(1));
    node.user("bob").submit(R"([{"action":"erase_people","id":"P0001","erased":["phone"]}])");
    EXPECT_THAT(clerk.import_table("people", make_people_csv(1)).at(0).note, HasSubstr("erased"));
    EXPECT_THAT(clerk.export_table("people", {"id", "phone"}), EndsWith("P0001,\n"));
}

TEST_F(UsualTable, gets_each_row_once_if_the_answer_to_a_batch_is_lost) {
    node.lose(Loss::answer, "POST", "/v1/batches");
    EXPECT_THAT(import_people(make_people_csv(70)), Each(added));  // several transactions
    EXPECT_EQ(client::request_record_count(clerk.node, "people"), 70);
}

TEST_F(UsualTable, gives_no_partial_export_if_an_answer_is_lost) {
    import_people(make_people_csv(1));
    node.lose(Loss::answer, "GET", "/v1/private/people");
    EXPECT_THROW((void)clerk.export_table("people"), http::ConnectionError);
}

TEST_F(UsualTable, finds_an_old_value_without_a_request_for_each_row_unless_the_node_is_older) {
    import_people(make_people_csv(2));
    import_people("id,section,name\nP0001,rowing,Ida\nP0002,sailing,Eva\n");
    for (const bool is_older : {false, true}) {
        int histories = 0;
        WatchedTransport transport{clerk, [&](const std::string& target, http::HttpReply& reply) {
                                       if (target.contains("/history")) ++histories;
                                       if (is_older && target.contains("earlier="))
                                           reply = {400, "application/problem+json",
                                                    R"({"detail":"Unknown parameter."})"};
                                   }};
        EXPECT_THAT(transport.import_people(make_people_csv(2)),
                    Each(testing::Field(&ImportRow::note, HasSubstr("would undo a correction"))));
        EXPECT_EQ(histories, is_older ? 2 : 0);
    }
}

TEST_F(UsualTable, says_once_what_it_waits_for_if_the_disk_fills_after_the_last_row) {
    static std::vector<std::string> notes;
    notes.clear();
    const auto freed = node.clock().steady_now() + std::chrono::seconds{5};
    WatchedTransport transport{clerk, [&](const std::string& target, http::HttpReply& reply) {
                                   if (node.clock().steady_now() > freed) return;
                                   if (target.starts_with("/v1/applied"))
                                       reply.body = R"({"transactions":[]})";
                                   if (target == "/v1/status")
                                       reply.body = R"({"cannot_save":{"cause":"disk"}})";
                                   if (target.starts_with("/v1/transactions/"))
                                       reply.body = R"({"status":"pending"})";
                               }};
    logging::set_note_handler([](std::string_view note) { notes.emplace_back(note); });
    EXPECT_GT(transport.import_people(make_people_csv(1)).at(0).receipt.height, 0);
    logging::set_note_handler(nullptr);
    EXPECT_THAT(notes, ElementsAre(HasSubstr("The disk of the node is full.")));
}

TEST_F(UsualTable, names_the_parameter_for_which_its_rows_wait) {
    static std::vector<std::string> notes;
    notes.clear();
    WatchedTransport transport{clerk, [](const std::string& target, http::HttpReply& reply) {
                                   if (target != "/v1/network") return;
                                   auto network = *base::parse_json(reply.body);
                                   network.find_mutable("params")->set("block_gas_max", 100'000);
                                   reply.body = base::write_json(network);
                               }};
    logging::set_note_handler([](std::string_view note) { notes.emplace_back(note); });
    transport.import_people(make_people_csv(2));
    EXPECT_THAT(notes, ElementsAre());
    transport.import_people(make_people_csv(70));
    logging::set_note_handler(nullptr);
    EXPECT_THAT(notes, ElementsAre(HasSubstr("The parameter block_gas_max lets the network")));
}

TEST_F(UsualTable, exports_its_empty_columns) {
    import_people("id,section,name\nP0001,rowing,Ida\n");
    EXPECT_THAT(clerk.export_table("people"), HasSubstr(",town,"));
    EXPECT_THAT(import_people(clerk.export_table("people")), ElementsAre(unchanged));
}

TEST(CorrectedFirstImport, keeps_the_record_that_has_got_the_number_of_a_faulty_row) {
    test_node::TestNode node{{.source = R"(contract club version 1;
collection outings keep history {
    key no: number; km: private int; create, update by clerk; erase by admin;
}
collection trips { key no: number "T-{00}"; km: int; create, update by clerk; })",
                              .users = {{"alice", {"clerk", "reads_outings"}}}}};
    const auto& clerk = node.user("alice");
    clerk.import_table("outings", "no,km\n1,10\n2,3O\n");
    clerk.submit(R"([{"action":"create_outing","record":{"km":77}},
                     {"action":"create_trip","record":{"km":77}}])");
    EXPECT_EQ(clerk.import_table("outings", "no,km\n1,11\n2,30\n").at(1).fault.value().code,
              "number_taken");
    EXPECT_THAT(clerk.export_table("outings", {"km"}), EndsWith("km\n11\n77\n"));
    const auto import_row = [&](const char* action, const char* file) {
        return clerk.import_table(action, file).at(0).status;
    };
    EXPECT_EQ(import_row("outings", "no,km\n2,30\n"), RowStatus::faulty);
    EXPECT_EQ(import_row("outings", "no,km,revision\n2,78,1\n"), RowStatus::corrected);
    EXPECT_EQ(import_row("update_outing", "no,km\n2,79\n"), RowStatus::corrected);
    EXPECT_EQ(import_row("trips", "no,km\nT-01,78\n"), RowStatus::corrected);
    EXPECT_EQ(import_row("trips", "no,km\nT-01,10\nT-02,20\n"), RowStatus::faulty);
    clerk.submit(R"([{"action":"create_outing","record":{"km":88}}])");
    EXPECT_EQ(import_row("outings", "no,km\n3,89\n"), RowStatus::corrected);
    EXPECT_EQ(import_row("outings", "no,km\n3,90\n1,11\n2,79\n"), RowStatus::corrected);
}

TEST(ImportedReference, can_have_the_private_name_of_a_numbered_record) {
    test_node::TestNode node{
        {.source = R"(contract office version 1;
collection officers { key no: number; name: private string(1..99); create by clerk; }
collection cases { key id: string(1..9); officer: ref officers; create by clerk; })",
         .users = {{"alice", {"clerk", "reads_officers"}}, {"bob", {"clerk"}}}}};
    const auto& clerk = node.user("alice");
    clerk.import_table("officers", "no,name\n1,Ann Lee\n2,Bo Berg\n3,Ann Lee\n");
    const auto rows = clerk.import_table("cases", "id,officer\nA,Bo Berg\nB,3\nC,Ann Lee\nD,Cy\n");
    EXPECT_THAT(clerk.export_table("cases", {"officer"}), EndsWith("officer\n2\n3\n"));
    EXPECT_EQ(rows.at(2).fault.value().code, "unknown_name");
    EXPECT_EQ(rows.at(3).fault.value().code, "unknown_name");
    EXPECT_TRUE(node.user("bob").import_table("cases", "id,officer\nE,Bo Berg\n").at(0).fault);
}

TEST(ImportedReference, can_have_a_member_of_the_title_unless_it_is_a_key) {
    test_node::TestNode node{{.source = R"(contract school version 1;
collection pupils title "{id} {child}" {
    key id: string(1..9); child: private string(1..99); create by clerk;
}
collection fees { key id: string(1..9); pupil: ref pupils; create by clerk; })",
                              .users = {{"alice", {"clerk", "reads_pupils"}}}}};
    const auto& clerk = node.user("alice");
    clerk.import_table("pupils", "id,child\nP1,Ann Lee\nP2,Bo Berg\nP3,Ann Lee\nP4,P3\n");
    const auto rows = clerk.import_table("fees", "id,pupil\nA,Bo Berg\nB,P3\nC,Ann Lee\nD,Cy\n");
    EXPECT_THAT(clerk.export_table("fees", {"pupil"}), EndsWith("pupil\nP2\nP3\n"));
    EXPECT_EQ(rows.at(2).fault.value().code, "unknown_name");
    EXPECT_EQ(rows.at(3).status, RowStatus::faulty);
}

TEST(InterruptedImport, learns_from_its_journal_what_the_records_do_not_show) {
    test_node::TestNode node{{.users = {{"dave", {"clerk"}}}}};  // he cannot read what he writes
    const auto& clerk = node.user("dave");
    const auto run = [&] {
        return clerk.import_table("people", make_people_csv(1), {node.path_of("journal"), true});
    };
    node.lose(Loss::answer, "POST", "/v1/tokens");
    node.lose(Loss::request, "GET", "/v1/transactions/ID");
    EXPECT_THROW(run(), client::RefusedError);
    EXPECT_EQ(run().at(0).note, "An earlier run has saved this row.");
    EXPECT_EQ(client::number_of(clerk.node.get("/v1/state/people/P0001"), "revision"), 1);
}

}  // namespace tables
