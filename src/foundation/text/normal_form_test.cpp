// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "text/normal_form.hpp"

namespace text {

TEST(NormalForm, composes_letters_and_trims_only_the_ends) {
    EXPECT_EQ(clean("\u00a0 Zoe\u0308  Berg\u200b\r\n"), "Zoë  Berg");
    EXPECT_EQ(clean("\u202aS001\u202c"), "S001");
    EXPECT_EQ(clean("\u3000\ufeff"), "");
    EXPECT_EQ(clean("علی\u200cرضا"), "علی\u200cرضا");
    EXPECT_EQ(clean("葛\U000e0100"), "葛\U000e0100");
}

TEST(NormalForm, gives_texts_that_look_alike_one_key) {
    for (const char* other :
         {"ab-01", "АВ-01", "AB-O1", "ＡＢ－０１", "A\u200bB-01 ", "AB\u201001"})
        EXPECT_EQ(look_alike_key(other), look_alike_key("AB-01")) << other;
    EXPECT_NE(look_alike_key("AB-02"), look_alike_key("AB-01"));
}

TEST(NormalForm, ignores_the_leading_zeros_of_a_number_in_a_key) {
    for (const char* other : {"7", "07", "OO7", "００７"})
        EXPECT_EQ(look_alike_key(other), look_alike_key("007")) << other;
    EXPECT_EQ(look_alike_key("000"), look_alike_key("0"));
    EXPECT_NE(look_alike_key("0"), look_alike_key(""));
    EXPECT_NE(look_alike_key("70"), look_alike_key("7"));
}

}  // namespace text
