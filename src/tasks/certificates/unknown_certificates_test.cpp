// SPDX-License-Identifier: Apache-2.0
#include "certificates/unknown_certificates.hpp"

#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "certificates/publication.hpp"
#include "client/errors.hpp"
#include "test_node/test_node.hpp"

namespace certificates {

namespace {

std::string name_pass(int number) { return fmt::format("urn:uuid:{:036}", number); }

/// Two of these represent one office before and after a restore.
struct PassOffice {
    test_node::TestNode node{{R"(contract gate version 1;
collection passes singular pass { key id: int; create, delete by clerk; }
certificate "Pass" for passes { show id; issue by clerk; })",
                              {{"alice", {"clerk", "reads_passes_certificates"}}}}};
    const test_node::User& clerk = node.user("alice");

    PassOffice() {
        node.user("founder").submit(
            R"([{"action":"set_pass_site","url":"https://a.example","name":"A"}])");
    }

    void issue(int number) const {
        clerk.submit(fmt::format(
            R"([{{"action":"create_pass","record":{{"id":{0}}}}},{{"action":"certify_pass",)"
            R"("id":"{1}","record":"{0}","link":"{0:022}.{2}","shows":"{3}"}}])",
            number, name_pass(number), std::string(43, 'A'),
            ShownContent{base::Json::object({{"id", number}})}.hash()));
    }

    void withdraw(int number) const {
        clerk.submit(fmt::format(R"([{{"action":"withdraw_pass_certificate","id":"{}"}}])",
                                 name_pass(number)));
    }

    Publication::Summary publish(const std::string& path, int withdrawn = -1) const {
        SiteDirectory directory{path, ""};
        Publication publication{clerk.node, &clerk.key, directory};
        if (withdrawn >= 0) publication.withdraw_unknown(name_pass(withdrawn));
        return publication.write(
            find_sites(clerk.node, DeclaredCertificate::request_all(clerk.node), ""));
    }
};

}  // namespace

TEST(UnknownCertificates, a_site_keeps_and_names_what_a_restore_has_lost) {
    using enum TokenStatus;
    using testing::ElementsAre;
    using testing::Key;
    const PassOffice lost;
    const auto path = lost.node.path_of("site");
    const SiteDirectory site{path, ""};
    const auto expect_site = [&](int files, const UnknownCertificates::Statuses& statuses) {
        const auto is_credential = [](const std::string& name) { return name.ends_with(".jwe"); };
        EXPECT_EQ(std::ranges::count_if(site.list_unused(), is_credential), files);
        EXPECT_EQ(read_statuses(site.read("status-passes.jwt")), statuses);
    };
    for (const int number : {0, 1, 2, 3}) lost.issue(number);
    for (const int number : {0, 3}) lost.withdraw(number);
    lost.clerk.submit(R"([{"action":"delete_pass","id":1}])");
    EXPECT_TRUE(lost.publish(path).kept.empty());
    expect_site(1, {{1, suspended}, {2, valid}});

    const PassOffice restored;
    for (const int number : {0, 1, 12}) restored.issue(number);
    EXPECT_THAT(restored.publish(path).kept, ElementsAre(Key(name_pass(0)), Key(name_pass(1)),
                                                         Key(name_pass(2)), Key(name_pass(3))));
    expect_site(1, {{1, suspended}, {2, valid}});

    // The new chain outgrows the lost one, and gives the indexes 2 and 3 again.
    for (const int number : {13, 14, 15}) restored.issue(number);
    for (const int number : {0, 12}) restored.withdraw(number);
    EXPECT_THAT(restored.publish(path).left_out.at("record_pass_publication"),
                ElementsAre(Key(name_pass(13))));
    restored.withdraw(15);
    EXPECT_EQ(restored.publish(path).issued, 3);
    expect_site(2, {{1, suspended}, {2, valid}, {4, valid}});

    EXPECT_THROW(restored.publish(path, 14), client::UsageError);
    restored.publish(path, 2);
    EXPECT_EQ(restored.publish(path).issued, 2);
    expect_site(1, {{1, suspended}, {4, valid}});
}

}  // namespace certificates
