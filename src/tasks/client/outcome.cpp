// SPDX-License-Identifier: Apache-2.0
#include "client/outcome.hpp"

#include "client/client.hpp"

namespace client {

Outcome decide_outcome(const base::Json& transaction) {
    const auto status = text_of(transaction, "status");
    if (status == "dropped") return Outcome::dropped;
    if (status != "in_block") return status == "lost" ? Outcome::lost : Outcome::waiting;
    const bool is_applied = number_of(member_of(transaction, "receipt"), "status") == 0;
    if (flag_of(transaction, "final")) return is_applied ? Outcome::final : Outcome::refused;
    return is_applied && flag_of(transaction, "shared") ? Outcome::saved : Outcome::waiting;
}

bool needs_check(const base::Json& transaction) {
    return transaction.find("needs_check") != nullptr && transaction.find("sent_again") == nullptr;
}

}  // namespace client
