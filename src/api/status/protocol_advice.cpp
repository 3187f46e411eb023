// SPDX-License-Identifier: Apache-2.0
#include "api/status/protocol_advice.hpp"

#include <fmt/format.h>

#include "base/json.hpp"
#include "ledger/protocol_version.hpp"

namespace api {

std::string protocol_advice(const chain::ValidBlock& tip) {
    const auto highest = ledger::highest_protocol_version();
    if (!ledger::supports_protocol(tip.rules.version))
        return fmt::format(
            "This node has stopped at block {}: the network uses protocol version {} from the next "
            "block on, and this program supports only versions up to {}. It serves reads of old "
            "records, but accepts no transactions. Install a newer version of jotchain and restart "
            "the node. It then catches up by itself.",
            tip.height().value, tip.rules.version, highest);
    const auto record = tip.state.get({"params", "next"});
    if (!record) return {};
    const auto planned = *base::parse_json(*record);
    const auto version = *planned.find("protocol_version")->integer();
    if (ledger::supports_protocol(version)) return {};
    return fmt::format(
        "Install a newer version of jotchain before block {}. From that block on, the network uses "
        "protocol version {}, and this program supports only versions up to {}. Otherwise the node "
        "stops there.",
        *planned.find("from")->integer(), version, highest);
}

}  // namespace api
