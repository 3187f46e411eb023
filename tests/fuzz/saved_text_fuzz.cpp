// SPDX-License-Identifier: Apache-2.0
// text/saved_text and client/links/pasted_link: tolerance never changes what the strict parsers
// accept, and neither the encoding nor the size of the pieces changes a result.
#include <algorithm>
#include <string>

#include "base/json.hpp"
#include "client/links/pasted_link.hpp"
#include "fuzz.hpp"
#include "text/saved_text.hpp"

namespace {

std::string split_tokens(std::string_view bytes, std::size_t piece_bytes) {
    text::TokenLines lines;
    std::string result;
    for (std::size_t at = 0; at < bytes.size(); at += piece_bytes)
        result += lines.add(bytes.substr(at, piece_bytes));
    return result + lines.add({});
}

void check_sources(std::string_view input) {
    const auto decoded = text::decode_saved_text(input);
    CHECK(!decoded.contains('\r'));
    CHECK(text::is_wide_text(input) || base::is_utf8(input) == base::is_utf8(decoded));
    for (const auto syntax : {text::Syntax::json, text::Syntax::toml, text::Syntax::contract}) {
        const auto source = text::decode_source(input, syntax);
        CHECK(std::ranges::count(source, '\n') == std::ranges::count(decoded, '\n'));
        CHECK(text::count_in_code(source, syntax, '.') <= source.size());
    }
    if (const auto strict = base::parse_json(input)) {
        const auto tolerant = base::parse_json(text::decode_source(input, text::Syntax::json));
        CHECK(tolerant && *tolerant == *strict);
    }
}

void check_tokens(std::string_view input) {
    const auto token = text::unwrap_token(input);
    CHECK(token.find_first_of(" \t\r\n>") == std::string::npos);
    CHECK(!text::unwrap_pem(input).contains("\n>"));
    CHECK(split_tokens(input, 1) == split_tokens(input, input.size()));
    if (!std::ranges::all_of(input, [](unsigned char c) { return c > 0 && c < 0x80; })) return;
    std::string wide = "\xff\xfe";
    for (const char c : input) wide += {c, '\0'};
    CHECK(text::unwrap_token(wide) == token);
}

/// A network id that is in the link is in the result too.
void check_link(std::string_view input) {
    const auto magnet = client::parse_pasted_magnet(input);
    if (!magnet) return;
    const auto link = text::unwrap_link(input);
    if (link.starts_with("magnet:?") && link.contains("x.network=")) CHECK(magnet->network);
}

}  // namespace

FUZZ(input) {
    check_sources(input);
    check_tokens(input);
    check_link(input);
}
