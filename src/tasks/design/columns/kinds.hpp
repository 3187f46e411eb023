// SPDX-License-Identifier: Apache-2.0
// What the cells of one column say about its type.
#pragma once
#include <cstddef>
#include <optional>

#include "design/columns/column_survey.hpp"

namespace design {

/// Returns the kind other than a text that at least that many cells have.
std::optional<Kind> guess_value_kind(const ColumnSurvey& column, std::size_t cells);
/// Returns the kind that keeps all values of a column, other than a reference.
Kind guess_kind(const ColumnSurvey& column, bool is_public);
/// `chosen` is the wish of the user, or 0.
std::size_t choose_decimals(const ColumnSurvey& column, std::size_t chosen);
std::size_t choose_length(const ColumnSurvey& column, bool is_key);

}  // namespace design
