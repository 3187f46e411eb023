// SPDX-License-Identifier: Apache-2.0
#include "text/encoding.hpp"

#include <unicode/ucnv.h>
#include <algorithm>
#include <array>

#include "base/json.hpp"

namespace text {

namespace {

icu::LocalUConverterPointer open_converter(std::string_view name) {
    // ICU would take an empty name for the locale's encoding, and others for options or paths.
    const auto is_plain = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               c == '-' || c == '_' || c == ' ';
    };
    if (name.empty() || name.size() > 40 || !std::ranges::all_of(name, is_plain))
        return icu::LocalUConverterPointer{};
    UErrorCode status = U_ZERO_ERROR;
    std::string known{name};
    // Files with these labels contain Microsoft's additions.
    if (ucnv_compareNames(known.c_str(), "EUC-KR") == 0) known = "windows-949";
    if (ucnv_compareNames(known.c_str(), "GB2312") == 0) known = "GBK";
    if (ucnv_compareNames(known.c_str(), "MacRoman") == 0) known = "macintosh";
    icu::LocalUConverterPointer converter{ucnv_open(known.c_str(), &status)};
    ucnv_setToUCallBack(converter.getAlias(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr,
                        &status);
    return converter;
}

bool append_converted(UConverter* from, UConverter* to, std::string_view bytes, std::string& utf8) {
    if (bytes.empty()) return true;
    std::array<UChar, 1024> pivot;
    std::array<char, 4096> buffer;
    UChar* pivot_source = pivot.data();
    UChar* pivot_target = pivot.data();
    const char* source = &bytes.front();
    const char* const source_end = source + bytes.size();
    for (bool is_first = true;; is_first = false) {
        UErrorCode status = U_ZERO_ERROR;
        char* target = buffer.data();
        ucnv_convertEx(to, from, &target, buffer.data() + buffer.size(), &source, source_end,
                       pivot.data(), &pivot_source, &pivot_target, pivot.data() + pivot.size(),
                       static_cast<UBool>(is_first), 1, &status);
        utf8.append(buffer.data(), target);
        if (status != U_BUFFER_OVERFLOW_ERROR) return U_SUCCESS(status) != 0;
    }
}

/// ICU maps the unassigned bytes of a code page to U+0080 to U+009F.
bool has_c1_control(std::string_view utf8) {
    return std::ranges::adjacent_find(utf8, [](unsigned char first, unsigned char second) {
               return first == 0xc2 && second < 0xa0;
           }) != utf8.end();
}

bool remove_mixed_prefix(std::string_view& name) {
    const auto plus = name.find('+');
    if (plus == std::string_view::npos ||
        ucnv_compareNames(std::string{name.substr(0, plus)}.c_str(), "UTF-8") != 0)
        return false;
    name.remove_prefix(plus + 1);
    return true;
}

}  // namespace

bool is_known_encoding(std::string_view name) {
    remove_mixed_prefix(name);
    return open_converter(name).isValid() != 0;
}

std::size_t measure_first_cell(std::string_view bytes) {
    const auto end = std::ranges::find_if(bytes, [](char c) {
        return c == ',' || c == ';' || c == '\t' || c == '"' || c == '\r' || c == '\n';
    });
    return static_cast<std::size_t>(end - bytes.begin());
}

std::optional<std::string> decode(std::string_view bytes, std::string_view encoding) {
    const bool is_mixed = remove_mixed_prefix(encoding);
    const auto from = open_converter(encoding);
    const auto to = open_converter("UTF-8");
    if (from.isNull() != 0 || to.isNull() != 0) return std::nullopt;
    const bool is_unicode = encoding.starts_with("UTF");
    std::string utf8;
    while (!bytes.empty()) {
        const auto part = is_mixed ? bytes.substr(0, measure_first_cell(bytes) + 1) : bytes;
        bytes.remove_prefix(part.size());
        const auto start = utf8.size();
        if (is_mixed && base::is_utf8(part))
            utf8 += part;
        else if (!append_converted(from.getAlias(), to.getAlias(), part, utf8) ||
                 (!is_unicode && has_c1_control(std::string_view{utf8}.substr(start))))
            return std::nullopt;
    }
    return utf8;
}

}  // namespace text
