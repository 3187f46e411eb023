// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>

#include "node/peers/early_peers.hpp"
#include "node/snapshot/snapshot_start.hpp"

namespace node {

/// While a node waits for its admission, this file has the text that `jotchain status` shows.
inline constexpr const char* kAdmissionFile = "admission.txt";

/// A node without blocks asks the nodes of a closed network to admit its wallet.
class Admission {
  public:
    Admission(const NewcomerContext& context, EarlyPeers& peers)
        : context_{context}, peers_{peers} {}

    /// Returns true as soon as a peer treats this node as a member.  Until then, gives each peer a
    /// request to join, and tells the operator once.
    bool update();

  private:
    void report_refusal();

    const NewcomerContext& context_;
    EarlyPeers& peers_;
    std::string request_;  // the wallet token
    std::set<wire::PeerId> asked_;
    bool was_refused_ = false;
};

}  // namespace node
