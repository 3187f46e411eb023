// SPDX-License-Identifier: Apache-2.0
#include "cli/text_layout.hpp"

#include <ranges>

namespace cli {

std::string wrap_text(std::string_view text, std::size_t width) {
    std::string wrapped;
    std::size_t column = 0;
    for (const auto part : std::views::split(text, ' ')) {
        const std::string_view word{part.begin(), part.end()};
        if (column > 0 && column + 1 + word.size() > width) {
            wrapped += '\n';
            column = 0;
        }
        if (column > 0) wrapped += ' ';
        wrapped += word;
        column += word.size() + (column > 0 ? 1 : 0);
    }
    return wrapped;
}

std::string join_texts(const std::vector<std::string>& texts, std::string_view separator) {
    std::string joined;
    for (const auto& text : texts) {
        if (&text != &texts.front()) joined += separator;
        joined += text;
    }
    return joined;
}

std::string replace_texts(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

}  // namespace cli
