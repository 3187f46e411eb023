// SPDX-License-Identifier: Apache-2.0
#include "engine/outbox.hpp"

#include <gtest/gtest.h>

namespace engine {

TEST(Outbox, returns_replies_after_all_other_effects) {
    Outbox outbox;
    outbox.reply(7, Acceptance{});
    outbox.add(PublishView{});
    const auto effects = outbox.take();
    ASSERT_EQ(effects.size(), 2u);
    EXPECT_TRUE(std::holds_alternative<PublishView>(effects[0]));
    EXPECT_EQ(std::get<Reply>(effects[1]).ticket, 7u);
    EXPECT_TRUE(outbox.take().empty());
}

TEST(Outbox, marks_only_pushed_messages_as_optional) {
    Outbox outbox;
    const wire::Message message = wire::Identity{"token"};
    outbox.send({1}, message);
    outbox.push_each({}, message);
    outbox.push_each({{2}, {3}}, message);
    const auto effects = outbox.take();
    ASSERT_EQ(effects.size(), 3u);
    for (const auto& effect : effects) {
        const auto& sent = std::get<SendMessage>(effect);
        EXPECT_EQ(sent.bytes, wire::encode(message));
        EXPECT_EQ(sent.is_push, sent.peer != wire::PeerId{1});
    }
}

TEST(Outbox, keeps_the_last_refusal_but_not_the_cost_in_the_next_step) {
    Outbox outbox;
    outbox.begin_step({100});
    outbox.work().signatures = 3;
    outbox.remember_refusal(base::Refusal{base::Fault::bad_message}, "message");
    outbox.begin_step({101});
    EXPECT_EQ(outbox.work().signatures, 0);
    EXPECT_EQ(outbox.last_refusal().value().when, base::Time{100});
}

}  // namespace engine
