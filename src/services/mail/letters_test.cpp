// SPDX-License-Identifier: Apache-2.0
#include "mail/letters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "base/base64.hpp"
#include "base/json.hpp"
#include "mail/address.hpp"

namespace mail {

TEST(Address, is_one_plain_mailbox) {
    for (const char* good : {"a@b.c", "o'neil+x.y@xn--bcher-kva.example"})
        EXPECT_TRUE(is_address(good)) << good;
    for (const char* bad : {"", "a", "@b.c", "a@", "a@b", "a@b..c", ".a@b.c", "a@b.c.", "a@b@c.d",
                            "a@b.c\r\nDATA", "a b@c.d", "A <a@b.c>", "a@b.c,d@e.f", "\"a\"@b.c",
                            "a%b.c@d.e", "a!b@c.d", "a@[10.0.0.1]", "ä@b.c", "=?a?q?b?=@c.d"})
        EXPECT_FALSE(is_address(bad)) << bad;
    EXPECT_FALSE(is_address(std::string(65, 'a') + "@b.c"));
    EXPECT_FALSE(is_address("a@b." + std::string(251, 'c')));
}

TEST(Letters, keep_each_name_in_its_line) {
    const Letters letters{"de", "Net\r\nBcc: x {url}", "https://n.example/"};
    const auto letter = letters.write_daily(
        "Eve\u2028\u200fevil", {{"lots", "a/b ü", "Offen\nKlicken: 9", 2},
                                {"lots", "long", 'x' + std::string(198, 'y') + "üz", 1}});
    EXPECT_EQ(letter.subject, "Zu erledigen (3): Net  Bcc: x {url}");
    EXPECT_THAT(letter.body, testing::StartsWith("Guten Tag Eve \\u200fevil,\n"));
    EXPECT_THAT(letter.body, testing::HasSubstr("\nOffen Klicken: 9: 2\n"
                                                "https://n.example/#views/lots/a%2Fb%20%C3%BC\n"));
    EXPECT_THAT(letter.body, testing::HasSubstr("y…: 1\n"));
}

TEST(Message, has_the_same_headers_for_any_text) {
    std::string subject = "x\r\nBcc: a@b.c\r\n\r\n=?utf-8?q?x?=";
    for (int i = 0; i < 40; ++i) subject += "ü€𝄞";
    const auto message = write_message("s@b.c", "r@b.c", {subject, ".\nFrom x\n"}, {86'400});
    EXPECT_THAT(message, testing::StartsWith("Date: Fri, 02 Jan 1970 00:00:00 +0000\r\n"));
    EXPECT_THAT(message, testing::EndsWith("\r\n\r\n" + base::base64(".\r\nFrom x\r\n") + "\r\n"));
    std::string names;
    std::string decoded;
    std::istringstream lines{message};
    for (std::string line; std::getline(lines, line) && line != "\r";) {
        EXPECT_LE(line.size(), 77);
        if (!line.starts_with(' ')) names += line.substr(0, line.find(':') + 1);
        if (!line.contains("?b?")) continue;
        const auto start = line.find("?b?") + 3;
        const auto word = base::base64_decode(line.substr(start, line.size() - start - 3)).value();
        EXPECT_TRUE(base::is_utf8(word));
        decoded += word;
    }
    EXPECT_EQ(decoded, subject);
    EXPECT_EQ(names, "Date:From:To:Subject:Message-ID:Auto-Submitted:MIME-Version:Content-Type:"
                     "Content-Transfer-Encoding:");
}

}  // namespace mail
