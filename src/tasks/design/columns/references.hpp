// SPDX-License-Identifier: Apache-2.0
// Finds the columns whose cells mean the rows of another table, by their keys or by their names.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "design/proposal.hpp"

namespace design {

/// Returns the type for a column whose cells must have one of these sorted hashes.
PossibleType fit_values(const SheetSurvey& sheet, const ColumnSurvey& column, PossibleType type,
                        const std::vector<std::size_t>& hashes);

/// References form no circle, so that the sheets can be imported one after another.
class References {
  public:
    /// Both lists must outlive the object, which sees the columns that are proposed later.
    References(std::span<const SheetSurvey> surveys, std::span<const ProposedSheet> proposed)
        : surveys_{surveys}, sheets_{proposed}, targets_(surveys.size()) {}

    /// Sets the columns by whose values other sheets can mean the rows of this one.
    void set_targets(std::size_t sheet, const std::vector<std::size_t>& columns);
    [[nodiscard]] bool is_target(ColumnPlace place) const;
    /// Whether other sheets may find the rows by this column, although it is not their key.
    [[nodiscard]] bool has_row_names(ColumnPlace place) const;

    /// Returns the best reference to each table, however many cells do not fit.
    [[nodiscard]] std::vector<PossibleType> list(ColumnPlace place) const;
    /// Returns the reference to the table whose rows the drop-down of a column names.
    [[nodiscard]] std::optional<PossibleType> find_listed(ColumnPlace place) const;
    /// Returns the reference among `types` that the column is likeliest to mean.
    [[nodiscard]] std::optional<PossibleType> find_likely(
        ColumnPlace place, std::span<const PossibleType> types) const;
    /// Returns a reference among `types` that fits, but has too little evidence.
    [[nodiscard]] std::optional<PossibleType> find_doubtful(
        ColumnPlace place, std::span<const PossibleType> types) const;
    /// Whether so few cells do not fit that the reference is proposed.
    [[nodiscard]] bool fits(ColumnPlace place, const PossibleType& type) const;
    /// Whether the column refers to another table although it could identify its own rows.
    [[nodiscard]] bool clearly_refers(ColumnPlace place) const;
    /// Reports the first cell with a name that several rows of the target have.
    [[nodiscard]] std::optional<tables::RowNote> find_repeated_name(ColumnPlace place) const;

    /// Appends the sheet after those to which it refers.
    void add_to_order(std::size_t sheet, std::vector<std::size_t>& order) const;

  private:
    enum class Evidence : std::uint8_t { none, doubtful, clear };
    struct Target {
        std::size_t column;
        std::vector<std::size_t> hashes;  // sorted, and without names that several rows have
    };
    [[nodiscard]] const ColumnSurvey& survey_of(ColumnPlace place) const {
        return surveys_[place.sheet].columns[place.column];
    }
    [[nodiscard]] const ColumnSurvey& survey_of(const PossibleType& type) const;
    [[nodiscard]] PossibleType refer(ColumnPlace place, std::size_t sheet,
                                     const Target& target) const;
    [[nodiscard]] bool names_sheet(ColumnPlace place, std::size_t sheet) const;
    [[nodiscard]] Evidence weigh(ColumnPlace place, const PossibleType& type) const;
    [[nodiscard]] bool depends_on(std::size_t sheet, std::size_t other) const;

    std::span<const SheetSurvey> surveys_;
    std::span<const ProposedSheet> sheets_;
    std::vector<std::vector<Target>> targets_;  // by sheet
};

}  // namespace design
