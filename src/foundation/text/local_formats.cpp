// SPDX-License-Identifier: Apache-2.0
#include "text/local_formats.hpp"

#include <unicode/datefmt.h>
#include <unicode/gregocal.h>
#include <unicode/listformatter.h>
#include <unicode/numberformatter.h>
#include <unicode/simpletz.h>
#include <unicode/timezone.h>

#include <limits>
#include <new>

#include "text/strings_icu.hpp"

namespace text {

namespace {

using DateFormatter = std::unique_ptr<icu::DateFormat>;

/// Takes ownership of `created`.  The calendar is Gregorian before 1582 too, as in ISO 8601.
DateFormatter adopt_date_formatter(icu::DateFormat* created) {
    DateFormatter formatter{created};
    if (!formatter) throw std::bad_alloc{};
    formatter->setCalendar(call_icu([&](UErrorCode* status) {
        icu::GregorianCalendar calendar{*icu::TimeZone::getGMT(), *status};
        calendar.setGregorianChange(std::numeric_limits<UDate>::lowest(), *status);
        return calendar;
    }));
    return formatter;
}

DateFormatter make_time_formatter(const char* skeleton, const icu::Locale& locale) {
    const auto create = [&](UErrorCode* status) {
        return icu::DateFormat::createInstanceForSkeleton(from_utf8(skeleton), locale, *status);
    };
    return adopt_date_formatter(call_icu(create));
}

std::string format_seconds(const icu::DateFormat& formatter, std::int64_t seconds) {
    icu::UnicodeString written;
    return to_utf8(formatter.format(static_cast<UDate>(seconds) * 1000, written));
}

}  // namespace

struct LocalFormats::Formatters {
    DateFormatter date;
    DateFormatter minute;
    DateFormatter second;
    icu::number::LocalizedNumberFormatter number;
    std::unique_ptr<icu::ListFormatter> list;
};

LocalFormats::LocalFormats(const char* locale) : formatters_{std::make_unique<Formatters>()} {
    formatters_->date =
        adopt_date_formatter(icu::DateFormat::createDateInstance(icu::DateFormat::kMedium, locale));
    formatters_->minute = make_time_formatter("yMMMdHHmmO", locale);
    formatters_->second = make_time_formatter("yMMMdHHmmssO", locale);
    formatters_->number = icu::number::NumberFormatter::withLocale(locale);
    formatters_->list.reset(call_icu(
        [&](UErrorCode* status) { return icu::ListFormatter::createInstance(locale, *status); }));
}

LocalFormats::~LocalFormats() = default;

std::string LocalFormats::write_date(std::int64_t days_since_1970) const {
    return format_seconds(*formatters_->date, days_since_1970 * 86'400);
}

std::string LocalFormats::write_time(std::int64_t seconds_since_1970, const TimeZone& zone) const {
    auto& formatter = seconds_since_1970 % 60 == 0 ? *formatters_->minute : *formatters_->second;
    const auto offset_ms = static_cast<std::int32_t>(zone ? zone(seconds_since_1970) * 1000 : 0);
    formatter.setTimeZone(icu::SimpleTimeZone{offset_ms, icu::UnicodeString{}});
    return format_seconds(formatter, seconds_since_1970);
}

std::string LocalFormats::write_decimal(const std::string& decimal) const {
    const auto digits = static_cast<std::int32_t>(decimal.size() - decimal.find('.') - 1);
    const auto formatter =
        formatters_->number.precision(icu::number::Precision::fixedFraction(digits));
    return to_utf8(call_icu([&](UErrorCode* status) {
        return formatter.formatDecimal(decimal, *status).toString(*status);
    }));
}

std::string LocalFormats::write_list(const std::vector<std::string>& items) const {
    std::vector<icu::UnicodeString> converted;
    converted.reserve(items.size());
    for (const auto& item : items) converted.push_back(from_utf8(item));
    return to_utf8(call_icu([&](UErrorCode* status) {
        icu::UnicodeString written;
        formatters_->list->format(converted.data(), static_cast<std::int32_t>(converted.size()),
                                  written, *status);
        return written;
    }));
}

}  // namespace text
