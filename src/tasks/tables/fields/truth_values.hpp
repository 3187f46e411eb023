// SPDX-License-Identifier: Apache-2.0
// Reads truth values as people write them: Yes, nein, 1.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace tables {

std::optional<bool> read_truth_value(std::string_view cell);

/// Decides whether the cells of a column can only mean yes and no.
class TruthColumn {
  public:
    /// Returns false if no language has this word together with the earlier ones.
    bool add(std::string_view cell);
    /// Returns false for words such as `F`, `NO` or `SI`, which may be codes, and for digits.
    [[nodiscard]] bool has_certain_word() const { return has_long_word_ || has_both_letters(); }

  private:
    [[nodiscard]] bool has_both_letters() const { return has_true_letter_ && has_false_letter_; }

    std::uint64_t pairs_ = ~std::uint64_t{0};  // a bit for each pair of words that has all cells
    bool has_long_word_ = false;
    bool has_true_letter_ = false;
    bool has_false_letter_ = false;
};

}  // namespace tables
