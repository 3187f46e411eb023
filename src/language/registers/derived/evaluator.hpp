// SPDX-License-Identifier: Apache-2.0
// Computes derived columns when records are read (SPEC, section 5, "Derived columns").
//
// It counts as a spreadsheet does.  An empty number is 0, and only the result is rounded: a column
// that uses another derived column gets its exact value.  An empty date gives an empty result.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/derived/tables.hpp"
#include "lang/utc_offset.hpp"
#include "registers/cell.hpp"
#include "registers/types/value_type.hpp"
#include "text/time_zones.hpp"

namespace registers {

/// A stored member that a formula reads.
struct DerivedInput {
    std::size_t index = 0;  // in DerivedColumns::inputs
    std::string collection;
    std::string member;  // its present name
};

/// The records as one reader may see them.  The evaluator gets all its inputs here.
class DerivedSource {
  public:
    virtual ~DerivedSource() = default;
    /// Returns the plain value in the current form of the record.  It is null if the member or the
    /// record is absent.
    virtual Cell read(const DerivedInput& input, const std::string& key) = 0;
    /// Returns the keys of the records of `reference.collection` whose member names this key.
    virtual std::expected<std::vector<std::string>, Cause> list_referring(
        const DerivedInput& reference, const std::string& key) = 0;
};

struct DerivedColumn {
    std::string collection;
    std::string name;
    ColumnType type;    // it is private if an input is
    base::Json schema;  // of a result
    std::string after;  // the member or derived column that it follows; empty if it is the first
    // These three include what it needs through other derived columns.
    std::vector<std::size_t> inputs = {};      // for `read`, as indexes in DerivedColumns::inputs
    std::vector<std::size_t> references = {};  // the same for `list_referring`
    bool uses_today = false;
    std::size_t index = 0;   // in DerivedColumns::all
    bool is_linked = false;  // it reads other records
};

struct DerivedPlan;
struct Table;

/// The prepared formulas of one contract, which read only its own collections.  It has no values
/// and never changes, so readers and threads can share it.  Copies share their data.
class DerivedColumns {
  public:
    DerivedColumns();
    /// A column that the compiler would refuse is left out.
    DerivedColumns(const std::vector<Table>& tables, lang::UtcOffset offset);
    DerivedColumns(lang::FormulaTables tables, lang::UtcOffset offset);

    /// Those of one collection have the order of the source.
    [[nodiscard]] const std::vector<DerivedColumn>& all() const;
    /// Returns null if there is no such column.
    [[nodiscard]] const DerivedColumn* find(std::string_view collection,
                                            std::string_view name) const;
    [[nodiscard]] const std::vector<DerivedInput>& inputs() const;

  private:
    friend class DerivedEvaluator;
    std::shared_ptr<const DerivedPlan> plan_;
};

/// Serves one request of one reader.  It remembers the results that other formulas use, so the time
/// for a whole column is linear in the number of records.  The source must not change meanwhile.
class DerivedEvaluator {
  public:
    /// `today` is counted from 1970-01-01.  `zone` says to which day a time belongs.  If it is
    /// empty, the offset of the contract does.
    DerivedEvaluator(const DerivedColumns& columns, DerivedSource& source, std::int64_t today,
                     text::TimeZone zone = {});
    ~DerivedEvaluator();

    /// Requires: the column is one of `columns`.
    Cell evaluate(const DerivedColumn& column, const std::string& key);

  private:
    class Run;
    std::unique_ptr<Run> run_;
};

}  // namespace registers
