// SPDX-License-Identifier: Apache-2.0
#include "lang/utc_offset.hpp"

#include <fmt/format.h>

#include <cstdlib>

#include "contract/formats.hpp"

namespace lang {

std::optional<UtcOffset> UtcOffset::parse(std::string_view text) {
    if (text.size() != 6 || (text[0] != '+' && text[0] != '-') || text[3] != ':' || text[4] > '5')
        return std::nullopt;
    const auto digits = fmt::format("{}{}", text.substr(1, 2), text.substr(4));
    if (digits.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
    const auto number = std::stoll(digits);
    const auto minutes = (number / 100 * 60) + (number % 100);
    if (minutes > kUtcOffsetMinutesMax) return std::nullopt;
    return UtcOffset{text[0] == '-' ? -minutes : minutes};
}

std::string UtcOffset::write() const {
    return fmt::format("{}{:02}:{:02}", minutes < 0 ? '-' : '+', std::abs(minutes) / 60,
                       std::abs(minutes) % 60);
}

std::string UtcOffset::write_declaration() const {
    return minutes == 0 ? "" : fmt::format("utc_offset \"{}\";\n", write());
}

std::int64_t UtcOffset::day_of(base::Time time) const {
    return (time.seconds + (minutes * 60)) / contract::kSecondsPerDay;
}

base::Time UtcOffset::start_of(std::int64_t day) const {
    return {(day * contract::kSecondsPerDay) - (minutes * 60)};
}

UtcOffset read_utc_offset(const base::Json& contract) {
    const auto* description = contract.find("description");
    const auto* found = description != nullptr ? description->find("utc_offset") : nullptr;
    const auto* minutes = found != nullptr ? found->integer() : nullptr;
    return {minutes != nullptr && std::abs(*minutes) <= kUtcOffsetMinutesMax ? *minutes : 0};
}

}  // namespace lang
