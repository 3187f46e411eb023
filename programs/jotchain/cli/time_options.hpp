// SPDX-License-Identifier: Apache-2.0
// The options with which commands name days, times and their zone.
#pragma once
#include <optional>
#include <string>

#include "api/handler_checks.hpp"
#include "cli/command_line.hpp"
#include "client/changes/as_of.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "lang/utc_offset.hpp"
#include "registers/period.hpp"

namespace programs {

/// `option` is the name for the message.  Throws UsageError.
inline registers::Moment parse_moment(const std::string& option, const std::string& text) {
    if (const auto moment = registers::Moment::parse(text)) return *moment;
    throw client::UsageError{option + " must be " + registers::kMomentForms + '.'};
}

struct ZoneOption {
    std::string text;

    void add_to(cli::Command& command) {
        command.add_text("--utc-offset OFFSET", text,
                         "time zone of dates, such as +02:00 (default: that of the contract)");
    }
    /// Returns nullopt if the user has named none.  Throws UsageError.
    [[nodiscard]] std::optional<lang::UtcOffset> parse() const {
        const auto zone = lang::UtcOffset::parse(text);
        if (zone || text.empty()) return zone;
        throw client::UsageError{"--utc-offset must be from -14:00 to +14:00, such as +05:30."};
    }
};

inline void add_zone_of_groups(cli::Command& command, std::string& name) {
    command.add_text("--time-zone ZONE", name,
                     "zone in which times are grouped by month or year, with its summer time, such "
                     "as Europe/Berlin (default: --utc-offset, or else the zone of the contract)");
}

/// `--at` and `--utc-offset`.
struct AsOfOptions {
    std::string text;
    ZoneOption zone;

    void add_to(cli::Command& command) {
        command.add_text(
            "--at DATE", text,
            "the records at the end of a day such as 2027-03-31, at a time such as "
            "2027-03-31T12:00:00Z, or after the block with this height (default: now)");
        zone.add_to(command);
    }
    /// Returns nullopt without `--at`.  Throws as the requests of client::Node do, and UsageError.
    [[nodiscard]] std::optional<client::AsOf> request(const client::Node& node,
                                                      const std::string& collection) const {
        const auto named = zone.parse();
        if (text.empty()) return std::nullopt;
        if (const auto height = api::parse_number(text)) return client::AsOf{*height};
        if (registers::Moment::parse(text))
            return client::request_as_of(node, collection, text, named);
        throw client::UsageError{std::string{"--at must be the height of a block, "} +
                                 registers::kMomentForms + '.'};
    }
};

}  // namespace programs
