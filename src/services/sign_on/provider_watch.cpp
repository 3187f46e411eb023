// SPDX-License-Identifier: Apache-2.0
#include "sign_on/provider_watch.hpp"

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <system_error>
#include <utility>

namespace sign_on {

ProviderWatch::ProviderWatch(const NodeAccess& node, const oidc::Provider& provider)
    : node_{node}, provider_{provider} {
    worker_.start({"provider", [this](const std::stop_token& stop) { return run_round(stop); },
                   [this](const std::string& problem) { log_once(problem); }});
}

os::Worker::Pause ProviderWatch::run_round(const std::stop_token& stop) {
    constexpr std::int64_t kCheckSeconds = 60;
    constexpr std::int64_t kRecheckSeconds = 10;
    const os::Worker::Pause pause{{}, std::chrono::seconds{1}};
    std::error_code missing;
    const auto written = std::filesystem::last_write_time(node_.settings->secret_file, missing);
    if (std::exchange(secret_written_, written) != written) health_.note_new_secret();

    const auto now = node_.now();
    if (std::abs(now.seconds - checked_.seconds) < (has_failed_ ? kRecheckSeconds : kCheckSeconds))
        return pause;
    checked_ = now;
    const auto result = provider_.check(stop);
    if (stop.stop_requested()) return pause;
    if (!result) log_once(result.error().reason);
    if (result && has_failed_) logged_.set(nullptr);
    has_failed_ = !result;
    health_.note_check(result ? "" : result.error().reason);
    return pause;
}

void ProviderWatch::log_once(const std::string& reason) {
    if (const auto last = logged_.get(); last && *last == reason) return;
    logged_.set(std::make_shared<std::string>(reason));
    node_.log.write("sign_on", Refusal{Reason::provider_down, reason}.text(), base::Json::object(),
                    logging::Level::warning);
}

void ProviderWatch::note_success() {
    health_.note_success();
    logged_.set(nullptr);
}

Refusal ProviderWatch::report(const oidc::Failure& failure) {
    using enum oidc::Failure::Kind;
    if (failure.kind != unavailable && failure.kind != misconfigured)
        return {Reason::provider, failure.reason};
    log_once(failure.reason);
    health_.note_failure(failure, node_.now());
    return {Reason::provider_down, failure.reason};
}

std::optional<Refusal> ProviderWatch::find_problem() const {
    auto problem = health_.find_problem(node_.now());
    if (problem.empty()) return std::nullopt;
    return Refusal{Reason::provider_down, std::move(problem)};
}

}  // namespace sign_on
