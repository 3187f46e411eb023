// SPDX-License-Identifier: Apache-2.0
#include "log/log_text.hpp"

#include <gtest/gtest.h>

#include <string>

#include "base/json.hpp"

namespace logging {

TEST(LogText, has_no_line_break_and_no_control_character) {
    EXPECT_EQ(escape_for_log("Zoë\n\n\r\x1b\xc2\x85\xe2\x80\xa8\xe2\x80\xa9"),
              R"(Zoë\n\n\u000d\u001b\u0085\u2028\u2029)");
    EXPECT_EQ(escape_for_log("a\x85\x9b"), "a??");
}

TEST(LogText, is_cut_between_two_characters) {
    for (std::string text : {"", "a", "ab"}) {
        while (text.size() < 100'000) text += "€";
        const auto cut = shorten_for_log(text);
        EXPECT_LE(cut.size(), 2'003U);
        EXPECT_TRUE(base::is_utf8(cut) && cut.ends_with("€…"));
    }
}

}  // namespace logging
