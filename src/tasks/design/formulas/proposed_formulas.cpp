// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/proposed_formulas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "design/columns/labels.hpp"
#include "design/formula.hpp"
#include "design/formula_results.hpp"
#include "design/formulas/cell_formulas.hpp"
#include "design/names.hpp"

namespace design {

namespace {

constexpr std::size_t kOpenFormulasMax = 64;  // of which each reads the next one
constexpr std::size_t kNamedDifferencesMax = 20;

/// The formula that most records of a column have.
struct UsualFormula {
    TranslatedFormula translated;  // empty if a register cannot compute it
    std::string written;
    std::set<int> other_rows = {};  // they have another formula
};

/// Formulas that differ only in their spelling count together.
UsualFormula find_usual_formula(ColumnPlace place, std::span<const SheetSurvey> surveys,
                                std::span<const ProposedSheet> proposed) {
    const auto& cells = surveys[place.sheet].columns[place.column].formulas;
    std::vector<UsualFormula> all;
    std::map<std::string, std::size_t> counts;
    for (const auto& cell : cells) {
        all.push_back(
            {translate_cell_formula(cell, place, surveys, proposed).value_or(TranslatedFormula{}),
             cell.text});
        counts[all.back().translated.text] += cell.rows.size();
    }
    auto usual = *std::ranges::max_element(
        all, {}, [&counts](const UsualFormula& one) { return counts.at(one.translated.text); });
    for (std::size_t index = 0; index < all.size(); ++index)
        if (all[index].translated.text != usual.translated.text)
            usual.other_rows.insert(cells[index].rows.begin(), cells[index].rows.end());
    return usual;
}

tables::Remark keep_values(const char* code, const std::string& why,
                           base::Json params = base::Json::object()) {
    return {code, "becomes values, because " + why + '.', std::move(params)};
}

tables::Remark describe_hard_formula() {
    return keep_values("formula_hard", "a register cannot compute it");
}

void name_differences(const Member& member, const ResultDifferences& differences,
                      tables::Remark& remark) {
    const auto& rows = differences.rows;
    remark.message +=
        fmt::format(" Cells that differ from it are ignored: {}, the first in row {}.", rows.size(),
                    *rows.begin());
    remark.params.set("count", static_cast<std::int64_t>(rows.size()));
    remark.params.set("row", *rows.begin());
    if (rows.size() > 1) {
        std::vector<int> named(std::next(rows.begin()), rows.end());
        named.resize(std::min(named.size(), kNamedDifferencesMax - 1));
        const auto next = fmt::format("{}", fmt::join(named, ", "));
        remark.message += " The next such rows are: " + next + '.';
        remark.params.set("next", next);
    }
    const auto change = fmt::format("{:+.{}f}", differences.change, member.decimals);
    if (change.find_first_of("123456789") == std::string::npos) return;
    remark.message += " That changes the total by " + change + '.';
    remark.params.set("change", change);
}

tables::Remark describe_taken_formula(const Member& member, const ResultDifferences& differences,
                                      bool uses_today) {
    auto remark = member.is_derived
                      ? tables::Remark{"formula_derived", "is computed whenever it is read."}
                      : tables::Remark{"formula_computed", "is computed at each change."};
    if (uses_today) {
        remark.message += " It depends on the day, so the results in the file were not compared.";
        remark.params.set("today", 1);
    }
    if (differences.is_rounded) {
        remark.message += fmt::format(" Its results are rounded to {} decimals.", member.decimals);
        remark.params.set("decimals", static_cast<std::int64_t>(member.decimals));
    }
    if (differences.total > 0) {
        const auto total = fmt::format("{:.{}f}", differences.total, member.decimals);
        remark.message +=
            fmt::format(" So their total differs by {} from that in the file.", total);
        remark.params.set("total", total);
    }
    if (!differences.rows.empty()) name_differences(member, differences, remark);
    return remark;
}

/// Returns the decimals that the format of the results shows, if they have such a format.
std::optional<std::size_t> find_format_decimals(const SheetSurvey& survey, std::size_t column) {
    std::size_t most = 0;
    for (const auto row : survey.body) {
        const auto cell = row[column];
        if (cell.type != sheets::CellType::number || cell.shown == cell.value) continue;
        const auto& surveyed = survey.columns[column];
        const auto shown =
            tables::count_shown_decimals(cell.shown, read_cell_value(surveyed, cell));
        const std::size_t percent_decimals = surveyed.counts_percent ? 2 : 4;
        most = std::max({most, shown, cell.shown.contains('%') ? percent_decimals : 0});
    }
    if (most == 0 || most > contract::kDeclaredDecimalsMax) return std::nullopt;
    return most;
}

class FormulaProposer {
  public:
    FormulaProposer(std::span<const SheetSurvey> surveys, const Choices& choices,
                    std::span<ProposedSheet> proposed, const std::function<void()>& tick)
        : surveys_{surveys}, choices_{choices}, proposed_{proposed}, tick_{tick} {}

    /// A formula can read the result of another one, which is decided first.
    void decide(ColumnPlace place) {
        const auto& cells = surveys_[place.sheet].columns[place.column].formulas;
        auto& column = find_column(place);
        if (cells.empty() || column.formula || column.is_left_out) return;
        tick_();
        const auto usual = find_usual_formula(place, surveys_, proposed_);
        open_.insert(place);
        auto remark = decide_inputs(place, usual.translated) ? make_computed(place, usual)
                                                             : describe_hard_formula();
        open_.erase(place);
        const auto& written = usual.written;
        const auto shown = make_label(written.substr(written.starts_with("of:=") ? 4 : 0));
        remark.message = fmt::format("The formula ={} {}", shown, remark.message);
        remark.params.set("formula", shown);
        remark.params.set("label", column.member.label);
        remark.column = place.column;
        column.formula = std::move(remark);
    }

  private:
    [[nodiscard]] ProposedColumn& find_column(ColumnPlace place) const {
        return proposed_[place.sheet].columns[place.column];
    }

    /// Returns false if no register could have these inputs.  A table of names gives its numbers.
    bool decide_inputs(ColumnPlace place, const TranslatedFormula& formula) {
        if (formula.text.empty() || !surveys_[place.sheet].cells || open_.size() > kOpenFormulasMax)
            return false;
        return std::ranges::all_of(formula.inputs, [this](ColumnPlace input) {
            if (open_.contains(input)) return false;
            decide(input);
            return surveys_[input.sheet].cells && !find_column(input).type.has_list_table;
        });
    }

    /// The members have no labels, which a formula could mistake for the names of others.
    [[nodiscard]] std::vector<FormulaTable> list_tables(const Member* replaced,
                                                        const Member* by) const {
        std::vector<FormulaTable> all;
        for (const auto& sheet : proposed_) {
            if (sheet.collection.empty()) continue;
            auto& members = all.emplace_back(FormulaTable{sheet.collection, {}}).members;
            for (const auto& column : sheet.columns)
                if (const auto* member = &column.member == replaced ? by : &column.member;
                    member != nullptr && !column.is_left_out)
                    members.emplace_back(*member).label.clear();
        }
        return all;
    }

    /// Names the inputs for which the user can choose something else.
    [[nodiscard]] tables::Remark explain_refusal(const TranslatedFormula& formula) const {
        std::vector<std::string> labels;
        for (const auto input : formula.inputs) {
            const auto& column = find_column(input);
            const bool could_be_typed =
                std::ranges::any_of(column.types, [](const PossibleType& type) {
                    return type.kind == Kind::decimal || type.kind == Kind::date;
                });
            if (column.is_left_out || (column.type.kind == Kind::string && could_be_typed))
                labels.push_back(name_column(column.member, input.column));
        }
        if (labels.empty()) return describe_hard_formula();
        const auto inputs = fmt::format("{}", fmt::join(labels, ", "));
        return keep_values("formula_inputs", "these inputs are texts or are left out: " + inputs,
                           base::Json::object({{"inputs", inputs}}));
    }

    /// Columns that are still empty have become texts.  If the formula needs numbers, they get the
    /// type of its other numbers.
    void retype_empty_inputs(ColumnPlace place, const TranslatedFormula& formula) {
        const auto& own = find_column(place).member;
        const auto is_valid = [&] {
            return design_formula(formula.text, {.name = own.name}, list_tables(&own, nullptr),
                                  proposed_[place.sheet].collection, std::nullopt)
                .has_value();
        };
        const auto has_kind = [&](Kind kind) {
            return std::ranges::any_of(formula.inputs, [&](ColumnPlace input) {
                return find_column(input).member.kind == kind;
            });
        };
        const auto kind =
            has_kind(Kind::integer) && !has_kind(Kind::decimal) ? Kind::integer : Kind::decimal;
        std::map<ColumnPlace, ProposedColumn> empty;
        for (const auto input : formula.inputs)
            if (const auto& survey = surveys_[input.sheet];
                !proposed_[input.sheet].is_registered && survey.columns[input.column].filled == 0 &&
                find_column(input).type.kind == Kind::string && !find_column(input).member.is_key &&
                choices_.of(survey.name).of(input.column).type.empty())
                empty.emplace(input, find_column(input));
        if (empty.empty() || is_valid()) return;
        for (const auto& [input, before] : empty)
            find_column(input).member.kind = find_column(input).type.kind = kind;
        if (is_valid()) return;
        for (const auto& [input, before] : empty) find_column(input) = before;
    }

    tables::Remark make_computed(ColumnPlace place, const UsualFormula& usual) {
        const auto& formula = usual.translated;
        const auto& survey = surveys_[place.sheet];
        const auto& collection = proposed_[place.sheet].collection;
        auto& column = find_column(place);
        retype_empty_inputs(place, formula);
        auto member = design_formula(formula.text, {.name = column.member.name},
                                     list_tables(&column.member, nullptr), collection,
                                     find_format_decimals(survey, place.column));
        if (!member) return explain_refusal(formula);
        const auto prepared = prepare_formulas(list_tables(&column.member, &*member));
        const auto* derived = prepared.find(collection, member->name);
        if (derived == nullptr) return describe_hard_formula();
        const PossibleType type{Kind::computed};
        const auto chosen = choices_.of(survey.name).of(place.column);
        const bool is_wanted = chosen.type == type.name();
        const bool has_other_wish = !chosen.type.empty() || column.type.kind == Kind::ref ||
                                    chosen.is_public == member->is_private;
        const bool is_key = column.member.is_key || column.names_rows;
        if (!is_key) column.types.push_back(type);
        if (is_key || (has_other_wish && !is_wanted))
            return keep_values("formula_declined",
                               "the column is a key, or has its own type or privacy");
        auto differences = compare_results(prepared, *derived, place, surveys_, proposed_);
        // Another formula can have the same result today, or none in the file.
        differences.rows.insert(usual.other_rows.begin(), usual.other_rows.end());
        if (!is_wanted && (differences.typed_row != 0 || !differences.rows.empty())) {
            const int row =
                differences.typed_row != 0 ? differences.typed_row : *differences.rows.begin();
            return keep_values(
                "formula_differs",
                fmt::format("row {} has another result. The type computed would ignore it", row),
                base::Json::object({{"row", row}}));
        }
        member->label = column.member.label;
        column = {.member = std::move(*member), .types = column.types, .type = type};
        return describe_taken_formula(column.member, differences, derived->uses_today);
    }

    std::span<const SheetSurvey> surveys_;
    const Choices& choices_;
    std::span<ProposedSheet> proposed_;
    const std::function<void()>& tick_;
    std::set<ColumnPlace> open_;  // their inputs are being decided
};

}  // namespace

void propose_formulas(std::span<const SheetSurvey> surveys, const Choices& choices,
                      std::span<ProposedSheet> proposed, const std::function<void()>& tick) {
    FormulaProposer proposer{surveys, choices, proposed, tick};
    for (std::size_t sheet = 0; sheet < proposed.size(); ++sheet)
        for (std::size_t column = 0; column < proposed[sheet].columns.size(); ++column)
            proposer.decide({sheet, column});
}

}  // namespace design
