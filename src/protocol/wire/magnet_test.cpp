// SPDX-License-Identifier: Apache-2.0
#include "wire/magnet.hpp"

#include <gtest/gtest.h>

namespace {

using base::Fault;

const std::string kHash = base::hex(base::sha256("genesis"));
const std::string kLink = "magnet:?xt=urn:btmh:1220" + kHash;

wire::Magnet magnet() { return {{base::sha256("genesis")}, "", {}, {}}; }

TEST(Magnet, is_written_in_the_usual_form) {
    auto link = magnet();
    link.name = "Zoë's net";
    link.peers = {"127.0.0.1:6881", "[::1]:6882", "node.example.org:1"};
    link.trackers = {"http://127.0.0.1:80/announce?a=b"};
    EXPECT_EQ(wire::write_magnet(link),
              kLink + "&dn=Zo%C3%AB%27s%20net&x.pe=127.0.0.1:6881&x.pe=[::1]:6882"
                      "&x.pe=node.example.org:1&tr=http://127.0.0.1:80/announce%3Fa%3Db");
    EXPECT_EQ(wire::write_v1_magnet(base::sha1("abc"), magnet()),
              "magnet:?xt=urn:btih:a9993e364706816aba3e25717850c26c9cd0d89d");
}

TEST(Magnet, can_be_read_after_writing) {
    auto link = magnet();
    EXPECT_EQ(wire::parse_magnet(wire::write_magnet(link)), link);
    link.name = "a+b & c=d %41 学生";
    link.peers = {"127.0.0.1:6881", "[fe80::1:2]:65535", "a-b.example:1"};
    link.trackers = {"udp://t.example:6969", "http://[::1]/announce?x=%26&y=z"};
    EXPECT_EQ(wire::parse_magnet(wire::write_magnet(link)), link);
    link.network = base::NetworkId{base::sha256("block 0")};
    link.final = wire::FinalBlock{{812}, {base::sha256("block")}};
    EXPECT_EQ(wire::parse_magnet(wire::write_magnet(link)), link);
}

TEST(Magnet, contains_at_most_one_final_block) {
    EXPECT_TRUE(wire::write_magnet(magnet()).find("x.final") == std::string::npos);
    const auto valid = "0." + kHash;
    ASSERT_TRUE(wire::parse_final(valid));
    EXPECT_EQ(wire::write_final(*wire::parse_final(valid)), valid);
    EXPECT_FALSE(wire::parse_magnet(kLink + "&x.final=" + valid + "&x.final=" + valid));
    for (const std::string& text :
         {std::string{}, std::string{"."}, std::string{"812"}, std::string{"812."}, "." + kHash,
          "-1." + kHash, "01." + kHash, "1e3." + kHash, "9007199254740992." + kHash,
          valid.substr(0, valid.size() - 1), valid + '0', "true." + kHash, "1 ." + kHash + '.'}) {
        EXPECT_FALSE(wire::parse_final(text)) << text;
        EXPECT_FALSE(wire::parse_magnet(kLink + "&x.final=" + text)) << text;
    }
}

TEST(Magnet, contains_at_most_one_network_id) {
    const auto valid = "&x.network=" + kHash;
    ASSERT_TRUE(wire::parse_magnet(kLink + valid));
    EXPECT_EQ(wire::parse_magnet(kLink + valid)->network->hex(), kHash);
    for (const std::string& text : {valid + valid, valid + '0', std::string{"&x.network="}})
        EXPECT_FALSE(wire::parse_magnet(kLink + text)) << text;
}

TEST(Magnet, names_origins_as_a_browser_writes_them) {
    auto link = magnet();
    link.peers = {"127.0.0.1:6881"};
    EXPECT_TRUE(wire::works_only_locally(link));
    link.origins = {"https://a.example", "https://192.0.2.1:8443", "https://[2001:db8::1]"};
    EXPECT_FALSE(wire::works_only_locally(link));
    EXPECT_EQ(wire::parse_magnet(wire::write_magnet(link)), link);
    for (const std::string text : {"", "a.example", "http://a.example", "https://", "https://A.b",
                                   "https://a.b:443", "https://a.b/", "https://me@a.b"})
        EXPECT_FALSE(wire::parse_magnet(kLink + "&x.https=" + text)) << text;
    link.origins.resize(9, "https://a.example");
    EXPECT_FALSE(wire::parse_magnet(wire::write_magnet(link)));
}

TEST(Magnet, ignores_unknown_parameters) {
    const auto read = wire::parse_magnet("magnet:?x.final=812." + kHash +
                                         "&dn=a+b&&ws=%zz&flag&xt=" + "urn%3Abtmh%3A1220" + kHash +
                                         "&xt=urn:btih:a9993e364706816aba3e25717850c26c9cd0d89d");
    ASSERT_TRUE(read);
    EXPECT_EQ(read->id.hex(), kHash);
    EXPECT_EQ(read->name, "a b");
}

TEST(Magnet, needs_exactly_one_valid_v2_hash) {
    for (const std::string& text :
         {std::string{}, std::string{"magnet:"}, std::string{"magnet:?"},
          std::string{"magnet:?dn=a"}, std::string{"http://x/?xt=urn:btmh:1220"} + kHash,
          std::string{"magnet:?xt=urn:btih:a9993e364706816aba3e25717850c26c9cd0d89d"},
          std::string{"magnet:?xt=urn:btmh:1220"}, kLink + '0', kLink.substr(0, kLink.size() - 1),
          "magnet:?xt=urn:btmh:1114" + kHash, kLink.substr(0, kLink.size() - 1) + 'G',
          kLink + "&xt=urn:btmh:1220" + kHash, ' ' + kLink}) {
        const auto read = wire::parse_magnet(text);
        ASSERT_FALSE(read) << text;
        EXPECT_EQ(read.fault(), Fault::bad_magnet);
    }
}

TEST(Magnet, refuses_control_characters_and_invalid_escapes) {
    for (const std::string name : {"%", "%4", "%zz", "%4g", "%-1", "%00", "%1B[2J", "%7f",
                                   "%C2%9B2J", "\x1b[2J", "\n", "%ff", "\xff"})
        EXPECT_FALSE(wire::parse_magnet(kLink + "&dn=" + name)) << name;
}

TEST(Magnet, refuses_links_above_the_limits) {
    std::string link = kLink;
    for (std::size_t i = 0; i < wire::kMagnetPeersMax; ++i)
        link += "&x.pe=10.0.0.1:" + std::to_string(i + 1);
    EXPECT_TRUE(wire::parse_magnet(link));
    EXPECT_FALSE(wire::parse_magnet(link + "&x.pe=10.0.0.2:1"));
    std::string trackers = kLink;
    for (std::size_t i = 0; i <= wire::kMagnetPeersMax; ++i) trackers += "&tr=http://a/";
    EXPECT_FALSE(wire::parse_magnet(trackers));
    const auto padded =
        kLink + "&pad=" + std::string(wire::kMagnetBytesMax - kLink.size() - 5, 'x');
    EXPECT_TRUE(wire::parse_magnet(padded));
    EXPECT_FALSE(wire::parse_magnet(padded + 'x'));
}

TEST(Magnet, works_only_locally_when_every_peer_has_a_loopback_address) {
    const auto is_local = [](const std::string& more) {
        const auto magnet = wire::parse_magnet(kLink + more);
        return magnet && wire::works_only_locally(*magnet);
    };
    EXPECT_TRUE(is_local("&x.pe=127.0.0.1:6881"));
    EXPECT_TRUE(is_local("&x.pe=127.3.2.1:6881&x.pe=[::1]:6881&x.pe=localhost:6881"));
    EXPECT_FALSE(is_local("&x.pe=127.0.0.1:6881&x.pe=192.0.2.7:6881"));
    EXPECT_FALSE(is_local("&x.pe=127.0.0.1:6881&tr=http://tracker.example/announce"));
    EXPECT_FALSE(is_local("&x.pe=node.example:6881"));
    EXPECT_FALSE(is_local("")) << "no peers";
}

TEST(Magnet, recognises_hosts_with_ports) {
    for (const std::string valid :
         {"1.2.3.4:1", "255.255.255.255:65535", "localhost:80", "a.b-c.example:6881", "[::]:1",
          "[::1]:1", "[1::]:1", "[1:2:3:4:5:6:7:8]:1", "[1:2:3:4:5:6:1.2.3.4]:1",
          "[::ffff:1.2.3.4]:1", "[fe80::a:B]:1", "[1::8]:1"})
        EXPECT_TRUE(wire::is_host_port(valid)) << valid;
    for (const std::string invalid : {"",
                                      ":",
                                      "a",
                                      "a:",
                                      ":1",
                                      "a:0",
                                      "a:65536",
                                      "a:-1",
                                      "a:+1",
                                      "a:1x",
                                      "a:01",
                                      "1.2.3:1",
                                      "1.2.3.4.5:1",
                                      "256.1.1.1:1",
                                      "01.2.3.4:1",
                                      "1.2.3.4.:1",
                                      "-a:1",
                                      "a-:1",
                                      "a..b:1",
                                      ".a:1",
                                      "a_b:1",
                                      "a b:1",
                                      "a/b:1",
                                      "[]:1",
                                      "[:]:1",
                                      "[:::]:1",
                                      "[1]:1",
                                      "[1:2:3:4:5:6:7]:1",
                                      "[1:2:3:4:5:6:7:8:9]:1",
                                      "[1::2::3]:1",
                                      "[12345::]:1",
                                      "[g::]:1",
                                      "[::1.2.3]:1",
                                      "[::1.2.3.4:5]:1",
                                      "[1.2.3.4::]:1",
                                      "[1:2:3:4:5:6:7::8]:1",
                                      "[::1:1",
                                      "::1:1",
                                      "[::1]",
                                      "[::1]1",
                                      "[fe80::1%25eth0]:1"})
        EXPECT_FALSE(wire::is_host_port(invalid)) << invalid;
    EXPECT_FALSE(wire::is_host_port(std::string(64, 'a') + ":1"));
    std::string name = "a";
    while (name.size() < 253) name += ".a";
    EXPECT_TRUE(wire::is_host_port(name + ":1"));
    EXPECT_FALSE(wire::is_host_port(name + ".a:1"));
}

}  // namespace
