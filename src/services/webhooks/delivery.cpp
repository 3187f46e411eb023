// SPDX-License-Identifier: Apache-2.0
#include "webhooks/delivery.hpp"

#include <fmt/core.h>

#include <system_error>
#include <utility>

#include "api/status/webhook_status.hpp"

namespace webhooks {

namespace {

constexpr std::chrono::seconds kProgressSavePause{1};
constexpr int kDeliveryNiceness = 5;  // the ledger comes first if the processor is busy

}  // namespace

Delivery::Delivery(const Webhook& webhook, const WebhookFiles& files, const FollowedChain& chain,
                   const logging::Logger& log)
    : webhook_{webhook},
      files_{files},
      chain_{chain},
      log_{log},
      progress_{files.read_progress(webhook)},
      info_{
          .name = webhook.name, .height = progress_.position.height, .problem = progress_.problem} {
    if (!progress_.problem.empty()) log_problem();
    const auto report = [this](const std::string& problem) {
        log_.write("webhook_fails", "The webhook " + webhook_.name + " has failed: " + problem,
                   base::Json::object({{"name", webhook_.name}}), logging::Level::warning);
    };
    worker_.start({.name = "webhook",
                   .round = [this](const std::stop_token& stop) { return run_round(stop); },
                   .report = report,
                   .niceness = kDeliveryNiceness,
                   .finish = [this] { save(); }});
}

api::WebhookInfo Delivery::info() const {
    const std::scoped_lock lock{mutex_};
    return info_;
}

os::Worker::Pause Delivery::run_round(const std::stop_token& stop) {
    if (progress_.is_stopped) return {std::chrono::hours{24}};  // a replay makes a new Delivery
    const auto failure = deliver_page(stop);
    if (!failure || stop.stop_requested()) return {{}, kProgressSavePause};
    record(*failure);
    return {pause_after(failures_in_a_row_, *failure)};
}

std::optional<Failure> Delivery::deliver_page(const std::stop_token& stop) {
    if (progress_.position.height > chain_.get()->finality.final)
        return Failure{fmt::format("Its position {} is after the last final block. Unless the node "
                                   "is catching up, choose another one with `jotchain webhook "
                                   "replay {} --after HEIGHT`.",
                                   progress_.position.text(), webhook_.name)};
    std::expected<api::ChangePage, std::string> page;
    try {
        // After a failure, only one change is read, because the attempt will probably fail again.
        page = api::read_changes(*chain_.get(), progress_.position, webhook_.filter,
                                 failures_in_a_row_ > 0 ? 1 : api::kChangesPerPageMax);
    } catch (const chain::BeforeSnapshot& error) {
        return Failure{error.what()};
    } catch (const std::runtime_error&) {  // its message has a path of this machine
        return Failure{"The node cannot read one of its blocks."};
    }
    if (!page)
        return Failure{fmt::format("{} Choose another one with `jotchain webhook replay {} "
                                   "--after HEIGHT`.",
                                   page.error(), webhook_.name)};
    for (const auto& change : page->changes) {
        if (stop.stop_requested()) return std::nullopt;
        if (auto failure = receiver_.send(event_of(change), stop)) {
            failure->reason =
                fmt::format("The change {} waits. {}", change.position.text(), failure->reason);
            return failure;
        }
        advance(change.position, true);
    }
    advance(page->next, false);
    if (page->has_more) wake();
    return std::nullopt;
}

void Delivery::advance(const api::ChangePosition& position, bool was_delivered) {
    if (!progress_.problem.empty())
        log_.write("webhook_works", "The webhook " + webhook_.name + " works again.",
                   base::Json::object({{"name", webhook_.name}}));
    progress_ = {position};
    failures_in_a_row_ = 0;
    {
        const std::scoped_lock lock{mutex_};
        info_.height = position.height;
        info_.delivered += was_delivered ? 1 : 0;
        info_.problem.clear();
    }
    if (std::chrono::steady_clock::now() >= next_save_) save();
}

void Delivery::record(const Failure& failure) {
    ++failures_in_a_row_;
    progress_.is_stopped = failure.is_gone;
    const auto problem =
        failure.is_gone ? fmt::format("{} The node sends no more until you run `jotchain webhook "
                                      "replay {}`.",
                                      failure.reason, webhook_.name)
                        : failure.reason + " The node tries again.";
    const bool is_new = std::exchange(progress_.problem, problem) != problem;
    save();
    {
        const std::scoped_lock lock{mutex_};
        ++info_.failures;
        info_.problem = problem;
    }
    if (is_new) log_problem();
}

void Delivery::log_problem() const {
    log_.write("webhook_fails", api::describe_problem(info()),
               base::Json::object({{"name", webhook_.name}}), logging::Level::warning);
}

/// The delivery continues on a full disk.  An older position only repeats changes.
void Delivery::save() {
    if (progress_ == saved_) return;
    try {
        files_.write_progress(webhook_, progress_);
        saved_ = progress_;
        next_save_ = std::chrono::steady_clock::now() + kProgressSavePause;
    } catch (const std::system_error& error) {
        next_save_ = std::chrono::steady_clock::now() + std::chrono::minutes{1};
        log_.write("webhook_not_saved",
                   fmt::format("The node cannot save the position of the webhook {}: {}.",
                               webhook_.name, error.code().message()),
                   base::Json::object({{"name", webhook_.name}}), logging::Level::warning);
    }
}

}  // namespace webhooks
