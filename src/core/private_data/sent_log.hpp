// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

namespace private_data {

/// Says how much of a log the place of the backups has confirmed.
struct SentLog {
    std::uint64_t bytes = 0;
    std::uint64_t seal_offset = 0;
    std::string seal = {};  // it tells that log from one that has replaced it
};

}  // namespace private_data
