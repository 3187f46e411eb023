// SPDX-License-Identifier: Apache-2.0
// Lists all that decides what a column means, and who can put a value into it.
//
// The code of a generated action changes with each column of its table.  So the facts have its
// rights instead, which is sound only if the version matches its source.  Nothing is known about
// code that an author has written, so it counts as a whole as soon as it uses the table.
#pragma once
#include <set>
#include <string>
#include <utility>

#include "base/json.hpp"
#include "lang/syntax.hpp"
#include "registers/differences/column_renames.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

class ColumnFacts {
  public:
    /// The facts name the columns as `names` does.  Both arguments must outlive this.
    ColumnFacts(const ContractDraft& version, const ColumnRenames& names);

    /// Also adds the table, its key, and the columns from which this one gets its values.
    void add_column(const std::string& collection, const std::string& column);
    /// It is false if the source of one of the two does not declare the tables.
    [[nodiscard]] bool is_same_as(const ColumnFacts& other) const;

  private:
    void add(base::Json::Array fact);
    void add_table(const lang::Collection& table);
    void add_written_code(const lang::Collection& table);
    [[nodiscard]] bool runs_written_code(const std::string& action,
                                         const lang::Collection& table) const;
    void add_labels(const lang::Collection& table, const std::string& column);
    void add_stored(const lang::Collection& table, const std::string& column);
    void add_writers(const lang::Collection& table, const std::string& column);
    void add_formula(const lang::Collection& table, const std::string& column,
                     const std::string& formula);
    [[nodiscard]] const base::Json& find_entry(const lang::Collection& table) const;
    [[nodiscard]] std::string identify(const lang::Collection& table,
                                       const std::string& column) const;

    const ContractDraft& version_;
    const ColumnRenames& names_;
    lang::File file_;
    bool is_complete_ = true;
    std::set<std::string> tables_;
    std::set<std::pair<std::string, std::string>> columns_;
    std::set<std::string> facts_;
};

}  // namespace registers
