// SPDX-License-Identifier: Apache-2.0
#include "node/mining_log.hpp"

#include <string>

namespace node {

void log_kernel_choice(const miner::KernelChoice& choice, const logging::Logger& log) {
    for (const auto failed : choice.failed) {
        const std::string name{failed};
        log.write("mining_kernel_failed",
                  "The " + name +
                      " code for SHA-256 computed a wrong result, so the miner does "
                      "not use it. Check the processor or the virtual machine.",
                  base::Json::object({{"kernel", name}}), logging::Level::warning);
    }
    const std::string name{choice.kernel.name};
    log.write("mining_kernel", "The miner uses the " + name + " code for SHA-256.",
              base::Json::object({{"kernel", name}}));
}

}  // namespace node
