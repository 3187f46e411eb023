// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "registers/read_value.hpp"

namespace registers {

TEST(Email, an_address_from_a_link_or_a_sentence_is_mistyped) {
    const ColumnType type{.kind = &kTextType, .pattern = &kEmailPattern};
    for (const char* text :
         {"ada@example.org?subject=Hello", "(ada@example.org)", "mailto:ada@example.org",
          "ada.@example.org", ".ada@example.org", "a..da@example.org"})
        EXPECT_TRUE(is_mistyped_address(type, text)) << text;
    for (const char* text :
         {"ada.l+x@mail.example.org", "jürgen@bücher.example", "o'neil@example.org"})
        EXPECT_FALSE(is_mistyped_address(type, text)) << text;
}

}  // namespace registers
