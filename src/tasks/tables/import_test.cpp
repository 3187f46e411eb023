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
    EXPECT_EQ(client::request_collection(clerk.node, "people").count, 70);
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
