// SPDX-License-Identifier: Apache-2.0
// The forms with which strangers apply for a new record.  Any JSON is accepted as a description,
// and a malformed form is left out.  Approvers and nodes both read them here.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

struct Form {
    std::string collection = {};
    std::string name = {};
    std::vector<std::string> columns = {};
    std::string introduction = {};

    bool operator==(const Form&) const = default;
};

/// `contract` is the payload of its token, or its record.  No form has the name of another one, or
/// of a view.
std::vector<Form> list_forms(const base::Json& contract);

/// Returns the columns for which a form can ask.  `entry` describes a collection.
std::vector<std::string> list_askable_columns(const base::Json& entry);

}  // namespace registers
