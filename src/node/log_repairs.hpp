// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "node/logger.hpp"
#include "store/block_log.hpp"

namespace node {

/// Logs what `BlockLog::open` has repaired, if anything.
inline void report_repairs(const store::BlockLog::OpenResult& opened, const Logger& log) {
    if (opened.unfinished_bytes > 0)
        log.write("repaired", "blocks.log: removed an incomplete last record of " +
                                  std::to_string(opened.unfinished_bytes) + " bytes");
    if (opened.damaged_bytes > 0)
        log.write(
            "damaged",
            "blocks.log was damaged: " + std::to_string(opened.damaged_bytes) +
                " bytes cannot be read. It now contains only the intact blocks; the node "
                "downloads the others from peers. The damaged file was saved as " +
                opened.damaged_copy,
            base::Json::object({{"bytes", opened.damaged_bytes}, {"file", opened.damaged_copy}}),
            Level::warning);
}

}  // namespace node
