// SPDX-License-Identifier: Apache-2.0
#include <array>
#include <charconv>

#include "base/json.hpp"
#include "base/plain_text.hpp"

namespace base {

namespace {

/// Appends a JSON string.  Copies characters that need no escape in runs.
void quote(std::string& out, std::string_view text) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    // For each byte, the letter after the backslash: `u` stands for \u00xx, and 0 for no escape.
    static constexpr auto kEscapes = [] {
        std::array<char, 256> letters{};
        for (std::size_t byte = 0; byte < 0x20; ++byte) letters.at(byte) = 'u';
        letters['"'] = '"';
        letters['\\'] = '\\';
        letters['\b'] = 'b';
        letters['\f'] = 'f';
        letters['\n'] = 'n';
        letters['\r'] = 'r';
        letters['\t'] = 't';
        return letters;
    }();
    const auto escape = [](char c) { return kEscapes[static_cast<unsigned char>(c)]; };
    out += '"';
    std::size_t run = 0;  // start of the characters that are not copied yet
    for (auto at = skip_plain_words(text); at < text.size(); ++at) {
        const char letter = escape(text[at]);
        if (letter == 0) continue;
        out.append(text, run, at - run);
        run = at + 1;
        const auto byte = static_cast<unsigned char>(text[at]);
        if (letter == 'u') {
            const std::array<char, 6> unit{
                '\\', 'u', '0', '0', kDigits[byte >> 4U], kDigits[byte & 15U]};
            out.append(unit.data(), unit.size());
        } else {
            out += '\\';
            out += letter;
        }
    }
    out.append(text, run);
    out += '"';
}

void write(std::string& out, const Json& value) {
    if (value.is_null()) {
        out += "null";
    } else if (const auto* flag = value.boolean()) {
        out += *flag ? "true" : "false";
    } else if (const auto* number = value.integer()) {
        std::array<char, 20> digits;  // enough for 53 bits and a sign
        const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), *number).ptr;
        out.append(digits.data(), end);
    } else if (const auto* text = value.string()) {
        quote(out, *text);
    } else if (const auto* items = value.array()) {
        out += '[';
        for (const Json& item : *items) {
            if (&item != items->data()) out += ',';
            write(out, item);
        }
        out += ']';
    } else {
        out += '{';
        for (const JsonMember& member : *value.members()) {
            if (&member != value.members()->data()) out += ',';
            quote(out, member.name);
            out += ':';
            write(out, member.value);
        }
        out += '}';
    }
}

/// Ignores escapes, and assumes that a number has ten digits.
std::size_t estimate_text_bytes(const Json& value) {
    if (const auto* text = value.string()) return text->size() + 2;
    std::size_t bytes = 2;
    if (const auto* items = value.array()) {
        for (const Json& item : *items) bytes += estimate_text_bytes(item) + 1;
    } else if (const auto* members = value.members()) {
        for (const auto& [name, member] : *members)
            bytes += name.size() + 4 + estimate_text_bytes(member);
    } else {
        bytes = 10;
    }
    return bytes;
}

}  // namespace

std::string write_json(const Json& value) {
    std::string out;
    out.reserve(estimate_text_bytes(value));
    write(out, value);
    if (out.capacity() > 2 * out.size()) out.shrink_to_fit();  // callers count only the size
    return out;
}

std::string quote_json(std::string_view text) {
    std::string out;
    quote(out, text);
    return out;
}

}  // namespace base
