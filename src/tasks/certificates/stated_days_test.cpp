// SPDX-License-Identifier: Apache-2.0
// Certificates whose last day is private or derived, from their issue to their status on a site.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "certificates/publication.hpp"
#include "certificates/status_list.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "contract/formats.hpp"
#include "test_node/test_node.hpp"

namespace certificates {

namespace {

constexpr const char* kPermitSource = R"(contract office version 1;
collection permits keep history {
    key id: int; last?: private date; derived grace = last + 10 days;
    create, update, erase by clerk;
}
certificate "Permit" for permits { show id; issue by clerk; })";

/// The parameter is the column with the last day, and how many days after `last` that is.
struct StatedDays : testing::TestWithParam<std::pair<const char*, int>> {
    StatedDays() {
        node.user("founder").submit(
            R"([{"action":"set_permit_site","url":"https://a.example","name":"A"}])");
        clerk.submit(fmt::format(
            R"([{{"action":"create_permit","record":{{"id":1,"last":"{}"}}}}])", write_day(5)));
    }

    [[nodiscard]] std::string write_day(int days) const {
        return contract::write_date(today + days).value();
    }
    void declare_end() const {
        node.user("founder").change_register(
            "office", {{"permits", design::SetCertificate{
                                       "Permit", {"id"}, {"clerk"}, {}, GetParam().first}}});
    }
    std::string issue(const std::string& expires = "") {
        const auto id = fmt::format("urn:uuid:{:036}", issued++);
        clerk.submit(fmt::format(R"([{{"action":"certify_permit","id":"{}","record":"1",)"
                                 R"("link":"{:022}.{}","shows":"{}"{}}}])",
                                 id, issued, std::string(43, 'A'),
                                 ShownContent{base::Json::object({{"id", 1}})}.hash(),
                                 expires.empty() ? "" : R"(,"expires":")" + expires + '"'));
        return id;
    }
    /// Returns `+` for each certificate that is not out of date, and `-` for each other one.
    [[nodiscard]] std::string publish() const {
        SiteDirectory directory{node.path_of("site"), ""};
        Publication(clerk.node, &clerk.key, directory)
            .write(find_sites(clerk.node, DeclaredCertificate::request_all(clerk.node), ""));
        std::string signs;
        for (const auto& [index, status] : read_statuses(directory.read("status-permits.jwt")))
            signs += status == TokenStatus::valid ? '+' : '-';
        return signs;
    }

    test_node::TestNode node{
        {kPermitSource, {{"alice", {"clerk", "reads_permits", "reads_permits_certificates"}}}}};
    const test_node::User& clerk = node.user("alice");
    std::int64_t today = lang::UtcOffset{}.day_of(node.clock().now());
    int issued = 0;
};

TEST_P(StatedDays, make_a_certificate_out_of_date_when_the_column_differs) {
    declare_end();
    const auto end = write_day(5 + GetParam().second);
    EXPECT_THROW(issue(write_day(-1)), client::RefusedError);
    const auto id = issue(end);
    issue(write_day(400));
    EXPECT_EQ(client::text_of(clerk.node.get("/v1/state/permits_certificates/" + id), "expires"),
              end);
    EXPECT_EQ(publish(), "+-");
    clerk.submit(fmt::format(
        R"([{{"action":"update_permit","revision":1,"record":{{"id":1,"last":"{}"}}}}])",
        write_day(400 - GetParam().second)));
    EXPECT_EQ(publish(), "-+");
    clerk.submit(R"([{"action":"erase_permit","id":1,"erased":["last"]}])");
    EXPECT_EQ(publish(), "--");
}

TEST_P(StatedDays, end_a_certificate_that_was_issued_without_a_last_day) {
    issue();
    declare_end();
    node.clock().sleep_for(std::chrono::days{5 + GetParam().second});
    EXPECT_EQ(publish(), "+");
    node.clock().sleep_for(std::chrono::days{1});
    EXPECT_EQ(publish(), "-");
    clerk.submit(R"([{"action":"erase_permit","id":1,"erased":["last"]}])");
    EXPECT_EQ(publish(), "-");
}

TEST_P(StatedDays, give_no_end_only_if_the_cell_is_empty) {
    declare_end();
    clerk.submit(R"([{"action":"update_permit","revision":1,"record":{"id":1}}])");
    issue();
    EXPECT_EQ(publish(), "+");
}

INSTANTIATE_TEST_SUITE_P(Columns, StatedDays,
                         testing::Values(std::pair{"last", 0}, std::pair{"grace", 10}),
                         [](const auto& one) { return one.param.first; });

}  // namespace

}  // namespace certificates
