// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "lang/builder.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Generates the instructions that protect the records of `owned` collections.  All operands that
/// it gets must be handles that no port changes.
class OwnerCode {
  public:
    /// The action says whose records it may change, and must outlive this.
    OwnerCode(Builder& builder, const Function& action, int generation)
        : builder_{builder}, action_{action}, generation_{generation} {}

    /// Refuses the call unless the caller belongs to an organisation.
    void require_staff();
    /// Refuses the call if a node holds the key of the caller.
    void require_own_key();
    /// From generation 3 on, refuses the call unless this organisation can get a record.
    void check_recipient(const Operand& organisation);
    /// Refuses the call if the record exists and the action may not change it for this caller.
    void check(const Collection& collection, const Operand& key);
    /// Does the same, and returns R, which has `value` with the owner of the record.  That of a new
    /// record is the caller's organisation.  With `hands_over`, an owner in `value` stays.
    Operand set_owner(const Collection& collection, const Operand& key, const Operand& value,
                      bool hands_over);

  private:
    /// Uses a port with two operands, and jumps if its result is 0.
    void call_or_jump(contract::Port port, const Operand& x, const Operand& v,
                      const Operand& label);
    void fail(const std::string& message);
    void check_parties(const Collection& collection, const Operand& key,
                       const std::vector<std::string>& parties);
    /// The cells are made only when needed, so other programs keep their addresses.
    Operand cell(std::optional<Operand>& made);

    Builder& builder_;
    const Function& action_;
    int generation_;
    std::optional<Operand> result_;
    std::optional<Operand> recipient_;
    std::optional<Operand> owner_;
    std::optional<Operand> record_;
};

}  // namespace lang
