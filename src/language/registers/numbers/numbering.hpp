// SPDX-License-Identifier: Apache-2.0
// The numbers that a contract gives, as keys or as numbers of the office.  The contract keeps a
// counter for each *range* of them, which lang/registers/numbers.hpp describes.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "registers/numbers/running_number.hpp"
#include "registers/table.hpp"

namespace registers {

/// A supplied number that is further above the highest one is probably mistyped.
inline constexpr std::int64_t kUsualJumpMax = 100;

class Numbering {
  public:
    /// Returns nullopt unless the contract gives the values of this column.
    static std::optional<Numbering> find(const Table& table, const std::string& column);

    struct Number {
        std::string organisation;  // empty unless the table is `owned`
        RunningNumber running;     // its year is empty unless the pattern has one
    };
    /// Returns nullopt if the text lacks the pattern.  `owner` is that of its record.
    [[nodiscard]] std::optional<Number> read(std::string_view text, const std::string& owner) const;
    [[nodiscard]] std::string spell(const Number& number) const;
    /// Returns the number 0 of the range in which this organisation gets its numbers in this year.
    [[nodiscard]] Number begin_range(const std::string& organisation, int year) const;
    /// Returns the key under which the index of the contract has the counter of its range.
    [[nodiscard]] std::string find_counter_key(const Number& number) const;

    struct Jump {
        std::string text;
        std::string next;  // the number that would follow the others
    };
    /// Returns the counter with this key, or null.
    using CounterReader = std::function<base::Json(const std::string& key)>;
    /// Returns the highest number that the range has had, or 0.
    [[nodiscard]] std::int64_t read_highest(const Number& number, const CounterReader& read) const;
    /// Returns the texts that would move their range by more than kUsualJumpMax.  The texts can
    /// follow each other, so these are all beyond the first gap.
    [[nodiscard]] std::vector<Jump> list_jumps(const std::vector<std::string>& texts,
                                               const std::string& owner,
                                               const CounterReader& read_counter) const;

  private:
    [[nodiscard]] bool has_begun(Number number, const CounterReader& read) const;
    [[nodiscard]] std::string write_prefix(const Number& number) const;

    std::string pattern_;
    std::string counted_;  // the table, or TABLE.MEMBER with the first name of the member
    bool is_key_ = false;
    bool is_owned_ = false;
};

}  // namespace registers
