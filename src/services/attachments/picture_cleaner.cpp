// SPDX-License-Identifier: Apache-2.0
#include "attachments/picture_cleaner.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "archive/deflate.hpp"
#include "attachments/picture_types.hpp"

namespace attachments {

namespace {

using namespace std::string_view_literals;

constexpr std::size_t kPictureStepBytes = 65'536;
constexpr auto kExifPrefix = "Exif\0\0"sv;
constexpr std::array kShownPngChunks{"IHDR"sv, "PLTE"sv, "IDAT"sv, "IEND"sv, "tRNS"sv, "gAMA"sv,
                                     "cHRM"sv, "sRGB"sv, "iCCP"sv, "cICP"sv, "sBIT"sv, "bKGD"sv,
                                     "pHYs"sv, "acTL"sv, "fcTL"sv, "fdAT"sv};
constexpr std::array kShownRiffChunks{"VP8 "sv, "VP8L"sv, "VP8X"sv, "ALPH"sv,
                                      "ICCP"sv, "ANIM"sv, "ANMF"sv};

/// Returns 0 if the bytes end before the number does.
std::uint32_t read_unsigned(std::string_view bytes, std::uint64_t at, std::size_t size,
                            bool is_big_endian = true) {
    std::uint32_t number = 0;
    if (at + size > bytes.size()) return 0;
    for (std::size_t index = 0; index < size; ++index)
        number = number << 8U |
                 static_cast<std::uint8_t>(bytes[at + (is_big_endian ? index : size - 1 - index)]);
    return number;
}

/// Returns TIFF data with only the orientation of these, or an empty text if they have none.
std::string extract_orientation(std::string_view tiff) {
    constexpr std::uint32_t kOrientationTag = 0x0112;
    constexpr std::uint64_t kEntryBytes = 12;
    const auto read = [&](std::uint64_t at, std::size_t size) {
        return read_unsigned(tiff, at, size, tiff.starts_with("MM"));
    };
    const std::uint64_t directory = read(4, 4);
    for (std::uint64_t index = 0; index < read(directory, 2); ++index) {
        const auto entry = directory + 2 + (index * kEntryBytes);
        if (entry + kEntryBytes > tiff.size()) break;
        if (const auto value = read(entry + 8, 2);
            read(entry, 2) == kOrientationTag && value >= 1 && value <= 8)
            return std::string{"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0"sv} +
                   static_cast<char>(value) + std::string(6, '\0');
    }
    return {};
}

/// `beginning` is that of the segment's content.
bool is_jpeg_metadata(std::uint32_t marker, std::string_view beginning) {
    if (marker == 0xe0) return !beginning.starts_with("JFIF\0"sv);
    if (marker == 0xe2) return !beginning.starts_with("ICC_PROFILE\0"sv);
    if (marker == 0xee) return !beginning.starts_with("Adobe");  // it names the colour space
    return marker > 0xe0;
}

}  // namespace

PictureCleaner::PictureCleaner(Read read, std::uint64_t bytes)
    : read_{std::move(read)},
      unread_{bytes},
      type_{recognise_picture(peek(kPictureSignatureBytes))} {
    if (type_ == "image/png") to_copy_ = 8;
    if (type_ == "image/webp") to_copy_ = 12;
}

void PictureCleaner::read(std::string& out) {
    while (output_.size() < out.size() && !peek(1).empty()) {
        if (to_copy_ > 0 || to_blank_ > 0 || crc_)
            continue_part();
        else if (type_ == "image/jpeg")
            begin_segment();
        else if (type_ == "image/png")
            begin_png_chunk();
        else
            begin_riff_chunk();
    }
    output_.erase(0, output_.copy(out.data(), out.size()));
}

void PictureCleaner::continue_part() {
    if (to_copy_ > 0) {
        const auto bytes = peek(std::min<std::uint64_t>(to_copy_, kPictureStepBytes));
        to_copy_ -= bytes.size();
        replace(bytes);
    } else if (to_blank_ > 0) {
        const auto count = peek(std::min<std::uint64_t>(to_blank_, kPictureStepBytes)).size();
        to_blank_ -= count;
        replace(std::string(count, '\0'));
    } else if (const auto crc = std::exchange(crc_, std::nullopt)) {
        std::string bytes;
        for (const auto shift : {24U, 16U, 8U, 0U}) bytes += static_cast<char>(*crc >> shift);
        replace(bytes.substr(0, peek(4).size()));
    }
}

void PictureCleaner::begin_segment() {
    const auto head = peek(16);
    const auto marker = read_unsigned(head, 1, 1);
    const auto length = read_unsigned(head, 2, 2);
    if (head[0] != '\xff') {
        const auto rest = std::string_view{input_}.substr(used_);
        (is_in_scan_ ? to_copy_ : to_blank_) = std::min(rest.find('\xff'), rest.size());
    } else if (marker == 0xff) {  // it only fills
        to_copy_ = 1;
    } else if (marker <= 1 || (marker >= 0xd0 && marker <= 0xd9)) {  // these have no length
        to_copy_ = 2;
        if (marker == 0xd9) blank_rest();
    } else if (length < 2) {
        to_copy_ = 4;
        blank_rest();
    } else if (is_jpeg_metadata(marker, head.substr(4))) {
        const bool is_exif = marker == 0xe1 && head.substr(4).starts_with(kExifPrefix);
        replace(head.substr(0, 4));
        to_blank_ = length - 2;
        if (is_exif) keep_orientation(to_blank_);
    } else {
        to_copy_ = 2 + length;
        is_in_scan_ = marker == 0xda;
    }
}

void PictureCleaner::begin_png_chunk() {
    const auto head = peek(8);
    if (head.size() < 8) return blank_rest();
    const std::uint64_t length = read_unsigned(head, 0, 4);
    const auto name = head.substr(4);
    if (std::ranges::contains(kShownPngChunks, name)) {
        to_copy_ = 12 + length;
        if (name == "IEND") blank_rest();
        return;
    }
    const bool is_exif = name == "eXIf";
    replace(head.substr(0, 4));
    crc_ = 0;
    replace(is_exif ? "eXIf" : "blNk");  // by the case of its letters, a reader ignores this name
    to_blank_ = length;
    if (is_exif) keep_orientation(length);
}

void PictureCleaner::begin_riff_chunk() {
    const auto head = peek(8);
    if (head.size() < 8) return blank_rest();
    const std::uint64_t length = read_unsigned(head, 4, 4, false);
    const auto name = head.substr(0, 4);
    replace(head);
    (std::ranges::contains(kShownRiffChunks, name) ? to_copy_ : to_blank_) = length + (length % 2);
    if (name == "EXIF") keep_orientation(length);
}

/// The next `bytes` are EXIF data, and were to be blanked.
void PictureCleaner::keep_orientation(std::uint64_t bytes) {
    const auto exif = peek(std::min<std::uint64_t>(bytes, kPictureStepBytes));
    const auto prefix = exif.starts_with(kExifPrefix) ? kExifPrefix : ""sv;
    const auto tiff = extract_orientation(exif.substr(prefix.size()));
    if (tiff.empty() || prefix.size() + tiff.size() > exif.size()) return;
    replace(prefix);
    replace(tiff);
    to_blank_ -= prefix.size() + tiff.size();
}

std::string_view PictureCleaner::peek(std::size_t count) {
    if (input_.size() - used_ < count && unread_ > 0) {
        std::string more(std::min<std::uint64_t>(unread_, kPictureStepBytes), '\0');
        read_(more);
        unread_ -= more.size();
        input_.erase(0, std::exchange(used_, 0));
        input_ += more;
    }
    return std::string_view{input_}.substr(used_, count);
}

void PictureCleaner::replace(std::string_view bytes) {
    output_ += bytes;
    used_ += bytes.size();
    if (crc_) crc_ = archive::add_to_crc(*crc_, bytes);
}

}  // namespace attachments
