// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/argument_fields.hpp"
#include "client/clock.hpp"
#include "client/organisations/party_names.hpp"
#include "registers/types/kind.hpp"
#include "sheets/rows.hpp"
#include "tables/cell_checks.hpp"
#include "tables/fields/local_dates.hpp"
#include "tables/fields/local_numbers.hpp"
#include "text/time_zones.hpp"

namespace tables {

/// This warning becomes a fault unless the record has that date already.
inline constexpr const char* kEarlyYearCode = "early_year";

/// Turns the cells for one field into texts that `ArgumentField::parse` reads.  The whole column
/// decides what a cell means: call `survey` for each cell, then `finish_survey`, and then `read`.
class FieldReader {
  public:
    struct Settings {
        std::size_t column = 0;
        std::string header;
        std::optional<DateOrder> date_order;
        std::optional<DecimalMark> decimal_mark;
        std::string today;  // YYYY-MM-DD
        bool is_export = false;
        text::TimeZone zone = {};        // of times that name none
        std::string proposed_zone = {};  // the name of `zone`, unless the user has chosen it
        bool rounds = false;             // see ImportChoices for these two
        bool empties_misfits = false;
        bool is_zone_chosen = false;     // otherwise that of the field's contract replaces `zone`
        bool keeps_all_letters = false;  // its format does, so somebody has typed each `?`
    };
    /// The field must outlive the reader.
    FieldReader(const client::ArgumentField& field, const Settings& settings);

    void survey(const sheets::Cell& cell);
    /// Returns a question if the column does not decide how it is read.
    std::optional<Question> finish_survey();
    /// Returns an empty text for a blank cell, and the text of a text field without normalising it.
    [[nodiscard]] std::expected<std::string, Remark> read(const sheets::Cell& cell,
                                                          std::vector<Remark>& warnings) const;

    /// Turns the name of an organisation or a wallet, as `read` returns it, into its id.  Returns
    /// the text itself if it is empty, or if the field has another type.
    [[nodiscard]] std::expected<std::string, Remark> identify_party(
        const std::string& text, client::PartyNames& parties, std::vector<Remark>& warnings) const;

    [[nodiscard]] const client::ArgumentField& field() const { return field_; }
    [[nodiscard]] bool is_text() const { return kind_ == registers::Kind::string; }
    /// The message is the path of the field, followed by `rest`.
    [[nodiscard]] Remark make_remark(const char* code, const std::string& rest) const;

  private:
    [[nodiscard]] std::expected<std::string, Remark> read_date(const sheets::Cell& cell,
                                                               const std::string& clean,
                                                               std::vector<Remark>& warnings) const;
    void survey_time(const sheets::Cell& cell, const std::string& clean);
    [[nodiscard]] Question ask_for_time_zone() const;
    [[nodiscard]] std::expected<std::string, Remark> read_time(const sheets::Cell& cell,
                                                               const std::string& clean,
                                                               const text::TimeZone& zone,
                                                               std::vector<Remark>& warnings) const;
    void check_date(const LocalDate& date, std::vector<Remark>& warnings) const;
    [[nodiscard]] std::expected<std::string, Remark> read_number(const sheets::Cell& cell,
                                                                 const std::string& clean) const;
    [[nodiscard]] std::expected<std::string, Remark> read_decimal(
        const sheets::Cell& cell, const std::string& clean, std::vector<Remark>& warnings) const;
    void check_text(const sheets::Cell& cell, const std::string& clean,
                    std::vector<Remark>& warnings) const;
    void check_id(const std::string& clean, std::vector<Remark>& warnings) const;

    const client::ArgumentField& field_;
    std::size_t column_;
    std::string today_;
    int this_year_;
    registers::Kind kind_;
    bool is_id_ = false;
    bool is_birth_;
    bool is_prose_ = false;
    bool keeps_all_letters_ = false;
    bool may_be_date_ = false;  // a text whose name says so, such as creation_date
    DateColumn dates_;
    bool has_late_day_value_ = false;  // a date of a workbook has a day above 12
    bool has_date_like_ = false;       // a cell such as 1.3, of which a spreadsheet can make a date
    std::int64_t date_lead_ = 0;       // of a text: its dates and times, minus its other cells
    text::TimeZone zone_;
    std::string proposed_zone_;
    std::string time_without_zone_;  // the first one of the column
    NumberColumn numbers_;
    bool has_exported_decimals_;  // all cells so far are written as an export writes them
    bool rounds_;
    bool empties_misfits_;
    NumericIds ids_;
    Misspellings values_;
    std::map<std::string, std::string> misspelt_;
};

/// Returns the day of the clock in the zone of this machine, as YYYY-MM-DD.
std::string write_today(const client::Clock& clock);

/// Converts a `date`, a `decimal` or a `time` that is given alone, such as 29.02.2004 or 1,5.  A
/// time without a zone is in that of this machine.  Returns the text itself for other fields, and
/// if there is any doubt.  Throws RefusedError for a time that the clocks skip or repeat.
std::string read_local_spelling(const client::ArgumentField& field, const std::string& text,
                                const client::Clock& clock = client::machine_clock());

}  // namespace tables
