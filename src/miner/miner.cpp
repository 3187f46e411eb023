// SPDX-License-Identifier: Apache-2.0
#include "miner/miner.hpp"

#include <sched.h>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <thread>
#include <vector>

namespace miner {

namespace {

constexpr std::uint64_t kBatch = 8'192;  // attempts between checks for a new job: a few ms

/// Makes this a batch thread.  It gets the same share of the CPU as other threads, but does not
/// delay threads that wake up for a short task.
void set_batch_priority() {
    sched_param none{};
    sched_setscheduler(0, SCHED_BATCH, &none);
}

/// Returns the CPU time that the calling thread has used.
double cpu_seconds() {
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) * 1e-9;
}

}  // namespace

struct Miner::Shared {
    std::function<void(Solution)> on_solution;
    std::mutex mutex;
    std::condition_variable changed;
    std::shared_ptr<const NonceSearch> search;  // null if there is no job
    std::uint64_t number = 0;                   // of the job
    std::uint64_t next = 0;                     // first counter of the next batch
    bool stopping = false;
    std::atomic<std::uint64_t> done = 0;
    std::vector<std::thread> threads;

    void work() {
        set_batch_priority();
        std::unique_lock lock{mutex};
        while (true) {
            changed.wait(lock, [this] { return stopping || search != nullptr; });
            if (stopping) return;
            const auto current = search;
            const auto current_number = number;
            const auto from = next;
            next += kBatch;
            lock.unlock();
            const auto counter = current->run(from, kBatch);
            done += kBatch;
            lock.lock();
            if (!counter) continue;
            if (search == current) search.reset();
            lock.unlock();
            on_solution({current_number, current->nonce(*counter), current->work_hash(*counter)});
            lock.lock();
        }
    }
};

Miner::Miner(int threads, std::function<void(Solution)> on_solution)
    : shared_{std::make_unique<Shared>()} {
    shared_->on_solution = std::move(on_solution);
    for (int i = 0; i < std::max(threads, 1); ++i)
        shared_->threads.emplace_back([shared = shared_.get()] { shared->work(); });
}

Miner::~Miner() {
    {
        const std::scoped_lock lock{shared_->mutex};
        shared_->stopping = true;
    }
    shared_->changed.notify_all();
    for (auto& thread : shared_->threads) thread.join();
}

void Miner::start(const Job& job) {
    auto search = std::make_shared<const NonceSearch>(job);
    {
        const std::scoped_lock lock{shared_->mutex};
        shared_->search = std::move(search);
        shared_->number = job.number;
        shared_->next = 0;
    }
    shared_->changed.notify_all();
}

void Miner::pause() {
    const std::scoped_lock lock{shared_->mutex};
    shared_->search.reset();
}

std::uint64_t Miner::hashes_done() const { return shared_->done; }

Solution find_nonce(const Job& job) {
    const NonceSearch search{job};
    for (std::uint64_t from = 0;; from += kBatch)
        if (const auto counter = search.run(from, kBatch))
            return {job.number, search.nonce(*counter), search.work_hash(*counter)};
}

double measure_hash_rate() {
    constexpr double kMeasured = 0.1;  // seconds
    const NonceSearch search{{0, "head.", "{\"nonce\":\"", (std::int64_t{1} << 53) - 1}};
    const double start = cpu_seconds();
    std::uint64_t attempts = 0;
    double took = 0;
    while (took < kMeasured) {
        (void)search.run(attempts, kBatch);
        attempts += kBatch;
        took = cpu_seconds() - start;
    }
    return static_cast<double>(attempts) / took;
}

}  // namespace miner
