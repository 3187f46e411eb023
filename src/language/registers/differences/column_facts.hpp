// SPDX-License-Identifier: Apache-2.0
// Lists all that decides what a column means, and who can put a value into it.
//
// The program of an action changes with each column of the tables that it uses.  So the facts have
// the rights and the written code instead, which is sound only if the version matches its source.
#pragma once
#include <map>
#include <set>
#include <string>
#include <utility>

#include "base/json.hpp"
#include "lang/syntax.hpp"
#include "registers/differences/column_renames.hpp"
#include "registers/differences/contract_difference.hpp"
#include "registers/differences/written_code.hpp"

namespace registers {

class ColumnFacts {
  public:
    /// The facts name the columns as `names` does.  Both arguments must outlive this.
    ColumnFacts(const ContractDraft& version, const ColumnRenames& names);

    /// Also adds its table, and the columns from which this one gets its values.
    void add_column(const std::string& collection, const std::string& column);
    /// It is false if the source of one of the two does not declare the tables.
    [[nodiscard]] bool is_same_as(const ColumnFacts& other) const;

  private:
    void add(base::Json::Array fact);
    void add_table(const lang::Collection& table);
    /// Adds the code, and each column that it can read.
    void add_code(const WrittenCode::Reach& code);
    /// Adds the functions and constants of a condition, and returns its text.
    std::string add_condition(const lang::Collection& table, const lang::Condition& condition);
    void add_labels(const lang::Collection& table, const Column& column);
    void add_stored(const lang::Collection& table, const Column& column);
    void add_writers(const lang::Collection& table, const std::string& column);
    void add_formula(const lang::Collection& table, const std::string& column,
                     const std::string& formula);
    [[nodiscard]] const Table& describe(const lang::Collection& table) const;
    [[nodiscard]] std::string identify(const lang::Collection& table,
                                       const std::string& column) const;

    const ContractDraft& version_;
    const ColumnRenames& names_;
    WrittenCode code_;
    bool is_complete_ = true;
    std::map<std::string, WrittenCode::Reach> writers_;  // of each table that was added
    std::set<std::pair<std::string, std::string>> columns_;
    std::set<std::string> facts_;
};

}  // namespace registers
