// SPDX-License-Identifier: Apache-2.0
// The rules of totals and groups (HTTP.md, Totals).  They work on sort keys, from which numbers,
// dates and times can be read back exactly.  So the node parses no record to add up a member.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/records/totals_query.hpp"
#include "registers/cell.hpp"
#include "registers/table.hpp"
#include "text/time_zones.hpp"

namespace read_model {

/// Returns the members that are numbers, apart from the key and the revision.
std::vector<std::string> list_amounts(const registers::Table& description);
/// Returns the decimals of the mean of a member.
int count_mean_decimals(const registers::ColumnType& type);

/// Returns the value that has this sort key.  Returns nullopt if the key does not tell, as for a
/// long text or a missing value, or if the value does not have this type.
std::optional<base::Json> restore_value(std::string_view sort_key,
                                        const registers::ColumnType& type);

/// Collects records and their values, in any order.  All functions throw api::QueryRefusal.
class Tally {
  public:
    /// nullopt means that a private value cannot be read.
    using SortKey = std::optional<std::string_view>;

    /// The query must outlive it.  Its member `records` is not used.
    Tally(const api::TotalsQuery& query, const registers::Table& description);

    /// Counts records with this value of the member that is grouped by, and returns the number of
    /// their group.  Without groups, the value is not used.  `example` identifies one of them.
    std::uint32_t add_records(SortKey value, std::int64_t example, std::int64_t count = 1);
    /// Counts a record whose derived column has no result, so that it has no group of its own.
    std::uint32_t add_marked_record(registers::Cause cause, std::int64_t example);
    /// Says that records in the group without a value are there because their cell is missing.
    void add_ungrouped(std::int64_t count, std::int64_t erased = 0) {
        ungrouped_ += count;
        ungrouped_erased_ += erased;
    }
    /// `member` is an index into `of`.
    void add_value(std::uint32_t group, std::size_t member, SortKey value);
    /// Counts a cell of a derived column that has no result.
    void add_mark(std::uint32_t group, std::size_t member, registers::Cause cause);
    /// Counts a cell that is erased, outdated or not converted.
    void add_missing(std::uint32_t group, std::size_t member, bool is_erased = false) {
        ++groups_[group].sums[member].missing;
        if (is_erased) ++groups_[group].sums[member].erased;
    }

    /// Returns a text by which the groups are in ascending order.
    [[nodiscard]] const std::string& order_of(std::uint32_t group) const {
        return groups_.at(group).order;
    }
    /// `describe` gets an example of a group, and sets its value.  It is not called for a month, a
    /// year, or the records without a value.
    [[nodiscard]] api::Totals finish(
        const std::function<void(std::int64_t example, api::GroupTotals&)>& describe) const;

  private:
    __extension__ using Wide = __int128;

    /// Values are whole numbers here: units of the last decimal, days or seconds.
    struct Sum {
        Wide total = 0;
        std::int64_t count = 0;
        std::int64_t lacking = 0;
        std::int64_t min = INT64_MAX;
        std::int64_t max = INT64_MIN;
        std::int64_t missing = 0;
        std::int64_t erased = 0;

        void add(const Sum& other);
    };
    struct Group {
        std::string order;
        std::int64_t example = 0;
        std::vector<Sum> sums;
        std::int64_t count = 0;
        std::int64_t lacking = 0;
    };

    static text::TimeZone find_zone(const api::TotalsQuery& query);
    std::uint32_t find_group(std::string_view sort_key, std::int64_t example);
    [[nodiscard]] std::string find_order(std::string_view sort_key) const;
    [[nodiscard]] api::MemberTotals write_sum(const Sum& sum, std::size_t member) const;
    [[nodiscard]] api::GroupTotals write_group(const Group& group) const;

    const api::TotalsQuery& query_;
    text::TimeZone zone_ = find_zone(query_);
    registers::ColumnType grouped_type_;
    std::vector<registers::ColumnType> types_;  // of `of`
    std::vector<Group> groups_;
    std::map<std::string, std::uint32_t> numbers_;  // of the groups, by their order
    std::int64_t ungrouped_ = 0;
    std::int64_t ungrouped_erased_ = 0;
    /// Equal values usually follow each other.
    std::string last_key_;
    std::uint32_t last_group_ = 0;
};

}  // namespace read_model
