// SPDX-License-Identifier: Apache-2.0
// The named lists of a register, and the forms with which strangers apply for a new record.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/condition.hpp"
#include "registers/labels.hpp"

namespace registers {

struct View {
    std::string collection = {};
    std::string name = {};
    Conditions where = {};
    std::string sort = {};                  // COLUMN, -COLUMN or an empty text
    std::string group = {};                 // COLUMN, month:COLUMN, year:COLUMN or an empty text
    std::vector<std::string> columns = {};  // none means all
    bool needs_attention = false;
    std::vector<std::string> roles = {};  // for whom it is meant; they are no right
    Labels labels = {};
    base::Json spelling = {};  // see Table::spelling

    [[nodiscard]] bool is_meant_for(const std::vector<std::string>& wallet_roles) const;
    /// Whether its rows depend on who asks.
    [[nodiscard]] bool needs_caller() const;
    /// Returns the columns of its conditions.
    [[nodiscard]] std::vector<std::string> list_tested() const;
};

struct Form {
    std::string collection = {};
    std::string name = {};
    std::vector<std::string> columns = {};  // each can follow one reference, which is the same
    std::string introduction = {};          // as the source has it
    std::string office = {};
    std::string declaration = {};  // if there is one, the sender must tick it
    Labels labels = {};
    Labels introductions = {};

    bool operator==(const Form&) const = default;
};

}  // namespace registers
