// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/held_keys.hpp"

#include "base/loose_json.hpp"

namespace ledger {

base::Height read_held_until(const base::Json& record) {
    if (base::loose::member_or_null(record, "held") == base::Json{true})
        return {base::kJsonIntegerMax};
    return {base::loose::number_or(record, "held_until", -1)};
}

}  // namespace ledger
