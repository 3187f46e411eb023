// SPDX-License-Identifier: Apache-2.0
#include "design/proposal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>

#include "design/drop_downs.hpp"
#include "design/names.hpp"
#include "design/proposed_formulas.hpp"
#include "design/proposed_source.hpp"
#include "lang/registers/parse_register.hpp"
#include "registers/types/kind.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::size_t kProposedChoicesMax = 8;
constexpr std::ptrdiff_t kProposedNotesMax = 20;
constexpr std::size_t kRowsPerChoiceMin = 3;

/// Returns the kind other than a text that at least so many cells have.
std::optional<Kind> guess_value_kind(const ColumnSurvey& column, std::size_t cells) {
    const auto fits = [&](Kind kind) { return cells > 0 && column.count(kind) >= cells; };
    if (fits(Kind::boolean) && column.has_truth_word) return Kind::boolean;
    if (!has_codes(column)) {
        if (fits(Kind::integer) && column.decimals == 0 && !column.counts_percent)
            return Kind::integer;
        if (fits(Kind::decimal)) return Kind::decimal;
    }
    if (fits(Kind::date) && !column.has_only_digits) return Kind::date;
    return std::nullopt;
}

std::optional<PossibleType> find_missed_type(const ColumnSurvey& survey,
                                             const ProposedColumn& column) {
    if (column.type.kind != Kind::string && column.type.kind != Kind::text) return std::nullopt;
    const auto kind = guess_value_kind(survey, survey.filled / 2 + 1);
    for (const auto& type : column.types)
        if (type.kind == kind && type.misfits > survey.errors) return type;
    return std::nullopt;
}

std::size_t choose_decimals(const ColumnSurvey& column, std::size_t chosen) {
    const auto wanted = chosen > 0 ? chosen : std::max(column.decimals, kProposedDecimalsMin);
    return std::max(column.decimals_min, std::min(wanted, column.decimals_max));
}

/// A drop-down of numbers, or of yes and no, leaves a column its type.
bool has_typed_list(const ColumnSurvey& column) {
    const auto kind = guess_value_kind(column, column.filled);
    return kind && column.drop_down && !column.doubts.contains(*kind) &&
           survey_list(column.header, column.drop_down->values).fits(*kind);
}

std::vector<tables::RowNote> list_sheet_notes(const SheetSurvey& survey,
                                              const std::vector<ProposedColumn>& columns) {
    std::vector<std::string> labels;
    for (std::size_t index = 0; index < columns.size(); ++index)
        if (const auto& member = columns[index].member;
            survey.columns[index].drop_down && !columns[index].is_left_out &&
            member.kind != Kind::choice && member.kind != Kind::ref && member.kind != Kind::boolean)
            labels.push_back(member.label);
    std::vector<tables::RowNote> notes;
    if (const auto names = fmt::format("{}", fmt::join(labels, ", ")); !labels.empty())
        notes.push_back({survey.header_row,
                         {"left_drop_downs", "These drop-downs are left behind: " + names + '.',
                          base::Json::object({{"columns", names}})}});
    notes.insert(notes.end(), survey.notes.begin(), survey.notes.end());
    if (const std::int64_t count = std::ssize(notes) - kProposedNotesMax; count > 1) {
        notes.resize(kProposedNotesMax + 1);
        notes.back().remark = {
            "further_rows",
            fmt::format("{} further rows are left out or faulty. The import names them.", count),
            base::Json::object({{"count", count}})};
    }
    return notes;
}

bool can_have_unit(const Member& member) {
    return member.kind == Kind::integer || member.kind == Kind::decimal ||
           member.kind == Kind::computed;
}

/// The import needs the sign, so a label that the user has chosen, or that is cut, gets it too.
void add_percent_to_label(Member& member) {
    using tables::kPercentLabel;
    if (!can_have_unit(member) || member.label.contains(kPercentLabel)) return;
    const auto words = member.label.substr(0, member.label.find_last_not_of(" %") + 1);
    member.label = make_label(words + ' ' + kPercentLabel);
    if (!member.label.contains(kPercentLabel))
        member.label = make_label(kPercentLabel + (' ' + words));
}

/// A number keeps no unit, so its label does, as in `Fee (€)`.
void add_unit_to_label(Member& member, const std::string& unit) {
    auto words = ' ' + member.label + ' ';
    std::ranges::replace_if(
        words, [](char c) { return std::string_view{"()[]/,"}.contains(c); }, ' ');
    if (can_have_unit(member) && !unit.empty() && !words.contains(' ' + unit + ' ') &&
        !member.label.contains('(' + unit + ')'))
        member.label = make_label(member.label + " (" + unit + ')');
}

/// Returns the type for a column whose cells must have one of these sorted hashes.
PossibleType fit_values(const SheetSurvey& sheet, const ColumnSurvey& column, PossibleType type,
                        const std::vector<std::size_t>& hashes) {
    type.misfits = column.filled - count_references(column, hashes) + column.errors;
    type.row = sheet.find_row([&](std::size_t row) {
        return !column.is_blank(row) && !std::ranges::binary_search(hashes, column.hashes[row]);
    });
    return type;
}

/// Returns the sorted hashes of the values that several rows have, or else of the others.
std::vector<std::size_t> select_hashes(const ColumnSurvey& column, bool are_repeated) {
    std::map<std::size_t, std::size_t> counts;
    for (const auto hash : column.hashes) ++counts[hash];
    std::vector<std::size_t> hashes;
    for (const auto& [hash, count] : counts)
        if (hash != 0 && (count > 1) == are_repeated) hashes.push_back(hash);
    return hashes;
}

/// Returns the kind that keeps all values of a column, other than a reference.
Kind guess_kind(const ColumnSurvey& column, bool is_public) {
    if (const auto kind = guess_value_kind(column, column.filled);
        kind && !column.doubts.contains(*kind))
        return *kind;
    const auto values = column.choices.size();
    if (is_public && values > 1 && values <= kProposedChoicesMax &&
        column.filled >= kRowsPerChoiceMin * values)
        return Kind::choice;
    const bool is_line = column.count(Kind::string) == column.filled;
    return is_line && column.longest * 2 <= kLineCharactersMax ? Kind::string : Kind::text;
}

std::size_t choose_length(const ColumnSurvey& column, bool is_key) {
    if (is_key) return column.longest <= 32 ? 64 : 128;
    return column.longest <= 50 ? 100 : kLineCharactersMax;
}

class Proposer {
  public:
    Proposer(const std::vector<SheetSurvey>& surveys, const Choices& choices)
        : surveys_{surveys}, choices_{choices}, sheets_(surveys.size()), keys_(surveys.size()) {}

    Proposal run(const std::function<void()>& tick) {
        const auto contract = Names{}.add(make_label(choices_.title), "register");
        names_ = reserve_collection_names(contract);
        for (std::size_t part = 1; part < kSheetsMax; ++part)
            names_.reserve(name_part(contract, part) + "_index");
        std::vector<std::size_t> included;
        for (std::size_t sheet = 0; sheet < surveys_.size(); ++sheet)
            if (!surveys_[sheet].is_left_out) included.push_back(sheet);
        for (const auto sheet : included) name_sheet(sheet);
        for (const auto sheet : included) choose_key(sheet, choices_of(sheet));
        for (const auto sheet : included) keep_references_out_of_key(sheet);
        for (const auto sheet : included) propose_columns(sheet);
        for (const auto sheet : included) mark_name_columns(sheet);
        propose_formulas(surveys_, choices_, sheets_, tick);
        for (const auto sheet : included) finish_sheet(sheet);
        std::vector<std::size_t> order;
        for (const auto sheet : included) add_to_order(sheet, order);
        const bool is_complete = std::ranges::all_of(included, [this](std::size_t sheet) {
            return (!sheets_[sheet].key.empty() || sheets_[sheet].number) &&
                   std::ranges::none_of(sheets_[sheet].questions, &tables::Question::is_open);
        });
        Proposal proposal{contract, std::move(sheets_), std::move(order), {}};
        if (is_complete && !included.empty())
            proposal.source = write_source(contract, {}, proposal, proposal.order, choices_);
        return proposal;
    }

  private:
    [[nodiscard]] const SheetChoices& choices_of(std::size_t sheet) const {
        return choices_.of(surveys_[sheet].name);
    }

    void name_sheet(std::size_t index) {
        auto& sheet = sheets_[index];
        const auto& list_of = surveys_[index].list_of;
        for (const auto* label : {&choices_of(index).label, &list_of, &surveys_[index].title,
                                  &surveys_[index].name, &choices_.title})
            if (sheet.label.empty()) sheet.label = make_label(*label);
        sheet.role = choices_of(index).role.empty() ? choices_.role : choices_of(index).role;
        check_role(sheet.role);
        sheet.collection = names_.add(sheet.label + (list_of.empty() ? "" : " list"), "sheet");
        sheet.singular = singulars_.add(lang::guess_singular(sheet.collection), "sheet");
    }

    void choose_key(std::size_t index, const SheetChoices& choices) {
        auto& key = sheets_[index].key;
        const auto& survey = surveys_[index];
        if (!survey.list_of.empty()) {
            sheets_[index].number = {.kind = Kind::number, .is_key = true};
            return;
        }
        for (const auto& [column, chosen] : choices.columns)
            if (chosen.is_key && !chosen.is_left_out && column < survey.columns.size())
                key.push_back(column);
        if (key.empty()) {
            key = find_key(survey, choices);
            const bool has_number = choices_.has_protocol_3 &&
                                    choices.has_number.value_or(!is_meant_as_key(survey, key));
            const auto missed = find_missed_key(survey, choices, has_number || !key.empty());
            if (missed) sheets_[index].key_faults = find_key_faults(survey, {&*missed, 1});
            sheets_[index].missed_key = missed;
            if (has_number) {
                key.clear();
                sheets_[index].number = {.kind = Kind::number, .is_key = true};
            }
        } else {
            sheets_[index].key_faults = find_key_faults(survey, key);
        }
        if (key.size() != 1 || guess_kind(survey.columns[key[0]], false) == Kind::date) return;
        keys_[index] = survey.columns[key[0]].hashes;
        std::ranges::sort(keys_[index]);
    }

    /// Today each licence may have one invoice, but as the key it could never get a second one.
    void keep_references_out_of_key(std::size_t index) {
        auto& sheet = sheets_[index];
        auto choices = choices_of(index);
        bool is_affected = false;
        for (std::size_t column = 0; column < surveys_[index].columns.size(); ++column) {
            const bool is_key = std::ranges::count(sheet.key, column) > 0;
            // Before version 3, no running number can take its place.
            if (choices.of(column).is_key || (is_key && !choices_.has_protocol_3)) continue;
            for (std::size_t target = 0; target < sheets_.size(); ++target) {
                if (!clearly_refers(index, column, target)) continue;
                if (!is_key || choices.has_number != false)
                    choices.columns[column].is_left_out = true;
                is_affected = is_affected || is_key || sheet.missed_key == column;
            }
        }
        if (!is_affected) return;
        sheet.key_faults = {};
        sheet.missed_key.reset();
        if (!choices_.has_protocol_3) return;
        sheet.key.clear();
        sheet.number.reset();
        keys_[index].clear();
        choose_key(index, choices);
    }

    /// Sheets for several years have the same keys too, so the header must point to the target.
    [[nodiscard]] bool clearly_refers(std::size_t sheet, std::size_t index,
                                      std::size_t target) const {
        const auto& column = surveys_[sheet].columns[index];
        if (target == sheet || keys_[target].empty() || column.filled == 0 ||
            names_sheet(column, sheet))
            return false;
        const auto& key = surveys_[target].columns[sheets_[target].key[0]];
        const bool has_own_name = column.header != key.header && !column.fits(Kind::decimal) &&
                                  column.filled < key.filled;
        return (names_sheet(column, target) || has_own_name) &&
               count_references(column, keys_[target]) == column.filled;
    }

    /// Returns true for `Licence no.` and `Licences`, and for `Lizenz-Nr.` and `Lizenzen`.
    [[nodiscard]] bool names_sheet(const ColumnSurvey& column, std::size_t sheet) const {
        const auto header = text::to_latin_name(make_label(column.header));
        const auto& name = sheets_[sheet].collection;
        const bool has_ending = name.size() > 5 && (name.ends_with("en") || name.ends_with("er") ||
                                                    name.ends_with('e'));
        return header.contains(sheets_[sheet].singular) ||
               (has_ending && header.starts_with(name.substr(0, name.size() - 2)));
    }

    [[nodiscard]] bool depends_on(std::size_t sheet, std::size_t other) const {
        std::vector<std::size_t> needed;
        add_to_order(sheet, needed);
        return std::ranges::count(needed, other) > 0;
    }

    void add_to_order(std::size_t sheet, std::vector<std::size_t>& order) const {
        if (std::ranges::count(order, sheet) > 0) return;
        for (const auto& column : sheets_[sheet].columns)
            if (column.type.kind == Kind::ref && !column.is_left_out)
                add_to_order(column.type.target, order);
        order.push_back(sheet);
    }

    /// Returns the reference to the table whose rows the drop-down of a column names.
    [[nodiscard]] std::optional<PossibleType> find_listed_reference(std::size_t sheet,
                                                                    std::size_t index) const {
        const auto& column = surveys_[sheet].columns[index];
        if (!column.drop_down || !column.drop_down->names) return std::nullopt;
        const auto [target, names] = *column.drop_down->names;
        if (std::ranges::count(sheets_[sheet].key, index) > 0 || depends_on(target, sheet))
            return std::nullopt;
        PossibleType type{Kind::ref, 0, target};
        if (sheets_[target].key != std::vector{names}) type.name_column = names;
        return fit_values(surveys_[sheet], column, type,
                          select_hashes(surveys_[target].columns[names], false));
    }

    [[nodiscard]] bool is_listed_elsewhere(ColumnPlace place) const {
        return std::ranges::any_of(surveys_, [&](const SheetSurvey& survey) {
            return std::ranges::any_of(survey.columns, [&](const ColumnSurvey& column) {
                return column.drop_down && column.drop_down->names == place;
            });
        });
    }

    /// Also reports the first cell with a name that several rows of the target have.
    void mark_name_columns(std::size_t sheet) {
        for (std::size_t index = 0; index < sheets_[sheet].columns.size(); ++index) {
            auto& column = sheets_[sheet].columns[index];
            const auto names = column.type.name_column;
            if (!names || column.is_left_out) continue;
            auto& target = sheets_[column.type.target];
            target.columns[*names].names_rows = true;
            const auto repeated = select_hashes(surveys_[column.type.target].columns[*names], true);
            const int row = surveys_[sheet].find_row([&](std::size_t at) {
                return std::ranges::binary_search(repeated,
                                                  surveys_[sheet].columns[index].hashes[at]);
            });
            if (row == 0) continue;
            column.doubt = tables::RowNote{
                row,
                {"repeated_name",
                 fmt::format(
                     "{} has a name that several rows of {} have. Write the key in its place.",
                     column.member.name, target.label),
                 base::Json::object({{"label", column.member.label}, {"table", target.label}}),
                 index}};
        }
    }

    /// References form no circle, so that the sheets can be imported one after another.
    [[nodiscard]] std::vector<PossibleType> list_types(std::size_t sheet, std::size_t index,
                                                       bool is_public) const {
        const auto& column = surveys_[sheet].columns[index];
        const auto& key = sheets_[sheet].key;
        const bool is_key = std::ranges::count(key, index) > 0;
        std::vector<PossibleType> types;
        const auto& survey = surveys_[sheet];
        const auto offer = [&](const PossibleType& type) {
            if ((type.misfits - column.errors) * 2 <= column.filled || type.kind == Kind::string)
                types.push_back(type);
        };
        const auto offer_kind = [&](Kind kind) {
            offer({kind, column.filled - column.count(kind) + column.errors, 0,
                   survey.find_row([&](std::size_t row) { return column.is_misfit(row, kind); })});
        };
        offer_kind(Kind::string);
        if (!survey.list_of.empty()) return types;
        for (const auto kind :
             {Kind::text, Kind::integer, Kind::decimal, Kind::date, Kind::boolean})
            if (!is_key || kind == Kind::date || (kind == Kind::integer && key.size() > 1))
                offer_kind(kind);
        if (const auto values = list_choices(column, is_public, choices_);
            !is_key && !values.empty()) {
            if (is_public)
                offer_kind(Kind::choice);
            else
                offer(fit_values(survey, column, {Kind::choice}, hash_texts(values)));
        }
        if (choices_.has_protocol_3 && column.has_time_of_day && !is_key) offer_kind(Kind::time);
        const auto listed = find_listed_reference(sheet, index);
        if (listed) types.push_back(*listed);
        for (std::size_t target = 0; target < keys_.size() && column.filled > 0; ++target)
            if (!keys_[target].empty() && !depends_on(target, sheet) &&
                (!listed || listed->target != target))
                offer(fit_values(survey, column, {Kind::ref, 0, target}, keys_[target]));
        if (const auto& list = column.drop_down;
            list && !is_key && may_get_list_table(column, choices_))
            offer(fit_values(survey, column, {Kind::ref, 0, list->table.value_or(0), 0, true},
                             hash_texts(list->values)));
        return types;
    }

    /// Running numbers are among the keys of another sheet by chance, so the header must agree.
    [[nodiscard]] bool seems_to_refer(std::size_t sheet, std::size_t index,
                                      std::size_t target) const {
        const auto& column = surveys_[sheet].columns[index];
        const auto header = text::to_latin_name(make_label(column.header));
        const auto& collection = sheets_[target].collection;
        if (header.contains(sheets_[target].singular) ||
            (header.size() > 3 && collection.starts_with(header)))
            return true;
        if (sheets_[sheet].key == std::vector{index}) return false;
        return !column.fits(Kind::decimal) ||
               column.header == surveys_[target].columns[sheets_[target].key[0]].header;
    }

    [[nodiscard]] PossibleType choose_type(std::size_t sheet, std::size_t index,
                                           std::vector<PossibleType> types) const {
        const auto chosen = choices_of(sheet).of(index);
        const auto& column = surveys_[sheet].columns[index];
        const bool may_be_public = chosen.is_public != false;
        if (types.back().has_list_table) {
            if (column.drop_down && column.drop_down->table) return types.back();
            types.pop_back();
        }
        for (const auto& type : types)
            if (type.name() == chosen.type) return type;
        if (const auto listed = find_listed_reference(sheet, index); listed && may_be_public)
            return *listed;
        if (sheets_[sheet].key != std::vector{index} && is_listed_elsewhere({sheet, index}))
            return types.front();
        for (const auto& type : types)
            if (type.kind == Kind::ref && type.misfits == column.errors && may_be_public &&
                seems_to_refer(sheet, index, type.target))
                return type;
        for (const auto& type : types)
            if (type.kind == Kind::time && column.fits(Kind::time) &&
                !column.doubts.contains(Kind::time))
                return type;
        for (const auto& type : types)
            if (type.kind == Kind::choice && has_plain_list(column) && !has_typed_list(column))
                return type;
        const auto found = std::ranges::find(
            types, guess_kind(column, chosen.is_public.value_or(false)), &PossibleType::kind);
        return found == types.end() ? types.front() : *found;
    }

    [[nodiscard]] ProposedColumn propose_column(std::size_t sheet, std::size_t index,
                                                Names& names) const {
        const auto& survey = surveys_[sheet].columns[index];
        const auto chosen = choices_of(sheet).of(index);
        ProposedColumn column;
        auto& member = column.member;
        member.is_key = std::ranges::count(sheets_[sheet].key, index) > 0;
        member.label = make_label(chosen.label.empty() ? survey.header : chosen.label);
        column.is_left_out =
            chosen.is_left_out || (member.label.empty() && survey.filled == 0 && !member.is_key);
        column.types = list_types(sheet, index, chosen.is_public.value_or(false));
        column.type = choose_type(sheet, index, column.types);
        member.kind = column.type.kind;
        member.characters = choose_length(survey, member.is_key);
        member.decimals = choose_decimals(survey, chosen.decimals);
        if (chosen.type.empty()) column.missed_type = find_missed_type(survey, column);
        if (member.kind == Kind::choice)
            member.choices = list_choices(survey, chosen.is_public.value_or(false), choices_);
        if (member.kind == Kind::ref) member.target = sheets_[column.type.target].collection;
        const bool is_link = index + surveys_[sheet].link_columns >= surveys_[sheet].columns.size();
        member.is_optional =
            !member.is_key &&
            chosen.is_optional.value_or(is_link || survey.count_blanks() > 0 || survey.filled == 0);
        member.is_private =
            !member.is_key && member.kind != Kind::ref && !chosen.is_public.value_or(false);
        const bool has_name = !text::to_latin_name(member.label).empty();
        if (!surveys_[sheet].list_of.empty())
            member.name =
                names.add(survey.header, sheets_[sheet].singular);  // an import looks for it
        else if (!column.is_left_out)
            member.name = names.add(has_name ? member.label : fmt::format("column {}", index + 1),
                                    sheets_[sheet].singular);
        if (!column.is_left_out) column.doubt = find_doubt(sheet, index, member);
        return column;
    }

    /// Says why a column has not got the type that its cells fit, or what its chosen type loses.
    [[nodiscard]] std::optional<tables::RowNote> find_doubt(std::size_t sheet, std::size_t index,
                                                            const Member& member) const {
        const auto& column = surveys_[sheet].columns[index];
        auto kind = guess_value_kind(column, column.filled);
        if (column.doubts.contains(Kind::time) &&
            column.doubts.at(Kind::time).first == tables::Doubt::range)
            kind = Kind::time;
        if (member.kind == Kind::ref || member.kind == Kind::time ||
            !choices_of(sheet).of(index).type.empty())
            kind = member.kind;
        if (!kind || !column.doubts.contains(*kind)) return std::nullopt;
        const auto [doubt, row] = column.doubts.at(*kind);
        auto remark = tables::describe_doubt(doubt, member.name, index);
        remark.params.set("label", member.label);
        return tables::RowNote{surveys_[sheet].row_numbers[row], std::move(remark)};
    }

    void ask_about_spelling(std::size_t sheet, std::size_t index) {
        const auto& survey = surveys_[sheet].columns[index];
        const auto& member = sheets_[sheet].columns[index].member;
        auto& questions = sheets_[sheet].questions;
        const auto ask = [&](const char* code, const char* option, const char* what,
                             const std::vector<tables::Question::Choice>& choices) {
            if (choices.empty() ||
                std::ranges::count(questions, option, &tables::Question::option) > 0)
                return;
            questions.push_back(
                {{code,
                  fmt::format("The column {} does not show {}. Choose it with --{}.", member.name,
                              what, option),
                  base::Json::object({{"label", member.label}}), index},
                 option,
                 choices});
        };
        if (member.kind == Kind::date || member.kind == Kind::time)
            ask("date_order", "date-order", "the order of day, month and year", survey.date_orders);
        if (member.kind == Kind::integer || member.kind == Kind::decimal)
            ask("decimal_mark", "decimal-mark", "the mark of decimals", survey.decimal_marks);
    }

    void propose_columns(std::size_t index) {
        auto& sheet = sheets_[index];
        const auto& survey = surveys_[index];
        sheet.questions = survey.questions;
        sheet.import = survey.import;
        sheet.import.encoding = choices_.encoding;
        sheet.import.date_order = choices_of(index).date_order;
        sheet.import.decimal_mark = choices_of(index).decimal_mark;
        Names names;  // a parameter cannot have the name of a collection
        for (const auto& other : sheets_) names.reserve(other.collection);
        for (std::size_t column = 0; column < survey.columns.size(); ++column)
            sheet.columns.push_back(propose_column(index, column, names));
        if (sheet.number) {
            sheet.number->label = make_label(choices_.number_label);
            sheet.number->name = names.add(sheet.number->label, sheet.singular);
        }
        if (const auto& sign_off = choices_.audit.sign_off)
            sheet.sign_off = name_sign_off(*sign_off, names);
    }

    /// Adds what depends on the final types of the columns.
    void finish_sheet(std::size_t index) {
        auto& sheet = sheets_[index];
        const auto& survey = surveys_[index];
        sheet.notes = list_sheet_notes(survey, sheet.columns);
        for (std::size_t column = 0; column < survey.columns.size(); ++column) {
            auto& added = sheet.columns[column];
            if (survey.columns[column].counts_percent)
                add_percent_to_label(added.member);
            else if (choices_of(index).of(column).label.empty())
                add_unit_to_label(added.member, survey.columns[column].unit);
            const bool is_imported = !added.is_left_out && added.member.kind != Kind::computed;
            sheet.import.maps.push_back(fmt::format(
                "#{}={}", column + 1, is_imported ? "record." + added.member.name : ""));
            if (is_imported) ask_about_spelling(index, column);
        }
    }

    const std::vector<SheetSurvey>& surveys_;
    const Choices& choices_;
    std::vector<ProposedSheet> sheets_;
    std::vector<std::vector<std::size_t>> keys_;  // sorted hashes, if others can refer to the sheet
    Names names_;
    Names singulars_;
};

}  // namespace

std::string PossibleType::name() const {
    if (has_list_table) return kListTableType;
    return kind == Kind::ref ? fmt::format("ref:{}", target + 1)
                             : std::string{registers::name_kind(kind)};
}

bool ProposedSheet::has_private_members() const {
    return std::ranges::any_of(columns, [](const auto& column) {
        return column.member.is_private && !column.member.is_derived && !column.is_left_out;
    });
}

Proposal propose(const std::vector<SheetSurvey>& surveys, const Choices& choices,
                 const std::function<void()>& tick) {
    check_role(choices.role);
    check_role(choices.audit.erase_role);
    if (choices.audit.sign_off) check_sign_off(*choices.audit.sign_off);
    return Proposer{surveys, choices}.run(tick);
}

}  // namespace design
