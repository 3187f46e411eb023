// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "design/member.hpp"
#include "lang/derived/tables.hpp"
#include "lang/syntax.hpp"
#include "registers/register.hpp"

namespace design {

/// The columns that a user's formula can name, and what the user calls them.
struct FormulaScope {
    lang::FormulaTables tables = {};
    /// By `COLLECTION`, `COLLECTION.COLUMN` or `COLLECTION.COLUMN=CHOICE`.
    std::map<std::string, std::string> labels = {};
    bool is_german = false;  // with a decimal comma and German functions
    /// By `COLLECTION.COLUMN`.  A derived column has them if its formula gives only fixed texts.
    std::map<std::string, std::set<std::string>> choices = {};
    bool names_cells = false;  // as in a workbook, where `SUM(B2)` cannot mean a whole column

    /// Ignores mistakes of the source, which the compiler reports.
    static FormulaScope of_source(lang::File file, const std::string& language = {});
    static FormulaScope of_register(const registers::Register& contract,
                                    const std::string& language);

    /// Without a column, it returns the label of the collection.
    [[nodiscard]] std::string label_of(const std::string& collection,
                                       const std::string& column = {}) const;
    /// Returns the stored text of the choice of `COLLECTION.COLUMN` that a user means.  A label
    /// wins over the stored text of another choice.  Throws tables::ImportError.
    [[nodiscard]] std::string read_choice(const std::string& path, const std::string& typed) const;
    /// Returns the columns of `from` that refer to `to`.
    [[nodiscard]] std::vector<std::string> list_references(const std::string& from,
                                                           const std::string& to) const;
};

Kind to_member_kind(lang::TermType type);

}  // namespace design
