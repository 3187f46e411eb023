// SPDX-License-Identifier: Apache-2.0
// What a statement is about: its part `statement.json` (SPEC 15).
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "lang/utc_offset.hpp"

namespace statements {

inline constexpr std::int64_t kNewestFormat = 2;
inline constexpr const char* kContractsTrail = "epochs";
inline constexpr const char* kWalletsTrail = "wallets";
inline constexpr std::size_t kCollectionsMax = 64;
inline constexpr std::size_t kLanguageBytesMax = 16;
inline constexpr std::int64_t kLastSecond = 253'402'214'399;  // in the year 9999 in each time zone

struct Subject {
    std::vector<std::string> collections;  // sorted
    base::Time from = {};
    base::Time at = {};
    std::optional<std::string> owner = {};
    lang::UtcOffset zone = {};
    std::string language = {};
    std::optional<base::Hash> workbook = {};
    std::int64_t format = kNewestFormat;

    static Subject parse(std::string_view text);
    [[nodiscard]] std::string write() const;
    /// Returns the contracts, the wallets and the collections.
    [[nodiscard]] std::vector<std::string> list_trails() const;
};

}  // namespace statements
