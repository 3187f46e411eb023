// SPDX-License-Identifier: Apache-2.0
// What the API asks the read model about totals, and the answer (HTTP.md, Totals).
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/problems.hpp"
#include "api/records/queries.hpp"
#include "base/json.hpp"
#include "lang/utc_offset.hpp"
#include "registers/register.hpp"

namespace api {

inline constexpr std::size_t kTotalledMembersMax = 32;
inline constexpr std::size_t kGroupsMax = 2'000;

struct Grouping {
    enum class Period : std::uint8_t { none, month, year };
    std::string member;
    Period period = Period::none;

    /// Takes MEMBER, `month:MEMBER` or `year:MEMBER`.  An empty text means no groups.
    static std::optional<Grouping> parse(const std::string& text) {
        const auto rest = text.substr(text.find(':') + 1);
        if (text.starts_with("month:")) return Grouping{rest, Period::month};
        if (text.starts_with("year:")) return Grouping{rest, Period::year};
        return text.empty() ? std::nullopt : std::optional{Grouping{text}};
    }
};

struct TotalsQuery {
    RecordQuery records = {};  // only its conditions and rights count
    std::optional<Grouping> group = {};
    std::vector<std::string> of = {};
    lang::UtcOffset zone = {};         // in which a time belongs to a month or a year
    std::string time_zone = {};        // a name such as Europe/Berlin, which replaces `zone`
    bool is_zone_of_contract = false;  // an unknown name then has no effect

    /// Sets `zone`.  If the user names neither an offset nor `time_zone`, both are those of the
    /// contract.
    void choose_zone(std::optional<lang::UtcOffset> named, const registers::Registers& contracts,
                     const std::string& collection);
};

struct MemberTotals {
    std::int64_t count = 0;    // of the values
    std::int64_t lacking = 0;  // private values that are not among them
    /// Each is null if it does not exist.  All but the mean have the form of the member.
    base::Json sum = {}, mean = {}, min = {}, max = {};
    std::int64_t missing = 0;  // cells that are erased, outdated or not converted
    std::int64_t erased = 0;   // of those
    bool operator==(const MemberTotals&) const = default;
};

struct GroupTotals {
    base::Json value = {};     // as a record has it, so a private one is a digest
    std::string key = {};      // of that record
    std::int64_t count = 0;    // of the records
    std::int64_t lacking = 0;  // records that are here because their value cannot be read
    std::vector<MemberTotals> members = {};  // in the order of `of`
    std::int64_t missing = 0;  // records that are here because their cell is erased, for example
    std::int64_t erased = 0;   // of those
};

struct Totals {
    GroupTotals all = {};
    std::vector<GroupTotals> groups = {};  // in ascending order
    std::string unknown_member = {};       // one that the query names, but no record has
    UndecidedCount undecided = {};
};

}  // namespace api
