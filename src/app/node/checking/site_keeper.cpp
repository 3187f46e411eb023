// SPDX-License-Identifier: Apache-2.0
#include "node/checking/site_keeper.hpp"

#include <fmt/core.h>

#include <chrono>
#include <stdexcept>
#include <utility>

#include "api/status/health.hpp"
#include "client/errors.hpp"
#include "client/transactions.hpp"
#include "node/checking/own_transport.hpp"
#include "private_data/snapshot.hpp"

namespace node {

namespace {

using published::CheckSwitch;

constexpr std::chrono::seconds kSiteRoundPause{1};
constexpr std::chrono::minutes kReviewsAfterRequest{1};

/// If this text is the same, a run writes the same files.
std::string describe_site_inputs(const engine::View& node, const CheckSwitch& setting) {
    constexpr std::int64_t kZoneStepSeconds = 900;
    return fmt::format("{} {} {} {} {}", node.tip->id().hex(), node.now.seconds / kZoneStepSeconds,
                       node.private_values ? node.private_values->describe_revision() : "",
                       setting.name_state(), setting.address);
}

}  // namespace

void SiteKeeper::start() {
    if (parts_.key == nullptr) return;
    // The text of another exception could quote a value.
    const auto report = [this](const std::string&) {
        note_problem("The node cannot read the certificates, and may lack memory.");
    };
    const auto round = [this](const std::stop_token& stop) {
        try {
            return run_if_due(stop);
        } catch (const http::ConnectionError&) {
            return os::Worker::Pause{};  // the node stops
        }
    };
    worker_.start({"certificates", round, report, std::chrono::seconds{10}});
}

bool SiteKeeper::is_current(const std::string& address) const {
    const std::scoped_lock lock{mutex_};
    return address == address_ && freshness_.is_current(Instant::clock::now());
}

std::optional<std::string> SiteKeeper::find_problem() const {
    const auto view = parts_.view.get();
    const auto address = view ? CheckSwitch::find(*view).address : "";
    if (address.empty() || is_current(address)) return std::nullopt;
    const std::scoped_lock lock{mutex_};
    if (!problem_.empty()) return problem_;
    if (address != address_) return std::nullopt;  // the first run has not ended
    return "The node needs more than a minute to check all certificates.";
}

SiteKeeper::Report SiteKeeper::request_report() {
    const auto view = parts_.view.get();
    const auto inputs = describe_site_inputs(*view, CheckSwitch::find(*view));
    const std::scoped_lock lock{mutex_};
    last_request_ = Instant::clock::now();
    const bool is_late = parts_.key != nullptr && inputs != reviewed_inputs_;
    if (is_late) worker_.wake();
    return {kinds_, is_late};
}

os::Worker::Pause SiteKeeper::run_if_due(const std::stop_token& stop) {
    constexpr os::Worker::Pause kIdle{{}, kSiteRoundPause};
    const auto began = Instant::clock::now();
    const auto view = parts_.view.get();
    if (view == nullptr) return kIdle;
    const auto setting = CheckSwitch::find(*view);
    const auto& address = setting.address;
    if (address.empty()) confirm({}, began);
    if (std::exchange(may_have_files_, !address.empty()) && address.empty())
        certificates::remove_certificate_files(parts_.directory);
    const auto inputs = describe_site_inputs(*view, setting);
    // A node that is behind may lack a withdrawal.
    const bool may_write = !address.empty() && api::is_current(*view, *parts_.info.get());
    if (!address.empty() && !may_write)
        note_problem("The node may lack changes, because it is not ready. Its status says why.");
    if (may_write && inputs == written_inputs_) confirm(address, began);
    std::unique_lock lock{mutex_};
    const bool must_review = last_request_ && began - *last_request_ < kReviewsAfterRequest &&
                             inputs != reviewed_inputs_;
    lock.unlock();
    if (!must_review && (!may_write || inputs == written_inputs_)) return kIdle;

    OwnTransport transport{parts_.dispatch, stop};
    const auto node = transport.make_node();
    const auto run = may_write ? write(node, address) : std::nullopt;
    written_inputs_ = run && !run->has_unsigned ? inputs : "";
    if (run) confirm(address, began);
    const bool is_served = run && setting.state == CheckSwitch::State::on;
    if (is_served) record(node, *run);
    if (must_review) {
        auto kinds = certificates::review_other_sites(node, *parts_.key, is_served ? address : "");
        if (is_served) kinds.insert(kinds.end(), run->kinds.begin(), run->kinds.end());
        lock.lock();
        kinds_ = std::move(kinds);
        reviewed_inputs_ = inputs;
    }
    if (run && run->has_unsigned) return {kSiteRoundPause};
    return {published::Freshness::pause_after(
        std::chrono::ceil<std::chrono::milliseconds>(Instant::clock::now() - began))};
}

std::optional<certificates::OwnSiteRun> SiteKeeper::write(const client::Node& node,
                                                          const std::string& address) {
    try {
        return certificates::write_own_site(node, *parts_.key, parts_.directory, address);
    } catch (const http::ConnectionError&) {
        throw;
    } catch (const std::runtime_error& error) {
        note_problem(error.what());
        return std::nullopt;
    }
}

/// It does not wait for the block, because the page must stay current without one.
void SiteKeeper::record(const client::Node& node, const certificates::OwnSiteRun& run) {
    try {
        for (const auto& action : run.due_records)
            client::submit_transaction(*parts_.key, node, {action});
    } catch (const client::RefusedError& error) {
        if (std::exchange(recording_problem_, error.what()) != error.what())
            parts_.log.write("certificates",
                             "The node cannot record that its check page is current. " +
                                 recording_problem_,
                             base::Json::object(), logging::Level::warning);
    }
}

void SiteKeeper::confirm(const std::string& address, Instant time) {
    const std::scoped_lock lock{mutex_};
    address_ = address;
    freshness_.confirm(time);
    problem_.clear();
}

void SiteKeeper::note_problem(const std::string& problem) {
    const std::scoped_lock lock{mutex_};
    if (std::exchange(problem_, problem) != problem)
        parts_.log.write("certificates", "The node cannot update its check page. " + problem,
                         base::Json::object(), logging::Level::warning);
}

}  // namespace node
