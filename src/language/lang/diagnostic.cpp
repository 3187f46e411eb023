// SPDX-License-Identifier: Apache-2.0
#include "lang/diagnostic.hpp"

#include <algorithm>

#include "base/nearest.hpp"

namespace lang {

namespace {

constexpr std::size_t kQuotedBytesMax = 64;
constexpr std::size_t kShownLineBytesMax = 1000;

/// Whether the byte is in the middle of a UTF-8 character.
bool is_continuation(char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U; }

}  // namespace

std::string_view line_of(std::string_view source, int line) {
    for (; line > 1; --line) {
        const auto end = source.find('\n');
        if (end == std::string_view::npos) return {};
        source.remove_prefix(end + 1);
    }
    return source.substr(0, source.find('\n'));
}

std::string Quoter::operator()(std::string_view name) const {
    if (name.size() <= kQuotedBytesMax) return '`' + std::string{name} + '`';
    std::size_t end = kQuotedBytesMax;
    while (end > 0 && is_continuation(name[end])) --end;
    return '`' + std::string{name.substr(0, end)} + "…`";
}

std::string suggest_name(std::string_view typed, const std::vector<std::string>& names) {
    const auto similar = base::closest_match(typed, names);
    return similar.empty() ? "" : "did you mean " + quoted(similar) + '?';
}

std::string wrong_argument_count(std::string_view name, std::size_t expected, std::size_t given) {
    return quoted(name) + " takes " + std::to_string(expected) +
           (expected == 1 ? " argument, not " : " arguments, not ") + std::to_string(given);
}

Diagnostic describe_missing_protocol(Position position, std::string_view words) {
    return {position, quoted(words) + " needs protocol version 3",
            "remove it, or let the admins switch with `jotchain network params "
            "--protocol-version 3`"};
}

std::string format_diagnostic(const Diagnostic& diagnostic, std::string_view source,
                              std::string_view file) {
    const auto& [position, message, hint, is_warning] = diagnostic;
    const std::string_view line = line_of(source, position.line);
    // Tabs stay tabs, and a character of several bytes becomes one space.  So the caret is below
    // the right character.
    std::string caret;
    for (const char c : line.substr(0, static_cast<std::size_t>(std::max(position.column - 1, 0))))
        if (!is_continuation(c)) caret += c == '\t' ? '\t' : ' ';
    std::string text{file};
    text += ':' + std::to_string(position.line) + ':' + std::to_string(position.column) +
            (is_warning ? ": warning: " : ": error: ") + message + '\n';
    if (line.size() <= kShownLineBytesMax)
        text += "  " + std::string{line} + "\n  " + caret + "^\n";
    if (!hint.empty()) text += "  hint: " + hint + '\n';
    return text;
}

}  // namespace lang
