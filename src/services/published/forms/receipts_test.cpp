// SPDX-License-Identifier: Apache-2.0
#include "published/forms/receipts.hpp"

#include <gtest/gtest.h>

namespace published {

TEST(Receipts, answer_a_double_click_twice_and_forget_a_refusal) {
    Receipts receipts;
    std::string heard;
    const auto listen = [&](const Receipts::Outcome& outcome) { heard += outcome.value_or("-"); };
    EXPECT_TRUE(receipts.await("a", listen));
    receipts.finish("a", std::unexpected{inbox::Refusal::full});
    EXPECT_TRUE(receipts.await("a", listen));
    EXPECT_FALSE(receipts.await("a", listen));
    receipts.finish("a", "7");
    EXPECT_FALSE(receipts.await("a", listen));
    EXPECT_EQ(heard, "-777");
}

TEST(Receipts, refuse_the_tickets_of_an_earlier_process) {
    const Receipts before;
    const auto ticket = before.make_ticket("form");
    EXPECT_TRUE(before.is_current(ticket, "form"));
    EXPECT_FALSE(Receipts{}.is_current(ticket, "form"));
}

}  // namespace published
