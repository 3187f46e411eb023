// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>

#include "base/json.hpp"
#include "ledger/state.hpp"
#include "read_model/selection.hpp"
#include "registers/cell_history.hpp"

namespace read_model {

/// Shows the records of an earlier height in the present columns.  Their current form would drop
/// the values of each member that a change of type has replaced since.  It follows the versions of
/// the contract, so it works with every generation of the compiler.
class EarlierForm {
  public:
    /// `state` is the newest one.  The collection must outlive the form.
    EarlierForm(const Collection& collection, const std::string& name, const ledger::State& state,
                base::Height at);

    /// Whether any column, or this one, had another member at that height.
    [[nodiscard]] bool has_conversions() const { return !old_members_.empty(); }
    [[nodiscard]] bool is_converted(const std::string& member) const {
        return old_members_.contains(member);
    }
    /// Returns the current form, in which a column without a value has that of its old member.
    [[nodiscard]] base::Json show(const base::Json& stored) const;
    /// Adds the present members of those that were erased.
    [[nodiscard]] registers::ErasedNames show(registers::ErasedNames erased) const;

  private:
    const registers::Table& now_;
    registers::Table then_;
    /// By the present member.  During a conversion there are two, and the newer one comes first.
    std::multimap<std::string, std::string> old_members_;
};

}  // namespace read_model
