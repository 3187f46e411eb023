// SPDX-License-Identifier: Apache-2.0
#include "registers/labels.hpp"

#include <algorithm>
#include <cctype>

#include "registers/enum_names.hpp"

namespace registers {

std::string Labels::choose(const std::string& language, const std::string& otherwise) const {
    auto found = by_language.find(language);
    if (found == by_language.end()) found = by_language.find("");
    return found == by_language.end() ? otherwise : found->second;
}

namespace {

constexpr auto kProminenceNames =
    name_enumerators<Prominence>({{Prominence::usual, "usual"},
                                  {Prominence::main, "main"},
                                  {Prominence::technical, "technical"},
                                  {Prominence::programs, "programs"}});

}  // namespace

std::string_view name_prominence(Prominence prominence) {
    return kProminenceNames.name(prominence);
}

Prominence parse_prominence(std::string_view name) {
    return kProminenceNames.parse(name).value_or(Prominence::usual);
}

std::string write_in_words(std::string name) {
    if (name == "id") return "ID";
    std::ranges::replace_if(name, [](char c) { return c == '_' || c == '.'; }, ' ');
    if (!name.empty()) name[0] = static_cast<char>(std::toupper(name[0] & 0x7F));
    return name;
}

}  // namespace registers
