// SPDX-License-Identifier: Apache-2.0
// The columns that formulas can use, and the one check of their names and types.  The compiler
// makes the tables of a source, the evaluator of a description, and the designer of a proposal.
#pragma once
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "lang/derived/term.hpp"

namespace lang {

inline constexpr std::size_t kDerivedColumnsMax = 64;  // of one collection
inline constexpr int kDerivedChainMax = 16;            // of columns that each use the next one

struct FormulaColumn {
    std::string name;
    TermType type = {};       // if that of a derived column is `blank`, it gets that of its formula
    bool is_private = false;  // a derived column is private if one of its inputs is
    bool is_optional = false;
    std::string target = {};    // the collection of a `ref`
    std::string replaced = {};  // the member that has its value until a record is converted
    // Only a derived column has these.
    std::optional<Term> formula = {};
    Position position = {};
    std::string after = {};
    // `check_formulas` sets these.
    int level = 0;  // above that of the derived columns that it uses; 0 if it has no result
    std::set<std::string> reads = {};  // the collections of the linked records that it needs
};

/// By the name of the collection.
using FormulaTables = std::map<std::string, std::vector<FormulaColumn>>;

/// Returns null if there is no such collection or column.
const FormulaColumn* find_column(const FormulaTables& tables, const std::string& collection,
                                 std::string_view name);

/// Gives all formulas their types, and replaces constants by their values.
std::vector<FormulaMistake> check_formulas(FormulaTables& tables,
                                           const std::map<std::string, Term>& constants = {});

}  // namespace lang
