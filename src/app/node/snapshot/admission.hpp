// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <optional>
#include <set>
#include <string>

#include "node/peers/early_peers.hpp"
#include "node/peers/join_report.hpp"
#include "node/peers/origin_requests.hpp"
#include "node/snapshot/snapshot_start.hpp"

namespace node {

/// A node without blocks asks the nodes of a closed network to admit its wallet.
class Admission {
  public:
    Admission(const NewcomerContext& context, EarlyPeers& peers)
        : context_{context}, peers_{peers} {}

    /// Returns true as soon as a peer treats this node as a member.  Until then, gives each peer,
    /// or the origins that refuse a tunnel, a request to join, and tells the operator once.
    bool update();

  private:
    static constexpr std::chrono::seconds kReportInterval{10};

    void report_refusal();
    void report_missing_peers();

    const NewcomerContext& context_;
    EarlyPeers& peers_;
    std::string request_;  // the wallet token
    std::set<wire::PeerId> asked_;
    std::optional<OriginRequests> over_https_;
    std::chrono::steady_clock::time_point next_report_ =
        std::chrono::steady_clock::now() + kReportInterval;
    bool was_refused_ = false;
};

}  // namespace node
