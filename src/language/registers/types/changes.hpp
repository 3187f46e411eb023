// SPDX-License-Identifier: Apache-2.0
// Which other types a stored column can get.  The designer enforces this, and the page offers it.
#pragma once
#include <cstddef>
#include <optional>

#include "base/json.hpp"
#include "registers/types/kind.hpp"

namespace registers {

struct Column;

/// The type of a column before or after a change.
struct ChangingType {
    Kind kind = Kind::string;
    std::size_t decimals = 0;  // of a decimal
    bool is_private = false;

    [[nodiscard]] bool has_values_of(const ChangingType& other) const {
        return kind == other.kind && (kind != Kind::decimal || decimals == other.decimals);
    }
};

bool has_adjustable_length(Kind kind);
/// A change of the length alone is not covered.
bool is_convertible(const ChangingType& old, const ChangingType& next);

/// Returns a RegisterChanges of openapi/schemas.json, or nothing if its type cannot change.  The
/// column must not be a part.
std::optional<base::Json> write_changes(const Column& column);

}  // namespace registers
