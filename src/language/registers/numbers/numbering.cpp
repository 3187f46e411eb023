// SPDX-License-Identifier: Apache-2.0
#include "registers/numbers/numbering.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "lang/registers/numbers.hpp"

namespace registers {

std::optional<Numbering> Numbering::find(const Table& table, const std::string& column) {
    const auto& described = table.column(column);
    if (described.origin != Origin::numbered) return std::nullopt;
    Numbering found;
    found.is_key_ = described.is_key;
    found.is_owned_ = table.is_owned;
    found.pattern_ = (found.is_key_ ? table.number_pattern : described.number_pattern).value_or("");
    if (found.pattern_.empty()) found.pattern_ = "{0}";
    // A description need not come from the compiler.
    if (!lang::is_number_pattern(found.pattern_)) return std::nullopt;
    const auto former = table.lineage.list_former_names(column);
    found.counted_ = table.name;
    if (!found.is_key_) found.counted_ += '.' + (former.empty() ? column : former.back());
    return found;
}

std::optional<Numbering::Number> Numbering::read(std::string_view text,
                                                 const std::string& owner) const {
    Number number{is_owned_ ? owner : "", {}};
    auto rest = text;
    if (is_key_ && is_owned_) {
        number.organisation = text.substr(0, text.find('-'));
        rest.remove_prefix(text.find('-') + 1);
    }
    const auto running = read_running_number(pattern_, rest);
    if (!running) return std::nullopt;
    number.running = *running;
    return spell(number) == text ? std::optional{number} : std::nullopt;
}

std::string Numbering::write_prefix(const Number& number) const {
    return is_key_ && is_owned_ ? number.organisation + '-' : "";
}

std::string Numbering::spell(const Number& number) const {
    return write_prefix(number) + spell_running_number(pattern_, number.running);
}

Numbering::Number Numbering::begin_range(const std::string& organisation, int year) const {
    return {is_owned_ ? organisation : "",
            {pattern_.contains("{year}") ? std::to_string(year) : ""}};
}

std::string Numbering::find_counter_key(const Number& number) const {
    const auto owner = is_key_ ? write_prefix(number) : number.organisation + '-';
    return base::hex(base::sha256(counted_ + '+' + owner + number.running.year));
}

std::int64_t Numbering::read_highest(const Number& number, const CounterReader& read) const {
    return base::loose::number_or(read(find_counter_key(number)), "last", 0);
}

/// The first numbers of an office are its own choice, but a new year begins at 1.
bool Numbering::has_begun(Number number, const CounterReader& read) const {
    if (read_highest(number, read) > 0) return true;
    if (number.running.year.empty()) return false;
    number.running.year = std::to_string(std::stoi(number.running.year) - 1);
    return read_highest(number, read) > 0;
}

std::vector<Numbering::Jump> Numbering::list_jumps(const std::vector<std::string>& texts,
                                                   const std::string& owner,
                                                   const CounterReader& read_counter) const {
    std::map<std::pair<std::string, std::string>, std::set<std::int64_t>> ranges;
    for (const auto& text : texts)
        if (const auto number = read(text, owner))
            ranges[{number->organisation, number->running.year}].insert(number->running.number);
    std::vector<Jump> jumps;
    for (const auto& [range, values] : ranges) {
        const auto make = [&range](std::int64_t value) {
            return Number{range.first, {range.second, value}};
        };
        if (!has_begun(make(0), read_counter)) continue;
        auto highest = read_highest(make(0), read_counter);
        for (const auto value : values)
            if (value - highest <= kUsualJumpMax)
                highest = std::max(highest, value);
            else
                jumps.push_back({spell(make(value)), spell(make(highest + 1))});
    }
    return jumps;
}

}  // namespace registers
