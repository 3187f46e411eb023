// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

namespace registers {

/// The names that the enumerators of one type have in JSON.
template <class Enum, std::size_t kCount>
struct EnumNames {
    std::array<std::pair<Enum, std::string_view>, kCount> rows;

    [[nodiscard]] constexpr std::string_view name(Enum wanted) const {
        for (const auto& [enumerator, text] : rows)
            if (enumerator == wanted) return text;
        return {};
    }
    [[nodiscard]] constexpr std::optional<Enum> parse(std::string_view wanted) const {
        for (const auto& [enumerator, text] : rows)
            if (text == wanted) return enumerator;
        return std::nullopt;
    }
};

template <class Enum, std::size_t kCount>
constexpr auto name_enumerators(const std::pair<Enum, std::string_view> (&rows)[kCount]) {
    return EnumNames<Enum, kCount>{std::to_array(rows)};
}

}  // namespace registers
