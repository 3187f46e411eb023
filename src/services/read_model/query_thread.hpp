// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <mutex>

#include "os/job_queue.hpp"
#include "read_model/follower.hpp"

namespace read_model {

/// The threads for one kind of clients share this.  A thread keeps the lock from before it opens
/// the file, so the index never goes back to an older snapshot.  A long query releases it early.
struct SharedPrivateIndex {
    std::mutex mutex;
    PrivateIndex index;           // empty for anonymous clients
    std::int64_t generation = 0;  // of the file to which the index belongs
};

/// A thread that answers queries.  Its clients take turns, and each query has limited time.
class QueryThread {
  public:
    enum class Clients { anonymous, signed_in, published };
    using Respond = std::function<void(api::Response)>;

    QueryThread(Follower& follower, Clients clients, SharedPrivateIndex& shared);
    /// Any thread may call this.  `client` is an address or a wallet.
    void push(const std::string& client, api::Query query, Respond respond);
    /// Ends the thread after its current query.
    void join() { queue_.stop(); }

  private:
    struct Job {
        api::Query query;
        Respond respond;
        Follower::Ticket ticket;
        base::Height height;                                 // of the tip when it arrived
        std::chrono::steady_clock::time_point deadline;      // for waiting for the writer
        std::chrono::steady_clock::time_point last_attempt;  // if it lacks private terms
    };
    void enqueue(const std::string& client, const std::shared_ptr<Job>& job);
    void update_private_index();
    std::chrono::milliseconds take_idle_time();
    /// Throws PrivateTermsMissing.
    api::Response answer(Job& job, const std::stop_token& stop);
    /// Returns nullopt if the file has no block at this height, or the writer has more to do first.
    std::optional<api::Response> try_query(const api::Query& query, base::Height height);
    std::optional<api::Response> read(Follower::OpenFile& file, const api::Query& query,
                                      base::Height height, std::unique_lock<std::mutex>& lock);

    Follower& follower_;
    const Clients clients_;
    SharedPrivateIndex& shared_;
    bool is_loading_ = false;       // the index has more to read, so the thread must not wait long
    std::int64_t seen_values_ = 0;  // that the node had in the last idle round

    os::JobQueue queue_;
};

}  // namespace read_model
