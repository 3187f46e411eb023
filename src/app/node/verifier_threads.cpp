// SPDX-License-Identifier: Apache-2.0
#include "node/verifier_threads.hpp"

#include <pthread.h>
#include <sched.h>

#include <algorithm>
#include <array>
#include <exception>
#include <utility>

namespace node {

namespace {

constexpr std::size_t kJobsPerChunk = 8;
/// One thread executes the transactions, and it cannot keep up with more verifiers.
constexpr int kVerifierThreadsMax = 7;

std::size_t count_verifier_threads() {
    cpu_set_t cores;
    // The call fails if the machine has more cores than the set can hold.
    if (sched_getaffinity(0, sizeof cores, &cores) != 0) return kVerifierThreadsMax;
    return static_cast<std::size_t>(std::min(CPU_COUNT(&cores) - 1, kVerifierThreadsMax));
}

}  // namespace

/// The jobs that a thread takes from the queue at once.
struct VerifierThreads::Chunk {
    std::vector<ledger::VerificationJob> jobs;
    std::array<std::optional<ledger::VerifiedTx>, kJobsPerChunk> results;
    std::exception_ptr failure;  // of the machine; `take` throws it
    bool is_done = false;
};

class VerifierThreads::QueuedBatch final : public Batch {
  public:
    QueuedBatch(VerifierThreads& threads, std::vector<std::shared_ptr<Chunk>> chunks)
        : threads_{threads}, chunks_{std::move(chunks)} {}

    std::optional<ledger::VerifiedTx> take(std::size_t job) override {
        Chunk& chunk = *chunks_.at(job / kJobsPerChunk);
        threads_.wait_for(chunk);
        if (chunk.failure) std::rethrow_exception(chunk.failure);
        return std::exchange(chunk.results.at(job % kJobsPerChunk), std::nullopt);
    }
    void wait(std::size_t job) override {
        if (threads_.thread_count_ == 0) return;
        const Chunk& chunk = *chunks_.at(job / kJobsPerChunk);
        std::unique_lock lock{threads_.mutex_};
        threads_.awaited_ = &chunk;
        threads_.chunk_done_.wait(lock, [&] { return chunk.is_done; });
    }

  private:
    VerifierThreads& threads_;
    std::vector<std::shared_ptr<Chunk>> chunks_;
};

VerifierThreads::VerifierThreads() : VerifierThreads{count_verifier_threads()} {}

VerifierThreads::~VerifierThreads() {
    const std::lock_guard lock{mutex_};
    is_stopping_ = true;
    chunk_queued_.notify_all();
}

std::unique_ptr<ledger::TxVerifiers::Batch> VerifierThreads::start(
    std::vector<ledger::VerificationJob> jobs) {
    while (threads_.size() < thread_count_) threads_.emplace_back([this] { work(); });
    std::vector<std::shared_ptr<Chunk>> chunks;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        if (i % kJobsPerChunk == 0) chunks.push_back(std::make_shared<Chunk>());
        chunks.back()->jobs.push_back(std::move(jobs[i]));
    }
    const std::lock_guard lock{mutex_};
    std::erase_if(queue_, [](const auto& chunk) { return chunk.expired(); });
    queue_.insert(queue_.end(), chunks.begin(), chunks.end());
    chunk_queued_.notify_all();
    return std::make_unique<QueuedBatch>(*this, std::move(chunks));
}

void VerifierThreads::work() {
    pthread_setname_np(pthread_self(), "verifier");
    jose::Verifier verifier;
    std::unique_lock lock{mutex_};
    while (!is_stopping_) {
        if (queue_.empty())
            chunk_queued_.wait(lock);
        else
            run_next_chunk(lock, verifier);
    }
}

void VerifierThreads::wait_for(const Chunk& chunk) {
    std::unique_lock lock{mutex_};
    awaited_ = &chunk;
    while (!chunk.is_done) {
        if (queue_.empty())
            chunk_done_.wait(lock);
        else
            run_next_chunk(lock, callers_verifier_);
    }
}

void VerifierThreads::run_next_chunk(std::unique_lock<std::mutex>& lock, jose::Verifier& verifier) {
    const auto chunk = queue_.front().lock();
    queue_.pop_front();
    if (chunk == nullptr) return;
    lock.unlock();
    try {
        for (std::size_t i = 0; i < chunk->jobs.size(); ++i)
            chunk->results.at(i) = chunk->jobs[i].run(verifier);
    } catch (...) {
        chunk->failure = std::current_exception();
    }
    lock.lock();
    chunk->is_done = true;
    if (chunk.get() == awaited_) chunk_done_.notify_one();
}

}  // namespace node
