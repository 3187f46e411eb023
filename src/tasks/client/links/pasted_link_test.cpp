// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/links/pasted_link.hpp"

namespace client {

namespace {

using testing::HasSubstr;

wire::Magnet make_full_magnet() {
    return {{base::sha256("torrent")},
            "R&D x.pe=1",
            {"box.network:7001", "[::1]:7002"},
            {"http://tracker.example/announce?a=1"},
            base::NetworkId{base::sha256("network")},
            wire::FinalBlock{{208}, {base::sha256("block")}},
            {"https://box.network"}};
}

std::string replace_all(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

std::string refusal_of(const std::string& link) {
    const auto magnet = parse_pasted_magnet(link);
    return magnet ? "accepted" : magnet.error();
}

}  // namespace

TEST(PastedLink, keeps_every_part_of_a_link_from_a_mail) {
    const auto link = wire::write_magnet(make_full_magnet());
    for (const auto& pasted :
         {link, " " + link + "\r\n", link + '.', "<" + link + ">,", "Link: „" + link + "“",
          "&lt;" + replace_all(link, "&", "&amp;") + "&gt;", 'M' + link.substr(1),
          "[" + link + "](" + link + ")", link + "<" + link + ">",
          replace_all(link, "&", "\u200b&")})
        EXPECT_EQ(parse_pasted_magnet(pasted), make_full_magnet()) << pasted;
    for (std::size_t at = 0; at <= link.size(); ++at)
        EXPECT_EQ(parse_pasted_magnet(std::string{link}.insert(at, "\r\n> ")), make_full_magnet());
}

TEST(PastedLink, is_refused_if_a_part_would_be_lost) {
    const auto link = wire::write_magnet(make_full_magnet());
    EXPECT_THAT(refusal_of(replace_all(link, "&x.network=", "%26x.network%3D")),
                HasSubstr("x.network"));
    EXPECT_THAT(refusal_of(replace_all(link, "&x.network", "&ampx.network")),
                HasSubstr("x.network"));
    EXPECT_THAT(refusal_of(replace_all(link, "x.final", "X.FINAL")), HasSubstr("x.final"));
    EXPECT_THAT(refusal_of(replace_all(link, "&x.pe=[", "&;x.pe=[")), HasSubstr("x.pe"));
    EXPECT_THAT(refusal_of(replace_all(link, "&x.https", "&ampx.https")), HasSubstr("x.https"));
    EXPECT_THAT(refusal_of(link.substr(0, link.find("x.final") + 4)), HasSubstr("cut off"));
    EXPECT_THAT(refusal_of(link + " and regards"), HasSubstr("nothing else"));
    EXPECT_THAT(refusal_of(link + ' ' + replace_all(link, "208", "209")),
                HasSubstr("nothing else"));
    EXPECT_THAT(refusal_of(link + std::string(9000, 'a')), HasSubstr("is 8 KiB"));
}

}  // namespace client
