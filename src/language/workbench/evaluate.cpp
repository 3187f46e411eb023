// SPDX-License-Identifier: Apache-2.0
#include "workbench/evaluate.hpp"

#include <algorithm>
#include <ranges>

#include "contract/formats.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/registers/literals.hpp"
#include "workbench/derived_values.hpp"
#include "workbench/test_files.hpp"

namespace workbench {

using base::Json;
using contract::RecordKey;
using lang::Expr;
using lang::quoted;

namespace {

// A test could otherwise double a value, or its time, with each line.
constexpr std::size_t kTestValueBytesMax = std::size_t{4} * 1024 * 1024;
constexpr int kTestValueDepthMax = 128;
constexpr std::size_t kTestStepsMax = 2'000'000;
constexpr std::size_t kBytesPerStep = 32;
constexpr std::size_t kStepsPerDerivedInput = 100;

[[noreturn]] void fail_at(const Expr& expr, std::string message, std::string hint = {}) {
    throw TestFailure{{expr.position, std::move(message), std::move(hint)}};
}

Value value_or_fail(const Expr& expr, Computed computed) {
    if (!computed) fail_at(expr, std::move(computed.error()));
    return std::move(*computed);
}

std::string name_record(const std::string& collection, const std::string& key) {
    return collection + '[' + base::quote_json(key) + ']';
}

}  // namespace

Value Evaluator::evaluate(const Expr& expr) {
    auto value = compute(expr);
    if (value.size > kTestValueBytesMax || value.depth > kTestValueDepthMax)
        fail_at(expr, "this value is too large");
    const bool is_shared =
        value.parts && (expr.kind == Expr::Kind::name || expr.kind == Expr::Kind::member);
    charge(expr, 1 + (is_shared ? 0 : value.size / kBytesPerStep));
    return value;
}

void Evaluator::charge(const Expr& expr, std::size_t steps) {
    steps_ += steps;
    if (steps_ > kTestStepsMax)
        fail_at(expr, "this takes too long", "a test or an invariant has at most 2,000,000 steps");
}

Value Evaluator::compute(const Expr& expr) {
    switch (expr.kind) {
        case Expr::Kind::integer: return value_or_fail(expr, make_number(expr.number, 0));
        case Expr::Kind::text: return Value::of_json(expr.text);
        case Expr::Kind::boolean: return Value::of_json(expr.number != 0);
        case Expr::Kind::date: return Value::of_date(expr.number);
        case Expr::Kind::decimal:
            return value_or_fail(expr, make_number(expr.number, lang::count_decimals(expr)));
        case Expr::Kind::name: return read_name(expr);
        case Expr::Kind::member: {
            const auto base = evaluate(expr.parts[0]);
            if (const Value* member = base.find(expr.text)) return *member;
            if (auto derived = read_derived(expr)) return std::move(*derived);
            fail_at(expr, describe(expr.parts[0]) + " has no member " + expr.text);
        }
        case Expr::Kind::index: return read_item(expr);
        case Expr::Kind::call: return expr.names.empty() ? call(expr) : aggregate(expr);
        case Expr::Kind::object:
        case Expr::Kind::with: return make_record(expr);
        case Expr::Kind::list: return make_list(expr);
        case Expr::Kind::unary: return apply_unary(expr);
        case Expr::Kind::binary: return apply_binary(expr);
        case Expr::Kind::port: break;
    }
    fail_at(expr, "a test cannot use this value");
}

const Evaluator::Variable* Evaluator::find_variable(const Expr& expr) const {
    if (expr.kind != Expr::Kind::name) return nullptr;
    for (const auto& variable : variables_ | std::views::reverse)
        if (variable.name == expr.text) return &variable;
    return nullptr;
}

bool Evaluator::is_collection(const Expr& expr) const {
    return expr.kind == Expr::Kind::name && find_variable(expr) == nullptr &&
           session_.find_collection(expr.text) != nullptr;
}

void Evaluator::declare(const std::string& name, const Expr& expr) {
    auto value = evaluate(expr);
    const bool is_part = expr.kind == Expr::Kind::index || expr.kind == Expr::Kind::member;
    variables_.push_back({name, std::move(value), is_part ? describe(expr) : name});
}

std::string Evaluator::describe(const Expr& expr) {
    if (const auto* variable = find_variable(expr)) return variable->origin;
    if (expr.kind == Expr::Kind::member) return describe(expr.parts[0]) + '.' + expr.text;
    if (expr.kind != Expr::Kind::index) return "this value";
    if (is_collection(expr.parts[0])) return name_record(expr.parts[0].text, find_key(expr).key);
    return describe(expr.parts[0]) + '[' + evaluate(expr.parts[1]).to_source() + ']';
}

std::string Evaluator::describe_loops() const {
    std::string text;
    for (const auto& variable : variables_)
        if (variable.is_of_loop) text += (text.empty() ? " for " : " and ") + variable.origin;
    return text;
}

Value Evaluator::read_name(const Expr& expr) {
    if (const auto* variable = find_variable(expr)) return variable->value;
    const auto& constants = session_.contract().file.constants;
    const auto constant = std::ranges::find(constants, expr.text, &lang::Constant::name);
    if (constant != constants.end()) return evaluate(constant->value);
    if (expr.text == "none") return Value::of_json(Json::Array{});
    if (expr.text == "null") return {};
    if (expr.text == "time") return Value::of_number(session_.block.time.seconds);
    if (expr.text == "now") return Value::of_time(session_.block.time.seconds);
    if (expr.text == "today") return Value::of_date(session_.today());
    if (is_collection(expr))
        fail_at(expr, quoted(expr.text) + " is a collection and has no value itself",
                "name one of its records, or use `len`, `count`, `sum` or `for`");
    fail_at(expr, "unknown name " + quoted(expr.text),
            "tests can use variables, constants, records, `today` and wallet(\"name\")");
}

RecordKey Evaluator::find_key(const Expr& expr) {
    if (expr.kind != Expr::Kind::index || !is_collection(expr.parts[0]))
        fail_at(expr, "a test can only use records of a collection here", "write COLLECTION[KEY]");
    const auto key = evaluate(expr.parts[1]);
    const bool is_declared = session_.find_collection(expr.parts[0].text)->declared.has_value();
    if (is_declared && (key.is_integer() || key.kind == Value::Kind::date))
        return {expr.parts[0].text, key.to_source()};
    if (is_declared && key.kind == Value::Kind::time)
        return {expr.parts[0].text, *key.to_json().string()};
    if (key.plain.string() == nullptr)
        fail_at(expr.parts[1], "the key of a record must be a string");
    return {expr.parts[0].text, *key.plain.string()};
}

Value Evaluator::read_item(const Expr& expr) {
    if (is_collection(expr.parts[0])) {
        if (auto record = session_.read(find_key(expr))) return std::move(*record);
        fail_at(expr, describe(expr) + " does not exist");
    }
    const auto list = evaluate(expr.parts[0]);
    const auto index = evaluate(expr.parts[1]);
    if (list.kind != Value::Kind::list || !index.is_integer() || index.word < 0 ||
        index.word >= std::ssize(*list.parts))
        fail_at(expr, describe(expr.parts[0]) + " has no item " + index.to_source());
    return list.parts->at(static_cast<std::size_t>(index.word)).second;
}

std::optional<Value> Evaluator::read_derived(const Expr& member) {
    const Expr& record = member.parts[0];
    if (record.kind != Expr::Kind::index || !is_collection(record.parts[0])) return std::nullopt;
    const auto* column =
        lang::find_derived(*session_.find_collection(record.parts[0].text), member.text);
    if (column == nullptr) return std::nullopt;
    const auto result = compute_derived(session_, find_key(record), member.text,
                                        [&] { charge(member, kStepsPerDerivedInput); });
    if (!result)
        fail_at(member, describe(member) + " has no result: " +
                            std::string{registers::name_cause(result.error().cause)});
    if (result->is_null()) return std::nullopt;
    return Value::of_json(*result, column->type);
}

Value Evaluator::read_collection(const Expr& expr) {
    if (const auto known = collections_.find(expr.text); known != collections_.end())
        return known->second;
    Value::Parts records;
    for (const auto& key : session_.records.keys(expr.text))
        records.emplace_back(key.key, session_.read(key).value());
    const auto all = Value::of_parts(Value::Kind::object, std::move(records));
    charge(expr, all.size / kBytesPerStep);
    return collections_[expr.text] = all;
}

void Evaluator::for_each(const Expr& range, const std::function<void()>& visit) {
    const Expr& source = range.parts[0];
    const bool has_records = is_collection(source);
    const auto all = has_records ? read_collection(source) : evaluate(source);
    if (!has_records && all.kind != Value::Kind::list)
        fail_at(source, "this must be a collection or a list");
    const auto origin = has_records ? source.text : describe(source);
    const auto outer = variables_.size();
    std::int64_t index = 0;
    for (const auto& [key, item] : *all.parts) {
        const auto place = has_records ? Value::of_json(key) : Value::of_number(index++);
        if (range.names.size() == 2) variables_.push_back({range.names[0], place, range.names[0]});
        variables_.push_back(
            {range.names.back(), item,
             (source.kind == Expr::Kind::list ? "list" : origin) + '[' + place.to_source() + ']',
             true});
        if (holds(range.parts[1])) visit();
        variables_.resize(outer);
    }
}

Value Evaluator::aggregate(const Expr& expr) {
    auto sum = Value::of_number(0);
    for_each(expr, [&] {
        const auto term = expr.text == "sum" ? evaluate(expr.parts[2]) : Value::of_number(1);
        if (term.kind != Value::Kind::decimal) fail_at(expr.parts[2], "`sum` adds only numbers");
        sum = value_or_fail(expr, apply_operator("+", sum, term));
    });
    return sum;
}

Value Evaluator::call(const Expr& expr) {
    const auto is = [&](const char* name, std::size_t count) {
        return expr.text == name && expr.parts.size() == count;
    };
    if (is("wallet", 1) && expr.parts[0].kind == Expr::Kind::text)
        return Value::of_json(base::text(test_wallet_id(expr.parts[0].text)));
    if (is("exists", 1)) return Value::of_json(exists(expr.parts[0]));
    if (is("len", 1)) return count_parts(expr.parts[0]);
    if (is("text", 1)) {
        const auto value = evaluate(expr.parts[0]);
        if (value.kind == Value::Kind::time) return Value::of_json(value.to_json());
        if (value.kind != Value::Kind::decimal && value.kind != Value::Kind::date)
            fail_at(expr.parts[0], "`text` takes a number or a date");
        return Value::of_json(value.to_source());
    }
    if (is("date", 1) || is("time", 1)) return convert_time(expr);
    if (is("round", 2)) {
        const auto number = evaluate(expr.parts[0]);
        return value_or_fail(expr, round_number(number, evaluate(expr.parts[1])));
    }
    if (is("file", 2) || is("file", 3)) {
        const auto parts = *make_list(expr).to_json().array();
        const Json size = parts.size() == 3 ? parts[2] : Json{1};
        if (parts[0].string() == nullptr || parts[1].string() == nullptr ||
            size.integer() == nullptr)
            fail_at(expr, "`file` takes a name, a media type and a number of bytes",
                    R"(write file("report.pdf", "application/pdf", 1000))");
        return Value::of_json(
            make_test_file(*parts[0].string(), *parts[1].string(), *size.integer()));
    }
    if (expr.text == "key" && expr.parts.size() > 1)
        return Value::of_json(contract::key_of_parts(make_list(expr).to_json()));
    fail_at(expr, "a test cannot call " + quoted(expr.text) + " here",
            "tests can use wallet(\"name\"), exists(record), len(x), text(n), round(n, 2), "
            "key(a, b), file(name, type), count(r in c where …) and sum(r.n for r in c)");
}

Value Evaluator::convert_time(const Expr& call) {
    const auto value = evaluate(call.parts[0]);
    const auto offset = session_.offset();
    if (call.text == "time") {
        if (value.kind != Value::Kind::date) fail_at(call, "`time` takes a date");
        const auto seconds = offset.start_of(value.word).seconds;
        if (contract::write_instant(seconds)) return Value::of_time(seconds);
    } else {
        const auto time = read_time(value);
        if (!time) fail_at(call, "`date` takes a time");
        if (const auto local = contract::write_instant(time->word + (offset.minutes * 60)))
            return Value::of_date(contract::parse_date(local->substr(0, 10)).value());
    }
    fail_at(call, "the result is not in the years 1 to 9999");
}

Value Evaluator::count_parts(const Expr& expr) {
    const auto value = is_collection(expr) ? read_collection(expr) : evaluate(expr);
    if (value.parts) return Value::of_number(std::ssize(*value.parts));
    if (value.plain.string() == nullptr) fail_at(expr, describe(expr) + " has no length");
    return Value::of_number(static_cast<std::int64_t>(base::code_points(*value.plain.string())));
}

bool Evaluator::exists(const Expr& expr) {
    if (expr.kind == Expr::Kind::member)
        return evaluate(expr.parts[0]).find(expr.text) != nullptr || read_derived(expr).has_value();
    return session_.records.get(find_key(expr)).has_value();
}

Value Evaluator::make_list(const Expr& expr) {
    Value::Parts items;
    for (const Expr& part : expr.parts) items.emplace_back("", evaluate(part));
    return Value::of_parts(Value::Kind::list, std::move(items));
}

Value Evaluator::make_record(const Expr& expr) {
    const std::size_t first = expr.kind == Expr::Kind::with ? 1 : 0;
    Value::Parts members;
    if (first == 1) {
        const auto base = evaluate(expr.parts[0]);
        if (base.kind != Value::Kind::object)
            fail_at(expr, "`with` changes members, and this value has none");
        members = *base.parts;
    }
    for (std::size_t i = 0; i < expr.names.size(); ++i) {
        std::erase_if(members, [&](const auto& member) { return member.first == expr.names[i]; });
        members.emplace_back(expr.names[i], evaluate(expr.parts[i + first]));
    }
    return Value::of_parts(Value::Kind::object, std::move(members));
}

bool Evaluator::holds(const Expr& condition) {
    const auto value = evaluate(condition);
    if (value.plain.boolean() == nullptr) fail_at(condition, "this must be `true` or `false`");
    return value.is_true();
}

Value Evaluator::apply_unary(const Expr& expr) {
    const auto operand = evaluate(expr.parts[0]);
    if (expr.text == "!") return Value::of_json(!operand.is_true());
    if (operand.kind != Value::Kind::decimal) fail_at(expr, "the operand of `-` must be a number");
    return Value::of_number(-operand.word, operand.decimals);
}

Value Evaluator::apply_binary(const Expr& expr) {
    const auto left = evaluate(expr.parts[0]);
    if (expr.text == "&&")
        return Value::of_json(left.is_true() && evaluate(expr.parts[1]).is_true());
    if (expr.text == "||")
        return Value::of_json(left.is_true() || evaluate(expr.parts[1]).is_true());
    const auto right = evaluate(expr.parts[1]);
    charge(expr, std::min(left.size, right.size) / kBytesPerStep);
    const auto& amount = expr.parts[1];
    const auto unit = amount.unit != lang::TimeUnit::none
                          ? amount.unit
                          : lang::resolve_constant(amount, session_.contract().file).unit;
    return value_or_fail(expr, apply_operator(expr.text, left, right, unit));
}

}  // namespace workbench
