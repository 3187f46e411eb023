// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/base64url.hpp"
#include "certificates/check_page.hpp"
#include "certificates/open_badge.hpp"
#include "certificates/site_directory.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "tests/support/temporary_folder.hpp"

namespace certificates {

using base::Json;

namespace {

using testing::HasSubstr;

TEST(OpenBadge, is_a_transcript_only_with_all_grades) {
    OpenBadge badge;
    badge.grades = {{"C1", "Optics", "A"}};
    badge.grades_recorded = 1;
    EXPECT_EQ(badge.title(), "Transcript of records");
    badge.grades_recorded = 2;
    EXPECT_EQ(badge.title(), "Certificate");
}

TEST(OpenBadge, sorts_courses_as_a_verifier_in_javascript_does) {
    OpenBadge badge;
    badge.grades = {{"\uFF21", "", "3"}, {"\U0001F4D8", "", "2"}, {"Z", "", "1"}};
    badge.sort_grades();
    std::string order;
    for (const auto& grade : badge.grades) order += grade.value;
    EXPECT_EQ(order, "123");
}

TEST(CheckPage, keeps_the_texts_of_the_site_out_of_its_markup) {
    const auto site = Json::object({{"name", "</script><b>University"}});
    const auto page = make_check_page(site);
    EXPECT_TRUE(page.contains(base::base64url(base::write_json(site))));
    EXPECT_FALSE(page.contains("<b>University"));
}

TEST(SiteDirectory, deletes_only_its_own_unused_files) {
    const TemporaryFolder folder;
    const auto withdrawn = "certificate-" + std::string(64, 'a') + ".jwe";
    SiteDirectory first{folder.path(), "network-1"};
    first.write("site.json", "network-1");
    first.write(withdrawn, "credential");
    client::write_text(folder / "logo.svg", "logo");

    SiteDirectory second{folder.path(), "network-1"};
    second.write("site.json", "network-1");
    for (const auto& unused : second.list_unused()) second.remove(unused);
    EXPECT_EQ(second.written(), 0);
    EXPECT_EQ(second.read(withdrawn), "");
    EXPECT_EQ(second.read("logo.svg"), "logo");
    EXPECT_THAT([&] { (SiteDirectory{folder.path(), "network-2"}); },
                testing::ThrowsMessage<client::UsageError>(HasSubstr("no site of this network")));
}

}  // namespace

}  // namespace certificates
