// SPDX-License-Identifier: Apache-2.0
#include "base/nearest.hpp"

#include <algorithm>

namespace base {

namespace {

/// Optimal string alignment (Damerau-Levenshtein without repeated edits).
std::size_t distance(std::string_view a, std::string_view b) {
    std::vector<std::size_t> before(b.size() + 1);
    std::vector<std::size_t> last(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) last[j] = j;
    for (std::size_t i = 1; i <= a.size(); ++i) {
        std::vector<std::size_t> row(b.size() + 1);
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            row[j] = std::min(
                {last[j] + 1, row[j - 1] + 1, last[j - 1] + (a[i - 1] == b[j - 1] ? 0U : 1U)});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                row[j] = std::min(row[j], before[j - 2] + 1);
        }
        before = std::move(last);
        last = std::move(row);
    }
    return last.back();
}

}  // namespace

std::string closest_match(std::string_view typed, const std::vector<std::string>& known) {
    std::string best;
    // Suggests nothing if no letter would be right.
    std::size_t limit = std::min(std::max(typed.size() / 3, std::size_t{1}) + 1, typed.size());
    for (const auto& word : known) {
        const auto edits = distance(typed, word);
        if (edits >= limit) continue;
        limit = edits;
        best = word;
    }
    return best;
}

}  // namespace base
