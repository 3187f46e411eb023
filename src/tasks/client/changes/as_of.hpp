// SPDX-License-Identifier: Apache-2.0
// Finds the block after which a collection is read, for a height, a day or a time.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/node.hpp"
#include "lang/utc_offset.hpp"

namespace client {

struct AsOf {
    std::int64_t height = 0;
    std::optional<base::Time> time = {};  // the last second, unless the user has named a height
    lang::UtcOffset zone = {};
    bool has_passed = true;  // `time` was over when the node answered

    /// The day for the conditions of a view.
    [[nodiscard]] std::optional<std::int64_t> day() const;
    /// Returns `block 17`, or `2027-03-31 23:59:59 UTC+02:00 (block 17)`.  It also says if that
    /// time has not come yet.
    [[nodiscard]] std::string describe() const;
};

/// Returns `&utc_offset=MINUTES`, or nothing.
std::string write_zone_parameter(std::optional<lang::UtcOffset> zone);
/// Reads the member `utc_offset` of an answer.  Throws RefusedError.
lang::UtcOffset read_zone(const base::Json& answer);

/// `moment` has a form of registers::Moment.  Throws as the requests of client::Node do.
AsOf request_as_of(const Node& node, const std::string& collection, const std::string& moment,
                   std::optional<lang::UtcOffset> zone);

}  // namespace client
