// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "design/formulas/buttons/button_formulas.hpp"

namespace design {

/// A `DesignValuesRequest` of openapi/schemas.json.
struct ValuesRequest {
    std::string table;
    std::string language = {};
    std::optional<std::int64_t> today = {};  // by default that of the contract
    std::vector<std::string> keys = {};
    std::vector<ButtonFormula> formulas = {};
    /// That many of the first formulas change the record itself.  Its derived columns follow them.
    std::size_t edits = 0;
    std::vector<std::string> adds_to = {};  // the tables that get rows

    /// Throws client::RefusedError for a wrong member, and beyond the limits.
    static ValuesRequest parse(const base::Json& json);
};

/// Returns `DesignValues`.  Calls `tick` for each record.  Throws tables::ImportError.
base::Json compute_button_values(const client::Node& node, const ValuesRequest& request,
                                 const std::function<void()>& tick);

}  // namespace design
