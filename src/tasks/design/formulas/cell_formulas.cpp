// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/cell_formulas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>
#include <vector>

#include "design/formulas/cell_ranges.hpp"

namespace design {

namespace {

constexpr int kCellCallDepthMax = 32;

using CellArguments = std::vector<std::string_view>;

/// The name of a column can have any sign.  A bracket in it follows `'`.
std::size_t find_closing_bracket(std::string_view text, std::size_t at) {
    for (int depth = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '\'') ++at;
        if (c == '[') ++depth;
        if (c == ']') --depth;
        if (depth == 0) return at;
    }
    return std::string_view::npos;
}

/// Returns the size of the character at the beginning, or of all that it quotes or brackets.
std::size_t measure_formula_piece(std::string_view text) {
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '"' || c == '\'') at = text.find(c, at + 1);
        if (c == '[') at = find_closing_bracket(text, at);
        if (at == std::string_view::npos) break;
        if (c == '(') ++depth;
        if (c == ')') --depth;
        if (depth <= 0) return at + 1;
    }
    return text.size();
}

/// Returns the size of the name, number or reference at the beginning.
std::size_t measure_formula_word(std::string_view text) {
    std::size_t size = 0;
    while (size < text.size() && !std::string_view{" \r\n\"(),;+-*/%^&=<>"}.contains(text[size]))
        size += measure_formula_piece(text.substr(size));
    return size;
}

/// An .ods file separates them with `;`.
CellArguments split_cell_arguments(std::string_view text) {
    CellArguments arguments;
    for (std::size_t begin = 0, end = 0; begin <= text.size(); begin = ++end) {
        while (end < text.size() && text[end] != ',' && text[end] != ';')
            end += measure_formula_piece(text.substr(end));
        auto argument = text.substr(begin, end - begin);
        argument.remove_prefix(std::min(argument.find_first_not_of(" \r\n"), argument.size()));
        arguments.push_back(argument.substr(0, argument.find_last_not_of(" \r\n") + 1));
    }
    return arguments;
}

/// Returns `<> "paid"` for the criterion `"<>paid"`, and `> 5` for `">5"`.
std::optional<std::string> write_criterion(std::string_view text) {
    if (text == "TRUE" || text == "FALSE" || text == "TRUE()" || text == "FALSE()")
        return fmt::format("= {}", text);
    const bool is_quoted = text.size() > 1 && text.starts_with('"') && text.ends_with('"');
    if (is_quoted) text = text.substr(1, text.size() - 2);
    const auto sign = text.substr(0, text.find_first_not_of("<>="));
    const auto value = text.substr(sign.size());
    const bool is_number = !value.empty() && value.find_first_not_of("0123456789.-%") == value.npos;
    if (value.find_first_of("*?\"") != value.npos || !(is_quoted || is_number)) return std::nullopt;
    return fmt::format("{0} {1}{2}{1}", sign.empty() ? "=" : sign, is_number ? "" : "\"", value);
}

/// Makes a translated formula give 12.5 in place of 0.125.  An empty result stays empty.
std::string scale_to_percent(std::string_view text) {
    const auto word = text.substr(0, measure_formula_word(text));
    const auto rest = text.substr(word.size());
    if (text == R"("")") return std::string{text};
    if (rest == "%") return std::string{word};
    if ((word != "IF" && word != "IFERROR") || !rest.starts_with('(') ||
        measure_formula_piece(rest) != rest.size())
        return fmt::format("({}) * 100", text);
    std::vector<std::string> parts;
    for (const auto part : split_cell_arguments(rest.substr(1, rest.size() - 2)))
        parts.push_back(word == "IF" && parts.empty() ? std::string{part} : scale_to_percent(part));
    return fmt::format("{}({})", word, fmt::join(parts, ", "));
}

/// An empty percentage would count as 0, so a test for emptiness must read the member itself.
bool tests_emptiness(std::string_view rest) {
    const auto value = rest.find_first_not_of(" <>=");
    return value != rest.npos && rest.substr(value).starts_with(R"("")");
}

/// The rows that SUMIFS or one of its relatives selects.
struct ReferringRows {
    std::string collection;
    std::string reference = {};
    std::vector<std::string> conditions = {};

    [[nodiscard]] std::string write_call(std::string_view total, std::string_view path = {}) const {
        return fmt::format(
            "{}([{}]{} BY {}{})", total, collection, path, reference,
            conditions.empty() ? "" : fmt::format(" WHERE AND({})", fmt::join(conditions, ", ")));
    }
};

class CellFormulaTranslator {
  public:
    CellFormulaTranslator(int row, std::size_t sheet, std::span<const SheetSurvey> surveys,
                          std::span<const ProposedSheet> proposed)
        : row_{row}, sheet_{sheet}, surveys_{surveys}, proposed_{proposed} {}

    std::optional<TranslatedFormula> run(std::string_view text, bool counts_percent) {
        require(text.size() + 4 < sheets::kFormulaBytesMax);  // a longer one may have been cut
        if (text.starts_with("of:=")) text.remove_prefix(4);
        if (text.starts_with('+')) text.remove_prefix(1);
        auto translated = translate(text, false);
        if (has_failed_ || inputs_.empty()) return std::nullopt;
        if (counts_percent) translated = scale_to_percent(translated);
        return TranslatedFormula{std::move(translated), std::move(inputs_)};
    }

  private:
    bool require(bool condition) {
        has_failed_ = has_failed_ || !condition;
        return !has_failed_;
    }

    std::string translate(std::string_view text, bool takes_range) {
        takes_range = takes_range && measure_formula_word(text) == text.size();
        std::string result;
        while (!text.empty() && !has_failed_) {
            const auto word = text.substr(0, measure_formula_word(text));
            text.remove_prefix(word.size());
            if (!word.empty() && !text.starts_with('(')) {
                const bool is_literal = word == "TRUE" || word == "FALSE" ||
                                        word.find_first_not_of("0123456789.") == word.npos;
                result += is_literal ? std::string{word} : translate_cells(word, takes_range);
                if (result.ends_with('%') && tests_emptiness(text)) result.pop_back();
                continue;
            }
            const auto piece = text.substr(0, measure_formula_piece(text));
            text.remove_prefix(piece.size());
            if (!piece.starts_with('(')) {
                result += piece;
            } else if (require(piece.ends_with(')') && ++depth_ <= kCellCallDepthMax)) {
                result +=
                    translate_call(word, split_cell_arguments(piece.substr(1, piece.size() - 2)));
                --depth_;
                // The latest of no dates is 0 in a spreadsheet, and empty in a register.
                if (result == extreme_date_ && (text == "=0" || text == ">0" || text == "<>0"))
                    return result + (text == "=0" ? R"( = "")" : R"( <> "")");
            }
        }
        return result;
    }

    std::string translate_call(std::string_view name, const CellArguments& given) {
        for (const std::string_view prefix : {"_xlfn.", "COM.MICROSOFT."})
            if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
        if (name == "IFNA") name = "IFERROR";
        if (name == "TRUE" || name == "FALSE") return std::string{name};
        if (name == "VLOOKUP") return translate_look_up(given);
        const auto total = name.substr(0, name.find("IF"));
        if ((name == "SUMIF" || name == "AVERAGEIF") && given.size() == 3)
            return translate_total(total, given[2], {given[0], given[1]});
        if (name == "SUMIFS" || name == "AVERAGEIFS" || name == "MINIFS" || name == "MAXIFS")
            return translate_total(total, given[0], CellArguments(given.begin() + 1, given.end()));
        if (name == "COUNTIF" || name == "COUNTIFS") return translate_total(total, {}, given);
        const bool was_caught = std::exchange(is_caught_, is_caught_ || name == "IFERROR");
        std::vector<std::string> parts;
        for (const auto argument : given)
            parts.push_back(translate(argument, name == "SUM" || name == "MIN" || name == "MAX"));
        is_caught_ = was_caught;
        if (name == "ISBLANK" && parts[0].ends_with('%')) parts[0].pop_back();
        return fmt::format("{}({})", name, fmt::join(parts, ", "));
    }

    std::string translate_cells(std::string_view word, bool takes_range) {
        const auto cells = find_columns(word);
        require(cells.is_own_row && (takes_range || cells.first.column == cells.last));
        std::vector<std::string> names;
        for (auto column = cells.first.column; column <= cells.last && !has_failed_; ++column)
            names.push_back(name_value({sheet_, column}));
        return fmt::format("{}", fmt::join(names, ", "));
    }

    ColumnPlace find_whole_column(std::string_view word, std::size_t sheet) {
        const auto cells = find_columns(word);
        require(cells.has_all_rows && cells.first.sheet == sheet &&
                cells.first.column == cells.last);
        return cells.first;
    }

    /// `pairs` has ranges and their criteria.  One of them must be the key of the own row.
    ReferringRows translate_criteria(const CellArguments& pairs, std::size_t other) {
        ReferringRows rows{.collection = proposed_[other].collection};
        for (std::size_t at = 0; at < pairs.size(); at += 2) {
            const auto place = find_whole_column(pairs[at], other);
            if (const auto criterion = write_criterion(pairs[at + 1])) {
                rows.conditions.push_back(
                    (tests_emptiness(*criterion) ? name_input(place) : name_value(place)) + ' ' +
                    *criterion);
                continue;
            }
            const auto key = find_columns(pairs[at + 1]);
            require(rows.reference.empty() && key.is_own_row && refers_to(place, key.first));
            rows.reference = name_input(place);
        }
        require(!rows.reference.empty());
        return rows;
    }

    /// Without values, a spreadsheet has 0 for MIN and MAX, and a division by zero for AVERAGE. The
    /// functions of a register would have an empty result.
    std::string translate_total(std::string_view total, std::string_view values,
                                const CellArguments& pairs) {
        if (!require(pairs.size() % 2 == 0 && !pairs.empty())) return {};
        const auto other = find_columns(pairs[0]).first.sheet;
        auto rows = translate_criteria(pairs, other);
        if (total == "COUNT") return rows.write_call(total);
        const auto place = find_whole_column(values, other);
        const auto column = name_input(place);
        if (has_failed_) return {};
        auto call = rows.write_call(total == "AVERAGE" ? "SUM" : total, '.' + column) +
                    (is_percent_input(place) ? "%" : "");
        if (total == "SUM") return call;
        if (total == "AVERAGE") {
            rows.conditions.push_back("NOT(ISBLANK(" + column + "))");
            return fmt::format("({} / {})", call, rows.write_call("COUNT"));
        }
        const auto& member = proposed_[other].columns[place.column].member;
        const auto kind = member.kind == Kind::computed ? member.result : member.kind;
        if (kind != Kind::date && kind != Kind::time) return '(' + call + " + 0)";
        extreme_date_ = call;
        return call;
    }

    std::string translate_look_up(const CellArguments& given) {
        if (!require(given.size() == 4 && (given[3] == "0" || given[3].starts_with("FALSE"))))
            return {};
        const auto reference = find_columns(given[0]);
        const auto table = find_columns(given[1]);
        std::size_t position = 0;
        require(std::from_chars(given[2].begin(), given[2].end(), position).ptr == given[2].end());
        require(reference.is_own_row && table.has_all_rows &&
                refers_to(reference.first, table.first) && position > 0 &&
                position <= table.last - table.first.column + 1);
        return name_value({table.first.sheet, table.first.column + position - 1},
                          name_input(reference.first) + '.');
    }

    [[nodiscard]] bool refers_to(ColumnPlace reference, ColumnPlace key) const {
        const auto& columns = proposed_[reference.sheet].columns;
        if (reference.column >= columns.size()) return false;
        const auto& type = columns[reference.column].type;
        return type.kind == Kind::ref && type.target == key.sheet &&
               (type.name_column ? type.name_column == key.column
                                 : proposed_[key.sheet].key == std::vector{key.column});
    }

    [[nodiscard]] bool is_percent_input(ColumnPlace place) const {
        const auto& columns = surveys_[place.sheet].columns;
        return place.column < columns.size() && columns[place.column].counts_percent;
    }

    /// Returns what the cell means in the workbook, which its member can keep in another form.
    std::string name_value(ColumnPlace place, const std::string& path = {}) {
        const auto name = path + name_input(place);
        if (has_failed_) return {};
        const auto& type = proposed_[place.sheet].columns[place.column].type;
        if (!type.name_column) return is_percent_input(place) ? name + '%' : name;
        const auto named = name + '.' + name_input({type.target, *type.name_column});
        // The workbook has the name in the cell itself, so an empty one is no failed look-up.
        return is_caught_ ? fmt::format(R"(IF(ISBLANK({}), "", {}))", name, named) : named;
    }

    std::string name_input(ColumnPlace place) {
        const auto& columns = proposed_[place.sheet].columns;
        if (!require(place.column + surveys_[place.sheet].link_columns < columns.size())) return {};
        inputs_.insert(place);
        return '[' + columns[place.column].member.name + ']';
    }

    ReferencedColumns find_columns(std::string_view word) {
        const auto found = find_referenced_columns(word, {row_, sheet_, surveys_, proposed_});
        require(found.has_value());
        return found.value_or(ReferencedColumns{{sheet_, 0}});
    }

    int row_;
    std::size_t sheet_;
    std::span<const SheetSurvey> surveys_;
    std::span<const ProposedSheet> proposed_;
    std::set<ColumnPlace> inputs_;
    std::string extreme_date_;  // the last call of MIN or MAX over dates
    bool is_caught_ = false;    // inside IFERROR
    int depth_ = 0;
    bool has_failed_ = false;
};

}  // namespace

std::optional<TranslatedFormula> translate_cell_formula(const sheets::CellFormula& cell,
                                                        ColumnPlace place,
                                                        std::span<const SheetSurvey> surveys,
                                                        std::span<const ProposedSheet> proposed) {
    return CellFormulaTranslator{cell.row, place.sheet, surveys, proposed}.run(
        cell.text, surveys[place.sheet].columns[place.column].counts_percent);
}

}  // namespace design
