// SPDX-License-Identifier: Apache-2.0
#include "api/status/history_status.hpp"

#include <utility>

namespace api {

using base::Json;

namespace {

const char* history_state_name(HistoryInfo::State state) {
    switch (state) {
        case HistoryInfo::State::validating: return "validating";
        case HistoryInfo::State::waits_for_peer: return "waits_for_peer";
        case HistoryInfo::State::paused: return "paused";
        case HistoryInfo::State::failed: return "failed";
    }
    std::unreachable();
}

Json::Array list_postponed(const NodeInfo& info) {
    Json::Array tasks;
    tasks.emplace_back("old_blocks");
    if (info.wallet.empty()) return tasks;
    tasks.emplace_back("private_values");
    if (info.task != NodeInfo::Task::member) tasks.emplace_back("voting");
    if (info.task == NodeInfo::Task::mine) tasks.emplace_back("mining");
    return tasks;
}

}  // namespace

Json history_status(const NodeInfo& info) {
    const auto& history = *info.history;
    auto document = Json::object({{"postponed", list_postponed(info)},
                                  {"snapshot", history.snapshot.value},
                                  {"state", history_state_name(history.state)},
                                  {"validated", history.validated.value}});
    if (history.failure) document.set("invalid_block", invalid_block_document(*history.failure));
    return document;
}

Json invalid_block_document(const InvalidOldBlock& block) {
    return Json::object({{"height", block.height.value},
                         {"id", block.id},
                         {"rule", block.rule},
                         {"text", block.text}});
}

std::string invalid_block_advice(const InvalidOldBlock& block) {
    return "The witnesses have made an invalid block final. " + block.text +
           " This node has started from a snapshot of that chain, so do not trust its records. It "
           "does not mine or vote. Tell the other operators. To continue with only the valid "
           "blocks, stop the node, delete snapshot/ and pinned.json in its data directory, and "
           "start it again.";
}

}  // namespace api
