// SPDX-License-Identifier: Apache-2.0
#include "tunnel/frames.hpp"

#include <gtest/gtest.h>

#include <random>

namespace tunnel {

using namespace std::string_literals;

TEST(FramesTest, carry_a_stream_in_both_directions_however_it_is_cut) {
    std::mt19937 chance{5};
    for (const auto side : {Side::client, Side::server}) {
        Frames sender{side};
        Frames receiver{side == Side::client ? Side::server : Side::client};
        std::string sent;
        std::string received;
        for (const std::size_t size : {1UL, 125UL, 126UL, 65'535UL, kMessageBytesMax}) {
            std::string part(size, 0);
            for (char& byte : part) byte = static_cast<char>(chance());
            sender.send(part);
            sent += part;
        }
        const auto bytes = sender.take_output();
        for (std::string_view rest = bytes; !rest.empty();) {
            const auto part = rest.substr(0, 1 + chance() % 9'000);
            ASSERT_TRUE(receiver.receive(part, received));
            rest.remove_prefix(part.size());
        }
        EXPECT_EQ(received, sent);
    }
}

TEST(FramesTest, answer_a_ping_and_keep_it_out_of_the_stream) {
    Frames server{Side::server};
    std::string stream;
    EXPECT_TRUE(server.receive("\x02\x81\0\0\0\0a\x89\x81\0\0\0\0?\x80\x81\0\0\0\0z"s, stream));
    EXPECT_EQ(stream, "az");
    EXPECT_EQ(server.take_output(), "\x8a\x01?");
}

TEST(FramesTest, end_at_anything_but_binary_messages_within_the_limit) {
    for (const auto& [what, bytes] : {
             std::pair{"no mask", "\x82\x01x"s},
             {"a text", "\x81\x81\0\0\0\0x"s},
             {"a reserved bit", "\xc2\x81\0\0\0\0x"s},
             {"an unknown opcode", "\x83\x81\0\0\0\0x"s},
             {"a continuation without a beginning", "\x80\x81\0\0\0\0x"s},
             {"a long ping", "\x89\xfe\0\x7e\0\0\0\0x"s},
             {"one byte too many", "\x82\xff\0\0\0\0\0\x01\0\x01\0\0\0\0x"s},
             {"a negative length", "\x82\xff\xff\xff\xff\xff\xff\xff\xff\xff\0\0\0\0x"s},
             {"a close", "\x88\x80\0\0\0\0"s},
             {"the beginning of a close", "\x88\x85\0\0\0\0\x03"s},
         }) {
        std::string stream;
        EXPECT_FALSE(Frames{Side::server}.receive(bytes, stream)) << what;
        EXPECT_EQ(stream, "") << what;
    }
}

TEST(FramesTest, end_at_a_close_with_an_invalid_reason_however_it_is_cut) {
    const auto bytes = "\x88\x09\x03\xe8\xff\xff"s;
    for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
        Frames client{Side::client};
        std::string stream;
        EXPECT_FALSE(client.receive(bytes.substr(0, cut), stream) &&
                     client.receive(bytes.substr(cut), stream))
            << cut;
    }
}

}  // namespace tunnel
