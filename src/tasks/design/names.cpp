// SPDX-License-Identifier: Apache-2.0
#include "design/names.hpp"

#include <algorithm>
#include <array>

#include "contract/contract.hpp"
#include "lang/cursor.hpp"
#include "text/latin_name.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

/// The names of generated actions, roles and SQL views add to it.
constexpr std::size_t kProposedNameBytesMax = 40;

bool is_reserved_name(const std::string& name) {
    constexpr std::array kWords{
        "check",        "contract", "create",  "erase",  "erased",  "height",   "key",  "none",
        "organisation", "owner",    "private", "record", "removed", "revision", "time", "today",
        "utc_offset",   "update",   "version", "view",   "labels",  "reason",   "now"};
    return lang::is_keyword(name) || std::ranges::contains(kWords, name) ||
           contract::is_protocol_collection(name);
}

/// Returns the size of the control character or mark of direction at the beginning, or 0.
std::size_t measure_control(std::string_view rest) {
    if (static_cast<unsigned char>(rest[0]) <= ' ' || rest[0] == '\x7f') return 1;
    if (rest >= "\xc2\x80" && rest < "\xc2\xa1") return 2;
    const auto head = rest.substr(0, 3);
    const bool is_mark = (head >= "\xe2\x80\xa8" && head <= "\xe2\x80\xae") ||  // U+2028 to U+202E
                         (head >= "\xe2\x81\xa6" && head <= "\xe2\x81\xa9");    // U+2066 to U+2069
    return is_mark ? 3 : 0;
}

}  // namespace

std::string make_label(std::string_view written) {
    const auto clean = text::clean(written);
    std::string label;
    std::size_t characters = 0;
    for (std::string_view rest = clean; !rest.empty();) {
        const auto control = measure_control(rest);
        if (control == 0 || !label.ends_with(' ')) {
            if ((rest[0] & 0xc0) != 0x80 && ++characters > kLabelCharactersMax) break;
            label += control > 0 ? ' ' : rest[0];
        }
        rest.remove_prefix(std::max<std::size_t>(control, 1));
    }
    return text::clean(label);
}

Names reserve_collection_names(const std::string& contract) {
    Names names;
    names.reserve(contract + "_index");
    // A collection also declares a type with its name.
    for (const char* type : {"date", "decimal", "ref", "text"}) names.reserve(type);
    return names;
}

std::string Names::add(std::string_view label, const std::string& context) {
    auto stem = text::to_latin_name(label);
    if (stem.empty() || stem[0] <= '9' || is_reserved_name(stem))
        stem = context.substr(0, kProposedNameBytesMax / 2) + '_' + stem;
    stem.resize(std::min(stem.size(), kProposedNameBytesMax));
    while (stem.ends_with('_')) stem.pop_back();
    auto name = stem;
    for (int number = 2; is_reserved_name(name) || !used_.insert(name).second; ++number)
        name = stem + '_' + std::to_string(number);
    return name;
}

}  // namespace design
