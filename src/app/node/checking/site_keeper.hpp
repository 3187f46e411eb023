// SPDX-License-Identifier: Apache-2.0
// Keeps the files of the check page current, as `jotchain site` would.
//
// Almost any change can make a certificate out of date, so each new block causes a run.  Time can
// do so too, at the start of a day in any zone.  published::Freshness bounds the work and the
// delay.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "certificates/own_site.hpp"
#include "engine/view.hpp"
#include "http/http_server.hpp"
#include "jose/jws.hpp"
#include "log/logger.hpp"
#include "os/worker.hpp"
#include "published/check_page.hpp"

namespace node {

/// Any thread may call it.
class SiteKeeper {
  public:
    struct Parts {
        std::string directory;
        std::shared_ptr<jose::Signer> key;  // of the node; without one, it does not start
        http::Handler dispatch;             // see OwnTransport
        const base::Latest<engine::View>& view;
        const base::Latest<api::NodeInfo>& info;
        const logging::Logger& log;
    };
    struct Report {
        std::vector<certificates::KindReport> kinds = {};
        bool is_late = false;  // `kinds` lacks the last changes
    };

    explicit SiteKeeper(Parts parts) : parts_{std::move(parts)} {}

    [[nodiscard]] const std::string& directory() const { return parts_.directory; }
    [[nodiscard]] bool is_current(const std::string& address) const;
    /// Says why the node serves no verdicts although the page is on.  It is not for strangers.
    [[nodiscard]] std::optional<std::string> find_problem() const;
    /// The sites that the node does not serve are reviewed only while somebody asks for this.
    Report request_report();
    void start();
    void wake() { worker_.wake(); }
    void stop() { worker_.stop(); }

  private:
    using Instant = published::Freshness::Instant;

    os::Worker::Pause run_if_due(const std::stop_token& stop);
    /// Returns nullopt after a failure.
    std::optional<certificates::OwnSiteRun> write(const client::Node& node,
                                                  const std::string& address);
    void record(const client::Node& node, const certificates::OwnSiteRun& run);
    void confirm(const std::string& address, Instant time);
    void note_problem(const std::string& problem);

    const Parts parts_;
    // Only the worker uses the next three members.
    std::string written_inputs_;
    bool may_have_files_ = true;
    std::string recording_problem_;
    mutable std::mutex mutex_;  // guards the members below, except the worker
    std::string address_;       // of the files
    published::Freshness freshness_;
    std::string problem_;
    std::vector<certificates::KindReport> kinds_;
    std::string reviewed_inputs_;
    std::optional<Instant> last_request_;
    os::Worker worker_;
};

}  // namespace node
