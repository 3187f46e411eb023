// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <ctime>

#include "base/id.hpp"
#include "lang/utc_offset.hpp"

namespace client {

inline base::Time now() { return {static_cast<std::int64_t>(std::time(nullptr))}; }

/// Returns the offset that the time zone of this machine has now.
inline lang::UtcOffset find_utc_offset() {
    const auto time = std::time(nullptr);
    std::tm local{};
    const auto minutes = ::localtime_r(&time, &local) != nullptr ? local.tm_gmtoff / 60 : 0;
    return {std::clamp(minutes, -lang::kUtcOffsetMinutesMax, lang::kUtcOffsetMinutesMax)};
}

}  // namespace client
