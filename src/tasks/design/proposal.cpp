// SPDX-License-Identifier: Apache-2.0
#include "design/proposal.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "design/names.hpp"
#include "design/proposed_formulas.hpp"
#include "design/proposed_source.hpp"
#include "lang/registers/parse_register.hpp"
#include "registers/types/kind.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::size_t kProposedChoicesMax = 8;
constexpr std::size_t kRowsPerChoiceMin = 3;

/// Returns the kind other than a text that at least so many cells have.
std::optional<Kind> guess_value_kind(const ColumnSurvey& column, std::size_t cells) {
    const auto fits = [&](Kind kind) { return cells > 0 && column.count(kind) >= cells; };
    if (fits(Kind::boolean) && column.has_truth_word) return Kind::boolean;
    if (!has_codes(column)) {
        if (fits(Kind::integer) && column.decimals == 0) return Kind::integer;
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

    Proposal run() {
        const auto contract = Names{}.add(make_label(choices_.title), "register");
        names_ = reserve_collection_names(contract);
        for (std::size_t part = 1; part < kSheetsMax; ++part)
            names_.reserve(name_part(contract, part) + "_index");
        std::vector<std::size_t> included;
        for (std::size_t sheet = 0; sheet < surveys_.size(); ++sheet)
            if (!surveys_[sheet].is_left_out) included.push_back(sheet);
        for (const auto sheet : included) name_sheet(sheet);
        for (const auto sheet : included) choose_key(sheet);
        for (const auto sheet : included) propose_columns(sheet);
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
        for (const auto* label : {&choices_of(index).label, &surveys_[index].name, &choices_.title})
            if (sheet.label.empty()) sheet.label = make_label(*label);
        sheet.collection = names_.add(sheet.label, "sheet");
        sheet.singular = singulars_.add(lang::guess_singular(sheet.collection), "sheet");
    }

    void choose_key(std::size_t index) {
        auto& key = sheets_[index].key;
        const auto& survey = surveys_[index];
        for (const auto& [column, chosen] : choices_of(index).columns)
            if (chosen.is_key && !chosen.is_left_out && column < survey.columns.size())
                key.push_back(column);
        if (key.empty()) {
            key = find_key(survey, choices_of(index));
            const bool has_number =
                choices_.has_protocol_3 &&
                choices_of(index).has_number.value_or(!is_meant_as_key(survey, key));
            const auto missed =
                find_missed_key(survey, choices_of(index), has_number || !key.empty());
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

    /// References form no circle, so that the sheets can be imported one after another.
    [[nodiscard]] std::vector<PossibleType> list_types(std::size_t sheet, std::size_t index,
                                                       bool is_public) const {
        const auto& column = surveys_[sheet].columns[index];
        const auto& key = sheets_[sheet].key;
        const bool is_key = std::ranges::count(key, index) > 0;
        std::vector<PossibleType> types;
        const auto offer = [&](Kind kind, std::size_t count, std::size_t target) {
            if (count * 2 < column.filled && kind != Kind::string) return;
            const int first = surveys_[sheet].find_row([&](std::size_t row) {
                if (kind != Kind::ref || column.hashes[row] == 0)
                    return column.is_misfit(row, kind);
                return !std::ranges::binary_search(keys_[target], column.hashes[row]);
            });
            types.push_back({kind, column.filled - count + column.errors, target, first});
        };
        for (const auto kind : {Kind::string, Kind::text, Kind::integer, Kind::decimal, Kind::date,
                                Kind::boolean, Kind::choice}) {
            const bool suits_key = kind == Kind::string || kind == Kind::date ||
                                   (kind == Kind::integer && key.size() > 1);
            if (is_key ? suits_key : kind != Kind::choice || (is_public && !column.choices.empty()))
                offer(kind, column.count(kind), 0);
        }
        if (choices_.has_protocol_3 && column.has_time_of_day && !is_key)
            offer(Kind::time, column.count(Kind::time), 0);
        for (std::size_t target = 0; target < keys_.size() && column.filled > 0; ++target)
            if (!keys_[target].empty() && !depends_on(target, sheet))
                offer(Kind::ref, count_references(column, keys_[target]), target);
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
                                           const std::vector<PossibleType>& types) const {
        const auto chosen = choices_of(sheet).of(index);
        const auto& column = surveys_[sheet].columns[index];
        const bool may_be_public = chosen.is_public != false;
        for (const auto& type : types)
            if (type.name() == chosen.type) return type;
        for (const auto& type : types)
            if (type.kind == Kind::ref && type.misfits == column.errors && may_be_public &&
                seems_to_refer(sheet, index, type.target))
                return type;
        for (const auto& type : types)
            if (type.kind == Kind::time && column.fits(Kind::time) &&
                !column.doubts.contains(Kind::time))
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
        if (member.kind == Kind::choice) member.choices = survey.choices;
        if (member.kind == Kind::ref) member.target = sheets_[column.type.target].collection;
        member.is_optional = !member.is_key && chosen.is_optional.value_or(
                                                   survey.count_blanks() > 0 || survey.filled == 0);
        member.is_private =
            !member.is_key && member.kind != Kind::ref && !chosen.is_public.value_or(false);
        const bool has_name = !text::to_latin_name(member.label).empty();
        if (!column.is_left_out)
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
        sheet.import = {survey.name, choices_.encoding, choices_of(index).date_order,
                        choices_of(index).decimal_mark, survey.header_row};
        Names names;  // a parameter cannot have the name of a collection
        for (const auto& other : sheets_) names.reserve(other.collection);
        for (std::size_t column = 0; column < survey.columns.size(); ++column)
            sheet.columns.push_back(propose_column(index, column, names));
        propose_formulas(survey, choices_, sheet.columns);
        for (std::size_t column = 0; column < survey.columns.size(); ++column) {
            const auto& added = sheet.columns[column];
            const bool is_imported = !added.is_left_out && added.member.kind != Kind::computed;
            sheet.import.maps.push_back(fmt::format(
                "#{}={}", column + 1, is_imported ? "record." + added.member.name : ""));
            if (is_imported) ask_about_spelling(index, column);
        }
        if (sheet.number) {
            sheet.number->label = make_label(choices_.number_label);
            sheet.number->name = names.add(sheet.number->label, sheet.singular);
        }
        if (const auto& sign_off = choices_.audit.sign_off)
            sheet.sign_off = name_sign_off(*sign_off, names);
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
    return kind == Kind::ref ? fmt::format("ref:{}", target + 1)
                             : std::string{registers::name_kind(kind)};
}

bool ProposedSheet::has_private_members() const {
    return std::ranges::any_of(columns, [](const auto& column) {
        return column.member.is_private && !column.is_left_out;
    });
}

Proposal propose(const std::vector<SheetSurvey>& surveys, const Choices& choices) {
    check_role(choices.role);
    check_role(choices.audit.erase_role);
    if (choices.audit.sign_off) check_sign_off(*choices.audit.sign_off);
    return Proposer{surveys, choices}.run();
}

}  // namespace design
