// SPDX-License-Identifier: Apache-2.0
#include "setup/fault_tolerance.hpp"

#include <algorithm>

#include "ledger/witnesses.hpp"

namespace setup {

FaultTolerance fault_tolerance(std::size_t witnesses) {
    std::size_t needed = witnesses;
    while (needed > 1 && ledger::two_thirds(needed - 1, witnesses)) --needed;
    const auto offline = witnesses - needed;
    const auto in_common = 2 * needed - witnesses;
    return {offline, std::min(offline, in_common - 1)};
}

}  // namespace setup
