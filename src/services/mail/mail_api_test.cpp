// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <string>

#include "ledger/organisations/consortium_fixture.hpp"
#include "mail/mail_api.hpp"

namespace mail {
namespace {

using MailReceivers = ledger::Consortium;

TEST_F(MailReceivers, an_admin_in_an_organisation_still_counts_among_those_who_have_none) {
    const auto is_served = [this](const std::string& person, const std::string& node) {
        return may_get_mail(state(), id(person), net.key(node).id());
    };
    apply("founder", create("office", "founder"));
    apply("founder", create("mill", "bob"));
    ASSERT_FALSE(wallet("alice").staff);
    EXPECT_TRUE(is_served("founder", "alice"));
    EXPECT_TRUE(is_served("alice", "founder"));
    for (const char* other : {"alice", "founder"}) {
        EXPECT_FALSE(is_served("bob", other));
        EXPECT_FALSE(is_served(other, "bob"));
    }
}

}  // namespace
}  // namespace mail
