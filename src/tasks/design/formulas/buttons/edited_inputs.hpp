// SPDX-License-Identifier: Apache-2.0
// Computes the derived columns that a record will have after a button has changed it.
#pragma once
#include <expected>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "registers/derived/evaluator.hpp"

namespace design {

/// The inputs of another source, with other cells in one record.
class EditedInputs : public registers::DerivedSource {
  public:
    /// `stored` must outlive the object.  `cells` has the present names of the columns.
    EditedInputs(registers::DerivedSource& stored, std::string table, std::string key,
                 std::map<std::string, registers::Cell> cells);

    registers::Cell read(const registers::DerivedInput& input, const std::string& key) override;
    std::expected<std::vector<std::string>, registers::Cause> list_referring(
        const registers::DerivedInput& reference, const std::string& key) override;

  private:
    registers::DerivedSource& stored_;
    std::string table_;
    std::string key_;
    std::map<std::string, registers::Cell> cells_;
};

/// Returns the derived columns of the table that use one of the `edited` columns.  It leaves out
/// those that search a table of `growing`, because only the contract knows all values of a new row.
std::vector<const registers::DerivedColumn*> list_following_columns(
    const registers::DerivedColumns& plan, const registers::Table& table,
    const std::set<std::string>& edited, const std::vector<std::string>& growing);

}  // namespace design
