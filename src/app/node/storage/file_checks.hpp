// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>

#include "chain_store/chain_store.hpp"
#include "disk/disk.hpp"
#include "log/logger.hpp"

namespace node {

/// Decides when the store compares its files with their checksums: one part per second, and a
/// whole round quickly after an unclean exit.  The empty file `unchecked` exists until a node ends
/// cleanly with no such round left.  Only the thread that saves may use this class.
class FileChecks {
  public:
    FileChecks(disk::Disk& disk, chain_store::ChainStore& store, const logging::Logger& log);

    void check_if_due();
    [[nodiscard]] std::chrono::steady_clock::time_point next_time() const { return next_; }
    /// Finishes the current round quickly.
    void hurry() { is_hurried_ = true; }
    void record_clean_exit();

  private:
    disk::Disk& disk_;
    chain_store::ChainStore& store_;
    const logging::Logger& log_;
    bool is_hurried_;
    std::chrono::steady_clock::time_point next_;
};

}  // namespace node
