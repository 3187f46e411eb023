// SPDX-License-Identifier: Apache-2.0
#include "archive/zip.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <random>

namespace archive {
namespace {

using Contents = std::map<std::string, std::string>;
using testing::HasSubstr;

std::string make_noise(std::size_t size) {
    std::mt19937 random{1};
    std::string bytes(size, '\0');
    for (char& c : bytes) c = static_cast<char>(random());
    return bytes;
}

void pack_into(Output& output, const Contents& contents, Packing packing) {
    ZipWriter writer{output};
    for (const auto& [name, content] : contents) {
        writer.begin_part(name, packing);
        writer.write(content);
        writer.end_part();
    }
    writer.finish();
}

std::string pack(const Contents& contents, Packing packing = Packing::deflated) {
    Memory zip;
    pack_into(zip, contents, packing);
    return zip.take();
}

Contents unpack(const Input& zip) {
    Contents contents;
    for (const auto& part : read_directory(zip)) contents[part.name] = read_part(zip, part);
    return contents;
}

std::string explain_refusal(std::string bytes) try {
    unpack(Memory{std::move(bytes)});
    return "accepted";
} catch (const Error& error) {
    return error.what();
}

TEST(Zip, reads_what_it_writes) {
    const Contents contents{
        {"a", ""}, {"b/c", make_noise(200'000)}, {"d", std::string(1 << 20, 'x')}};
    for (const auto packing : {Packing::stored, Packing::deflated})
        EXPECT_EQ(unpack(Memory{pack(contents, packing)}), contents);
}

TEST(Zip, reads_an_archive_inside_another_one) {
    const Contents inner{{"a", make_noise(150'000)}, {"b", "text"}};
    Memory nested;
    ZipWriter outer{nested};
    outer.begin_part("inner.zip", Packing::stored);
    pack_into(nested, inner, Packing::deflated);
    outer.end_part();
    outer.finish();
    for (const auto& zip : {nested, Memory{pack(unpack(nested))}}) {
        const auto parts = read_directory(zip);
        EXPECT_EQ(unpack(PartInput{zip, parts.at(0)}), inner);
    }
}

TEST(Zip, refuses_each_cut_and_each_changed_bit_that_matters) {
    const Contents contents{{"a", "first"}, {"b", "the second part"}};
    for (const auto packing : {Packing::stored, Packing::deflated}) {
        const auto bytes = pack(contents, packing);
        for (std::size_t at = 0; at < bytes.size(); ++at) {
            EXPECT_THAT(explain_refusal(bytes.substr(0, at)), HasSubstr("cut off"));
            for (unsigned bit = 0; bit < 8; ++bit) {
                auto changed = bytes;
                changed[at] = static_cast<char>(static_cast<unsigned char>(bytes[at]) ^ 1U << bit);
                if (explain_refusal(changed) != "accepted") continue;
                EXPECT_EQ(unpack(Memory{changed}), contents) << at;
            }
        }
    }
}

TEST(Zip, refuses_what_other_programs_could_read_differently) {
    const auto bytes = pack({{"one", "1"}, {"two", "2"}});
    EXPECT_THAT(explain_refusal(bytes + "comment"), HasSubstr("further bytes"));
    EXPECT_THAT(explain_refusal(bytes + bytes), HasSubstr("directory is damaged"));
    auto renamed = bytes;
    renamed.replace(renamed.find("two"), 3, "one");
    EXPECT_EQ(explain_refusal(renamed), "its part two has two different headers");
    renamed.replace(renamed.find("two"), 3, "one");
    EXPECT_EQ(explain_refusal(renamed), "its part one occurs twice");
}

TEST(Zip, stops_unpacking_at_the_stated_size) {
    const Memory zip{pack({{"bomb", std::string(8 << 20, '\0')}})};
    auto part = read_directory(zip).at(0);
    part.size = 10;
    PartReader reader{zip, part};
    EXPECT_THAT([&] { reader.read(); },
                testing::ThrowsMessage<Error>(HasSubstr("larger than the directory says")));
}

}  // namespace
}  // namespace archive
