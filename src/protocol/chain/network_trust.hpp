// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"
#include "ledger/vote.hpp"

namespace chain {

/// What anyone who verifies a proof must know about the network, from a source that they trust.  It
/// is the content of the file `network.json`, which `jotchain network trust` writes.
struct NetworkTrust {
    base::NetworkId network;
    /// A final block that the operators have published.  Proofs that begin with it do not depend on
    /// the keys of earlier witnesses.
    std::optional<ledger::Checkpoint> pin;
};

/// {"network"} or {"network","pin":{"height","id"}}.
base::Json to_json(const NetworkTrust& trust);
/// Returns nullopt if the text is not such an object.
std::optional<NetworkTrust> parse_network_trust(std::string_view text);

}  // namespace chain
