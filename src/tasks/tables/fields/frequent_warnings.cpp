// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/frequent_warnings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace tables {

void merge_frequent_warnings(std::vector<ImportRow>& rows) {
    constexpr std::int64_t kSeparateWarningsMax = 3;
    constexpr std::array kColumnCodes{"became_date",  "decimal_id",  "guessed_century", "last_zero",
                                      "lost_zeros",   "placeholder", "time_of_day",     "time_zone",
                                      "percent",      "shown_code",  "unlikely_date",   "no_time",
                                      "may_be_range", "rounded"};
    std::map<std::pair<std::string, std::optional<std::size_t>>, std::int64_t> counts;
    for (const auto& row : rows)
        for (const auto& warning : row.warnings)
            if (std::ranges::contains(kColumnCodes, warning.code) &&
                !row.doubts.contains(warning.code))
                ++counts[{warning.code, warning.column}];
    std::erase_if(counts, [](const auto& one) { return one.second <= kSeparateWarningsMax; });
    for (auto& row : rows)
        for (auto& warning : std::exchange(row.warnings, {})) {
            if (const auto found = counts.find({warning.code, warning.column});
                found != counts.end() && !row.doubts.contains(warning.code)) {
                const auto count = std::exchange(found->second, 0);
                if (count == 0) continue;
                warning.message += fmt::format(" The same holds for {} further rows.", count - 1);
                warning.params.set("further", count - 1);
            }
            row.warnings.push_back(std::move(warning));
        }
}

}  // namespace tables
