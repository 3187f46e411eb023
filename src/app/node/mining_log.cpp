// SPDX-License-Identifier: Apache-2.0
#include "node/mining_log.hpp"

#include <string>
#include <utility>

#include "api/status/advice.hpp"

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

void RoleLog::update(const engine::View& view, const api::NodeInfo& info,
                     const logging::Logger& log) {
    if (info.wallet.empty() || info.task == api::NodeInfo::Task::member) return;
    if (seconds_to_connect_ > 0) {
        --seconds_to_connect_;
        if (view.ready_peers == 0 || view.best_peer_height > view.tip->height()) return;
    }
    if (view.is_catching_up) return;
    const std::string role = info.task == api::NodeInfo::Task::mine ? "miner" : "witness";
    auto text = api::wallet_advice(view, info);
    // A witness and the node of an organisation are useful without the role, and get no advice.
    const auto level = text.empty() ? logging::Level::info : logging::Level::warning;
    if (const auto wallet = api::find_own_wallet(view, info);
        text.empty() && !(wallet && wallet->has_role(role)))
        text = "The wallet of this node does not have the role " + role + ". An admin can give it.";
    if (std::exchange(logged_, text) == text) return;
    const auto values = base::Json::object({{"role", role}});
    if (text.empty())
        log.write("role_given", "The wallet of this node has the role " + role + " now.", values);
    else
        log.write("role_missing", text, values, level);
}

}  // namespace node
