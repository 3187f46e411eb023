// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>

#include "chain_store/chain_store.hpp"
#include "disk/disk.hpp"
#include "log/logger.hpp"

namespace node {

/// Decides what the free disk space allows.  It deletes only the previous base file.
/// Only the thread that saves may use this class.
class DiskSpace {
  public:
    DiskSpace(const disk::Disk& disk, chain_store::ChainStore& store, std::int64_t reserve_bytes,
              const logging::Logger& log)
        : disk_{disk}, store_{store}, reserve_{reserve_bytes}, log_{log} {}

    void measure();
    /// The space counts as low for some seconds, because a quota is not visible in the free space.
    void write_has_failed();
    /// Returns the bytes that are lacking for a new file of this size, or 0.
    std::int64_t make_space_for(std::int64_t bytes);

    [[nodiscard]] bool is_low() const { return is_low_; }
    /// This is more than the reserve, so that the node does not pause again after the next block.
    [[nodiscard]] std::int64_t resume_bytes() const { return reserve_ + (reserve_ / 4); }

  private:
    [[nodiscard]] std::int64_t free_bytes() const;
    void delete_previous_base();

    const disk::Disk& disk_;
    chain_store::ChainStore& store_;
    std::int64_t reserve_;
    const logging::Logger& log_;
    bool is_low_ = false;
    std::chrono::steady_clock::time_point low_until_;
};

}  // namespace node
