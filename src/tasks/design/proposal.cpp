// SPDX-License-Identifier: Apache-2.0
#include "design/proposal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "design/columns/column_questions.hpp"
#include "design/columns/drop_downs.hpp"
#include "design/columns/key_choice.hpp"
#include "design/columns/kinds.hpp"
#include "design/columns/labels.hpp"
#include "design/columns/odd_cells.hpp"
#include "design/columns/type_choice.hpp"
#include "design/formulas/proposed_formulas.hpp"
#include "design/names.hpp"
#include "design/proposed_source.hpp"
#include "registers/types/kind.hpp"
#include "tables/cell_checks.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::ptrdiff_t kProposedNotesMax = 20;

tables::Remark describe_doubtful_key(const ProposedSheet& sheet) {
    std::vector<std::string> labels;
    labels.reserve(sheet.key.size());
    for (const auto column : sheet.key)
        labels.push_back(name_column(sheet.columns[column].member, column));
    const auto names = fmt::format("{}", fmt::join(labels, ", "));
    return {"doubtful_key",
            fmt::format("The key ({}) does not look like an id, and becomes public permanently.",
                        names),
            base::Json::object({{"columns", names}})};
}

std::vector<tables::RowNote> list_sheet_notes(const SheetSurvey& survey,
                                              const std::vector<ProposedColumn>& columns) {
    std::vector<std::string> labels;
    for (std::size_t index = 0; index < columns.size(); ++index) {
        const auto& member = columns[index].member;
        const auto& list = survey.columns[index].drop_down;
        if (list && !columns[index].is_left_out &&
            (member.kind != Kind::choice || list->values.empty()) && member.kind != Kind::ref &&
            member.kind != Kind::boolean)
            labels.push_back(name_column(member, index));
    }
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

class Proposer {
  public:
    /// The last surveys are those of the tables in `context`.
    Proposer(const std::vector<SheetSurvey>& surveys, const Choices& choices,
             ProposalContext context)
        : surveys_{surveys},
          choices_{choices},
          context_{std::move(context)},
          sheets_(surveys.size()) {
        for (auto index = count_own_sheets(); const auto& table : context_.tables) {
            sheets_[index] = table.sheet;
            references_.set_targets(index++, table.targets);
        }
    }

    Proposal run(const std::function<void()>& tick) {
        const auto& contract = context_.contract;
        std::vector<std::size_t> included;
        for (std::size_t sheet = 0; sheet < surveys_.size(); ++sheet)
            if (!surveys_[sheet].is_left_out) included.push_back(sheet);
        for (const auto sheet : included) name_sheet(sheet);
        choose_keys(surveys_, choices_, sheets_, references_);
        for (const auto sheet : included) propose_columns(sheet);
        for (const auto sheet : included) mark_name_columns(sheet);
        propose_formulas(surveys_, choices_, sheets_, tick);
        for (const auto sheet : included) finish_sheet(sheet);
        for (std::size_t sheet = 0; sheet < surveys_.size(); ++sheet) {
            if (!surveys_[sheet].is_joined_part) continue;
            sheets_[sheet].notes = list_sheet_notes(surveys_[sheet], {});
            sheets_[sheet].questions = surveys_[sheet].questions;
        }
        std::vector<std::size_t> order;
        for (const auto sheet : included) references_.add_to_order(sheet, order);
        const bool is_complete = std::ranges::all_of(included, [this](std::size_t sheet) {
            return (!sheets_[sheet].key.empty() || sheets_[sheet].number) &&
                   std::ranges::none_of(sheets_[sheet].questions, &tables::Question::is_open);
        });
        sheets_.resize(count_own_sheets());
        Proposal proposal{contract, std::move(sheets_), std::move(order), {}};
        if (is_complete && !included.empty()) proposal.source = write_source(proposal, choices_);
        return proposal;
    }

  private:
    [[nodiscard]] std::size_t count_own_sheets() const {
        return surveys_.size() - context_.tables.size();
    }

    [[nodiscard]] const SheetChoices& choices_of(std::size_t sheet) const {
        return choices_.of(surveys_[sheet].name);
    }

    void name_sheet(std::size_t index) {
        auto& sheet = sheets_[index];
        const auto& list_of = surveys_[index].list_of;
        sheet.label = choose_label(surveys_[index], choices_);
        sheet.role = choices_of(index).role.empty() ? choices_.role : choices_of(index).role;
        if (!choices_of(index).role.empty()) check_role(sheet.role);
        const auto names =
            choices_.retired.name_table(sheet.label + (list_of.empty() ? "" : " list"), "sheet",
                                        context_.collections, context_.singulars);
        sheet.collection = names.collection;
        sheet.singular = names.singular;
    }

    void mark_name_columns(std::size_t sheet) {
        for (std::size_t index = 0; index < sheets_[sheet].columns.size(); ++index) {
            auto& column = sheets_[sheet].columns[index];
            const auto names = column.type.name_column;
            if (!names || column.is_left_out) continue;
            sheets_[column.type.target].columns[*names].names_rows = true;
            if (auto note = references_.find_repeated_name({sheet, index}))
                column.doubt = std::move(note);
        }
    }

    [[nodiscard]] ProposedColumn propose_column(std::size_t sheet, std::size_t index,
                                                Names& names) const {
        const auto& survey = surveys_[sheet].columns[index];
        const auto chosen = choices_of(sheet).of(index);
        ProposedColumn column;
        auto& member = column.member;
        member.is_key = std::ranges::contains(sheets_[sheet].key, index);
        member.label = make_label(chosen.label.empty() ? survey.header : chosen.label);
        if (index == surveys_[sheet].heading_column && chosen.label.empty() &&
            !make_label(choices_.heading_label).empty())
            member.label = make_label(choices_.heading_label);
        column.is_left_out =
            chosen.is_left_out ||
            (survey.filled == 0 && !member.is_key &&
             (member.label.empty() || surveys_[sheet].columns.size() > kPrivateColumnsMax));
        const TypeChooser types{surveys_[sheet], {sheet, index}, choices_, references_};
        column.types = types.list(sheets_[sheet].key);
        column.type = types.choose(column.types);
        member.kind = column.type.kind;
        if (member.kind == Kind::number) member.pattern = survey.series.value_or("");
        member.characters = choose_length(survey, member.is_key);
        member.decimals = choose_decimals(survey, chosen.decimals);
        column.missed_type = types.find_missed(column);
        if (member.kind == Kind::choice)
            member.choices = list_choices(survey, chosen.is_public.value_or(false), choices_);
        if (member.kind == Kind::ref) member.target = sheets_[column.type.target].collection;
        member.is_optional =
            !member.is_key && chosen.is_optional.value_or(surveys_[sheet].list_of.empty());
        column.has_blanks = survey.count_blanks() > 0 ||
                            (survey.stray_words.count > 0 && tables::needs_digits(member.kind)) ||
                            survey.filled == 0;
        member.is_private =
            !member.is_key && member.kind != Kind::ref && !chosen.is_public.value_or(false);
        const bool has_name = !text::to_latin_name(member.label).empty();
        if (!surveys_[sheet].list_of.empty())
            member.name =
                names.add(survey.header, sheets_[sheet].singular);  // an import looks for it
        else if (!column.is_left_out)
            member.name = names.add(has_name ? member.label : fmt::format("column {}", index + 1),
                                    sheets_[sheet].singular);
        if (column.is_left_out) return column;
        column.doubt = types.find_doubt(member);
        column.doubtful_reference = types.find_doubtful_reference(column);
        return column;
    }

    void ask_about_spelling(std::size_t sheet, std::size_t index) {
        const auto& survey = surveys_[sheet].columns[index];
        const auto& member = sheets_[sheet].columns[index].member;
        auto& questions = sheets_[sheet].questions;
        const auto ask = [&](const char* code, const char* option, const char* what,
                             const std::vector<tables::Question::Choice>& choices) {
            if (choices.empty() ||
                std::ranges::contains(questions, option, &tables::Question::option))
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
        auto names = context_.members;  // a parameter cannot have the name of a collection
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
            if (!is_imported) continue;
            ask_about_spelling(index, column);
            settle_odd_cells(survey, column, sheet);
        }
        for (auto& question : ask_about_columns(surveys_, sheets_, index, choices_))
            sheet.questions.push_back(std::move(question));
        if (sheet.has_doubtful_key)
            sheet.notes.insert(sheet.notes.begin(),
                               {survey.header_row, describe_doubtful_key(sheet)});
    }

    const std::vector<SheetSurvey>& surveys_;
    const Choices& choices_;
    ProposalContext context_;
    std::vector<ProposedSheet> sheets_;
    References references_{surveys_, sheets_};
};

}  // namespace

std::string PossibleType::name() const {
    if (has_list_table) return kListTableType;
    if (!registered.empty()) return "ref:" + registered;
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
    check_roles(choices);
    const auto contract = choices.retired.name_contract(make_label(choices.title));
    ProposalContext context{contract, reserve_collection_names(contract)};
    return Proposer{surveys, choices, std::move(context)}.run(tick);
}

Proposal propose_within(const ProposalContext& context, std::vector<SheetSurvey> surveys,
                        const Choices& choices, const std::function<void()>& tick) {
    for (const auto& table : context.tables) surveys.push_back(table.survey);
    return Proposer{surveys, choices, context}.run(tick);
}

}  // namespace design
