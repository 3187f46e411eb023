// SPDX-License-Identifier: Apache-2.0
#include "text/latin_name.hpp"

#include <unicode/translit.h>
#include <algorithm>
#include <memory>

#include "text/strings_icu.hpp"

namespace text {

namespace {

std::string transliterate_to_ascii(std::string_view utf8) {
    if (std::ranges::all_of(utf8, [](unsigned char c) { return c < 0x80; }))
        return std::string{utf8};
    const std::unique_ptr<icu::Transliterator> rules{call_icu([](UErrorCode* status) {
        return icu::Transliterator::createInstance("Any-Latin; Latin-ASCII", UTRANS_FORWARD,
                                                   *status);
    })};
    auto letters = from_utf8(utf8);
    rules->transliterate(letters);
    return to_utf8(letters);
}

}  // namespace

std::string to_latin_name(std::string_view utf8) {
    std::string name;
    for (const char c : transliterate_to_ascii(utf8)) {
        if (c >= 'A' && c <= 'Z')
            name += static_cast<char>(c - 'A' + 'a');
        else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            name += c;
        else if (c != '\'' && static_cast<unsigned char>(c) < 0x80 && !name.empty() &&
                 name.back() != '_')
            name += '_';
    }
    if (name.ends_with('_')) name.pop_back();
    return name;
}

}  // namespace text
