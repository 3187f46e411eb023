// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "ledger/tx_verifiers.hpp"

namespace node {

/// Verifies transactions on the other cores, in the order in which they were given.  A caller that
/// takes a result early runs jobs too.  The threads start with the first batch.
///
/// One thread at a time may use this class and its batches.
class VerifierThreads final : public ledger::TxVerifiers {
  public:
    /// Uses one thread less than the process has cores.
    VerifierThreads();
    explicit VerifierThreads(std::size_t threads) : thread_count_{threads} {}
    ~VerifierThreads() override;

    std::unique_ptr<Batch> start(std::vector<ledger::VerificationJob> jobs) override;

  private:
    struct Chunk;
    class QueuedBatch;

    void work();
    /// Releases the lock while it runs the jobs.  Requires: the queue is not empty.
    void run_next_chunk(std::unique_lock<std::mutex>& lock, jose::Verifier& verifier);
    void wait_for(const Chunk& chunk);

    const std::size_t thread_count_;
    jose::Verifier callers_verifier_;
    std::mutex mutex_;  // guards Chunk::is_done and the three members before `threads_`
    std::condition_variable chunk_queued_;
    std::condition_variable chunk_done_;
    std::deque<std::weak_ptr<Chunk>> queue_;  // the chunks of a destroyed batch have expired
    const Chunk* awaited_ = nullptr;          // is only compared
    bool is_stopping_ = false;
    std::vector<std::jthread> threads_;
};

}  // namespace node
