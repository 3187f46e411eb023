// SPDX-License-Identifier: Apache-2.0
// Turns what a stranger has typed into the value of a column.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "contract/decimal_range.hpp"
#include "contract/formats.hpp"
#include "published/forms/fields.hpp"
#include "registers/table.hpp"
#include "registers/types/instant.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace published {

using base::Json;

namespace {

/// Converts between the English spelling of a number and that of the page.
std::string exchange_marks(std::string number, const FormWords& words) {
    for (char& c : number)
        if (words.has_decimal_comma && (c == '.' || c == ',')) c = c == '.' ? ',' : '.';
    return number;
}

/// A date with dots begins with the day.  One with slashes is ambiguous, and stays as it is.
std::string respell_date(const std::string& date) {
    const auto first = date.find('.');
    const auto last = date.rfind('.');
    if (first == last) return date;
    return fmt::format("{}-{:0>2}-{:0>2}", date.substr(last + 1),
                       date.substr(first + 1, last - first - 1), date.substr(0, first));
}

/// A browser sends a time without its zone.  If the clocks show it twice, it means the earlier one,
/// as in an import.  If they skip it, it stays as it is.
std::string complete_time(const std::string& time, const text::TimeZone& zone) {
    const auto local = registers::parse_local_time(time);
    if (!local) return time;
    const auto instants = text::list_instants(zone, *local);
    return instants.empty() ? time : contract::write_instant(instants.front()).value_or(time);
}

std::string advise_time(const Field& field, const std::string& answer, const FormWords& words) {
    const auto local = registers::parse_local_time(answer);
    const bool is_skipped = local && text::list_instants(field.zone, *local).empty();
    return std::string{is_skipped ? words.skipped_time : words.bad_time};
}

/// Returns null, or something else that the schema refuses, if the answer is no value of the type.
Json read_value(const Field& field, const std::string& answer, const FormWords& words) {
    const auto& type = field.type;
    const auto read = [&](const std::string& spelt) {
        return type.kind->read != nullptr ? type.kind->read(spelt, type) : Json{spelt};
    };
    switch (field.control) {
        case Control::line:
        case Control::lines: return answer;
        case Control::choice:
            return std::ranges::count(field.choices, answer, &Field::Choice::value) > 0
                       ? read(answer)
                       : Json{};
        case Control::integer: return read(text::to_ascii_numerals(answer));
        case Control::decimal:
            return registers::read_in_type(exchange_marks(text::to_ascii_numerals(answer), words),
                                           type)
                .value_or(Json{});
        case Control::date: return respell_date(text::to_ascii_numerals(answer));
        case Control::time: return read(complete_time(answer, field.zone));
    }
    std::unreachable();
}

std::string advise_number(const Field& field, const FormWords& words) {
    const auto decimals = field.type.decimals;
    const auto [low, high] = registers::read_limits(field.schema.document());
    const auto write_limit = [&](std::string_view sentence, std::int64_t units) -> std::string {
        if (units <= -base::kJsonIntegerMax || units >= base::kJsonIntegerMax) return {};
        const auto number =
            contract::write_decimal(units, decimals).value_or(std::to_string(units));
        return ' ' + fmt::format(fmt::runtime(sentence), exchange_marks(number, words));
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
    return std::string{words.too_many_bytes};  // for a key
}

std::string advise(const Field& field, const std::string& answer, const FormWords& words) {
    switch (field.control) {
        case Control::line:
        case Control::lines: return advise_length(field, answer, words);
        case Control::choice: return std::string{words.bad_choice};
        case Control::integer:
        case Control::decimal: return advise_number(field, words);
        case Control::date: return std::string{words.bad_date};
        case Control::time: return advise_time(field, answer, words);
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
    auto value = read_value(*this, answer, words);
    if (!schema.check(value) || !contract::check_decimal_ranges(schema.document(), value))
        return std::unexpected{advise(*this, answer, words)};
    return value;
}

}  // namespace published
