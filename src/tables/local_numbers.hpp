// SPDX-License-Identifier: Apache-2.0
// Reads whole numbers and truth values as people write them: 1.200,00 or 1,200 or 120.0, and Yes.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tables/remark.hpp"

namespace tables {

enum class DecimalMark : std::uint8_t { point, comma };
inline constexpr std::array<std::string_view, 2> kDecimalMarkNames{"point", "comma"};

/// The numbers of one column.  `add` must see all its texts before the other functions are called.
/// A number such as 1.200 is read with the decimal mark that the other numbers show.
class NumberColumn {
  public:
    explicit NumberColumn(std::optional<DecimalMark> chosen) : chosen_{chosen} {}

    void add(std::string_view cell);
    /// Returns the marks between which the user must choose, with examples, or none.
    [[nodiscard]] std::vector<Question::Choice> list_choices() const;
    /// Returns the number as JSON has it, such as -1200 or 1.2, or nothing if the text is none.
    [[nodiscard]] std::optional<std::string> read(std::string_view cell) const;

  private:
    [[nodiscard]] std::optional<DecimalMark> find_mark() const;

    std::optional<DecimalMark> chosen_;
    std::array<bool, 2> is_needed_{};  // by mark: a number can be read only with it
    std::vector<std::string> ambiguous_;
};

std::optional<bool> read_truth_value(std::string_view cell);

}  // namespace tables
