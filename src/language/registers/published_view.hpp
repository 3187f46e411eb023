// SPDX-License-Identifier: Apache-2.0
// The views of a contract that have the member `published`.  The consensus rules do not check a
// description, so any JSON is accepted, and a malformed view is left out.  Approvers and nodes
// both read them here, so a node publishes nothing that the approvers were not told.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

struct PublishedView {
    std::string collection = {};
    std::string name = {};
    std::vector<std::string> columns = {};
    base::Json::Array where = {};
    std::string sort = {};                          // one of the columns, possibly after a `-`
    std::vector<std::string> private_columns = {};  // of `columns`
    bool has_private_condition = false;
    std::set<std::string> derived = {};  // those of its columns and conditions
    // The stored columns that these two need, also through derived ones.
    std::set<std::string> shown_inputs = {};
    std::set<std::string> tested_inputs = {};

    /// Returns the conditions on derived columns, or the others.
    [[nodiscard]] base::Json::Array list_conditions(bool of_derived) const;
    bool operator==(const PublishedView&) const = default;
};

/// `contract` is the payload of its token, or its record.  The views have different names.
std::vector<PublishedView> list_published_views(const base::Json& contract);

}  // namespace registers
