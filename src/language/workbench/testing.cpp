// SPDX-License-Identifier: Apache-2.0
#include "workbench/testing.hpp"

#include <algorithm>

#include "contract/formats.hpp"
#include "lang/types.hpp"
#include "workbench/evaluate.hpp"
#include "workbench/given.hpp"

namespace workbench {

using base::Json;
using lang::Step;

namespace {

constexpr std::size_t kRecordBytesMax = 64 * 1024;
constexpr std::size_t kTestWritesMax = 2'000;  // each call keeps a copy of the records

[[noreturn]] void fail_step(const Step& step, std::string message, std::string hint = {}) {
    throw TestFailure{{step.position, std::move(message), std::move(hint)}};
}

bool can_be_record(const Json& value) {
    const auto text = base::write_json(value);
    return text.size() <= kRecordBytesMax && base::parse_json(text).has_value();
}

/// Describes both sides of a comparison that is false.
std::string describe_operands(const lang::Expr& expr, Evaluator& evaluator) {
    if (expr.kind != lang::Expr::Kind::binary) return {};
    try {
        const auto left = evaluator.evaluate(expr.parts[0]);
        return "the left side is " + left.to_source() + ", the right side is " +
               evaluator.evaluate(expr.parts[1]).to_source();
    } catch (const TestFailure&) {
        return {};  // `&&` has skipped its right side
    }
}

/// Registers each wallet that an expression names with `wallet("alice")`.
void add_wallets(const lang::Expr& expr, Records& records) {
    if (expr.kind == lang::Expr::Kind::call && expr.text == "wallet" && expr.parts.size() == 1)
        records.add_wallet(test_wallet_id(expr.parts[0].text));
    for (const auto& part : expr.parts) add_wallets(part, records);
}
void add_wallets(const std::vector<Step>& steps, Records& records) {
    for (const Step& step : steps) {
        if (step.kind == Step::Kind::call) records.add_wallet(test_wallet_id(step.caller));
        for (const auto& part : step.parts) add_wallets(part, records);
        add_wallets(step.body, records);
    }
}

/// Runs the steps that only read, and passes the others on.
void run_steps(const std::vector<Step>& steps, Evaluator& evaluator,
               const std::function<void(const Step&)>& run_other) {
    for (const Step& step : steps) {
        if (step.kind == Step::Kind::let)
            evaluator.declare(step.name, step.parts[0]);
        else if (step.kind == Step::Kind::each)
            evaluator.for_each(step.parts[0], [&] { run_steps(step.body, evaluator, run_other); });
        else if (step.kind != Step::Kind::expect)
            run_other(step);
        else if (!evaluator.evaluate(step.parts[0]).is_true())
            fail_step(step, "this is not true" + evaluator.describe_loops(),
                      describe_operands(step.parts[0], evaluator));
    }
}

class Run {
  public:
    Run(const lang::Contract& contract, const Functions& functions)
        : session_{contract, functions}, evaluator_{session_} {}

    TestResult run(const lang::Test& test) {
        result_.name = test.name;
        add_wallets(test.steps, session_.records);
        try {
            run_steps(test.steps, evaluator_, [this](const Step& step) { run_step(step); });
        } catch (const TestFailure& failure) {
            result_.failure = failure.diagnostic;
        }
        return std::move(result_);
    }

  private:
    void run_step(const Step& step) {
        if (step.kind == Step::Kind::event) return check_event(step);
        if (step.kind == Step::Kind::at) return set_time(step);
        if (++writes_ > kTestWritesMax)
            fail_step(step, "this test is too long", "the limit is 2,000 calls and given records");
        if (step.kind == Step::Kind::given)
            put_record(step);
        else
            call(step);
        evaluator_.forget_records();
    }

    void set_time(const Step& step) {
        const auto value = evaluator_.evaluate(step.parts[0]);
        auto& seconds = session_.block.time.seconds;
        if (value.kind == Value::Kind::date && value.word >= 0)
            seconds = std::max<std::int64_t>(session_.offset().start_of(value.word).seconds, 0);
        else if (const auto time = read_time(value); time && time->word >= 0)
            seconds = time->word;
        else if (value.is_integer() && value.word >= seconds &&
                 contract::write_date(value.word / contract::kSecondsPerDay))
            seconds = value.word;
        else
            fail_step(step, "`at` needs a date from 1970 on, or a later time in seconds",
                      "write `at 2027-03-01;`, `at today + 30 days;` or `at time + 60;`");
    }

    void put_record(const Step& step) {
        const auto key = evaluator_.find_key(step.parts[0]);
        const auto type =
            make_stored_type(*session_.find_collection(key.collection), session_.contract().file);
        const auto value = evaluator_.evaluate(step.parts[1]).to_json(type);
        if (!can_be_record(value) || !can_be_record(session_.values.seal_record(
                                         session_.contract().file, key.collection, value)))
            throw TestFailure{{step.parts[1].position, "this value cannot be a record",
                               "it is too large or nested too deeply"}};
        put_given(session_, key, value);
    }

    void call(const Step& step) {
        const auto& expr = step.parts[0];
        const auto& action = find_action(session_.contract(), expr.text);
        Value::Parts arguments;
        const auto type = session_.arguments_type(action.name);
        for (std::size_t i = 0; i < expr.parts.size(); ++i) {
            const auto& name = action.parameters.at(i);
            const auto& part = expr.parts[i];
            if (part.kind != lang::Expr::Kind::name || part.text != kOmittedArgument ||
                !lang::find_field(type, name)->optional)
                arguments.emplace_back(name, evaluator_.evaluate(part));
        }
        const auto json = Value::of_parts(Value::Kind::object, std::move(arguments)).to_json(type);
        const auto made = session_.call(
            {action.name, json, step.caller, step.organisation, step.roles, step.is_key_held});
        if (!made.action.is_null()) result_.calls.push_back(made);
        events_ = made.report.result.events;
        check_refusal(step, action, made.report);
        if (const auto broken = find_broken_invariant(session_))
            fail_step(step,
                      "after this call, the invariant " + base::quote_json(broken->name) +
                          " does not hold",
                      broken->reason);
    }

    static void check_refusal(const Step& step, const lang::CompiledAction& action,
                              const CallReport& report) {
        if (report.refusal.empty()) {
            if (step.refusal) fail_step(step, "this call did not fail");
            return;
        }
        const auto text = describe_refusal(action, report);
        if (!step.refusal) fail_step(step, "this call failed: " + text);
        const std::string& expected = *step.refusal;
        if (expected == report.refusal || expected == text || expected == describe_trap(report))
            return;
        // Older tests expect "the value does not exist (SET, -23)", where a trap now has a name.
        if (report.result.status == contract::Status::trapped && !report.refusal.ends_with(')') &&
            expected.starts_with("the ") && expected.contains(", -") && expected.ends_with(')'))
            return;
        fail_step(step, "this call failed with another message", "the message is: " + text);
    }

    void check_event(const Step& step) {
        if (!events_) fail_step(step, "no action was called before this line");
        const auto text = evaluator_.evaluate(step.parts[0]);
        std::string emitted;
        for (const auto& event : *events_) {
            const auto data = Value::of_json(session_.values.reveal(event.data));
            emitted += (emitted.empty() ? "" : "; ") + event.text + ": " + data.to_source();
            if (Json{event.text} == text.plain &&
                (step.parts.size() == 1 || is_equal(evaluator_.evaluate(step.parts[1]), data)))
                return;
        }
        fail_step(step, "the last call did not emit this event",
                  emitted.empty() ? "it emitted no event" : "it emitted " + emitted);
    }

    Session session_;
    Evaluator evaluator_;
    std::optional<std::vector<contract::Event>> events_;  // of the last call
    std::size_t writes_ = 0;
    TestResult result_;
};

}  // namespace

std::vector<TestResult> run_tests(const lang::Contract& contract) {
    const auto functions = make_functions(contract);
    std::vector<TestResult> results;
    results.reserve(contract.tests.size());
    for (const auto& test : contract.tests) results.push_back(Run{contract, functions}.run(test));
    return results;
}

std::optional<BrokenInvariant> find_broken_invariant(const Session& session) {
    for (const auto& invariant : session.contract().file.invariants) {
        Evaluator evaluator{session};
        try {
            run_steps(invariant.steps, evaluator, {});  // the parser allows no other steps
        } catch (const TestFailure& failure) {
            const auto& [position, message, hint, is_warning] = failure.diagnostic;
            return BrokenInvariant{invariant.name, message + (hint.empty() ? "" : ": " + hint) +
                                                       " (line " + std::to_string(position.line) +
                                                       ')'};
        }
    }
    return std::nullopt;
}

}  // namespace workbench
