// SPDX-License-Identifier: Apache-2.0
#include "workbench/coverage.hpp"

#include <algorithm>

#include "workbench/trace.hpp"

namespace workbench {

std::vector<CallCost> measure(const lang::Contract& contract,
                              const std::vector<TestResult>& tests) {
    std::map<std::string, contract::Function> functions;
    for (const auto& action : contract.actions)
        functions.emplace(action.name, make_function(action));
    std::vector<CallCost> calls;
    std::map<std::string, int> numbers;  // of calls, by test name
    for (const auto& test : tests) {
        for (const auto& call : test.calls) {
            const auto& action =
                *std::ranges::find(contract.actions, *call.action.find("action")->string(),
                                   &lang::CompiledAction::name);
            auto trace_of_call = trace(action, {}, functions.at(action.name), call.action,
                                       call.caller, {}, call.before, Detail::nothing);
            const auto number = ++numbers[test.name];
            calls.push_back(
                {base::quote_json(test.name) + ' ' + std::to_string(number) + ' ' + action.name,
                 action.name, trace_of_call.report.refusal.empty(), trace_of_call.report.result.gas,
                 trace_of_call.instructions, std::move(trace_of_call.reached)});
        }
    }
    return calls;
}

std::vector<ActionCoverage> compute_coverage(const lang::Contract& contract,
                                             const std::vector<CallCost>& calls) {
    std::vector<ActionCoverage> all;
    for (const auto& action : contract.actions) {
        std::set<std::int64_t> reached;
        for (const auto& call : calls)
            if (call.action == action.name)
                reached.insert(call.reached.begin(), call.reached.end());
        std::map<int, ActionCoverage::Line> lines;
        ActionCoverage coverage{action.name, action.lines.size(), 0, {}};
        for (std::size_t i = 0; i < action.lines.size(); ++i) {
            auto& line = lines[action.lines[i]];
            line.number = action.lines[i];
            ++line.instructions;
            if (!reached.contains(static_cast<std::int64_t>(i) * 3)) continue;
            ++line.reached;
            ++coverage.reached;
        }
        for (const auto& [number, line] : lines)
            if (line.reached < line.instructions) coverage.missed.push_back(line);
        all.push_back(std::move(coverage));
    }
    return all;
}

}  // namespace workbench
