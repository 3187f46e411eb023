// SPDX-License-Identifier: Apache-2.0
#include "tables/doubts.hpp"

#include <utility>

namespace tables {

namespace {

std::pair<const char*, const char*> name_doubt(Doubt doubt) {
    switch (doubt) {
        case Doubt::other_unit:
            return {"other_unit",
                    "has another unit or currency than the rows above, and a number keeps none."};
        case Doubt::percent:
            return {
                "percent",
                "is a percentage, and a number keeps 12.5% as 0.125, unless its label has (%)."};
        case Doubt::shown_code:
            return {"shown_code", "is shown with leading zeros, which a number does not keep."};
        case Doubt::last_zero:
            return {"last_zero", "lacks a last zero that other cells have. As numbers, 1.1 and "
                                 "1.10 are the same."};
        case Doubt::list: return {"may_be_list", "may be a list of numbers, and not one number."};
        case Doubt::short_year:
            return {"guessed_century",
                    "has a year of two digits, and its century is a guess. Write four."};
        case Doubt::time_of_day:
            return {"time_of_day", "has a time of day, which a date does not keep."};
        case Doubt::truth_word:
            return {"truth_word", "may be a code, and not the word for yes or no."};
        case Doubt::range:
            return {"may_be_range",
                    "may be a range, and a time takes its end for an offset from UTC."};
    }
    std::unreachable();
}

}  // namespace

Remark describe_doubt(Doubt doubt, const std::string& field, std::size_t column) {
    const auto [code, rest] = name_doubt(doubt);
    return {code, field + ' ' + rest, base::Json::object({{"field", field}}), column};
}

}  // namespace tables
