// SPDX-License-Identifier: Apache-2.0
// Turns what a stranger has typed into the value of a column.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "contract/formats.hpp"
#include "published/forms/fields.hpp"
#include "registers/read_value.hpp"
#include "text/normal_form.hpp"

namespace published {

using base::Json;

namespace {

registers::Locale make_form_locale(const Field& field, const FormWords& words) {
    using enum registers::Locale::Spelling;
    return {.spelling = words.common->decimal_mark == ',' ? decimal_comma : decimal_point,
            .zone = field.zone};
}

std::string advise_number(const Field& field, const FormWords& words) {
    const auto decimals = field.type.decimals;
    const auto [low, high] = registers::read_limits(field.schema.document());
    const auto write_limit = [&](std::string_view sentence, std::int64_t units) -> std::string {
        if (units <= -base::kJsonIntegerMax || units >= base::kJsonIntegerMax) return {};
        const auto number =
            contract::write_decimal(units, decimals).value_or(std::to_string(units));
        return ' ' + fmt::format(fmt::runtime(sentence),
                                 registers::exchange_marks(number, make_form_locale(field, words)));
    };
    return fmt::format(fmt::runtime(decimals == 0 ? words.bad_integer : words.bad_decimal),
                       decimals) +
           write_limit(words.minimum, low) + write_limit(words.maximum, high);
}

std::string advise_length(const Field& field, const std::string& answer, const FormWords& words) {
    const auto [low, high] = registers::read_limits(field.schema.document());
    const auto length = base::code_points(answer);
    if (std::cmp_less(length, low)) return fmt::format(fmt::runtime(words.too_short), low);
    if (std::cmp_greater(length, high))
        return fmt::format(fmt::runtime(words.too_long), high, length);
    return std::string{words.too_many_bytes};  // for a key or a private value
}

std::string advise(const Field& field, const std::string& answer, registers::Mistake mistake,
                   const FormWords& words) {
    if (mistake == registers::Mistake::early_year) return std::string{words.early_year};
    if (mistake == registers::Mistake::skipped_time) return std::string{words.skipped_time};
    if (mistake == registers::Mistake::not_of_pattern &&
        field.type.pattern == &registers::kEmailPattern)
        return std::string{words.bad_email};
    switch (field.control) {
        case Control::line:
        case Control::lines: return advise_length(field, answer, words);
        case Control::choice: return std::string{words.bad_choice};
        case Control::integer:
        case Control::decimal: return advise_number(field, words);
        case Control::date: return std::string{words.bad_date};
        case Control::time: return std::string{words.bad_time};
        case Control::file: break;  // read_file.cpp has its advice
    }
    std::unreachable();
}

/// Browsers end lines with CR LF, and text from a spreadsheet has tabs.
std::string clean_answer(std::string typed, bool has_lines) {
    std::erase(typed, '\r');
    std::ranges::replace(typed, '\t', ' ');
    if (!has_lines) std::ranges::replace(typed, '\n', ' ');
    return text::clean(typed);
}

bool is_printable(std::string answer) {
    std::erase(answer, '\n');
    return !base::has_control(answer);
}

}  // namespace

std::expected<Json, std::string> Field::read(const std::string& typed,
                                             const FormWords& words) const {
    const auto answer =
        control == Control::choice ? typed : clean_answer(typed, control == Control::lines);
    if (!base::is_utf8(typed) || !is_printable(answer))
        return std::unexpected{std::string{words.bad_characters}};
    if (answer.empty() && is_required) return std::unexpected{std::string{words.missing}};
    if (answer.empty()) return Json{};
    if (control == Control::choice && !std::ranges::contains(choices, answer, &Choice::value))
        return std::unexpected{std::string{words.bad_choice}};
    auto value = registers::read_value(type, schema, answer, make_form_locale(*this, words));
    if (value && registers::is_mistyped_address(type, answer))
        value = std::unexpected{registers::Mistake::not_of_pattern};
    if (!value) return std::unexpected{advise(*this, answer, value.error(), words)};
    return std::move(*value);
}

}  // namespace published
