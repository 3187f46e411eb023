// SPDX-License-Identifier: Apache-2.0
// Describes the arguments of an action: those of a generated one are the columns of its table.
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

/// Describes an argument, or a member of one.
struct FieldDescription {
    bool is_generated = false;
    bool is_key = false;
    bool is_number = false;         // a running number, which the contract gives if it is absent
    bool is_always_stored = false;  // each record has this member
    bool needs_value = false;       // that, or a check keeps it required after a change of type
    std::size_t position = SIZE_MAX;
    std::string hint = {};
    base::Json default_value = {};               // null unless it is a literal
    std::vector<std::string> labels = {};        // in all languages
    std::vector<std::string> former_names = {};  // the newest first
    std::vector<std::pair<std::string, std::string>> choice_labels = {};  // label and value
    std::string time_zone = {};  // of the contract, if it names one
};

class ActionDescription {
  public:
    /// Describes a single function: it knows nothing.
    ActionDescription() = default;
    ActionDescription(SharedRegister contract, const std::string& action);

    [[nodiscard]] const Register& contract() const { return *contract_; }
    /// It is `written` unless the action is generated for a table with a key.
    [[nodiscard]] Verb verb() const { return table_->key.empty() ? Verb::written : action_->verb; }
    /// It is empty, and has no name, for a written action.
    [[nodiscard]] const Table& table() const { return *table_; }
    /// Returns the name for one record, and then its labels.
    [[nodiscard]] std::vector<std::string> singulars() const;
    /// Returns true if the action creates or updates the record in kRecordArgument.
    [[nodiscard]] bool takes_record() const {
        return verb() != Verb::written && action_->takes_record();
    }
    /// Returns true if it refuses a caller whose key a node holds.
    [[nodiscard]] bool needs_own_key() const { return action_->needs_own_key; }
    [[nodiscard]] FieldDescription describe_field(const std::string& path) const;

  private:
    SharedRegister contract_ = std::make_shared<const Register>();
    const Action* action_ = &contract_->action("");
    const Table* table_ = &contract_->table("");
};

}  // namespace registers
