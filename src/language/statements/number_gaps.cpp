// SPDX-License-Identifier: Apache-2.0
#include "statements/number_gaps.hpp"

#include "contract/contract.hpp"
#include "registers/numbers/running_number.hpp"

namespace statements {

void NumberGaps::add_key(std::string_view key) {
    std::string range;
    if (scope_.description.is_owned) {
        range = key.substr(0, key.find('-'));
        if (range == key || !contract::is_name(range) || range != scope_.owner.value_or(range))
            return;
        key.remove_prefix(range.size() + 1);
    }
    for (const auto& pattern : scope_.versions.patterns()) {
        const auto found = registers::read_running_number(pattern, key);
        if (!found) continue;
        if (!range.empty() && !found->year.empty()) range += ' ';
        numbers_[range + found->year].insert(found->number);
        return;
    }
}

std::vector<NumberGap> NumberGaps::list() const {
    std::vector<NumberGap> gaps;
    for (const auto& [range, numbers] : numbers_) {
        std::int64_t next = 1;
        for (const auto number : numbers) {
            if (number > next) gaps.push_back({range, next, number - 1});
            next = number + 1;
        }
    }
    return gaps;
}

}  // namespace statements
