// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "api/request.hpp"
#include "ledger/state.hpp"

namespace read_log {

struct LogFacts {
    std::string home;
    std::int64_t days = 0;     // after which a read expires
    std::int64_t pending = 0;  // see LogWriter::count_pending
};

/// Answers `GET /v1/reads` with this query string.  Throws std::system_error.
api::Response answer_reads(const std::string& text, const LogFacts& log,
                           const ledger::State& state);

}  // namespace read_log
