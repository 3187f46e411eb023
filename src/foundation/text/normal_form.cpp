// SPDX-License-Identifier: Apache-2.0
#include "text/normal_form.hpp"

#include <unicode/locid.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/uspoof.h>
#include <algorithm>
#include <array>
#include <cstdint>

#include "text/strings_icu.hpp"

namespace text {

namespace {

bool is_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

/// A variation selector is invisible too, but it belongs to the character before it.
bool is_blank(UChar32 c) {
    const auto has = [c](UProperty property) { return u_hasBinaryProperty(c, property) != 0; };
    return has(UCHAR_WHITE_SPACE) ||
           (has(UCHAR_DEFAULT_IGNORABLE_CODE_POINT) && !has(UCHAR_VARIATION_SELECTOR) &&
            !has(UCHAR_EMOJI_COMPONENT)) ||
           c == 0x200d;
}

icu::UnicodeString normalise(const icu::Normalizer2* (*form)(UErrorCode&),
                             const icu::UnicodeString& text) {
    return call_icu([&](UErrorCode* status) {
        const auto* normaliser = form(*status);
        return normaliser == nullptr ? text : normaliser->normalize(text, *status);
    });
}

/// The skeleton of Unicode Technical Standard 39, without case.
std::string make_skeleton(const icu::UnicodeString& text) {
    static const icu::LocalUSpoofCheckerPointer checker{call_icu(uspoof_open)};
    // Capitals come first, because more of them look alike: `B` and `В`, but not `b` and `в`.
    auto capitals = normalise(icu::Normalizer2::getNFKCCasefoldInstance, text);
    capitals.toUpper(icu::Locale::getRoot());
    icu::UnicodeString skeleton;
    return to_utf8(call_icu([&](UErrorCode* status) {
        return uspoof_getSkeletonUnicodeString(checker.getAlias(), 0, capitals, skeleton, status);
    }));
}

}  // namespace

std::string to_nfc(std::string_view utf8) {
    if (is_ascii(utf8)) return std::string{utf8};
    return to_utf8(normalise(icu::Normalizer2::getNFCInstance, from_utf8(utf8)));
}

std::string clean(std::string_view utf8) {
    const auto is_visible_ascii = [](char c) { return c > ' ' && c < 0x7f; };
    if (utf8.empty() || (is_visible_ascii(utf8.front()) && is_visible_ascii(utf8.back())))
        return to_nfc(utf8);
    const auto text = from_utf8(utf8);
    std::int32_t begin = 0;
    std::int32_t end = text.length();
    while (begin < end && is_blank(text.char32At(begin))) begin = text.moveIndex32(begin, 1);
    while (begin < end && is_blank(text.char32At(end - 1))) end = text.moveIndex32(end, -1);
    return to_utf8(
        normalise(icu::Normalizer2::getNFCInstance, text.tempSubStringBetween(begin, end)));
}

std::string look_alike_key(std::string_view utf8) {
    static const auto kAsciiSkeletons = [] {
        std::array<std::string, 0x80> skeletons;
        for (UChar32 c = 0; auto& skeleton : skeletons) skeleton = make_skeleton({c++});
        return skeletons;
    }();
    const auto text = clean(utf8);
    std::string key;
    if (is_ascii(text))
        for (const char c : text) key += kAsciiSkeletons.at(static_cast<unsigned char>(c));
    else
        key = make_skeleton(from_utf8(text));
    // A spreadsheet drops the leading zeros of a number.  The skeleton of `01` is `Ol`.
    if (!key.empty() && key.find_first_not_of("Ol23456789") == std::string::npos)
        key.erase(0, std::min(key.find_first_not_of('O'), key.size() - 1));
    return key;
}

}  // namespace text
