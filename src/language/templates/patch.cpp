// SPDX-License-Identifier: Apache-2.0
#include "templates/patch.hpp"

#include <cstddef>
#include <sstream>

namespace templates {

namespace {

/// Removes that many lines from the beginning of the text, and returns them.
std::optional<std::string_view> take_lines(std::string_view& text, std::size_t count) {
    std::size_t size = 0;
    for (; count > 0; --count) {
        if (size == text.size()) return std::nullopt;
        const auto end = text.find('\n', size);
        size = end == std::string_view::npos ? text.size() : end + 1;
    }
    const auto lines = text.substr(0, size);
    text.remove_prefix(size);
    return lines;
}

}  // namespace

std::optional<std::string> apply_patch(std::string_view text, std::string_view patch) {
    std::string result;
    std::size_t passed = 0;  // lines of the text
    while (const auto command = take_lines(patch, 1)) {
        char verb = 0;
        std::size_t line = 0;
        std::size_t count = 0;
        std::istringstream words{std::string{*command}};
        if (!(words >> verb >> line >> count) || (verb != 'a' && verb != 'd')) return std::nullopt;
        const bool is_addition = verb == 'a';
        if (line < passed + (is_addition ? 0 : 1)) return std::nullopt;
        const auto before = is_addition ? line : line - 1;
        const auto kept = take_lines(text, before - passed);
        const auto changed = take_lines(is_addition ? patch : text, count);
        if (!kept || !changed) return std::nullopt;
        result += *kept;
        if (is_addition) result += *changed;
        passed = is_addition ? before : before + count;
    }
    return result.append(text);
}

}  // namespace templates
