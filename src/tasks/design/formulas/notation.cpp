// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/notation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "tables/remark.hpp"
#include "text/letter_case.hpp"

namespace design {

using lang::Operation;

namespace {

constexpr auto kFormulaWords = std::to_array<FormulaWord>({
    {Operation::unequal, "<>"},
    {Operation::at_most, "<="},
    {Operation::at_least, ">="},
    {Operation::equal, "="},
    {Operation::less, "<"},
    {Operation::greater, ">"},
    {Operation::add, "+"},
    {Operation::subtract, "-"},
    {Operation::multiply, "*"},
    {Operation::divide, "/"},
    {Operation::negate, "-"},
    {Operation::today, "TODAY", "HEUTE"},
    {Operation::either, "OR", "ODER"},
    {Operation::both, "AND", "UND"},
    {Operation::invert, "NOT", "NICHT"},
    {Operation::choose, "IF", "WENN"},
    {Operation::if_error, "IFERROR", "WENNFEHLER"},
    {Operation::exists, "ISBLANK", "ISTLEER"},
    {Operation::round, "ROUND", "RUNDEN"},
    {Operation::round_up, "ROUNDUP", "AUFRUNDEN"},
    {Operation::round_down, "ROUNDDOWN", "ABRUNDEN"},
    {Operation::floor, "INT", "GANZZAHL"},
    {Operation::absolute, "ABS", "ABS"},
    {Operation::modulo, "MOD", "REST"},
    {Operation::add_months, "EDATE", "EDATUM"},
    {Operation::make_date, "DATE", "DATUM"},
    {Operation::year, "YEAR", "JAHR"},
    {Operation::month, "MONTH", "MONAT"},
    {Operation::day, "DAY", "TAG"},
    {Operation::subtract, "DAYS", "TAGE"},
    {Operation::years, "DATEDIF", "DATEDIF"},
    {Operation::months, "DATEDIF", "DATEDIF"},
    {Operation::sum_of, "SUM", "SUMME"},
    {Operation::count_of, "COUNT", "ANZAHL"},
    {Operation::average_of, "AVERAGE", "MITTELWERT"},
    {Operation::least_of, "MIN", "MIN"},
    {Operation::greatest_of, "MAX", "MAX"},
    {Operation::least, "MIN", "MIN"},
    {Operation::greatest, "MAX", "MAX"},
});

/// Says what to write instead of some functions of a spreadsheet.
struct FunctionAdvice {
    std::string_view names;  // each is between commas
    const char* code;
    const char* message;
};

constexpr auto kFunctionAdvice = std::to_array<FunctionAdvice>({
    {",sumif,sumifs,countif,countifs,counta,minifs,maxifs,averageif,averageifs,"
     "mittelwertwenn,mittelwertwenns,"
     "summewenn,summewenns,zählenwenn,zählenwenns,anzahl2,minwenns,maxwenns,",
     "formula_conditional",
     "Instead of {0}, name a table that refers to this one, as in SUM(Payments.Amount WHERE Method "
     "= \"Card\") or COUNT(Payments). AVERAGE, MIN and MAX work like SUM."},
    {",vlookup,hlookup,xlookup,lookup,index,match,sverweis,wverweis,xverweis,verweis,vergleich,",
     "formula_look_up",
     "Instead of {0}, write the column that refers to the other table, a dot, and the column that "
     "you need, as in Course.Price."},
    {",&,concat,concatenate,textjoin,textkette,verketten,textverketten,", "formula_join",
     "A formula cannot join texts with {0}. Give each text its own column. To join conditions, "
     "write AND(Fee > 0, Due < TODAY())."},
});

}  // namespace

std::span<const FormulaWord> list_formula_words() { return kFormulaWords; }

std::string name_operation(Operation operation, const FormulaScope& scope) {
    const auto* word = std::ranges::find(kFormulaWords, operation, &FormulaWord::operation);
    if (word == kFormulaWords.end()) return {};
    return std::string{scope.is_german && !word->german.empty() ? word->german : word->english};
}

bool is_word_byte(char byte) {
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') ||
           (byte >= '0' && byte <= '9') || byte == '_' || static_cast<unsigned char>(byte) >= 0x80;
}

void refuse_formula(const char* code, const char* message, const std::string& subject,
                    const std::string& detail) {
    throw tables::ImportError{{code, fmt::format(fmt::runtime(message), subject, detail),
                               base::Json::object({{"detail", detail}, {"subject", subject}})}};
}

void refuse_function(const std::string& name, const FormulaScope& scope) {
    for (const auto& [names, code, message] : kFunctionAdvice)
        if (names.contains(',' + text::fold_case(name) + ',')) refuse_formula(code, message, name);
    std::set<std::string_view> known;
    for (const auto& word : kFormulaWords)
        if (!word.german.empty()) known.insert(scope.is_german ? word.german : word.english);
    refuse_formula("formula_function", "A register has no function {0}. It has these: {1}", name,
                   fmt::format("{}", fmt::join(known, ", ")));
}

}  // namespace design
