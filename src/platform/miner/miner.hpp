// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>

#include "miner/search.hpp"

namespace miner {

/// Searches for nonces on its own threads.  Any thread may call its functions.
class Miner {
  public:
    /// `on_solution` is called on a mining thread and must return quickly.  The solution can belong
    /// to an earlier job than the last one, and there can be two solutions for the same job.
    Miner(int threads, std::function<void(Solution)> on_solution);
    ~Miner();
    /// Starts a job, which replaces the previous one.  Each thread first finishes its batch for the
    /// previous job, which takes a few milliseconds.
    void start(const Job& job);
    /// Stops the search until the next job.
    void pause();
    /// Returns the number of attempts since the constructor.
    [[nodiscard]] std::uint64_t hashes_done() const;

  private:
    struct Shared;
    std::unique_ptr<Shared> shared_;
};

/// Finds a nonce on the calling thread.  Used for the first blocks of a network, which have a low
/// difficulty.
Solution find_nonce(const Job& job);

/// Measures how many attempts one thread makes per second of CPU time.  The result does not depend
/// on the load of the machine.  Takes 0.1 s of CPU time.
double measure_hash_rate();

}  // namespace miner
