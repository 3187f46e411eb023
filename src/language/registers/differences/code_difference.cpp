// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/code_difference.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <span>
#include <utility>

#include "lang/cursor.hpp"
#include "lang/parser.hpp"

namespace registers {

namespace {

constexpr std::size_t kContextLines = 2;
constexpr std::size_t kComparedPairsMax = 1'000'000;  // of lines, in one declaration
constexpr int kIndentMax = 24;                        // more could push code out of sight

struct CodeLine {
    std::string text;
    std::size_t indent = 0;
    char mark = ' ';
    bool operator==(const CodeLine& other) const { return text == other.text; }
};
using CodeLines = std::vector<CodeLine>;

/// Returns the lines of each declaration under its keyword and name.
std::map<std::string, CodeLines> list_code_lines(std::string_view source) {
    std::map<std::string, CodeLines> declarations;
    for (const auto& tokens : lang::split_declarations(source)) {
        const auto& keyword = tokens.front().text;
        if (keyword != "action" && keyword != "function" && keyword != "const" && keyword != "view")
            continue;
        auto& lines = declarations[keyword + ' ' + tokens.at(1).text];
        for (auto first = tokens.begin(); first != tokens.end();) {
            const auto end = std::find_if(first, tokens.end(), [&](const lang::Token& token) {
                return token.position.line != first->position.line;
            });
            const auto indent = first->position.column - tokens.front().position.column;
            lines.push_back({lang::spell({first, end}),
                             static_cast<std::size_t>(std::clamp(indent, 0, kIndentMax))});
            first = end;
        }
    }
    return declarations;
}

/// Returns all lines of both with their marks.  It keeps a longest common subsequence, or only the
/// common beginning and end if the rest is too long for that.
CodeLines mark_code_lines(std::span<const CodeLine> before, std::span<const CodeLine> after) {
    CodeLines marked;
    const auto take = [&marked](std::span<const CodeLine>& lines, char mark) {
        marked.emplace_back(lines.front()).mark = mark;
        lines = lines.subspan(1);
    };
    for (; !before.empty() && !after.empty() && before[0] == after[0]; before = before.subspan(1))
        take(after, ' ');
    const auto tail_size = static_cast<std::size_t>(
        std::mismatch(after.rbegin(), after.rend(), before.rbegin(), before.rend()).first -
        after.rbegin());
    const auto tail = after.last(tail_size);
    before = before.first(before.size() - tail_size);
    after = after.first(after.size() - tail_size);

    if (before.size() * after.size() <= kComparedPairsMax) {
        // The number of common lines among the last `old` and the last `now` lines.
        std::vector common(before.size() + 1, std::vector<std::uint16_t>(after.size() + 1));
        for (std::size_t old = 1; old <= before.size(); ++old)
            for (std::size_t now = 1; now <= after.size(); ++now)
                common[old][now] = before.last(old)[0] == after.last(now)[0]
                                       ? static_cast<std::uint16_t>(common[old - 1][now - 1] + 1)
                                       : std::max(common[old - 1][now], common[old][now - 1]);
        while (!before.empty() && !after.empty()) {
            if (before[0] == after[0]) {
                before = before.subspan(1);
                take(after, ' ');
            } else if (common[before.size() - 1][after.size()] >=
                       common[before.size()][after.size() - 1]) {
                take(before, '-');
            } else {
                take(after, '+');
            }
        }
    }
    while (!before.empty()) take(before, '-');
    while (!after.empty()) take(after, '+');
    marked.insert(marked.end(), tail.begin(), tail.end());
    return marked;
}

void add_changed_lines(const CodeLines& marked, std::vector<std::string>& lines) {
    for (std::size_t at = 0; at < marked.size(); ++at) {
        const auto first = at - std::min(at, kContextLines);
        const auto end = std::min(marked.size(), at + kContextLines + 1);
        const bool is_near_change =
            std::ranges::any_of(std::span{marked}.subspan(first, end - first),
                                [](const CodeLine& line) { return line.mark != ' '; });
        if (const auto& line = marked[at]; at == 0 || is_near_change)
            lines.push_back(line.mark + std::string(line.indent, ' ') + line.text);
        else if (lines.back() != " …")
            lines.emplace_back(" …");
    }
}

}  // namespace

CodeDifference compare_code(std::string_view before, std::string_view after) {
    auto earlier = list_code_lines(before);
    auto later = list_code_lines(after);
    // The comparison of the descriptions says enough about a new or a removed view.
    std::erase_if(later, [&](const auto& one) {
        return one.first.starts_with("view ") && !earlier.contains(one.first);
    });
    for (const auto& [name, lines] : earlier)
        if (!name.starts_with("view ")) later.try_emplace(name);
    CodeDifference difference;
    for (const auto& [name, lines] : later)
        if (earlier[name] != lines)
            add_changed_lines(mark_code_lines(earlier[name], lines), difference.lines);
    std::size_t bytes = 0;
    const auto cut = std::ranges::find_if(difference.lines, [&bytes](const std::string& line) {
        return (bytes += line.size()) > kChangedCodeBytesMax;
    });
    difference.is_cut = cut != difference.lines.end();
    difference.lines.erase(cut, difference.lines.end());
    return difference;
}

}  // namespace registers
