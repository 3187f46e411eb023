// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/corrections.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lang/compiler.hpp"

namespace design {

TEST(Corrections, make_a_source_of_the_first_generation_compile) {
    const std::string old = R"(contract c version 1;
collection lots owned {
    key id: int;
    lab: string(1..9);
    organisation: string(1..9);
    height: int;
    check height > 0 && organisation != "x";
    create for any owner;
    update by clerk if organisation != "closed";
    delete by clerk if lab == organisation;
}
collection notes {
    key id: int;
    body: private int;
    create;
    delete if id > 9;
}
action clear(id: string) by admin, auditor for any owner { delete lots[id]; }
)";
    ASSERT_TRUE(lang::compile(old, 1).has_value());
    const auto [source, sentences] = correct_source(old);
    EXPECT_TRUE(lang::compile(source).has_value()) << source;
    EXPECT_EQ(sentences.size(), 5U);
    for (const char* part :
         {"organisation_value: string(1..9) was organisation",
          "delete by clerk if lab == organisation;",
          R"(check height_value > 0 && organisation_value != "x";)",
          "create by supervisor for any owner;",
          R"(update by clerk if organisation_value != "closed";)", "id > 9;\n    erase by admin;\n",
          "by supervisor, auditor for any owner {"})
        EXPECT_THAT(source, testing::HasSubstr(part));
    EXPECT_THAT(correct_source(source).sentences, testing::IsEmpty());
}

}  // namespace design
