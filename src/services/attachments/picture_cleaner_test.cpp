// SPDX-License-Identifier: Apache-2.0
#include "attachments/picture_cleaner.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <utility>
#include <vector>

#include "archive/deflate.hpp"

namespace attachments {

namespace {

using namespace std::string_literals;

// The orientation 6, in the other byte order and after another entry.
const auto kCameraExif = "II*\0\x08\0\0\0\x02\0\x3b\x01\x02\0\x04\0\0\0Ada\0"
                         "\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0secret"s;
const auto kTurnedExif = "MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06"s +
                         std::string(kCameraExif.size() - 20, '\0');

std::string write_big_endian(std::size_t number, int size) {
    std::string bytes;
    while (size-- > 0) bytes += static_cast<char>(number >> (8U * static_cast<unsigned>(size)));
    return bytes;
}

std::string write_segment(char marker, const std::string& content) {
    return "\xff"s + marker + write_big_endian(content.size() + 2, 2) + content;
}

std::string write_png_chunk(const std::string& name, const std::string& content) {
    return write_big_endian(content.size(), 4) + name + content +
           write_big_endian(archive::add_to_crc(0, name + content), 4);
}

std::string write_riff_chunk(const std::string& name, const std::string& content) {
    auto length = write_big_endian(content.size(), 4);
    std::ranges::reverse(length);
    return name + length + content + std::string(content.size() % 2, '\0');
}

/// Returns one picture of each format, as it is sent or as visitors get it.
std::vector<std::string> write_pictures(bool is_clean) {
    const auto exif = is_clean ? kTurnedExif : kCameraExif;
    const auto hide = [&](std::size_t size) { return std::string(size, is_clean ? '\0' : 's'); };
    const auto pixels = std::string(70'000, 'p') + "\xff\0\xff\xd0p"s;
    return {"\xff\xd8" + write_segment('\xe0', "JFIF\0..."s) +
                write_segment('\xe1', "Exif\0\0"s + exif) + write_segment('\xe1', hide(65'533)) +
                write_segment('\xe2', "ICC_PROFILE\0..."s) + write_segment('\xe2', hide(9)) +
                write_segment('\xda', "scan") + pixels + write_segment('\xfe', hide(5)) +
                write_segment('\xda', "scan") + pixels + "\xff\xff\xd9" + hide(99),
            "\x89PNG\r\n\x1a\n" + write_png_chunk("IHDR", "size") + write_png_chunk("eXIf", exif) +
                write_png_chunk("IDAT", pixels) +
                write_png_chunk(is_clean ? "blNk" : "iTXt", hide(70'000)) +
                write_png_chunk("IEND", "") + hide(99),
            "RIFFsizeWEBP" + write_riff_chunk("VP8X", "flags") + write_riff_chunk("VP8 ", pixels) +
                write_riff_chunk("EXIF", exif) + write_riff_chunk("XMP ", hide(7))};
}

std::string clean_picture(std::string_view file, std::size_t part_bytes) {
    auto rest = file;
    const auto read = [&rest](std::string& out) {
        ASSERT_LE(out.size(), rest.size());
        rest.remove_prefix(rest.copy(out.data(), out.size()));
    };
    PictureCleaner cleaner{read, file.size()};
    std::string clean;
    while (clean.size() < file.size()) {
        std::string part(std::min(part_bytes, file.size() - clean.size()), '?');
        cleaner.read(part);
        clean += part;
    }
    return clean;
}

}  // namespace

// Threat: published-metadata
TEST(PictureCleaner, keeps_only_pixels_colours_and_the_orientation) {
    const auto expected = write_pictures(true);
    auto next = expected.begin();
    for (const auto& picture : write_pictures(false)) {
        for (const std::size_t part_bytes : {1'000UL, 65'536UL, 1'000'000UL})
            EXPECT_TRUE(clean_picture(picture, part_bytes) == *next) << picture.substr(1, 3);
        ++next;
    }
}

TEST(PictureCleaner, gives_each_byte_of_a_damaged_picture_however_it_is_read) {
    std::mt19937 chance{3};
    for (const auto& whole : write_pictures(false))
        for (int round = 0; round < 300; ++round) {
            auto picture = whole.substr(0, 17 + (chance() % (round % 2 == 0 ? 150 : whole.size())));
            for (int change = 0; change < 3; ++change)
                picture[16 + (chance() % std::min(picture.size() - 16, 100UL))] =
                    chance() % 2 == 0 ? '\xff' : static_cast<char>(chance() % 32);
            const auto clean = clean_picture(picture, 1'000'000);
            EXPECT_FALSE(clean.ends_with("???"));
            EXPECT_TRUE(clean == clean_picture(picture, 999));
        }
}

}  // namespace attachments
