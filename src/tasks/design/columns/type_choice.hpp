// SPDX-License-Identifier: Apache-2.0
// Lists the types that a column can have, and chooses one.
#pragma once
#include <cstddef>
#include <optional>
#include <vector>

#include "design/columns/references.hpp"

namespace design {

class TypeChooser {
  public:
    /// The arguments must outlive the object.
    TypeChooser(const SheetSurvey& sheet, ColumnPlace place, const Choices& choices,
                const References& references);

    /// `key` has the columns of the key of the sheet.  The first type is a string.
    [[nodiscard]] std::vector<PossibleType> list(const std::vector<std::size_t>& key) const;
    [[nodiscard]] PossibleType choose(std::vector<PossibleType> types) const;
    /// Returns the type that the column would have got, if a few cells had not made it a text.
    [[nodiscard]] std::optional<PossibleType> find_missed(const ProposedColumn& proposed) const;
    /// Returns a reference about which the user must be asked.
    [[nodiscard]] std::optional<PossibleType> find_doubtful_reference(
        const ProposedColumn& proposed) const;
    /// Says why a column has not got the type that its cells fit, or what its chosen type loses.
    [[nodiscard]] std::optional<tables::RowNote> find_doubt(const Member& member) const;

  private:
    const SheetSurvey& sheet_;
    const ColumnSurvey& column_;
    ColumnPlace place_;
    const Choices& choices_;
    ColumnChoices chosen_;
    const References& references_;
};

}  // namespace design
