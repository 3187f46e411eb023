// SPDX-License-Identifier: Apache-2.0
#include "base/invisible.hpp"

#include <gtest/gtest.h>

#include "base/json.hpp"

namespace base {

TEST(Invisible, characters_that_control_a_terminal_are_escaped) {
    EXPECT_EQ(escape_invisible("a\u009b2Jb\u202ec\u2066"), "a\\u009b2Jb\\u202ec\\u2066");
    EXPECT_EQ(escape_invisible("Zo\u00eb \u5b66\u751f \u2013 \U0001f4d6"),
              "Zo\u00eb \u5b66\u751f \u2013 \U0001f4d6");
    EXPECT_EQ(escape_invisible("\x1b[2J\x7f\r\n\t\u00c9"), "\\u001b[2J\\u007f\\u000d\n\t\u00c9");
    EXPECT_EQ(escape_invisible("\xe2\x1b["), "\xe2\\u001b[") << "also in invalid UTF-8";
    EXPECT_EQ(escape_invisible("S\u200b\u00ad\u2060\ufeff1"), "S\\u200b\\u00ad\\u2060\\ufeff1");
    const std::string json = "{\"name\":\"\u0085\u202e\"}";
    EXPECT_EQ(*parse_json(escape_invisible(json)), *parse_json(json));
}

}  // namespace base
