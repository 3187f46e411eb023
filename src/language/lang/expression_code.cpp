// SPDX-License-Identifier: Apache-2.0
// Generates the instructions of expressions.  Most of them write operands to ports, X and Y first.
// A port leaves its result in port R, where the next port overwrites it.  A result that is needed
// later is therefore copied to a temporary cell, but only if another port is used in between.
#include "lang/expression_code.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "lang/builtins.hpp"
#include "lang/expressions.hpp"
#include "lang/ownership.hpp"

namespace lang {

using base::Json;
using contract::Port;

namespace {

const Operand kResult = Builder::port(Port::R);

/// Returns the value of an expression that consists of literals only.
std::optional<Json> constant_value(const Expr& expr) {
    switch (expr.kind) {
        case Expr::Kind::integer:
            if (expr.number > base::kJsonIntegerMax || expr.number < -base::kJsonIntegerMax)
                return std::nullopt;  // no JSON value: the call traps when it computes it
            return Json{expr.number};
        case Expr::Kind::date:
        case Expr::Kind::decimal:
        case Expr::Kind::text: return Json{expr.text};
        case Expr::Kind::boolean: return Json{expr.number != 0};
        case Expr::Kind::list: {
            Json::Array items;
            for (const Expr& part : expr.parts) {
                auto item = constant_value(part);
                if (!item) return std::nullopt;
                items.push_back(std::move(*item));
            }
            return Json{std::move(items)};
        }
        case Expr::Kind::object: {
            Json::Object members;
            for (std::size_t i = 0; i < expr.names.size(); ++i) {
                auto member = constant_value(expr.parts[i]);
                if (!member) return std::nullopt;
                members.push_back({expr.names[i], std::move(*member)});
            }
            return *Json::object_of(std::move(members));  // the parser refuses duplicates
        }
        case Expr::Kind::port:
        case Expr::Kind::name:
        case Expr::Kind::member:
        case Expr::Kind::index:
        case Expr::Kind::call:
        case Expr::Kind::with:
        case Expr::Kind::unary:
        case Expr::Kind::binary: break;
    }
    return std::nullopt;
}

/// Whether computing the expression uses a port and so overwrites R.  `boxed`: as a JSON value.
bool overwrites_result(const Expr& expr, bool boxed) {
    if (constant_value(expr)) return false;
    return (expr.kind != Expr::Kind::name && expr.kind != Expr::Kind::integer) ||
           (boxed && expr.type.is_word());
}

}  // namespace

void ExpressionCode::begin_function(const Function& function) {
    entry(function);
    // The caller of a generated function has checked the owner.
    checks_owners_ = function.is_action || !function.writes_directly;
    variables_ = parameters_.at(function.name);
    while (variables_.size() < function.variables.size()) variables_.push_back(builder_.new_cell());
    temporaries_.clear();
    begin_statement();
}

Operand ExpressionCode::entry(const Function& function) {
    const auto known = entries_.find(function.name);
    if (known != entries_.end()) return known->second;
    auto& cells = parameters_[function.name];
    for (std::size_t i = 0; i < function.parameters.size(); ++i)
        cells.push_back(builder_.new_cell());
    if (!function.is_action) called_functions.push_back(&function);
    return entries_.emplace(function.name, builder_.new_label()).first->second;
}

Operand ExpressionCode::temporary() {
    if (used_ == temporaries_.size()) temporaries_.push_back(builder_.new_cell());
    return temporaries_[used_++];
}

Operand ExpressionCode::save(const Operand& operand) {
    if (operand != kResult) return operand;
    const auto cell = temporary();
    builder_.store(cell, operand);
    return cell;
}

Operand ExpressionCode::call_port(Port port, const Operand& last) {
    write_port(last, port);
    return kResult;
}
Operand ExpressionCode::call_port(Port port, const Operand& x, const Operand& last) {
    write_port(x, Port::X);
    return call_port(port, last);
}
Operand ExpressionCode::call_port(Port port, const Operand& x, const Operand& y,
                                  const Operand& last) {
    write_port(y, Port::Y);
    return call_port(port, x, last);
}

Operand ExpressionCode::unboxed_result(const Type& type) { return unboxed(type, kResult); }

Operand ExpressionCode::unboxed(const Type& type, const Operand& handle) {
    if (type.is(Type::Kind::integer)) return call_port(Port::INT, handle);
    if (type.is(Type::Kind::boolean)) return call_port(Port::BOOL, handle);
    if (type.is(Type::Kind::date)) return call_port(Port::DATE, handle);
    if (type.is(Type::Kind::instant)) return call_port(Port::INSTANT, handle);
    if (!type.is(Type::Kind::decimal)) return handle;
    write_port(builder_.number(type.decimals), Port::Y);
    return call_port(Port::DECIMAL, handle);
}

Operand ExpressionCode::boxed_value(const Expr& expr) {
    if (const auto json = constant_value(expr)) return builder_.handle(*json);
    const auto word = value(expr);
    if (expr.type.is(Type::Kind::integer)) return call_port(Port::MKINT, word);
    if (expr.type.is(Type::Kind::boolean)) return call_port(Port::MKBOOL, word);
    if (expr.type.is(Type::Kind::date)) return call_port(Port::MKDATE, word);
    if (expr.type.is(Type::Kind::instant)) return call_port(Port::MKINSTANT, word);
    if (!expr.type.is(Type::Kind::decimal)) return word;
    write_port(builder_.number(expr.type.decimals), Port::Y);
    return call_port(Port::MKDECIMAL, word);
}

std::vector<Operand> ExpressionCode::operands_of(const std::vector<Part>& parts) {
    std::vector<Operand> operands;
    // The last operand that uses a port can stay in R.
    auto end = parts.size();
    while (end > 0 && !overwrites_result(*parts[end - 1].expr, parts[end - 1].boxed)) --end;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        auto operand = parts[i].boxed ? boxed_value(*parts[i].expr) : value(*parts[i].expr);
        operands.push_back(i + 1 >= end ? operand : save(operand));
    }
    return operands;
}

std::pair<Operand, Operand> ExpressionCode::generate_both(
    const std::function<Operand()>& left, const std::function<Operand()>& right) const {
    if (file_.operand_order == OperandOrder::left_first) {
        const auto first = left();
        return {first, right()};
    }
    const auto second = right();
    return {left(), second};
}

std::pair<Operand, Operand> ExpressionCode::generate_member(const Expr& member) {
    return generate_both([&] { return value(member.parts[0]); },
                         [&] { return builder_.handle(Json{member.text}); });
}

Operand ExpressionCode::value(const Expr& expr) {
    switch (expr.kind) {
        case Expr::Kind::integer:
        case Expr::Kind::date:
        case Expr::Kind::decimal:
        case Expr::Kind::boolean: return builder_.number(expr.number);
        case Expr::Kind::port: return port(expr);
        case Expr::Kind::text: return builder_.handle(Json{expr.text});
        case Expr::Kind::name: return name(expr);
        case Expr::Kind::member: {
            const auto [whole, member] = generate_member(expr);
            call_port(Port::FIELD, whole, member);
            return unboxed_result(expr.type);
        }
        case Expr::Kind::index: return index(expr);
        case Expr::Kind::call:
            return find_builtin(expr.text) != nullptr ? builtin(expr) : call(expr);
        case Expr::Kind::object:
        case Expr::Kind::with: return object(expr);
        case Expr::Kind::list: return list(expr);
        case Expr::Kind::unary: {
            const auto [from, operand] =
                generate_both([&] { return builder_.number(expr.text == "-" ? 0 : 1); },
                              [&] { return save(value(expr.parts[0])); });
            return call_port(Port::SUB, from, operand);
        }
        case Expr::Kind::binary: break;
    }
    return binary(expr);
}

Operand ExpressionCode::port(const Expr& expr) {
    std::vector<Part> parts;
    parts.reserve(expr.parts.size());
    for (const Expr& part : expr.parts) parts.push_back({&part, false});
    const auto operands = operands_of(parts);
    const auto port = static_cast<Port>(expr.number);
    if (operands.size() == 1) return call_port(port, operands[0]);
    if (operands.size() == 2) return call_port(port, operands[0], operands[1]);
    return call_port(port, operands[0], operands[1], operands[2]);
}

Operand ExpressionCode::name(const Expr& expr) {
    if (expr.variable >= 0) return variable(expr.variable);
    if (expr.text == kArgumentsName) return Builder::port(Port::ARGS);
    if (expr.text == "__held") return Builder::port(Port::HELD);
    if (expr.text == "caller") return Builder::port(Port::CALLER);
    if (expr.text == "organisation") return Builder::port(Port::ORGANISATION);
    return Builder::port(expr.text == "height" ? Port::HEIGHT : Port::TIME);
}

Operand ExpressionCode::collection(const Expr& record) {
    collections.insert(record.parts[0].text);
    return builder_.handle(Json{record.parts[0].text});
}

Operand ExpressionCode::record_key(const Expr& record) {
    const auto known = keys_.find(&record);
    return known != keys_.end() ? known->second : value(record.parts[1]);
}

Operand ExpressionCode::index(const Expr& expr) {
    if (expr.collection) {
        const auto key = record_key(expr);
        call_port(Port::GET, collection(expr), key);
        if (!expr.reader.empty()) {
            const auto stored = save(kResult);
            call_port(Port::LEN, stored);  // a missing record traps in this line
            return call_function(find_function(expr.reader), {stored});
        }
    } else {
        const auto operands = operands_of({{&expr.parts[0], false}, {&expr.parts[1], false}});
        call_port(Port::ITEM, operands[0], operands[1]);
    }
    return unboxed_result(expr.type);
}

Operand ExpressionCode::exists(const Expr& what) {
    if (what.collection) {
        const auto key = record_key(what);
        return call_port(Port::HAS, collection(what), key);
    }
    const auto [whole, member] = generate_member(what);
    call_port(Port::FIELD, whole, member);
    return call_port(Port::LT, builder_.number(0), kResult);
}

Operand ExpressionCode::builtin(const Expr& expr) {
    const auto& parts = expr.parts;
    const Builtin* const found = find_builtin(expr.text);
    JOT_ASSERT(found != nullptr && parts.size() == found->parameter_count());
    switch (found->id) {
        case BuiltinId::exists: return exists(parts[0]);
        case BuiltinId::len: return call_port(Port::LEN, value(parts[0]));
        case BuiltinId::sha256: return call_port(Port::SHA256, value(parts[0]));
        case BuiltinId::has_role: return call_port(Port::ROLE, value(parts[0]));
        case BuiltinId::is_wallet: return call_port(Port::WALLET, value(parts[0]));
        case BuiltinId::text:
            if (parts[0].type.is_quantity()) return boxed_value(parts[0]);
            [[fallthrough]];
        case BuiltinId::json: return call_port(Port::TEXT, boxed_value(parts[0]));
        case BuiltinId::to_int: return call_port(Port::INT, boxed_value(parts[0]));
        case BuiltinId::to_bool: return call_port(Port::BOOL, boxed_value(parts[0]));
        case BuiltinId::to_string: {  // CAT traps if the value is not a string
            const auto [empty, operand] = generate_both([&] { return builder_.handle(Json{""}); },
                                                        [&] { return boxed_value(parts[0]); });
            return call_port(Port::CAT, empty, operand);
        }
        case BuiltinId::push: {
            const auto operands = operands_of({{&parts[0], false}, {&parts[1], true}});
            return call_port(Port::PUSH, operands[0], operands[1]);
        }
        case BuiltinId::slice: {
            const auto operands =
                operands_of({{&parts[0], false}, {&parts[1], false}, {&parts[2], false}});
            return call_port(Port::SLICE, operands[0], operands[1], operands[2]);
        }
    }
    std::unreachable();
}

const Function& ExpressionCode::find_function(const std::string& name) const {
    return *std::ranges::find(file_.functions, name, &Function::name);
}

Operand ExpressionCode::call(const Expr& expr) {
    const Function& function = find_function(expr.text);
    entry(function);  // the cells of its parameters come before those that the arguments need
    std::vector<Part> parts;
    parts.reserve(expr.parts.size());
    for (std::size_t i = 0; i < expr.parts.size(); ++i)
        parts.push_back({&expr.parts[i], !function.variables.at(i).type.is_word()});
    return call_function(function, operands_of(parts));
}

Operand ExpressionCode::call_function(const Function& function,
                                      const std::vector<Operand>& operands) {
    const auto label = entry(function);
    const auto& cells = parameters_.at(function.name);
    for (std::size_t i = 0; i < operands.size(); ++i) builder_.store(cells[i], operands[i]);
    const auto back = builder_.new_label();
    write_port(builder_.address(back), Port::STK);
    builder_.jump(label);
    builder_.place(back);
    if (function.result_type.is(Type::Kind::none)) return kResult;
    const auto result = temporary();
    builder_.store(result, Builder::port(Port::X));
    return result;
}

Operand ExpressionCode::object(const Expr& expr) {
    const std::size_t first = expr.kind == Expr::Kind::with ? 1 : 0;
    auto constant = Json::object();
    std::vector<std::size_t> computed;
    for (std::size_t i = 0; i < expr.names.size(); ++i) {
        auto member = first == 0 ? constant_value(expr.parts[i]) : std::nullopt;
        if (member)
            constant.set(expr.names[i], std::move(*member));
        else
            computed.push_back(i);
    }
    auto result = first == 1 ? value(expr.parts[0]) : builder_.handle(constant);
    for (const auto i : computed) {
        const Expr& part = expr.parts[i + first];
        if (find_optional_argument(part) != nullptr) {
            result = set_if_given(result, expr.names[i], part);
            continue;
        }
        if (overwrites_result(part, true)) result = save(result);
        const auto member = boxed_value(part);
        result = call_port(Port::SET, result, builder_.handle(Json{expr.names[i]}), member);
    }
    return result;
}

Operand ExpressionCode::set_if_given(const Operand& object, const std::string& name,
                                     const Expr& part) {
    const auto result = temporary();
    const auto is_given = temporary();
    const auto end = builder_.new_label();
    builder_.store(result, object);
    builder_.store(is_given, exists(*find_optional_argument(part)));
    builder_.jump_if_not_positive(is_given, end);
    const auto member = boxed_value(part);
    builder_.store(result, call_port(Port::SET, result, builder_.handle(Json{name}), member));
    builder_.place(end);
    return result;
}

Operand ExpressionCode::list(const Expr& expr) {
    Json::Array constant;
    std::size_t from = 0;
    for (; from < expr.parts.size(); ++from) {
        auto item = constant_value(expr.parts[from]);
        if (!item) break;
        constant.push_back(std::move(*item));
    }
    auto result = builder_.handle(Json{std::move(constant)});
    for (; from < expr.parts.size(); ++from) {
        if (overwrites_result(expr.parts[from], true)) result = save(result);
        const auto item = boxed_value(expr.parts[from]);
        result = call_port(Port::PUSH, result, item);
    }
    return result;
}

/// Generates a comparison whose result is 1 or 0.  The machine can only test for "equal" and
/// "less". For the other operators, `inverted` becomes true and the result is the opposite.
Operand ExpressionCode::compare(const Expr& expr, bool& inverted) {
    const auto operands = operands_of({{&expr.parts[0], false}, {&expr.parts[1], false}});
    const std::string& symbol = expr.text;
    inverted = symbol == "!=" || symbol == "<=" || symbol == ">=";
    if (symbol == "==" || symbol == "!=")
        return call_port(expr.parts[0].type.is_word() ? Port::EQ : Port::SAME, operands[0],
                         operands[1]);
    const bool swapped = symbol == ">" || symbol == "<=";
    return swapped ? call_port(Port::LT, operands[1], operands[0])
                   : call_port(Port::LT, operands[0], operands[1]);
}

Operand ExpressionCode::binary(const Expr& expr) {
    const std::string& symbol = expr.text;
    if (symbol == "&&" || symbol == "||") {
        const auto result = temporary();
        const auto end = builder_.new_label();
        builder_.append(result, result);
        branch(expr, end, false);
        builder_.append(builder_.number(-1), result);
        builder_.place(end);
        return result;
    }
    if (symbol == "==" || symbol == "!=" || symbol[0] == '<' || symbol[0] == '>') {
        bool inverted = false;
        const auto result = compare(expr, inverted);
        return inverted ? call_port(Port::SUB, builder_.number(1), result) : result;
    }
    const auto operands = operands_of({{&expr.parts[0], false}, {&expr.parts[1], false}});
    const auto port = [&] {
        if (symbol == "+") return expr.type.is(Type::Kind::text) ? Port::CAT : Port::ADD;
        if (symbol == "-") return Port::SUB;
        if (symbol == "*") return Port::MUL;
        return symbol == "/" ? Port::DIV : Port::MOD;
    }();
    return call_port(port, operands[0], operands[1]);
}

void ExpressionCode::branch(const Expr& condition, const Operand& label, bool when) {
    const auto& parts = condition.parts;
    if (condition.kind == Expr::Kind::boolean) {
        if ((condition.number != 0) == when) builder_.jump(label);
        return;
    }
    if (condition.kind == Expr::Kind::unary) return branch(parts[0], label, !when);
    const bool logical =
        condition.kind == Expr::Kind::binary && (condition.text == "&&" || condition.text == "||");
    const auto next = builder_.new_label();
    if (logical && (condition.text == "||") == when) {  // one operand is enough to jump
        branch(parts[0], label, when);
        branch(parts[1], label, when);
        return builder_.place(next);
    }
    if (logical) {
        branch(parts[0], next, !when);
        branch(parts[1], label, when);
        return builder_.place(next);
    }
    bool inverted = false;
    const bool compares = condition.kind == Expr::Kind::binary;
    const auto word = compares ? compare(condition, inverted) : value(condition);
    // An instruction can jump if the word is 0, not if it is 1.  So a jump for 1 is skipped for 0.
    const bool jumps_for_one = when != inverted;
    const auto& zero_target = jumps_for_one ? next : label;
    if (word.kind == Operand::Kind::cell) {
        builder_.jump_if_not_positive(word, zero_target);
    } else {
        const auto cell = temporary();
        builder_.append(cell, cell);
        builder_.append(word, cell, zero_target);
    }
    if (jumps_for_one) builder_.jump(label);
    builder_.place(next);
}

void ExpressionCode::assign(const Statement& statement) {
    const Expr& target = statement.parts[0];
    const Expr& expr = statement.parts[1];
    if (target.kind == Expr::Kind::name) {
        const auto result = value_for(target.type, expr);
        return builder_.store(variable(target.variable), result);
    }
    auto result = boxed_value(expr);
    const Expr* root = &target;
    while (root->kind == Expr::Kind::member) root = &root->parts[0];
    if (root->collection && root != &target) {
        result = save(result);
        // The record is read and then written.  Its key must be computed only once.
        keys_[root] = save(value(root->parts[1]));
        if (const auto* owned = find_owned(*root)) {
            owners_.check(*owned, keys_[root]);
            if (&target.parts[0] == root && target.text == kOwnerMember)
                owners_.check_recipient(result);
        }
    } else if (const auto* owned = root->collection ? find_owned(target) : nullptr) {
        result = save(result);
        keys_[root] = save(value(root->parts[1]));
        result = owners_.set_owner(*owned, keys_[root], result, statement.hands_over);
    }
    put_into(target, result, statement.writer);
}

const Collection* ExpressionCode::find_owned(const Expr& record) {
    const auto& found =
        *std::ranges::find(file_.collections, record.parts[0].text, &Collection::name);
    if (!found.is_owned || !checks_owners_) return nullptr;
    collections.insert(found.name);
    return &found;
}

/// A member is assigned by storing a changed copy of its record, and so on up to the variable or
/// the record of a collection.
void ExpressionCode::put_into(const Expr& target, Operand result, const std::string& writer) {
    if (target.kind == Expr::Kind::name) return builder_.store(variable(target.variable), result);
    if (target.collection && !writer.empty()) {
        result = save(unboxed(target.type, result));
        call_function(find_function(writer), {record_key(target), result});
        return;
    }
    if (target.collection) {
        if (!keys_.contains(&target) && overwrites_result(target.parts[1], false))
            result = save(result);
        const auto key = record_key(target);
        call_port(Port::PUT, collection(target), key, result);
        return;
    }
    const Expr& base = target.parts[0];
    if (overwrites_result(base, false)) result = save(result);
    const auto [whole, member] = generate_member(target);
    put_into(base, call_port(Port::SET, whole, member, result), writer);
}

void ExpressionCode::delete_record(const Expr& record, const std::string& deleter) {
    auto key = record_key(record);
    if (const auto* owned = find_owned(record)) {
        key = save(key);
        owners_.check(*owned, key);
    }
    if (deleter.empty())
        call_port(Port::DEL, collection(record), key);
    else
        call_function(find_function(deleter), {key});
}

void ExpressionCode::emit(const Expr& text, const Expr& data) {
    const auto operands = operands_of({{&text, false}, {&data, true}});
    call_port(Port::EMIT, operands[0], operands[1]);
}

}  // namespace lang
