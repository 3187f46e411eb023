// SPDX-License-Identifier: Apache-2.0
// The derived columns of the listed collection.  No result outlives its request, so none can be
// stale, reach another caller, or survive the erasure of an input.
#pragma once
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "read_model/filters.hpp"
#include "read_model/linked/linked_tables.hpp"
#include "registers/derived/evaluator.hpp"

namespace read_model {

/// Its functions throw as those of CellReader do.
class DerivedCells final : private registers::DerivedSource {
  public:
    struct Result {
        std::int64_t record = 0;
        std::string sort_key;  // a mark has that of a missing value
        registers::Cell value;
    };

    /// `names` are columns of the listed collection.  Requires: the query has `today`.
    DerivedCells(LinkedTables& tables, const api::RecordQuery& query,
                 registers::DerivedColumns formulas, const std::vector<std::string>& names);

    [[nodiscard]] bool has(const std::string& name) const { return own_.contains(name); }
    /// Returns the member `derived` of a row.  It has marks instead of throwing TooManyCells.
    base::Json describe(const std::string& key);
    /// Returns the cells of the selected records, or of all, in the order of their numbers.
    std::vector<Result> compute_column(const std::string& name,
                                       const std::optional<RecordIds>& selected);
    /// Applies those of the filters that name derived columns.
    Verdict test(std::int64_t record, const std::vector<SortKeyFilter>& filters);

  private:
    registers::Cell read(const registers::DerivedInput& input, const std::string& key) override;
    std::expected<std::vector<std::string>, registers::Cause> list_referring(
        const registers::DerivedInput& reference, const std::string& key) override;
    registers::Cell evaluate(const registers::DerivedColumn* column, const std::string& key);
    Result compute_cell(const registers::DerivedColumn* column, std::int64_t record);

    LinkedTables& tables_;
    std::string collection_;
    registers::DerivedColumns columns_;
    registers::DerivedEvaluator evaluator_;
    std::map<std::string, const registers::DerivedColumn*> own_;  // null: its formula is invalid
    /// Computes the private results that the answer shows.  It remembers nothing from filters and
    /// orders, so the log of reads learns of all their inputs.
    registers::DerivedEvaluator shown_;
    bool is_showing_ = false;
};

}  // namespace read_model
