// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace devnet {

struct DemoOptions {
    std::string folder = "jotchain-demo";
    std::int64_t difficulty = 0;  // 0: the default of `network create`
    bool keep = false;            // let the nodes continue to run
    bool trace = false;           // write detailed logs of the nodes
    bool json = false;
    std::function<void(std::string_view)> report;  // gets each line of the output
};

/// Runs the demo network and reports each step.  Throws if a step does not have the expected
/// result.
void run_demo(const DemoOptions& options);

}  // namespace devnet
