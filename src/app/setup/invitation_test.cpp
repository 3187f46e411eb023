// SPDX-License-Identifier: Apache-2.0
#include "setup/invitation.hpp"

#include <gtest/gtest.h>

#include <string>

#include "client/errors.hpp"

namespace setup {
namespace {

const std::string kInvitedPage = "/#welcome/organisation/" + std::string(64, 'a');

TEST(Invitation, survives_a_mail) {
    const auto page = "https://example.org/ledger" + kInvitedPage;
    for (const auto& link : {page, page + "/holm_sawmill"})
        for (const auto& text : {link, '<' + link + ">.", "'" + link + "'\r\n",
                                 "> " + link.substr(0, 60) + "\n> " + link.substr(60)})
            EXPECT_EQ(write_invitation(parse_invitation(text)), link) << text;
}

TEST(Invitation, is_refused_if_it_is_damaged_or_not_secure) {
    for (const auto& text :
         {std::string{}, std::string{"magnet:?xt=urn:btmh:1220"}, kInvitedPage,
          "https://example.org" + kInvitedPage.substr(0, 80), "http://example.org" + kInvitedPage,
          "https://example.org/a'b" + kInvitedPage, "https://a@example.org" + kInvitedPage,
          "https://example.org" + kInvitedPage + '/', "https://example.org" + kInvitedPage + "/a'b",
          "https://example.org/" + std::string(5'000, 'a') + kInvitedPage})
        EXPECT_THROW(parse_invitation(text), client::UsageError) << text;
}

}  // namespace
}  // namespace setup
