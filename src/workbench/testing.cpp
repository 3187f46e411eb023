// SPDX-License-Identifier: Apache-2.0
#include "workbench/testing.hpp"

#include <algorithm>

#include "workbench/evaluate.hpp"

namespace workbench {

using base::Json;
using lang::Diagnostic;
using lang::Step;

namespace {

constexpr std::size_t kRecordBytesMax = 64 * 1024;

using Functions = std::map<std::string, contract::Function>;

bool can_be_record(const Json& value) {
    const auto text = base::write_json(value);
    return text.size() <= kRecordBytesMax && base::parse_json(text).has_value();
}

/// Describes both sides of a comparison that is false.
std::string describe_operands(const lang::Expr& expr, const lang::File& file,
                              const Records& records, const PrivateValues& values) {
    if (expr.kind != lang::Expr::Kind::binary) return {};
    const auto left = evaluate(expr.parts[0], file, records, values);
    const auto right = evaluate(expr.parts[1], file, records, values);
    if (!left || !right) return {};
    return "the left side is " + base::write_json(*left) + ", the right side is " +
           base::write_json(*right);
}

/// Registers each wallet that an expression names with `wallet("alice")`.
void add_wallets(const lang::Expr& expr, Records& records) {
    if (expr.kind == lang::Expr::Kind::call && expr.text == "wallet" && expr.parts.size() == 1)
        records.add_wallet(test_wallet_id(expr.parts[0].text));
    for (const auto& part : expr.parts) add_wallets(part, records);
}

class Run {
  public:
    Run(const lang::Contract& contract, const Functions& functions, const lang::Test& test)
        : contract_{contract}, functions_{functions}, test_{test} {
        for (const Step& step : test.steps) {
            if (step.kind == Step::Kind::call) records_.add_wallet(test_wallet_id(step.caller));
            for (const auto& part : step.parts) add_wallets(part, records_);
        }
    }

    TestResult run() {
        result_.name = test_.name;
        for (const Step& step : test_.steps) {
            result_.failure = run_step(step);
            if (result_.failure) break;
        }
        return std::move(result_);
    }

  private:
    using Failure = std::optional<Diagnostic>;

    Failure run_step(const Step& step) {
        switch (step.kind) {
            case Step::Kind::given: return put_record(step);
            case Step::Kind::call: return call(step);
            case Step::Kind::expect: return check_condition(step);
            case Step::Kind::event: break;
        }
        return check_event(step);
    }

    Failure put_record(const Step& step) {
        const auto key = record_key(step.parts[0], contract_.file, records_, values_);
        if (!key) return key.error();
        const auto value = evaluate(step.parts[1], contract_.file, records_, values_);
        if (!value) return value.error();
        const auto sealed = values_.seal_record(contract_.file, key->collection, *value);
        if (!can_be_record(*value) || !can_be_record(sealed))
            return Diagnostic{step.parts[1].position, "this value cannot be a record",
                              "it is too large or nested too deeply"};
        records_.put(*key, sealed);
        return std::nullopt;
    }

    Failure call(const Step& step) {
        const auto& expr = step.parts[0];
        const auto action =
            std::ranges::find(contract_.actions, expr.text, &lang::CompiledAction::name);
        auto json = Json::object({{"action", expr.text}});
        for (std::size_t i = 0; i < expr.parts.size(); ++i) {
            const auto argument = evaluate(expr.parts[i], contract_.file, records_, values_);
            if (!argument) return argument.error();
            json.set(action->parameters.at(i), *argument);
        }
        Caller caller{test_wallet_id(step.caller), step.roles, step.organisation};
        std::ranges::sort(caller.roles);
        const auto& function = functions_.at(expr.text);
        CallReport report;
        if (auto sealed = values_.seal_arguments(*action, json)) {
            report = workbench::call(function, *sealed, caller, {}, records_);
            result_.calls.push_back({&step, std::move(*sealed), caller, records_, report});
        } else {
            report.refusal = sealed.error().detail;  // no client would submit this call
        }
        events_ = report.result.events;
        for (auto& event : *events_) event.data = values_.reveal(event.data);
        const bool failed = !report.refusal.empty();
        if (failed != step.refusal.has_value() || (failed && report.refusal != *step.refusal))
            return describe_failure(step, report);
        records_.apply(report.result.diff);
        return std::nullopt;
    }

    static Failure describe_failure(const Step& step, const CallReport& report) {
        if (!step.refusal)
            return Diagnostic{step.position, "this call failed: " + report.refusal, ""};
        if (report.refusal.empty()) return Diagnostic{step.position, "this call did not fail", ""};
        return Diagnostic{step.position, "this call failed with another message",
                          "the message is: " + report.refusal};
    }

    Failure check_condition(const Step& step) {
        const auto value = evaluate(step.parts[0], contract_.file, records_, values_);
        if (!value) return value.error();
        if (*value == Json{true}) return std::nullopt;
        return Diagnostic{step.position, "this is not true",
                          describe_operands(step.parts[0], contract_.file, records_, values_)};
    }

    Failure check_event(const Step& step) {
        if (!events_) return Diagnostic{step.position, "no action was called before this line", ""};
        const auto text = evaluate(step.parts[0], contract_.file, records_, values_);
        if (!text) return text.error();
        std::string emitted;
        for (const auto& event : *events_) {
            emitted +=
                (emitted.empty() ? "" : "; ") + event.text + ": " + base::write_json(event.data);
            if (Json{event.text} != *text) continue;
            if (step.parts.size() == 1) return std::nullopt;
            const auto data = evaluate(step.parts[1], contract_.file, records_, values_);
            if (!data) return data.error();
            if (*data == event.data) return std::nullopt;
        }
        return Diagnostic{step.position, "the last call did not emit this event",
                          emitted.empty() ? "it emitted no event" : "it emitted " + emitted};
    }

    const lang::Contract& contract_;
    const Functions& functions_;
    const lang::Test& test_;
    Records records_;
    PrivateValues values_;
    std::optional<std::vector<contract::Event>> events_;  // of the last call, with plain values
    TestResult result_;
};

}  // namespace

std::vector<TestResult> run_tests(const lang::Contract& contract) {
    Functions functions;
    for (const auto& action : contract.actions)
        functions.emplace(action.name, make_function(action));
    std::vector<TestResult> results;
    results.reserve(contract.tests.size());
    for (const auto& test : contract.tests) results.push_back(Run{contract, functions, test}.run());
    return results;
}

}  // namespace workbench
