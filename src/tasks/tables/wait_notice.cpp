// SPDX-License-Identifier: Apache-2.0
#include "tables/wait_notice.hpp"

#include <fmt/core.h>

#include <chrono>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "log/notes.hpp"

namespace tables {

namespace {

constexpr std::chrono::seconds kStatusInterval{2};
/// A busy node, or a network with slow blocks, can take this long without any fault.
constexpr std::chrono::seconds kUnexplainedWait{30};

struct WaitCause {
    const char* fact;
    const char* end;
};

/// `name` is the `cause` in the member `cannot_save` of the status.
WaitCause describe_wait_cause(const std::string& name) {
    if (name == "disk") return {"The disk of the node is full.", "its operator has freed space"};
    if (name == "clock")
        return {"The node does not trust its clock.", "its operator has set or confirmed the time"};
    if (name == "no_miner") return {"No node that adds blocks is connected.", "one is back"};
    return {"The node has not saved the next rows yet. `jotchain status` shows why.",
            "they are saved"};
}

}  // namespace

WaitNotice::WaitNotice(client::Node node, int seconds) : node_{std::move(node)}, seconds_{seconds} {
    if (!node_.transport().is_thread_safe()) return;
    watcher_.start({"wait_notice", [this](const std::stop_token&) {
                        if (node_.clock().steady_now() >= begin_ + kStatusInterval) update();
                        return os::Worker::Pause{kStatusInterval};
                    }});
}

void WaitNotice::update() {
    const std::scoped_lock lock{mutex_};
    const auto now = node_.clock().steady_now();
    if (now < next_request_) return;
    next_request_ = now + kStatusInterval;
    const auto status =
        base::parse_json(node_.send("GET", "/v1/status").body).value_or(base::Json{});
    const auto name =
        base::loose::text_or_empty(base::loose::member_or_null(status, "cannot_save"), "cause");
    if (name.empty() && (now - begin_ < kUnexplainedWait || !said_.empty())) return;
    const auto cause = describe_wait_cause(name);
    if (std::exchange(said_, cause.fact) != cause.fact)
        logging::write_note(fmt::format("warning: {} The command waits for up to {} s until {}.",
                                        cause.fact, seconds_, cause.end));
}

}  // namespace tables
