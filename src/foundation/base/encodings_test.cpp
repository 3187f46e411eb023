// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "base/base64url.hpp"
#include "base/fault.hpp"
#include "base/hash.hpp"
#include "base/id.hpp"
#include "base/plain_text.hpp"

namespace base {

TEST(Base64url, decodes_only_what_it_encodes) {
    std::string bytes;
    for (int i = 0; i < 300; ++i) {
        const auto text = base64url(bytes);
        ASSERT_EQ(base64url_decode(text).value(), bytes);
        bytes += static_cast<char>(i * 7);
    }
    EXPECT_EQ(base64url("\xFB\xFF"), "-_8");
    for (const char* bad : {"-_9", "-_8=", "+/8", "-_ 8", "-", "-_8\n", "A"})
        EXPECT_EQ(base64url_decode(bad).fault(), Fault::bad_base64url) << bad;
}

TEST(Base64url, accepts_one_of_the_16_texts_that_lenient_decoders_accept) {
    const auto text = base64url(std::string(256, '\x55'));
    int accepted = 0;
    for (const char last :
         std::string{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"}) {
        auto other = text;
        other.back() = last;
        const auto read = base64url_decode(other);
        accepted += read.has_value() && *read == std::string(256, '\x55') ? 1 : 0;
    }
    EXPECT_EQ(accepted, 1);
}

TEST(Base64url, checks_each_byte_at_each_position) {
    for (const std::size_t size : {6U, 7U, 8U})
        for (std::size_t at = 0; at < size; ++at) {
            std::string text(size, 'A');
            int accepted = 0;
            for (int byte = 0; byte < 256; ++byte) {
                text[at] = static_cast<char>(byte);
                const auto bytes = base64url_decode(text);
                if (!bytes) continue;
                ASSERT_EQ(base64url(*bytes), text);
                ++accepted;
            }
            const auto unused_bits = at + 1 == size ? size * 6 % 8 : 0;
            EXPECT_EQ(accepted, 64 >> unused_bits);
        }
}

TEST(PlainText, ends_before_an_escape_or_a_byte_above_ascii) {
    for (const char other : {' ', '#', ']', '\x7f'})
        for (std::size_t at = 0; at < 20; ++at)
            for (int byte = 0; byte < 256; ++byte) {
                std::string text(20, other);
                text[at] = static_cast<char>(byte);
                const bool is_plain = byte >= 0x20 && byte < 0x80 && byte != '"' && byte != '\\';
                ASSERT_EQ(skip_plain_words(text), is_plain || at >= 16 ? 16 : at) << byte;
            }
}

TEST(Hash, of_a_pair_is_that_of_its_bytes) {
    const auto first = sha256("first");
    const auto second = sha256("second");
    EXPECT_EQ(sha256_of_pair(1, first, second), sha256_of({"\x01", view(first), view(second)}));
}

TEST(Hash, reads_exactly_64_lower_case_digits) {
    EXPECT_TRUE(hash_from_hex(std::string(64, 'a')).has_value());
    for (const auto& bad : {std::string(63, 'a'), std::string(64, 'A'), std::string(64, 'g')})
        EXPECT_EQ(hash_from_hex(bad).fault(), Fault::bad_hex);
    EXPECT_EQ(hash_from_bytes("short").fault(), Fault::bad_hex);
    EXPECT_EQ(hex(sha256("")), "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    EXPECT_EQ(hex(view(sha1(""))), "da39a3ee5e6b4b0d3255bfef95601890afd80709");
}

TEST(Id, is_written_as_base64url_or_hex) {
    const WalletId id{sha256("a")};
    EXPECT_EQ(text(id).size(), 43U);
    EXPECT_EQ(id_from_text<WalletId>(text(id)).value(), id);
    EXPECT_EQ(id_from_text<WalletId>("short").fault(), Fault::bad_base64url);
    EXPECT_EQ(id_from_hex<BlockId>(id.hex()).value().hash, id.hash);
}

TEST(AllRules, have_unique_names_and_ascending_numbers) {
    std::set<std::string_view> numbers;
    std::set<std::string_view> names;
    std::string_view last;
    for (const auto& entry : all_rules()) {
        EXPECT_LT(last, entry.number);
        last = entry.number;
        numbers.insert(entry.number);
        names.insert(entry.name);
        EXPECT_FALSE(entry.text.empty());
    }
    EXPECT_EQ(numbers.size(), all_rules().size());
    EXPECT_EQ(names.size(), all_rules().size());
    EXPECT_FALSE(rule(Fault::unknown_parent).retry == Retry::never);
    EXPECT_TRUE(rule(Fault::seq_used).retry == Retry::never);
}

}  // namespace base
