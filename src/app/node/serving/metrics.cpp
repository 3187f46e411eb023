// SPDX-License-Identifier: Apache-2.0
#include "node/serving/metrics.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <ctime>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>

#include "node/tick.hpp"

namespace node {

namespace {

std::optional<std::int64_t> count_open_files() {
    std::error_code error;
    std::int64_t count = 0;
    for (std::filesystem::directory_iterator file{"/proc/self/fd", error}, end;
         !error && file != end; file.increment(error))
        ++count;
    if (error) return std::nullopt;
    return count - 1;  // without the directory itself
}

api::ProcessUsage measure_process() {
    api::ProcessUsage usage;
    if (timespec used{}; ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used) == 0)
        usage.cpu_seconds =
            static_cast<double>(used.tv_sec) + (static_cast<double>(used.tv_nsec) / 1e9);
    std::ifstream memory{"/proc/self/statm"};
    if (std::int64_t all = 0, resident = 0; memory >> all >> resident)
        usage.resident_bytes = resident * ::sysconf(_SC_PAGESIZE);
    memory.close();
    usage.open_files = count_open_files();
    if (rlimit limit{}; ::getrlimit(RLIMIT_NOFILE, &limit) == 0)
        usage.open_files_max = static_cast<std::int64_t>(limit.rlim_cur);
    return usage;
}

}  // namespace

void Metrics::record_tip(const chain::ValidBlock& old_tip, const chain::ValidBlock& new_tip) {
    const std::scoped_lock lock{mutex_};
    chain_.add(old_tip, new_tip);
}

void Metrics::record_request(const api::Request& request, int status, double elapsed_seconds) {
    // A client chooses the path, but not the routes.  So the number of series is limited.
    std::string route{request.route.name()};
    if (route.empty()) route = "other";
    registry_.increment(api::kHttpRequestsMetric, {std::to_string(status), route});
    registry_.observe(api::kHttpDurationMetric, {route}, elapsed_seconds);
}

api::Response Metrics::scrape(const engine::View& view, const api::NodeInfo& info,
                              const Heartbeat& loop) const {
    api::MetricSources sources{view, info, {}, measure_process(), wall_clock()};
    {
        const std::scoped_lock lock{mutex_};
        sources.chain = chain_;
    }
    sources.loop_step_age_seconds = static_cast<double>(loop.silence().count());
    return {200,
            "text/plain; version=0.0.4; charset=utf-8",
            registry_.text(sources),
            {{"Cache-Control", "no-store"}}};
}

}  // namespace node
