// SPDX-License-Identifier: Apache-2.0
#include "workbench/coverage.hpp"

#include <algorithm>

#include "lang/rights/rights_code.hpp"
#include "lang/types.hpp"
#include "workbench/trace.hpp"

namespace workbench {

namespace {

void add_lines(const std::vector<lang::Statement>& body, std::set<int>& lines) {
    for (const auto& statement : body) {
        lines.insert(statement.position.line);
        add_lines(statement.body, lines);
        add_lines(statement.else_body, lines);
    }
}

std::set<int> list_generated_lines(const lang::File& file) {
    std::set<int> lines;
    for (const auto& function : file.functions) {
        if (function.generated_for.empty()) continue;
        lines.insert(function.position.line);
        add_lines(function.body, lines);
    }
    return lines;
}

void add_rules(const lang::Collection& collection, std::vector<DeclaredRule>& rules) {
    const auto add = [&](const lang::Condition& condition, const char* word, const char* usual) {
        rules.push_back({condition.tokens.front().position.line, word,
                         condition.message.empty() ? usual : condition.message});
    };
    for (const auto& member : collection.declared->members) {
        const int line = member.position.line;
        if (member.is_unique) rules.push_back({line, "unique", " is already used by "});
        if (lang::has_part(lang::find_field(collection.type, member.name)->type, lang::is_ref))
            rules.push_back({line, "ref", " refers to no record of "});
    }
    for (const auto& check : collection.declared->checks) add(check, "check", " must satisfy ");
    for (const auto& right : collection.declared->rights)
        if (right.condition) add(*right.condition, "if", " can only be ");
    for (const auto& right : collection.declared->updates)
        if (right.condition)
            rules.push_back({right.condition->tokens.front().position.line, "if",
                             lang::name_unmet_condition(right, collection), false});
}

}  // namespace

std::vector<CallCost> measure(const lang::Contract& contract,
                              const std::vector<TestResult>& tests) {
    const auto functions = make_functions(contract);
    std::vector<CallCost> calls;
    std::map<std::string, int> numbers;  // of calls, by test name
    for (const auto& test : tests) {
        for (const auto& call : test.calls) {
            const auto& action = find_action(contract, *call.action.find("action")->string());
            auto trace_of_call = trace(action, {}, functions.at(action.name), call.action,
                                       call.caller, call.block, call.before, Detail::nothing);
            const auto number = ++numbers[test.name];
            calls.push_back(
                {base::quote_json(test.name) + ' ' + std::to_string(number) + ' ' + action.name,
                 action.name, trace_of_call.report.refusal.empty(), trace_of_call.report.result.gas,
                 trace_of_call.instructions, std::move(trace_of_call.reached), call.report.refusal,
                 action.line_of(call.report.result.pc)});
        }
    }
    return calls;
}

std::vector<ActionCoverage> compute_coverage(const lang::Contract& contract,
                                             const std::vector<CallCost>& calls) {
    std::vector<ActionCoverage> all;
    const auto generated = list_generated_lines(contract.file);
    for (const auto& action : contract.actions) {
        std::set<std::int64_t> reached;
        ActionCoverage coverage{action.name, 0, 0, {}};
        coverage.is_generated =
            !std::ranges::find(contract.file.functions, action.name, &lang::Function::name)
                 ->generated_for.empty();
        for (const auto& call : calls) {
            if (call.action != action.name) continue;
            reached.insert(call.reached.begin(), call.reached.end());
            if (call.applied) ++coverage.applied_calls;
        }
        std::map<int, ActionCoverage::Line> lines;
        for (std::size_t i = 0; i < action.lines.size(); ++i) {
            if (generated.contains(action.lines[i])) continue;
            ++coverage.instructions;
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

std::vector<DeclaredRule> find_untested_rules(const lang::Contract& contract,
                                              const std::vector<CallCost>& calls) {
    std::vector<DeclaredRule> rules;
    for (const auto& collection : contract.file.collections)
        if (collection.declared && !collection.is_foreign) add_rules(collection, rules);
    std::erase_if(rules, [&](const DeclaredRule& rule) {
        return std::ranges::any_of(calls, [&](const CallCost& call) {
            return (call.refusal_line == rule.line || !rule.has_own_line) &&
                   call.refusal.contains(rule.refusal);
        });
    });
    const auto place = [](const DeclaredRule& rule) { return std::pair{rule.line, rule.word}; };
    std::ranges::sort(rules, {}, place);
    // `update, delete if …` is one rule.
    rules.erase(std::ranges::unique(rules, {}, place).begin(), rules.end());
    return rules;
}

}  // namespace workbench
