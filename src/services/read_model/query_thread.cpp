// SPDX-License-Identifier: Apache-2.0
#include "read_model/query_thread.hpp"

#include <memory>
#include <utility>

#include "api/access/stranger_limits.hpp"
#include "api/problems.hpp"
#include "api/records/old_blocks.hpp"
#include "private_data/snapshot.hpp"
#include "read_model/reader.hpp"

namespace read_model {

using std::chrono::seconds;
using std::chrono::steady_clock;

namespace {

// Each waiting query holds a connection.  Writes and sign-ins must still find one, also if all
// clients have the same address.
constexpr std::size_t kClientsMax = 48;
constexpr std::size_t kCrowdedJobs = 48;
static_assert(kClientsMax + kCrowdedJobs < api::kHttpConnectionsPerAddressMax);
constexpr std::size_t kJobsPerClientMax = 32;
constexpr seconds kWaitForWriter{5};
constexpr seconds kWaitForPrivateTerms{120};

/// What a kind of clients gets of the processor.
struct ProcessorShare {
    seconds time;  // for one query
    int niceness;  // validation and members come first if the processor is busy
};

ProcessorShare find_share(QueryThread::Clients clients) {
    switch (clients) {
        case QueryThread::Clients::anonymous: return {seconds{1}, 5};
        case QueryThread::Clients::signed_in: return {seconds{5}, 0};
        case QueryThread::Clients::published: return {seconds{20}, 5};
    }
    std::unreachable();
}

/// A query that needs the read model only for old blocks gets an error code of its own.
api::Response try_later(const api::Query& query, const std::string& reason) {
    const auto detail = reason + " Try again.";
    auto response = query.without_read_model ? api::problem(api::kIndexBehind, detail)
                                             : api::problem(503, "Service Unavailable", detail);
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

api::Response report_delay(const api::Query& query, const api::ReadModelInfo& info,
                           base::Height tip) {
    if (!info.problem.empty())
        return try_later(query, "The node cannot write its read model. Its log says why.");
    if (info.height >= tip)
        return try_later(query, "The read model is not ready for this request yet.");
    return try_later(query, "The read model has " + std::to_string(info.height.value + 1) + " of " +
                                std::to_string(tip.value + 1) + " blocks so far.");
}

}  // namespace

QueryThread::QueryThread(Follower& follower, Clients clients, SharedPrivateIndex& shared)
    : follower_{follower},
      clients_{clients},
      shared_{shared},
      queue_{{.name = "queries",
              .niceness = find_share(clients).niceness,
              .clients_take_turns = true,
              .clients_max = kClientsMax,
              .jobs_per_client_max = clients == Clients::published
                                         ? api::StrangerLimits::kPicturesWaitingMax
                                         : kJobsPerClientMax,
              .crowded_jobs = clients == Clients::published ? SIZE_MAX : kCrowdedJobs,
              .idle_job = [this](const std::stop_token&) { update_private_index(); },
              .idle_time = [this] { return take_idle_time(); }}} {
    queue_.start();
}

void QueryThread::push(const std::string& client, api::Query query, Respond respond) {
    const auto height = query.may_be_stale ? base::Height{0} : follower_.view()->tip->height();
    const auto ticket = query.may_be_stale ? 0 : follower_.last_ticket();
    const auto now = steady_clock::now();
    enqueue(client, std::make_shared<Job>(Job{std::move(query), std::move(respond), ticket, height,
                                              now + kWaitForWriter, now + kWaitForPrivateTerms}));
}

/// Each attempt loads more private terms.  Between two of them, other queries have their turn.
void QueryThread::enqueue(const std::string& client, const std::shared_ptr<Job>& job) {
    const auto run = [this, client, job](const std::stop_token& stop) {
        try {
            job->respond(answer(*job, stop));
        } catch (const PrivateTermsMissing&) {
            const auto now = steady_clock::now();
            job->deadline = now + kWaitForWriter;
            if (now < job->last_attempt && !stop.stop_requested()) return enqueue(client, job);
            job->respond(try_later(
                job->query, "The node is still reading the private values for search and order."));
        }
    };
    if (!queue_.push(run, client))
        job->respond(try_later(job->query, "Too many requests for lists are waiting."));
}

/// Fills the private index after the start, and removes erased values from it.
void QueryThread::update_private_index() {
    const auto values = follower_.view()->private_values;
    if (clients_ != Clients::signed_in || values == nullptr) return;
    // While many values arrive, each round would read the same incomplete records again.
    constexpr std::int64_t kManyValues = 1'000;
    if (std::exchange(seen_values_, values->count) < values->count &&
        values->missing >= kManyValues)
        return;
    try_query({[](api::Queries&, const engine::View&) { return api::Response{}; }}, {0});
}

/// The short pause lets the other thread take the index.
std::chrono::milliseconds QueryThread::take_idle_time() {
    return std::chrono::milliseconds{std::exchange(is_loading_, false) ? 1 : 2'000};
}

api::Response QueryThread::answer(Job& job, const std::stop_token& stop) {
    while (follower_.wait(job.ticket, job.deadline, stop)) {
        if (auto response = try_query(job.query, job.height)) return std::move(*response);
        const auto newest = follower_.last_ticket();
        if (std::exchange(job.ticket, newest) == newest) break;
    }
    return report_delay(job.query, follower_.info(), follower_.view()->tip->height());
}

std::optional<api::Response> QueryThread::try_query(const api::Query& query, base::Height height) {
    std::unique_lock lock{shared_.mutex};
    try {
        auto file = follower_.open();
        try {
            std::optional<api::Response> response;
            auto error = api::catch_unreadable([&] { response = read(file, query, height, lock); });
            return error ? std::move(error) : std::move(response);
        } catch (const DamagedFile& error) {
            follower_.report_damage(error.what());
        }
    } catch (const SortKeysMissing& missing) {
        follower_.add_sorting(missing);
    } catch (const PrivateTermsMissing& missing) {
        if (lock) shared_.index.prefer(missing);
        throw;
    } catch (const TimeExceeded&) {
        return api::problem(400, "Bad Request",
                            "This request needs too much time. Search for longer words, use "
                            "`after` instead of a large `offset`, or add up fewer members.");
    } catch (const std::exception&) {
        if (lock) shared_.index = {};  // its update may be incomplete
    }
    return std::nullopt;
}

std::optional<api::Response> QueryThread::read(Follower::OpenFile& file, const api::Query& query,
                                               base::Height height,
                                               std::unique_lock<std::mutex>& lock) {
    const auto id = begin_reading(*file.database);
    const auto view = follower_.view();  // afterwards, so that it knows the block
    if (!id) return std::nullopt;
    const auto* block = view->blocks.find(id->hash);
    const auto& tip = block ? **block : *view->tip;
    const auto newest = block ? tip.height() : api::find_archived(tip, *id);
    if (!newest || *newest < height) return std::nullopt;
    // An answer names the last final block, so it must not come from a branch that has lost to it.
    if (!tip.contains(*view->final) && !view->final->contains(tip)) return std::nullopt;
    auto& index = shared_.index;
    if (std::exchange(shared_.generation, file.generation) != file.generation) index = {};
    if (clients_ == Clients::signed_in) index.update(*file.database, tip, *newest, *view);
    is_loading_ = !index.is_complete();
    file.database->limit_time(find_share(clients_).time);
    Reader reader{*file.database, tip, *newest, index, [&lock] { lock.unlock(); }};
    return query.answer(reader, *view);
}

}  // namespace read_model
