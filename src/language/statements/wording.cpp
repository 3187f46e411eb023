// SPDX-License-Identifier: Apache-2.0
#include "statements/wording.hpp"

#include <algorithm>

#include "base/invisible.hpp"
#include "base/json.hpp"
#include "registers/period.hpp"

namespace statements {

namespace {

bool is_plain_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

std::string guard(std::string_view text, bool needs_quotes) {
    auto guarded = needs_quotes ? base::quote_json(text) : std::string{text};
    return is_plain_ascii(text) ? guarded : base::escape_invisible(guarded);
}

}  // namespace

std::string Wording::write_time(base::Time time) const {
    return registers::write_local_time(time, zone) + ' ' + registers::name_time_zone(zone);
}

std::string guard_cell(std::string_view text) {
    return guard(text, text.contains('[') || text.starts_with('"'));
}

std::string guard_phrase(std::string_view text) {
    const auto is_special = [](char c) {
        return c == '"' || c == '[' || c == '(' || c == ')' || c == ';' || c == '\n' || c == '\t';
    };
    return guard(text, text.empty() || std::ranges::any_of(text, is_special) ||
                           text.contains("\u2028") || text.contains("\u2029"));
}

}  // namespace statements
