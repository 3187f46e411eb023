// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/field_reader.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "registers/read_value.hpp"
#include "registers/types/value_type.hpp"
#include "tables/fields/currencies.hpp"
#include "tables/fields/truth_values.hpp"
#include "tables/registers/local_times.hpp"
#include "templates/catalog.hpp"
#include "text/damaged_text.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"
#include "zones/zones.hpp"

namespace tables {

using base::Json;
using registers::Kind;
using sheets::CellType;
using FormatKind = contract::Format::Kind;

namespace {

constexpr const char* kExponentAdvice =
    "has an exponent, and may be rounded. Write all its digits.";
constexpr int kAgeMax = 115;
constexpr int kYearsAheadMax = 20;  // for a year of two digits that is no birth
constexpr std::int64_t kIdCharactersMax = 64;
constexpr std::int64_t kNameCharactersMax = 200;

std::optional<DateOrder> find_hinted_order(const std::string& header) {
    const auto folded = text::fold_name(header);
    if (folded.contains("ddmmyy") || folded.contains("ttmmjj")) return DateOrder::dmy;
    if (folded.contains("mmddyy")) return DateOrder::mdy;
    return std::nullopt;
}

/// The text must begin with YYYY-MM-DD.
std::string_view day_of_date(std::string_view iso) { return iso.substr(8, 2); }

bool has_date_value(const sheets::Cell& cell) {
    return cell.type == CellType::date && cell.value.size() >= 10;
}

bool has_percent_label(const client::ArgumentField& field) {
    const auto has_sign = [](const std::string& label) { return label.contains(kPercentLabel); };
    return std::ranges::any_of(field.about.labels, has_sign) ||
           has_sign(base::loose::text_or_empty(field.schema, "title"));
}

std::string_view find_labelled_currency(const client::ArgumentField& field) {
    for (const auto& label : field.about.labels)
        if (const auto currency = find_currency(label); !currency.empty()) return currency;
    return find_currency(base::loose::text_or_empty(field.schema, "title"));
}

}  // namespace

FieldReader::FieldReader(const client::ArgumentField& field, const Settings& settings)
    : field_{field},
      column_{settings.column},
      today_{settings.today},
      this_year_{std::stoi(today_)},
      kind_{registers::read_kind(field.schema)},
      is_birth_{is_birth_name(field.steps.back())},
      dates_{{this_year_ + (is_birth_ ? 0 : kYearsAheadMax), settings.date_order,
              find_hinted_order(settings.header)}},
      zone_{settings.zone},
      proposed_zone_{settings.proposed_zone},
      numbers_{settings.decimal_mark, has_percent_label(field), find_labelled_currency(field)},
      has_exported_decimals_{settings.is_export && kind_ == Kind::decimal},
      rounds_{settings.rounds},
      empties_misfits_{settings.empties_misfits} {
    // Without a format, the name or the description of a field can say that it is a date.
    if (kind_ == Kind::string && field.is_date()) kind_ = Kind::date;
    if (!settings.is_zone_chosen && zones::is_known_name(field.about.time_zone)) {
        zone_ = zones::find(field.about.time_zone);
        proposed_zone_.clear();
    }

    const auto& name = field.steps.back();
    const Json* limit = field.schema.find("maxLength");
    const auto* stated = limit != nullptr ? limit->integer() : nullptr;
    const auto length = stated != nullptr ? *stated : base::kJsonIntegerMax;
    const auto has_word = [&name](std::initializer_list<const char*> words) {
        return std::ranges::any_of(words, [&name](const std::string& word) {
            return ('_' + name + '_').contains('_' + word + '_');
        });
    };
    keeps_all_letters_ = settings.keeps_all_letters;
    is_prose_ = field.has_format(FormatKind::text) ||
                (length > kNameCharactersMax && !name.contains("name")) ||
                has_word({"description", "text", "question", "comment", "note", "notes"});
    may_be_date_ = is_birth_ || has_word({"date", "day", "time", "due", "deadline", "at", "on"});
    // A short public argument, such as `book`, names a record.
    is_id_ = field.about.is_key || field.has_format(FormatKind::ref) || name == "id" ||
             name.ends_with("_id") ||
             (field.steps.size() == 1 && field.is_required && !field.is_private && !may_be_date_ &&
              length <= kIdCharactersMax);
}

Remark FieldReader::make_remark(const char* code, const std::string& rest) const {
    return {code, field_.path + ' ' + rest, Json::object({{"field", field_.path}}), column_};
}

void FieldReader::survey(const sheets::Cell& cell) {
    const auto clean = text::clean(cell.shown);
    if (clean.empty()) return;
    if (has_date_value(cell) && day_of_date(cell.value) > "12") has_late_day_value_ = true;
    if (kind_ == Kind::date && cell.type != CellType::date) dates_.add(clean);
    if (kind_ == Kind::time) survey_time(cell, clean);
    if (kind_ == Kind::integer || kind_ == Kind::decimal) {
        numbers_.add(cell, clean);
        // An export has all decimals, and no further ones.
        if (cell.type == CellType::text && field_.parse(clean).value_or(Json{}) != Json{clean})
            has_exported_decimals_ = false;
    }
    if (!is_text()) return;
    const bool is_date = cell.type == CellType::date || cell.type == CellType::time;
    date_lead_ += is_date ? 1 : -1;
    if (!is_date && cell.shown.size() > 2 && cell.shown.size() < 6 &&
        cell.shown.find_first_not_of("0123456789.,/-:") == std::string_view::npos &&
        !has_only_digits(cell.shown))
        has_date_like_ = true;
    if (is_id_) ids_.add(clean);
    values_.add(clean);
}

std::optional<Question> FieldReader::finish_survey() {
    misspelt_ = values_.find();
    if (auto choices = dates_.list_choices(); !choices.empty())
        return Question{make_remark("date_order", "has dates that do not show the order of day, "
                                                  "month and year. Choose it with --date-order."),
                        "date-order", std::move(choices)};
    if (auto choices = numbers_.list_choices(); !choices.empty())
        return Question{make_remark("decimal_mark",
                                    "has numbers whose mark can separate thousands or decimals. "
                                    "Choose the mark of decimals with --decimal-mark."),
                        "decimal-mark", std::move(choices), has_exported_decimals_ ? "point" : ""};
    if (!time_without_zone_.empty() && (!zone_ || !proposed_zone_.empty()))
        return ask_for_time_zone();
    return std::nullopt;
}

void FieldReader::survey_time(const sheets::Cell& cell, const std::string& clean) {
    const auto written = has_date_value(cell) ? std::string{cell.value} : clean;
    const auto time = split_local_time(written);
    dates_.add(time ? time->date : written);
    if (time_without_zone_.empty() && (time ? !time->offset : looks_like_date(written)))
        time_without_zone_ = written;
}

Question FieldReader::ask_for_time_zone() const {
    Question question{make_remark("time_zone_of_times",
                                  "has times without a zone. Name it with --time-zone, such as "
                                  "Europe/Berlin, UTC or +01:00."),
                      "time-zone",
                      {},
                      proposed_zone_};
    if (!proposed_zone_.empty() && proposed_zone_ != "UTC")
        question.choices.push_back({proposed_zone_});
    question.choices.push_back({"UTC"});
    for (auto& choice : question.choices) {
        std::vector<Remark> ignored;
        const auto& cell = time_without_zone_;
        if (const auto read = read_time({cell, cell}, cell, zones::find(choice.value), ignored))
            choice.examples.push_back(cell + " = " + *read);
    }
    return question;
}

std::expected<std::string, Remark> FieldReader::read(const sheets::Cell& cell,
                                                     std::vector<Remark>& warnings) const {
    auto clean = text::clean(cell.shown);
    if (cell.type == CellType::formula)
        return std::unexpected{make_remark("formula",
                                           "is a formula without its result. Open the "
                                           "file in a spreadsheet program, and save it.")};
    const bool is_error = cell.type == CellType::error ||
                          (cell.type == CellType::text && is_spreadsheet_error(clean));
    if ((kind_ == Kind::date || kind_ == Kind::time) && is_dash(clean)) return "";
    if (empties_misfits_ &&
        (is_error || (needs_digits(kind_) && !clean.empty() && is_word(cell)))) {
        warnings.push_back(
            make_remark("emptied", "has no value of its type, and counts as empty."));
        return "";
    }
    if (is_error)
        return std::unexpected{
            make_remark("error_value", "is an error value of a spreadsheet. Correct the cell.")};
    // A format can hide a value, but a date or a number still has it.
    if (clean.empty() && cell.type == CellType::text) return "";
    if (kind_ == Kind::integer || kind_ == Kind::decimal)
        // The type of the field says that a comma is no list.
        if (const auto doubt = numbers_.find_doubt(cell, clean); doubt && doubt != Doubt::list)
            warnings.push_back(describe_doubt(*doubt, field_.path, column_));
    if (kind_ == Kind::date) return read_date(cell, clean, warnings);
    if (kind_ == Kind::integer) return read_number(cell, clean);
    if (kind_ == Kind::decimal) return read_decimal(cell, clean, warnings);
    if (kind_ == Kind::time) return read_time(cell, clean, zone_, warnings);
    if (kind_ == Kind::boolean)
        if (const auto value = read_truth_value(cell.type == CellType::text ? clean : cell.value))
            return *value ? "true" : "false";
    if (!is_text()) return clean;
    auto exact = write_exact_text(cell);
    clean = text::clean(exact);
    if (is_id_ && has_exponent(clean))
        return std::unexpected{make_remark(
            "shortened_id", "is a number with an exponent: the spreadsheet has shortened the id. "
                            "Format the column as text, and enter the id again.")};
    check_text(cell, clean, warnings);
    return exact;
}

std::expected<std::string, Remark> FieldReader::identify_party(
    const std::string& text, client::PartyNames& parties, std::vector<Remark>& warnings) const {
    using enum client::PartyMatch::Quality;
    if (text.empty() || (kind_ != Kind::organisation && kind_ != Kind::wallet)) return text;
    const auto kind = registers::value_type_of(kind_).format.value();
    const auto& match = parties.find(kind, text);
    const std::string noun = kind == FormatKind::wallet ? "wallet" : "organisation";
    const bool may_name = !field_.is_private && !match.name.empty();
    const auto describe = [&](const char* code, const std::string& rest) {
        auto remark = make_remark(code, rest);
        remark.params.set("meant", match.name);
        return remark;
    };
    switch (match.quality) {
        case exact: break;
        case doubtful:
            warnings.push_back(describe(
                "similar_party", may_name ? "is read as " + match.name + " (" + match.id + ")."
                                          : "does not name one " + noun + " exactly."));
            break;
        case ambiguous:
            return std::unexpected{
                describe("ambiguous_party", "is the name of several " + noun + "s. Write the id.")};
        case unknown:
            return std::unexpected{describe(
                "unknown_party", "is the id or name of no " + noun + '.' +
                                     (may_name ? " Did you mean " + match.name + '?' : ""))};
    }
    return match.id;
}

std::expected<std::string, Remark> FieldReader::read_date(const sheets::Cell& cell,
                                                          const std::string& clean,
                                                          std::vector<Remark>& warnings) const {
    const auto date = dates_.read(has_date_value(cell) ? cell.value : clean);
    if (!date)
        return std::unexpected{make_remark(
            "not_a_date",
            has_only_digits(clean)
                ? "is a number and not a date. Format the column as dates, or write YYYY-MM-DD."
                : "must be a date with a day, a month and a year. Write it as YYYY-MM-DD.")};
    if (!date->exists)
        return std::unexpected{make_remark(
            "no_such_day", "is a day that does not exist. Check the month and the day.")};
    check_date(*date, warnings);
    // A program that expects the other order converts 03/04/2004, and leaves 13/04/2004 as text.
    if (has_date_value(cell) && !has_late_day_value_ && dates_.has_local_order() &&
        day_of_date(date->iso) != date->iso.substr(5, 2))
        warnings.push_back(make_remark(
            "swapped_date", "may have its day and month swapped, because the spreadsheet "
                            "has recognised only some dates of the column."));
    return date->iso;
}

std::expected<std::string, Remark> FieldReader::read_time(const sheets::Cell& cell,
                                                          const std::string& clean,
                                                          const text::TimeZone& zone,
                                                          std::vector<Remark>& warnings) const {
    const auto refuse = [this](const char* code, const char* rest) {
        return std::unexpected{make_remark(code, rest)};
    };
    constexpr const char* kNoTime = "must be a day and a time, such as 2027-12-31 14:30.";
    const auto written = has_date_value(cell) ? std::string{cell.value} : clean;
    const auto found = split_local_time(written);
    if (!found && found.error() != TimeFault::no_time) {
        const bool is_range = found.error() == TimeFault::range;
        auto fault =
            refuse("not_a_time",
                   is_range ? "looks like a range of times. Keep one time, or write an offset as "
                              "in 14:30 UTC-05:00."
                            : "has a fraction of a second, which a time does not keep. Remove it.");
        fault.error().params.set("cause", is_range ? "range" : "fraction");
        return fault;
    }
    const auto time = found.value_or(LocalTime{respell_time_of_day(written)});
    if (time.date.contains(':') || !dates_.read(time.date)) return refuse("not_a_time", kNoTime);
    const auto date = read_date({time.date, time.date, cell.type}, time.date, warnings);
    if (!date) return date;
    const auto day = contract::parse_date(*date);
    if (!day || (!time.offset && !zone)) return refuse("not_a_time", kNoTime);
    const auto local = (*day * contract::kSecondsPerDay) + time.seconds;
    const auto instants =
        time.offset ? std::vector{local - *time.offset} : text::list_instants(zone, local);
    if (instants.empty())
        return refuse("skipped_time", "does not exist, because the clocks were put forward.");
    if (instants.size() > 1)
        warnings.push_back(make_remark(
            "repeated_time", "occurs twice, because the clocks were put back. The earlier "
                             "one is saved. For the later one, add its offset."));
    if (time.may_be_range) warnings.push_back(describe_doubt(Doubt::range, field_.path, column_));
    if (!found)
        warnings.push_back(make_remark("no_time", "has no time of day, so midnight is saved."));
    const auto instant = contract::write_instant(instants.front());
    if (!instant) return refuse("not_a_time", kNoTime);
    return *instant;
}

void FieldReader::check_date(const LocalDate& date, std::vector<Remark>& warnings) const {
    const auto age = this_year_ - date.year;
    const auto value = registers::convert_text({&registers::kDateType}, date.iso, {});
    if (!value && value.error() == registers::Mistake::early_year)
        return warnings.push_back(make_remark(kEarlyYearCode, client::kEarlyYearAdvice));
    // Spreadsheet programs add this year to a date without one, and show 0 as a day around 1900.
    // The years of the Persian and the Islamic calendar are around 1400.
    if (is_birth_ && (age <= 0 || age > kAgeMax))
        warnings.push_back(make_remark("unlikely_birth", date.iso > today_
                                                             ? "is in the future. Check the year."
                                                             : "is unlikely. Check the year."));
    else if (date.year < 1600 || age < -200 ||
             (date.iso >= "1899-12-30" && date.iso <= "1900-01-01"))
        warnings.push_back(make_remark("unlikely_date", "is unlikely. Check the year."));
    else if (date.has_short_year && (is_birth_ ? age + 100 <= kAgeMax : age > 50 || age < -1))
        warnings.push_back(describe_doubt(Doubt::short_year, field_.path, column_));
    if (date.is_instant)
        warnings.push_back(
            make_remark("time_zone", "has a time zone, and may be another day in yours."));
    else if (date.has_time)
        warnings.push_back(describe_doubt(Doubt::time_of_day, field_.path, column_));
}

std::expected<std::string, Remark> FieldReader::read_number(const sheets::Cell& cell,
                                                            const std::string& clean) const {
    if (cell.type == CellType::date || cell.type == CellType::time)
        return std::unexpected{make_remark(
            "not_a_whole_number", "must be a whole number, but the spreadsheet has made a date or "
                                  "a time of it. Format the column as numbers.")};
    auto number = numbers_.read_cell(cell, clean);
    if (!number && has_any_exponent(clean))
        return std::unexpected{make_remark("not_a_whole_number", kExponentAdvice)};
    if (!number || number->contains('.'))
        return std::unexpected{
            make_remark("not_a_whole_number", "must be " + field_.describe() + '.')};
    return std::move(*number);
}

/// It rounds only on request: the field refuses what is no number, or has too many decimals.
std::expected<std::string, Remark> FieldReader::read_decimal(const sheets::Cell& cell,
                                                             const std::string& clean,
                                                             std::vector<Remark>& warnings) const {
    const auto whole = cell.value.substr(0, cell.value.find('.'));
    const bool has_lost_digits =
        cell.type == CellType::number &&
        whole.size() > kSpreadsheetDigits + (whole.starts_with('-') ? 1 : 0);
    if (cell.type != CellType::text && cell.type != CellType::number)
        return std::string{cell.value};
    if (auto number = numbers_.read_cell(cell, clean); number && !has_lost_digits) {
        if (!rounds_) return std::move(*number);
        auto rounded = round_number(
            *number, static_cast<std::size_t>(registers::read_column_type(field_.schema).decimals));
        if (rounded != *number)
            warnings.push_back(make_remark("rounded", "is rounded to the decimals of its column."));
        return rounded;
    }
    if (has_any_exponent(clean)) return std::unexpected{make_remark("exponent", kExponentAdvice)};
    return clean;
}

void FieldReader::check_text(const sheets::Cell& cell, const std::string& clean,
                             std::vector<Remark>& warnings) const {
    const auto warn = [&](const char* code, const std::string& rest) {
        warnings.push_back(make_remark(code, rest));
    };
    const bool is_typed = clean == "?" || (keeps_all_letters_ && !clean.contains("\ufffd"));
    if (!is_typed && !clean.contains("://") && text::may_have_lost_letter(clean, is_prose_))
        warn("lost_letter", "may have lost a letter. Import the original workbook, or save it as "
                            "CSV UTF-8.");
    else if (text::looks_garbled(clean))
        warn("garbled", "looks garbled, as if a program had read it in a wrong encoding. Import "
                        "the original file, or correct the letters.");
    if (has_hidden_character(clean, is_id_) && !is_prose_)
        warn("hidden_character", "has a tab or another invisible character inside. Type it again.");
    if (is_placeholder(clean)) warn("placeholder", "seems to mean a missing value.");
    // The number of a day since 1900 has five digits.
    const bool is_score = templates::find_word(field_.steps.back()).is_score;
    const bool is_day_number = is_score && clean.size() == 5 && has_only_digits(clean);
    // Among dates or words, a date is meant.
    const bool is_stray_date = (cell.type == CellType::date || cell.type == CellType::time) &&
                               ((date_lead_ <= 0 && (is_id_ || has_date_like_)) || is_score);
    if (!may_be_date_ && (is_stray_date || is_day_number ||
                          ((is_id_ || is_score) && date_lead_ <= 0 && looks_like_date(clean))))
        warn("became_date", "looks like a date, which a spreadsheet makes of values such as 1.3. "
                            "Format the column as text, and enter the value again.");
    if (is_id_) check_id(clean, warnings);
    if (has_exponent(clean) || (is_id_ && ids_.may_be_rounded(clean)))
        warn("rounded_id", "may have lost digits, because a spreadsheet has rounded it. Format the "
                           "column as text, and enter the value again.");
    if (const auto meant = misspelt_.find(clean); meant != misspelt_.end()) {
        warn("misspelt", "has a value that no other row has. " +
                             (field_.is_private ? "It resembles a frequent one."
                                                : "Did you mean " + meant->second + '?'));
        warnings.back().params.set("meant", meant->second);
    }
}

void FieldReader::check_id(const std::string& clean, std::vector<Remark>& warnings) const {
    if (is_formatted_number(clean))
        warnings.push_back(make_remark("decimal_id",
                                       "looks like an id that a spreadsheet has formatted as a "
                                       "number, as in 1001.0. Format the column as text."));
    if (ids_.may_have_lost_zeros(clean))
        warnings.push_back(make_remark("lost_zeros",
                                       "is shorter than other ids, and may have lost its leading "
                                       "zeros. Format the column as text."));
}

std::string write_today(const client::Clock& clock) {
    const auto now = clock.now();
    return contract::write_date(client::find_utc_offset(now).day_of(now)).value();
}

std::string read_local_spelling(const client::ArgumentField& field, const std::string& text,
                                const client::Clock& clock) {
    if (const auto kind = registers::read_kind(field.schema);
        kind != Kind::date && kind != Kind::decimal && kind != Kind::time)
        return text;
    if (!base::is_utf8(text) || field.parse(text)) return text;
    FieldReader reader{
        field, {0, "", std::nullopt, std::nullopt, write_today(clock), false, find_machine_zone()}};
    const sheets::Cell cell{text, text};
    reader.survey(cell);
    if (reader.finish_survey()) return text;
    std::vector<Remark> warnings;
    const auto read = reader.read(cell, warnings);
    if (!read && read.error().code == "skipped_time")
        throw client::RefusedError{read.error().message};
    if (std::ranges::contains(warnings, "repeated_time", &Remark::code))
        throw client::RefusedError{field.path + " occurs twice, because the clocks were put back. "
                                                "Add its offset, as in 2027-10-31T02:30+02:00."};
    // The caller knows that the field is one time, so an offset is no range.  It also decides
    // about an early year.
    std::erase_if(warnings, [](const Remark& one) {
        return one.code == "may_be_range" || one.code == kEarlyYearCode;
    });
    return read && warnings.empty() ? *read : text;
}

}  // namespace tables
