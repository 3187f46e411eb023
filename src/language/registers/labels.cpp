// SPDX-License-Identifier: Apache-2.0
#include "registers/labels.hpp"

#include <algorithm>
#include <cctype>

namespace registers {

std::string Labels::choose(const std::string& language, const std::string& otherwise) const {
    auto found = by_language.find(language);
    if (found == by_language.end()) found = by_language.find("");
    return found == by_language.end() ? otherwise : found->second;
}

std::string write_in_words(std::string name) {
    if (name == "id") return "ID";
    std::ranges::replace_if(name, [](char c) { return c == '_' || c == '.'; }, ' ');
    if (!name.empty()) name[0] = static_cast<char>(std::toupper(name[0] & 0x7F));
    return name;
}

}  // namespace registers
