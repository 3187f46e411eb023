// SPDX-License-Identifier: Apache-2.0
#include "statement_files/maker.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <string>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "http/http_client.hpp"
#include "statement_files/verifier.hpp"
#include "test_node/test_node.hpp"

namespace statement_files {

using statements::Fate;

namespace {

class Statement : public testing::Test {
  protected:
    Statement() {
        clerk.import_table("people", test_node::make_people_csv(2));
        options.trust.network = client::request_network_id(clerk.node).hex();
    }

    [[nodiscard]] auto verify(const std::string& file) const {
        return verify_statement(client::InputFile{file}, options);
    }
    /// Returns what the verifier finds in a new statement.
    statements::CollectionFindings make_and_verify() {
        clerk.make_statement(order, path);
        const auto verdict = verify(path);
        EXPECT_TRUE(verdict.has_value()) << verdict.error();
        return verdict.value().findings.collections.at(0);
    }

    test_node::TestNode node;
    const test_node::User& clerk = node.user("alice");
    std::string path = node.path_of("statement.zip");
    Order order{.collections = {"people"}, .disclosures = {true}};
    VerifierOptions options;
};

}  // namespace

TEST_F(Statement, proves_the_rows_the_changes_and_the_totals) {
    clerk.import_table("people", "id,section,name,fee\nP0002,sailing,Person 2,10.25\n");
    const auto found = make_and_verify();
    EXPECT_EQ(found.rows, 2);
    EXPECT_EQ(found.changes, 3);
    EXPECT_EQ(found.totals.at(0).member, "fee");
    EXPECT_EQ(found.totals.at(0).sum, "11.75");
}

TEST_F(Statement, has_private_values_only_if_a_reader_orders_them) {
    EXPECT_THROW(node.user("carol").make_statement(order, path), client::RefusedError);
    EXPECT_EQ(make_and_verify().disclosed, 24);
    order.disclosures = {};
    const auto found = make_and_verify();
    EXPECT_EQ(found.disclosed, 0);
    EXPECT_EQ(found.lacking.at(Fate::Kind::withheld), 24);
}

TEST_F(Statement, leaves_out_a_value_that_a_handwritten_action_has_cleared) {
    node.user("founder").register_source(R"(contract marks version 1;
        collection grades: { grade: private string(1..9) };
        action set_grade(id: string(1..9), grade: private string(1..9)) { grades[id] = { grade }; }
        action erase_grade(id: string(1..9)) { grades[id] = { grade: none }; })");
    const auto& admin = node.user("founder");
    admin.submit(R"([{"action":"set_grade","id":"A","grade":"1.3"},
                     {"action":"set_grade","id":"B","grade":"2.0"}])");
    admin.submit(R"([{"action":"erase_grade","id":"A"}])");
    order.collections = {"grades"};
    admin.make_statement(order, path);
    EXPECT_EQ(verify(path).value().findings.collections.at(0).disclosed, 1);
}

TEST_F(Statement, accounts_for_an_erased_value) {
    node.user("bob").submit(R"([{"action":"erase_people","id":"P0001","erased":["phone"]}])");
    const auto found = make_and_verify();
    EXPECT_EQ(found.erasures, 1);
    EXPECT_EQ(found.disclosed, 23);
    EXPECT_EQ(found.lacking.at(Fate::Kind::erased), 1);
}

TEST_F(Statement, marks_a_total_whose_cell_was_erased_before_the_period) {
    node.user("bob").submit(R"([{"action":"erase_people","id":"P0001","erased":["fee"]}])");
    node.clock().sleep_for(std::chrono::days{5});
    clerk.import_table("people", "id,section,name,fee\nP0002,sailing,Person 2,10.25\n");
    order.from = registers::Moment::parse("2023-11-16");
    const auto found = make_and_verify();
    EXPECT_EQ(found.erasures, 0);
    EXPECT_EQ(found.erased_cells, 1);
    EXPECT_EQ(found.totals.at(0).missing, 1);
}

TEST_F(Statement, shows_an_earlier_day) {
    node.clock().sleep_for(std::chrono::days{5});
    clerk.import_table("people", test_node::make_people_csv(3));
    EXPECT_EQ(make_and_verify().rows, 3);
    order.at = registers::Moment::parse("2023-11-16");  // two days after block 0
    EXPECT_EQ(make_and_verify().rows, 2);
}

TEST_F(Statement, continues_an_earlier_one) {
    options.earlier = node.path_of("earlier.zip");
    clerk.make_statement(order, options.earlier);
    clerk.import_table("people", test_node::make_people_csv(3));
    clerk.make_statement(order, path);
    EXPECT_TRUE(verify(path).value().continued.contains("people"));
}

TEST_F(Statement, proves_nothing_for_another_network_or_if_it_is_cut_off) {
    clerk.make_statement(order, path);
    auto other = options;
    other.trust.network = std::string(64, 'a');
    EXPECT_FALSE(verify_statement(client::InputFile{path}, other).has_value());
    std::filesystem::resize_file(path, std::filesystem::file_size(path) - 1);
    EXPECT_FALSE(verify(path).has_value());
}

TEST_F(Statement, is_not_made_with_gaps_if_an_answer_is_lost) {
    node.lose(test_node::Loss::answer, "GET", "/v1/trails/people");
    EXPECT_THROW(clerk.make_statement(order, path), http::ConnectionError);
    node.lose(test_node::Loss::answer, "POST", "/v1/disclosures");
    EXPECT_THROW(clerk.make_statement(order, path), http::ConnectionError);
    EXPECT_EQ(make_and_verify().disclosed, 24);
}

}  // namespace statement_files
