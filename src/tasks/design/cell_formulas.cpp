// SPDX-License-Identifier: Apache-2.0
#include "design/cell_formulas.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/formats.hpp"
#include "sheets/cell_values.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

constexpr int kFormulaOperandsMax = 32;

class CellFormulaParser {
  public:
    CellFormulaParser(const sheets::CellFormula& cell, std::span<const std::string> headers)
        : rest_{cell.text}, row_{cell.row}, headers_{headers} {}

    std::optional<Formula> run() {
        accept("of:=");
        const bool is_guarded = accept("IF(");
        const auto tested = is_guarded ? read_cell() : Formula{};
        if (is_guarded)
            for (const char* word : {"=", R"("")", ",", R"("")", ","}) expect(word);
        auto formula = read_sum();
        if (is_guarded) expect(")");
        const auto inputs = list_inputs(formula);
        accept("");
        if (has_failed_ || !rest_.empty() || inputs.empty() ||
            (is_guarded && std::ranges::count(inputs, tested.column) == 0))
            return std::nullopt;
        return formula;
    }

  private:
    /// An .ods file separates arguments with `;`.
    bool accept(std::string_view word) {
        while (rest_.starts_with(' ')) rest_.remove_prefix(1);
        if (has_failed_ || !(rest_.starts_with(word) || (word == "," && rest_.starts_with(';'))))
            return false;
        rest_.remove_prefix(word.size());
        return true;
    }
    void expect(std::string_view word) { require(accept(word)); }
    void require(bool condition) { has_failed_ = has_failed_ || !condition; }
    std::string_view take(std::size_t size) {
        const auto taken = rest_.substr(0, size);
        rest_.remove_prefix(taken.size());
        return taken;
    }

    Formula read_sum() {
        auto sum = read_product();
        for (bool adds = false; (adds = accept("+")) || accept("-");)
            sum = Formula{adds ? Operator::add : Operator::subtract, {sum, read_product()}};
        return sum;
    }

    Formula read_product() {
        auto product = read_operand();
        for (bool multiplies = false; (multiplies = accept("*")) || accept("/");)
            product = Formula{multiplies ? Operator::multiply : Operator::divide,
                              {product, read_operand()}};
        return product;
    }

    Formula read_operand() {
        require(++operands_ <= kFormulaOperandsMax);
        if (accept("-")) return {Operator::subtract, {Formula{}, read_operand()}};
        if (accept("ROUND(")) return read_call(Operator::round);
        if (accept("EDATE(")) return read_call(Operator::add_months);
        if (accept("(")) {
            auto inner = read_sum();
            expect(")");
            return inner;
        }
        const auto digits = take(rest_.find_first_not_of("0123456789."));
        if (digits.empty()) return read_cell();
        const auto parsed = Quantity::parse(digits);
        auto number = parsed.value_or(Quantity{});
        if (accept("%")) number.decimals += 2;
        require(parsed && number.decimals <= contract::kDeclaredDecimalsMax);
        return {.number = number};
    }

    Formula read_call(Operator what) {
        Formula call{what, {read_sum()}};
        expect(",");
        const auto& second = call.parts.emplace_back(read_sum());
        expect(")");
        if (what == Operator::round)
            require(second.what == Operator::number && second.number.decimals == 0 &&
                    second.number.units <= contract::kDeclaredDecimalsMax);
        return call;
    }

    /// Reads `C2`, `$C2`, `[.C2]` or `Table1[[#This Row],[Day]]`.
    Formula read_cell() {
        constexpr std::string_view kThisRow = "[[#This Row],[";
        const bool has_brackets = accept("[.");
        std::size_t column = 0;
        if (const auto open = rest_.find_first_of("[(+-*/,=");
            open != std::string_view::npos && rest_.substr(open).starts_with(kThisRow)) {
            take(open + kThisRow.size());
            const auto header = text::clean(take(rest_.find(']')));
            column =
                static_cast<std::size_t>(std::ranges::find(headers_, header) - headers_.begin());
            expect("]]");
        } else {
            accept("$");
            const auto letters = take(rest_.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
            for (const char letter : letters)
                column = column * 26 + static_cast<std::size_t>(letter & 0x1F);
            --column;
            require(!letters.empty() && letters.size() <= 2);
            expect(std::to_string(row_));
        }
        if (has_brackets) expect("]");
        require(column < headers_.size());
        return {.what = Operator::column, .column = column};
    }

    std::string_view rest_;
    int row_;
    std::span<const std::string> headers_;
    int operands_ = 0;
    bool has_failed_ = false;
};

std::optional<Quantity> read_cell_quantity(const sheets::Cell& cell) {
    if (cell.type == sheets::CellType::number) return Quantity::parse(cell.value);
    const auto days = contract::parse_date(cell.value);
    return days ? std::optional{Quantity{*days, 0, true}} : std::nullopt;
}

bool is_blank_cell(const sheets::Cell& cell) {
    return cell.type == sheets::CellType::text && text::clean(cell.shown).empty();
}

}  // namespace

std::optional<Formula> parse_cell_formula(const sheets::CellFormula& cell,
                                          std::span<const std::string> headers) {
    return CellFormulaParser{cell, headers}.run();
}

bool gives_result(const Formula& formula, sheets::Row row, std::size_t column) {
    const auto stored = row[column];
    std::vector<std::optional<Quantity>> values(row.size());
    for (const auto input : list_inputs(formula)) {
        if (is_blank_cell(row[input])) return is_blank_cell(stored);
        values[input] = read_cell_quantity(row[input]);
    }
    const auto result = evaluate(formula, values);
    if (!result) return false;
    if (result->is_date) return contract::write_date(result->units) == stored.value;
    const auto number = sheets::Decimal::parse(stored.value);
    if (stored.type != sheets::CellType::number || !number) return false;
    // Spreadsheet programs compute in binary, so 100.1 - 100 is 0.0999999999999943.
    const auto exact = static_cast<double>(result->units) /
                       static_cast<double>(contract::power_of_ten(result->decimals));
    return std::abs(exact - number->to_double()) <= 1e-10 + (std::abs(exact) * 1e-14);
}

}  // namespace design
