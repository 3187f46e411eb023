// SPDX-License-Identifier: Apache-2.0
// lang/compiler: no text takes long, and every error has a position in the text.  For accepted
// contracts, other nodes read the payload as it was written, and the disassembly assembles to the
// same image.  Then the contract's own tests and random calls run: the machine and the interpreter
// of `contract trace` must give the same results.
#include <algorithm>
#include <string>

#include "contract/contract.hpp"
#include "fuzz.hpp"
#include "lang/assembler.hpp"
#include "lang/compiler.hpp"
#include "lang/disassembler.hpp"
#include "workbench/fuzz.hpp"
#include "workbench/testing.hpp"
#include "workbench/trace.hpp"

namespace {

constexpr std::int64_t kGasMax = 20'000;
constexpr std::int64_t kRandomCalls = 4;

void check_diagnostics(std::string_view source, const std::vector<lang::Diagnostic>& diagnostics) {
    CHECK(!diagnostics.empty() && diagnostics.size() <= lang::kDiagnosticsMax);
    const auto lines = 1 + std::ranges::count(source, '\n');
    for (const auto& fault : diagnostics) {
        CHECK(!fault.message.empty() && fault.message.size() < 1'000);
        CHECK(fault.position.line >= 1 && fault.position.line <= lines &&
              fault.position.column >= 1);
        CHECK(lang::format_diagnostic(fault, source, "x.jot").starts_with("x.jot:"));
    }
}

void check_action(const lang::CompiledAction& action, std::string_view source) {
    auto token = lang::payload(action, source);
    token.set("iat", 0);
    const auto read = base::parse_json(base::write_json(token));
    CHECK(read && *read == token);
    const auto function = contract::parse_function(*read, {65'536, base::kJsonIntegerMax});
    CHECK(function && function->image == action.image && function->cells == action.cells);
    const auto decoded = oisc::decode(oisc::encode(action.image));
    CHECK(decoded && *decoded == action.image);
    const auto schema = contract::Schema::parse(action.params);
    CHECK(schema && schema->document() == action.params);
    CHECK(action.lines.size() * 3 <= action.image.cells.size());
    for (const int line : action.lines)
        CHECK(line >= 1 && line <= 1 + std::ranges::count(source, '\n'));
    // source_lines compiles the source again and compares the images.
    if (source.size() < 1'000) CHECK(lang::source_lines(token) == action.lines);
    const auto assembly = lang::assemble(lang::disassemble(action.image, action.lines));
    CHECK(assembly && assembly->image == action.image);
}

void check_same_result(const workbench::CallReport& plain, const workbench::CallReport& traced) {
    const auto& a = plain.result;
    const auto& b = traced.result;
    CHECK(plain.refusal == traced.refusal && a.status == b.status && a.gas == b.gas &&
          a.pc == b.pc);
    CHECK(a.message == b.message && a.trap == b.trap && a.events == b.events && a.diff == b.diff);
}

void run_tests_and_random_calls(const lang::Contract& contract, std::string_view source) {
    const auto functions = workbench::make_functions(contract);
    const auto step = [&](const workbench::MadeCall& made) {
        const auto& [json, caller, block, before, called] = made;
        const auto action = std::ranges::find(contract.actions, *json.find("action")->string(),
                                              &lang::CompiledAction::name);
        CHECK(action != contract.actions.end());
        const auto traced = workbench::trace(*action, source, functions.at(action->name), json,
                                             caller, block, before, workbench::Detail::statements);
        check_same_result(called, traced.report);
    };
    for (const auto& tested : workbench::run_tests(contract))
        for (const auto& made : tested.calls) step(made);
    workbench::run_random_calls(contract, kRandomCalls, 1,
                                [&](const workbench::RandomCall& random_call) {
                                    step(random_call);
                                    return true;
                                });
}

}  // namespace

FUZZ(input) {
    const auto contract = lang::compile(input);
    if (!contract) return check_diagnostics(input, contract.error());
    std::size_t steps = 0;
    for (const auto& test : contract->tests) steps += test.steps.size();
    bool is_fast = steps <= 64;
    for (const auto& action : contract->actions) {
        check_action(action, input);
        is_fast = is_fast && action.gas_max <= kGasMax;
    }
    if (is_fast) run_tests_and_random_calls(*contract, input);
}
