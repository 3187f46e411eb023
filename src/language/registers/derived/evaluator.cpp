// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/evaluator.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ranges>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "contract/formats.hpp"
#include "lang/derived/derived_columns.hpp"
#include "registers/derived/operands.hpp"
#include "registers/derived/plan.hpp"
#include "registers/table.hpp"

namespace registers {

using lang::Operation;
using lang::Term;

class DerivedEvaluator::Run {
  public:
    Run(std::shared_ptr<const DerivedPlan> plan, DerivedSource& source, std::int64_t today,
        text::TimeZone zone)
        : plan_{std::move(plan)},
          source_{source},
          today_{today},
          zone_{std::move(zone)},
          known_(plan_->columns.size()) {}

    Cell evaluate(std::size_t column, const std::string& key) {
        const auto& slot = plan_->slots.at(column);
        return compute(*slot.formula, key).to_cell(slot.type, plan_->offset);
    }

  private:
    struct RankedRow {
        Operand rank;
        Operand value;
    };
    using BestRows = std::map<std::string, RankedRow>;  // by their group

    Operand compute(const Term& term, const std::string& key) {
        switch (term.operation) {
            case Operation::literal: return Operand::of_literal(term);
            case Operation::today: return {today_};
            case Operation::column:
                return term.slot < known_.size() ? read_derived(term.slot, key)
                                                 : read_stored(plan_->slots[term.slot], key);
            case Operation::follow: return follow(term, key);
            case Operation::choose: return fill_number(term, choose(term, key));
            case Operation::if_error: return fill_number(term, replace_error(term, key));
            case Operation::least:
            case Operation::greatest: return fill_number(term, fold_parts(term, key));
            case Operation::sum_of:
            case Operation::average_of:
            case Operation::count_of: return fold_referring(term, key, Operation::add);
            case Operation::least_of: return fold_referring(term, key, Operation::least);
            case Operation::greatest_of: return fold_referring(term, key, Operation::greatest);
            default: return apply(term, key);  // `apply_operation` names all operations
        }
    }

    /// A function of a spreadsheet returns 0 for an empty cell.
    static Operand fill_number(const Term& term, Operand result) {
        if (result.state == Operand::State::empty && term.type.is(lang::TermType::Kind::number))
            result.state = Operand::State::present;
        return result;
    }

    /// Times count days at the fixed offset, so that their differences are durations.  A time moves
    /// to the clock of the zone where its day is wanted, and a day moves back where it meets a
    /// time.
    Operand compute_part(const Term& term, const Term& part, const std::string& key) {
        using enum lang::TermType::Kind;
        constexpr std::array kTakingDays{Operation::floor, Operation::add_months, Operation::year,
                                         Operation::month, Operation::day,        Operation::years,
                                         Operation::months};
        auto result = compute(part, key);
        if (!zone_ || !result.is_present()) return result;
        const bool takes_days = std::ranges::contains(kTakingDays, term.operation);
        const auto is_time = [](const Term& one) { return one.type.is(time); };
        if (takes_days ? !is_time(part)
                       : !part.type.is(date) || std::ranges::none_of(term.parts, is_time))
            return result;
        const auto offset = plan_->offset.minutes * 60;
        const auto seconds =
            (result.number * Fraction{contract::kSecondsPerDay}).to_integer(Rounding::floor);
        if (!seconds || !contract::write_instant(*seconds)) return result;
        const auto shift = takes_days ? zone_(*seconds - offset) - offset
                                      : offset - zone_(*seconds - zone_(*seconds));
        return Operand::of_number(result.number + Fraction{shift, contract::kSecondsPerDay});
    }

    Operand apply(const Term& term, const std::string& key) {
        std::array<Operand, 3> operands;
        for (std::size_t i = 0; i < term.parts.size(); ++i) {
            operands.at(i) = compute_part(term, term.parts[i], key);
            if (operands[i].is_marked()) return operands[i];
        }
        return apply_operation(term.operation, std::span{operands}.first(term.parts.size()));
    }

    Operand read_derived(std::size_t column, const std::string& key) {
        if (const auto found = known_[column].find(key); found != known_[column].end())
            return found->second;
        const auto& slot = plan_->slots[column];
        auto result = compute(*slot.formula, key);
        if (result.is_unknown()) result = Operand::of_empty_cell(slot.type);
        return known_[column][key] = std::move(result);
    }

    Operand read_stored(const DerivedPlan::Slot& slot, const std::string& key) {
        const auto cell = source_.read(plan_->inputs[slot.input], key);
        if (slot.replaced_input && cell && cell->is_null()) return read_replaced(slot, key);
        return Operand::of_cell(cell, slot.type, plan_->offset);
    }

    Operand read_replaced(const DerivedPlan::Slot& slot, const std::string& key) {
        auto cell = source_.read(plan_->inputs[*slot.replaced_input], key);
        if (cell && !cell->is_null()) {
            const auto converted =
                read_in_type(*cell, read_column_type(lang::make_result_schema(slot.type)));
            if (!converted) return Operand::of_mark(Cause::not_converted);
            cell = *converted;
        }
        return Operand::of_cell(cell, slot.type, plan_->offset);
    }

    Operand follow(const Term& term, const std::string& key) {
        const auto& slot = plan_->slots[term.parts[0].slot];
        auto reference = read_stored({.type = slot.type, .input = slot.input}, key);
        if (reference.is_present()) return compute(term.parts[1], reference.text);
        // The text that a reference replaces need not be a key.
        if (slot.replaced_input && !reference.is_marked()) reference = read_replaced(slot, key);
        if (reference.is_marked()) return reference;
        return reference.is_present() ? Operand::of_mark(Cause::not_converted)
                                      : Operand::of_empty_cell(term.type);
    }

    Operand choose(const Term& term, const std::string& key) {
        auto condition = compute(term.parts[0], key);
        if (condition.is_marked() || condition.is_unknown()) return condition;
        return compute_part(term, term.parts[condition.is_true() ? 1 : 2], key);
    }

    /// An input that the reader lacks is no error of the formula, so its mark stays.
    Operand replace_error(const Term& term, const std::string& key) {
        auto result = compute(term.parts[0], key);
        if (result.is_marked() &&
            (result.mark == Cause::division_by_zero || result.mark == Cause::too_large))
            return compute(term.parts[1], key);
        return result;
    }

    static Operand fold(Operation step, Operand result, Operand next) {
        if (next.is_marked()) return next;
        return apply_operation(step, std::array{std::move(result), std::move(next)});
    }

    Operand fold_parts(const Term& term, const std::string& key) {
        auto result = Operand::of_empty_cell(term.type);
        bool is_unknown = false;
        for (const Term& part : term.parts) {
            auto next = compute_part(term, part, key);
            // `max(0, today - due)` has no result without `due`, but `max(start, due)` has one.
            if (next.is_unknown() && part.type.is(lang::TermType::Kind::number)) is_unknown = true;
            result = fold(term.operation, std::move(result), std::move(next));
            if (result.is_marked()) return result;
        }
        if (is_unknown) return {.state = Operand::State::unknown};
        return result;
    }

    /// A record that fails the left side of an `&&` does not count, so its other inputs may be
    /// missing.
    Operand test_referring(const Term& condition, const std::string& key) {
        if (condition.operation != Operation::both) return compute(condition, key);
        auto first = test_referring(condition.parts[0], key);
        if (first.is_marked() || !first.is_true()) return first;
        return test_referring(condition.parts[1], key);
    }

    /// Returns the values of the records that count, or else the first mark.
    std::expected<std::vector<Operand>, Cause> list_counted(const Term& term,
                                                            const std::vector<std::string>& keys) {
        const Term* condition = lang::find_row_condition(term);
        const Term* selection = lang::find_selection(term);
        std::vector<Operand> values;
        BestRows best;
        for (const auto& key : keys) {
            const auto test = condition ? test_referring(*condition, key) : Operand::of_truth(true);
            if (test.is_marked()) return std::unexpected{test.mark};
            if (!test.is_true()) continue;
            auto value = compute(term.parts[1], key);
            if (value.is_marked()) return std::unexpected{value.mark};
            if (selection == nullptr)
                values.push_back(std::move(value));
            else if (const auto mark = offer_row(*selection, key, std::move(value), best))
                return std::unexpected{*mark};
        }
        for (auto& row : best | std::views::values) values.push_back(std::move(row.value));
        return values;
    }

    /// Of records with the same rank, the greatest value counts, so their order does not matter.
    std::optional<Cause> offer_row(const Term& selection, const std::string& key, Operand value,
                                   BestRows& best) {
        const auto rank = compute(selection.parts[1], key);
        const auto group = compute(selection.parts[2], key);
        for (const Operand* input : {&rank, &group})
            if (input->is_marked()) return input->mark;
        if (!rank.is_present()) return std::nullopt;
        const auto name = group.to_cell(selection.parts[2].type, plan_->offset);
        if (!name) return name.error().cause;
        const auto [known, is_new] = best.try_emplace(base::write_json(*name), rank, value);
        const auto holds = [](Operation comparison, const Operand& a, const Operand& b) {
            return apply_operation(comparison, std::array{a, b}).is_true();
        };
        const bool wants_lowest = selection.operation == Operation::lowest_per;
        auto& kept = known->second;
        if (holds(wants_lowest ? Operation::less : Operation::greater, rank, kept.rank) ||
            (holds(Operation::equal, rank, kept.rank) && value.is_present() &&
             (!kept.value.is_present() || holds(Operation::greater, value, kept.value))))
            kept = {rank, std::move(value)};
        return std::nullopt;
    }

    Operand fold_referring(const Term& term, const std::string& key, Operation step) {
        const auto& reference = plan_->slots[term.parts[0].slot];
        if (reference.replaced_input) return Operand::of_mark(Cause::not_converted);
        const auto keys = source_.list_referring(plan_->inputs[reference.input], key);
        if (!keys) return Operand::of_mark(keys.error());
        auto counted = list_counted(term, *keys);
        if (!counted) return Operand::of_mark(counted.error());
        auto result = step == Operation::add ? Operand{} : Operand::of_empty_cell(term.type);
        std::int64_t values = 0;
        for (auto& next : *counted) {
            if (!next.is_present()) continue;
            ++values;
            result = fold(step, std::move(result), std::move(next));
            if (result.is_marked()) return result;
        }
        if (term.operation != Operation::average_of) return result;
        if (values == 0) return Operand::of_empty_cell(term.type);
        return fold(Operation::divide, std::move(result), {Fraction{values}});
    }

    std::shared_ptr<const DerivedPlan> plan_;
    DerivedSource& source_;
    Fraction today_;
    text::TimeZone zone_;
    std::vector<std::unordered_map<std::string, Operand>> known_;  // for each derived column
};

DerivedEvaluator::DerivedEvaluator(const DerivedColumns& columns, DerivedSource& source,
                                   std::int64_t today, text::TimeZone zone)
    : run_{std::make_unique<Run>(columns.plan_, source, today, std::move(zone))} {}

DerivedEvaluator::~DerivedEvaluator() = default;

Cell DerivedEvaluator::evaluate(const DerivedColumn& column, const std::string& key) {
    return run_->evaluate(column.index, key);
}

}  // namespace registers
