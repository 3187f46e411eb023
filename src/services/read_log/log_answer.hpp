// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "api/request.hpp"
#include "ledger/state.hpp"
#include "read_log/gaps.hpp"

namespace read_log {

struct LogFacts {
    std::string home;
    std::int64_t days = 0;            // after which a read expires
    std::optional<Gap> pending = {};  // see LogWriter::find_pending_gap
};

/// Answers `GET /v1/reads` with this query string.  Throws std::system_error.
api::Response answer_reads(const std::string& text, const LogFacts& log,
                           const ledger::State& state);

}  // namespace read_log
