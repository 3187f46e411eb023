// SPDX-License-Identifier: Apache-2.0
#include "miner/miner.hpp"

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <vector>

#include "miner/kernel_choice.hpp"

namespace miner {

namespace {

/// Lowers the priority of the calling thread, so that validation gets two thirds of a core that
/// both need.  With the lowest priority, anyone who keeps the machine busy could stop the miner.
void lower_priority() {
    constexpr int kNiceIncrement = 3;
    const sched_param none{};
    sched_setscheduler(0, SCHED_BATCH, &none);
    const auto thread = static_cast<id_t>(gettid());
    setpriority(PRIO_PROCESS, thread, getpriority(PRIO_PROCESS, thread) + kNiceIncrement);
}

/// A job whose batches the mining threads share.  The first of these threads prepares the search,
/// so the caller of `Miner::start` does not wait for that.
class SharedJob {
  public:
    explicit SharedJob(Job job) : job_{std::move(job)} {}

    const NonceSearch& search() {
        std::call_once(prepared_, [this] { search_.emplace(job_, kernel_choice().kernel); });
        return *search_;
    }
    std::uint64_t take_batch() { return next_batch_++; }

  private:
    Job job_;
    std::once_flag prepared_;
    std::optional<NonceSearch> search_;
    std::atomic<std::uint64_t> next_batch_ = 0;
};

}  // namespace

struct Miner::Shared {
    std::function<void(Solution)> on_solution;
    std::mutex mutex;
    std::condition_variable changed;
    std::shared_ptr<SharedJob> job;  // null if there is none
    bool stopping = false;
    std::atomic<std::uint64_t> done = 0;
    std::vector<std::thread> threads;

    /// Returns null if the miner stops.
    std::shared_ptr<SharedJob> wait_for_job() {
        std::unique_lock lock{mutex};
        changed.wait(lock, [this] { return stopping || job != nullptr; });
        return stopping ? nullptr : job;
    }

    void finish(const std::shared_ptr<SharedJob>& solved) {
        const std::scoped_lock lock{mutex};
        if (job == solved) job.reset();
    }

    void work() {
        pthread_setname_np(pthread_self(), "miner");
        lower_priority();
        while (const auto current = wait_for_job()) {
            const auto& search = current->search();
            auto solution = search.run(current->take_batch());
            done += search.batch_size();
            if (!solution) continue;
            finish(current);
            on_solution(std::move(*solution));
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
    auto next = std::make_shared<SharedJob>(job);
    {
        const std::scoped_lock lock{shared_->mutex};
        shared_->job = std::move(next);
    }
    shared_->changed.notify_all();
}

void Miner::pause() {
    const std::scoped_lock lock{shared_->mutex};
    shared_->job.reset();
}

std::uint64_t Miner::hashes_done() const { return shared_->done; }

Solution find_nonce(const Job& job) {
    const NonceSearch search{job, portable_kernel()};
    for (std::uint64_t batch = 0;; ++batch)
        if (auto solution = search.run(batch)) return std::move(*solution);
}

double measure_hash_rate() { return measure_kernel(kernel_choice().kernel, 0.1); }

}  // namespace miner
