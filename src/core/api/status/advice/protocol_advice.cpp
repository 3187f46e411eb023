// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice/protocol_advice.hpp"

#include <fmt/format.h>

#include "api/status/protocol_switch.hpp"
#include "base/time_text.hpp"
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
    const auto plan = ledger::read_plan(tip.state);
    if (!plan || ledger::supports_protocol(plan->rules.version)) return {};
    return fmt::format(
        "Install a newer version of jotchain before {}. The network uses protocol version {} {}, "
        "and this program supports only versions up to {}. Otherwise the node stops there.",
        plan->not_before ? base::utc_text(*plan->not_before)
                         : fmt::format("block {}", plan->from.value),
        plan->rules.version, describe_start(plan->from, plan->not_before), highest);
}

}  // namespace api
