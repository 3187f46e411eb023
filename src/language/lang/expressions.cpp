// SPDX-License-Identifier: Apache-2.0
#include "lang/expressions.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "contract/disclosure.hpp"
#include "lang/builtins.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/quantities.hpp"
#include "lang/registers/times.hpp"

namespace lang {

namespace {

using enum Type::Kind;

/// Limit for the strings of all constants together, counted at each use.  The checker copies a
/// constant to each place that names it, so a small file could otherwise fill the memory.
constexpr std::size_t kFoldedBytesMax = 1024 * 1024;

constexpr const char* kOnlyDigestHint =
    "every node runs the contract, but not every node may know a private value; a contract can "
    "only store, move, emit and clear it";

/// A function that only generated code has.  Its arguments are the operands of the port.
struct PortFunction {
    std::string_view name;
    contract::Port port;
    std::size_t operands;
    Type::Kind result;
};
constexpr PortFunction kPortFunctions[] = {
    {"__erase", contract::Port::ERASE, 3, none},
    {"__instant", contract::Port::MKINSTANT, 1, text},
    {"__is_organisation", contract::Port::HASORG, 1, boolean},
    {"__get", contract::Port::GET, 2, value},
    {"__json", contract::Port::TEXT, 1, text},
    {"__member", contract::Port::FIELD, 2, value},
    {"__find_member", contract::Port::FIELD, 2, integer},  // 0 if it is missing
    {"__set_member", contract::Port::SET, 3, value},
    {"__same", contract::Port::SAME, 2, boolean}};

/// Turns a name into an optional member of the arguments, so that `exists` can test it.
Type rewrite_as_argument(Expr& name, Type type) {
    Expr arguments;
    arguments.position = name.position;
    arguments.text = kArgumentsName;
    arguments.type = make_record_type({{name.text, type, true}}, "the call");
    name.kind = Expr::Kind::member;
    name.parts = {std::move(arguments)};
    name.is_optional_argument = true;
    return type;
}

void add_callees(const Expr& expr, std::set<std::string>& names) {
    if (expr.kind == Expr::Kind::call && find_builtin(expr.text) == nullptr)
        names.insert(expr.text);
    for (const Expr& part : expr.parts) add_callees(part, names);
}
void add_callees(const std::vector<Statement>& body, std::set<std::string>& names) {
    for (const auto& statement : body) {
        if (!statement.writer.empty()) names.insert(statement.writer);
        for (const Expr& part : statement.parts) add_callees(part, names);
        add_callees(statement.body, names);
        add_callees(statement.else_body, names);
    }
}

/// Why a value of type `from` is not a `to`, or how to convert it.  May be empty.
std::string mismatch_hint(const Type& from, const Type& to) {
    if (from.is(none)) return "the called function does not return a value";
    if (from.has_private && to.is(value)) return kOnlyDigestHint;
    if (!to.readers.empty() && from.readers.empty() && from.has_own)
        return "clients must know the readers, so write " +
               quoted("private(owner, " + to.readers.front() + ')') + " in the parameter too";
    if (to.is(instant)) return R"(write `now`, time(day) or "2027-03-01T09:30:00Z")";
    if (from.is(instant) && to.is(date)) return "date(t) is the day of a time";
    if (is_file(to))
        return is_file(from) ? "a file is either public or private from its upload on"
                             : kFixedFileHint;
    if (to.is(sealed) && !from.is(sealed))
        return "all nodes know this value already; use a private parameter, or `none` to clear";
    if (from.is(integer) && to.is(text)) return "text(n) converts a number to a string";
    if (from.is_quantity() && to.is(text))
        return "text(x) converts a date or a decimal to a string";
    if (from.is(decimal) && (to.is(decimal) || to.is(integer)))
        return "write round(x, " + std::to_string(to.decimals) + ")";
    if (to.is_quantity()) return to.is(date) ? "write a date as 2027-03-01" : "";
    if (from.is(value) && (to.is_word() || to.is(text)))
        return to.name + "(x) converts a `value` to " + to.name;
    if (!from.is(record) || !to.is(record)) return {};
    for (const Field& expected : *to.fields) {
        const Field* field = find_field(from, expected.name);
        const std::string member = "member " + quoted(expected.name);
        if (field == nullptr && !expected.optional) return member + " is missing";
        if (field == nullptr) continue;
        if (field->optional && !expected.optional) return member + " may be absent";
        if (!is_assignable(field->type, expected.type))
            return member + " must be " + expected.type.name + ", not " + field->type.name;
    }
    return {};
}

}  // namespace

bool is_block_value(std::string_view name) { return name == "height" || name == "time"; }

const Expr* find_optional_argument(const Expr& expr) {
    const bool gets_decimals = expr.kind == Expr::Kind::port && expr.type.is(decimal) &&
                               expr.number == static_cast<std::int64_t>(contract::Port::MUL);
    if (gets_decimals) return find_optional_argument(expr.parts[0]);
    return expr.is_optional_argument ? &expr : nullptr;
}

bool is_none(const Expr& expr) { return expr.kind == Expr::Kind::list && expr.type.is(sealed); }

std::set<std::string> callees(const Function& function) {
    std::set<std::string> names;
    add_callees(function.body, names);
    return names;
}

std::string ExpressionChecker::suggest(const std::string& typed,
                                       const std::vector<std::string>& names) const {
    if (diagnostics_.size() >= kDiagnosticsMax) return {};
    return suggest_name(typed, names);
}

void ExpressionChecker::report(Position position, std::string message, std::string hint) {
    diagnostics_.push_back({position, std::move(message), std::move(hint)});
}

const int* ExpressionChecker::find_variable(const std::string& name) const {
    for (const auto& variables : scopes_)
        if (const auto at = variables.find(name); at != variables.end()) return &at->second;
    return nullptr;
}

void ExpressionChecker::declare_variable(const std::string& name, int variable, Position position) {
    const bool is_global = constants.contains(name) || collections.contains(name) ||
                           is_block_value(name) || (name == "organisation" && is_contract());
    if (find_variable(name) != nullptr || (is_global && !is_generated()))
        report(position, "the name " + quoted(name) + " is already in use", "choose another name");
    scopes_.back()[name] = variable;
}

std::vector<std::string> ExpressionChecker::known_names() const {
    std::vector<std::string> names{"caller", "height", "none", "time"};
    for (const auto& variables : scopes_)
        for (const auto& [name, variable] : variables) names.push_back(name);
    for (const auto& [name, constant] : constants) names.push_back(name);
    for (const auto& [name, collection] : collections) names.push_back(name);
    if (is_contract()) names.insert(names.end(), {"now", "organisation", "today"});
    if (is_generated() && collections.contains(function_->generated_for))  // they name members
        if (const Type& type = collections.at(function_->generated_for)->type; type.is(record))
            std::ranges::copy(list_field_names(type), std::back_inserter(names));
    return names;
}

bool ExpressionChecker::refuse_private(const Expr& expr) {
    if (!expr.type.is(sealed)) return false;
    if (is_none(expr))
        report(expr.position, "`none` can only be used in place of a private value");
    else
        report(expr.position, "a contract cannot read a private value", kOnlyDigestHint);
    return true;
}

void ExpressionChecker::report_type_fault(std::optional<Diagnostic> fault) {
    if (!fault) return;
    fault->is_warning = !is_contract();
    (is_contract() ? diagnostics_ : warnings).push_back(std::move(*fault));
}

Type ExpressionChecker::accept(std::expected<Type, Diagnostic> type) {
    if (!type) diagnostics_.push_back(type.error());
    return type.value_or(basic_type(unknown));
}

void ExpressionChecker::expect_type(Expr& expr, const Type& type, const std::string& what) {
    if (is_contract()) convert(expr, type);
    if (is_assignable(expr.type, type)) return report_type_fault(find_misfit(expr, type, false));
    if (!type.has_private && refuse_private(expr)) return;
    report(expr.position, what + " must be " + type.name + ", not " + expr.type.name,
           mismatch_hint(expr.type, type));
}

void ExpressionChecker::require_generation_3(Position position, std::string_view words) {
    if (file_.generation < 3) diagnostics_.push_back(describe_missing_protocol(position, words));
}

void ExpressionChecker::check(Expr& expr, bool may_mix) {
    // `days` is only for the reader, unless they are added to a time.
    if (expr.unit != TimeUnit::none && expr.unit != TimeUnit::day)
        report(expr.position, "this amount can only be added to a date or a time", kTimeUnitHint);
    if (check_shifted(expr, may_mix) || check_next_number(expr)) return;
    check_parts(expr, may_mix);
    check_kind(expr, may_mix);
}

bool ExpressionChecker::check_shifted(Expr& expr, bool may_mix) {
    if (expr.kind != Expr::Kind::binary || (expr.text != "+" && expr.text != "-")) return false;
    const auto written = std::exchange(expr.parts[1].unit, TimeUnit::none);
    check_parts(expr, may_mix);
    const auto unit = written == TimeUnit::none ? expr.parts[1].unit : written;  // of a constant
    const Type& left = expr.parts[0].type;
    if (unit == TimeUnit::none || (unit == TimeUnit::day && !left.is(instant))) {
        check_kind(expr, may_mix);
    } else if (left.is(date) || left.is(instant) || left.is(unknown)) {
        require_generation_3(expr.position, "months");
        expr.type = accept(check_shift(expr, unit));
    } else {
        if (!refuse_private(expr.parts[0]))
            report(expr.position, "this amount cannot be added to " + left.name, kTimeUnitHint);
        expr.type = basic_type(unknown);
    }
    return true;
}

bool ExpressionChecker::check_next_number(Expr& expr) {
    if (expr.kind != Expr::Kind::call || expr.text != "next_number" || !is_contract() ||
        functions.contains(expr.text))
        return false;
    const bool has_name = expr.parts.size() == 1 && expr.parts[0].kind == Expr::Kind::name;
    const auto found = has_name ? collections.find(expr.parts[0].text) : collections.end();
    expr.parts.clear();
    if (found == collections.end() || !functions.contains(found->second->numberer)) {
        report(expr.position, "`next_number` takes a collection that has a running number",
               "write `next_number(lots)`, and `key no: number;` in that collection");
        expr.type = basic_type(unknown);
    } else {
        expr.text = found->second->numberer;
        expr.type = functions.at(expr.text)->result_type;
    }
    return true;
}

void ExpressionChecker::check_parts(Expr& expr, bool may_mix) {
    for (std::size_t i = 0; i < expr.parts.size(); ++i) {
        Expr& part = expr.parts[i];
        if (expr.kind == Expr::Kind::index && i == 0 && part.kind == Expr::Kind::name) {
            // The name of a collection is only allowed here, so it has no type of its own.
            if (!collections.contains(part.text))
                part.type = name_type(part, "declare it with `collection " +
                                                part.text.substr(0, 64) + ": TYPE;`");
            continue;
        }
        check(part, may_mix || (expr.kind == Expr::Kind::call && expr.text == "json"));
        if (!part.type.is(none)) continue;
        report(part.position, "this function does not return a value");
        part.type = basic_type(unknown);
    }
}

void ExpressionChecker::check_kind(Expr& expr, bool may_mix) {
    switch (expr.kind) {
        case Expr::Kind::integer: expr.type = basic_type(integer); break;
        case Expr::Kind::text: expr.type = basic_type(text); break;
        case Expr::Kind::boolean: expr.type = basic_type(boolean); break;
        case Expr::Kind::date: expr.type = basic_type(date); break;
        case Expr::Kind::decimal: expr.type = make_decimal_type(count_decimals(expr)); break;
        case Expr::Kind::port: break;
        case Expr::Kind::name: expr.type = name_type(expr, {}); break;
        case Expr::Kind::member: expr.type = member_type(expr); break;
        case Expr::Kind::index: expr.type = index_type(expr); break;
        case Expr::Kind::call: expr.type = call_type(expr); break;
        case Expr::Kind::object:
        case Expr::Kind::with: expr.type = object_type(expr); break;
        case Expr::Kind::list: expr.type = list_type(expr, may_mix); break;
        case Expr::Kind::unary: expr.type = unary_type(expr); break;
        case Expr::Kind::binary: expr.type = binary_type(expr); break;
    }
    if (expr.type.size <= kTypeSizeMax) return;
    report(expr.position, "the type of this value is too large",
           "the limit is " + std::to_string(kTypeSizeMax) +
               " members, including the members of nested types");
    expr.type = basic_type(unknown);
}

/// `hint` is for a name that is neither known nor similar to a known one.
Type ExpressionChecker::name_type(Expr& expr, const std::string& hint) {
    // The keys of a record are parameters of generated actions, and can hide a built-in value.
    if (has_own_names() &&
        (expr.text == "__caller" || expr.text == "__organisation" || expr.text == "__time")) {
        expr.text.erase(0, 2);
        return basic_type(expr.text == "time" ? integer : text);
    }
    if (has_own_names() && expr.text == "__held") return basic_type(integer);
    if (has_own_names() && expr.text == "__reason") {
        expr.text.erase(0, 2);
        return rewrite_as_argument(expr, basic_type(text));
    }
    if (has_own_names() && expr.text == "__readers") {
        expr.text = contract::kReadersArgument;
        return rewrite_as_argument(expr, make_list_type(basic_type(text)));
    }
    if (const int* variable = find_variable(expr.text)) {
        const auto index = static_cast<std::size_t>(*variable);
        const Type& type = function_->variables.at(index).type;
        if (index < function_->parameters.size() && function_->parameters[index].optional)
            return rewrite_as_argument(expr, type);
        expr.variable = *variable;
        return type;
    }
    if (expr.text == "caller") return basic_type(text);
    if (is_block_value(expr.text)) return basic_type(integer);
    if (const auto constant = constants.find(expr.text); constant != constants.end()) {
        const Position position = expr.position;
        constant_bytes_ += constant->second->text.size();
        if (constant_bytes_ > kFoldedBytesMax) {
            report(position, "this file uses long constants too often",
                   "together they have more than 1 MiB, counted at each use");
            return basic_type(unknown);
        }
        expr = *constant->second;
        expr.position = position;
        return expr.type;
    }
    if (expr.text == "organisation" && is_contract()) return basic_type(text);
    if (expr.text == "today" && is_contract())
        return rewrite_today(expr, file_.utc_offset.value_or(UtcOffset{}));
    if (expr.text == "now" && is_contract()) {
        require_generation_3(expr.position, "now");
        expr.text = "time";
        return basic_type(instant);
    }
    if (expr.text == "none") {
        expr.kind = Expr::Kind::list;
        return make_private_type(basic_type(unknown));
    }
    if (expr.text == "organisation" && !collections.contains(expr.text)) {
        report(expr.position, "only a contract knows `organisation`", kContractHint);
    } else if (collections.contains(expr.text)) {
        report(expr.position, quoted(expr.text) + " is a collection and has no value itself",
               "name one of its records, as in " + expr.text + "[id]");
    } else {
        const auto similar = suggest(expr.text, known_names());
        report(expr.position, "unknown name " + quoted(expr.text),
               similar.empty() ? hint : similar);
    }
    return basic_type(unknown);
}

Type ExpressionChecker::member_type(const Expr& expr) {
    const Type& base = expr.parts[0].type;
    if (refuse_private(expr.parts[0])) return basic_type(unknown);
    if (base.is(unknown) || base.is(value)) return base;
    if (!base.is(record)) {
        report(expr.position, base.name + " has no members",
               expr.text == "length" ? "len(x) returns the length"
               : is_ref(base)        ? "a `ref` is only a key; write " +
                                           quoted(base.limits->target + "[KEY]." + expr.text)
                                     : "");
        return basic_type(unknown);
    }
    if (const Field* field = find_field(base, expr.text)) return field->type;
    report(expr.position, base.name + " has no member " + quoted(expr.text),
           is_file(base) && base.has_private
               ? "a contract can read only the `size` of a private file"
               : suggest(expr.text, list_field_names(base)));
    return basic_type(unknown);
}

Type ExpressionChecker::index_type(Expr& expr) {
    const auto found = expr.parts[0].kind == Expr::Kind::name ? collections.find(expr.parts[0].text)
                                                              : collections.end();
    if (found != collections.end()) {
        expr.collection = true;
        expect_type(expr.parts[1], basic_type(text), "the key of a record");
        if (found->second->is_hidden && !is_generated())
            report(expr.position,
                   quoted(found->first) +
                       " has the counts of `unique` and `ref`, and only they use it");
        expr.reader = found->second->reader;
        return found->second->type;
    }
    const Type& base = expr.parts[0].type;
    if (refuse_private(expr.parts[0])) return basic_type(unknown);
    if (base.is(unknown)) return base;
    if (base.is(list) || base.is(value)) {
        expect_type(expr.parts[1], basic_type(integer), "the index of a list");
        return base.is(list) ? item_type(base) : base;
    }
    report(expr.position, base.name + " has no items",
           base.is(text)     ? "slice(string, from, count) returns a part of a string"
           : base.is(record) ? "write `.name` for a member"
                             : "");
    return basic_type(unknown);
}

Type ExpressionChecker::item_type(const Type& type) const {
    // After an error, `unknown` avoids further ones.
    const bool is_untyped = type.item->is(unknown) && diagnostics_.empty();
    return is_untyped ? basic_type(value) : *type.item;
}

bool ExpressionChecker::rewrite_port_call(Expr& expr) const {
    const auto* found = std::ranges::find(kPortFunctions, expr.text, &PortFunction::name);
    if (!has_own_names() || found == std::end(kPortFunctions) ||
        expr.parts.size() != found->operands)
        return false;
    expr = make_port_call(found->port, std::move(expr.parts), basic_type(found->result));
    return true;
}

Type ExpressionChecker::call_type(Expr& expr) {
    if (find_builtin(expr.text) != nullptr) return builtin_type(expr);
    if (rewrite_port_call(expr)) return expr.type;
    const auto found = functions.find(expr.text);
    if (found == functions.end() && is_contract()) {
        if (expr.text == "round") return accept(check_round(expr));
        if (expr.text == "key") return key_type(expr);
        if (expr.text == "date" || expr.text == "time") {
            require_generation_3(expr.position, expr.text + "(…)");
            return accept(check_time_conversion(expr, file_.utc_offset.value_or(UtcOffset{})));
        }
    }
    if (found == functions.end() ||
        (found->second->writes_directly && !found->second->is_action && !is_generated())) {
        std::vector<std::string> names;
        names.reserve(functions.size() + builtins().size());
        for (const auto& [name, function] : functions) names.push_back(name);
        for (const auto& builtin : builtins()) names.emplace_back(builtin.name);
        report(expr.position, "unknown function " + quoted(expr.text), suggest(expr.text, names));
        return basic_type(unknown);
    }
    const Function& function = *found->second;
    if (function.is_action) {
        report(expr.position,
               quoted(function.name) + " is an action, and only transactions can call actions",
               "move the common code to a function");
        return basic_type(unknown);
    }
    if (expr.parts.size() != function.parameters.size())
        report(expr.position,
               wrong_argument_count(function.name, function.parameters.size(), expr.parts.size()));
    for (std::size_t i = 0; i < std::min(expr.parts.size(), function.parameters.size()); ++i)
        expect_type(expr.parts[i], function.variables.at(i).type,
                    "argument " + quoted(function.parameters[i].name));
    return function.result_type;
}

Type ExpressionChecker::key_type(Expr& expr) {
    const auto is_part = [](const Expr& part) {
        return part.type.is(text) || part.type.is(integer) || part.type.is(date) ||
               part.type.is(instant) || part.type.is(unknown);
    };
    if (expr.parts.size() < 2 || !std::ranges::all_of(expr.parts, is_part))
        report(expr.position, "a key of several parts needs two or more strings, ints or dates");
    expr.kind = Expr::Kind::list;
    expr.type = make_list_type(basic_type(value));
    expr = make_port_call(contract::Port::KEY, {expr}, basic_type(text));
    return expr.type;
}

Type ExpressionChecker::builtin_type(Expr& expr) {
    const Builtin& builtin = *find_builtin(expr.text);
    const std::string usage{builtin.usage};
    if (expr.parts.size() != builtin.parameter_count()) {
        report(expr.position,
               wrong_argument_count(expr.text, builtin.parameter_count(), expr.parts.size()),
               usage);
        return basic_type(builtin.result == list ? unknown : builtin.result);
    }
    switch (builtin.id) {
        case BuiltinId::exists: {
            const Expr& what = expr.parts[0];
            const Type* base = what.kind == Expr::Kind::member ? &what.parts[0].type : nullptr;
            const Field* field =
                base != nullptr && base->is(record) ? find_field(*base, what.text) : nullptr;
            const bool may_be_absent = (field != nullptr && field->optional) ||
                                       (base != nullptr && (base->is(value) || base->is(unknown)));
            const bool reported = what.type.is(unknown) && !diagnostics_.empty();
            if (!what.collection && !may_be_absent && !reported)
                report(expr.position, "`exists` needs a record or an optional member",
                       what.type.is(sealed)
                           ? "`x != none` is true until the private value x is cleared"
                           : usage);
            break;
        }
        case BuiltinId::len:
            refuse_private(expr.parts[0]);
            if (expr.parts[0].type.is_word())
                report(expr.position, expr.parts[0].type.name + " has no length", usage);
            break;
        case BuiltinId::push: return push_type(expr, usage);
        case BuiltinId::text:
            if (expr.parts[0].type.is_quantity()) break;
            [[fallthrough]];
        case BuiltinId::json:
        case BuiltinId::slice:
        case BuiltinId::sha256:
        case BuiltinId::has_role:
        case BuiltinId::is_wallet:
        case BuiltinId::to_int:
        case BuiltinId::to_bool:
        case BuiltinId::to_string:
            for (std::size_t i = 0; i < expr.parts.size(); ++i)
                expect_type(expr.parts[i], basic_type(builtin.parameters.at(i)),
                            "argument " + std::to_string(i + 1) + " of " + quoted(expr.text));
            break;
    }
    return basic_type(builtin.result);
}

Type ExpressionChecker::push_type(Expr& expr, const std::string& usage) {
    const Type& base = expr.parts[0].type;
    if (!base.is(list)) {
        if (!base.is(unknown) && !refuse_private(expr.parts[0]))
            report(expr.position, "argument 1 of `push` must be a list, not " + base.name, usage);
        return basic_type(unknown);
    }
    if (base.item->is(unknown)) return make_list_type(expr.parts[1].type);
    expect_type(expr.parts[1], *base.item, "an item of this list");
    return base;
}

Type ExpressionChecker::object_type(Expr& expr) {
    const bool extends = expr.kind == Expr::Kind::with;
    if (expr.names.size() > kTypeSizeMax) {
        report(expr.position, "this object has too many members",
               "the limit is " + std::to_string(kTypeSizeMax));
        return basic_type(unknown);
    }
    std::vector<Field> fields;
    if (extends) {
        const Type& base = expr.parts[0].type;
        if (refuse_private(expr.parts[0])) return basic_type(unknown);
        if (base.is(value) || base.is(unknown)) return base;
        if (!base.is(record)) {
            report(expr.position, "`with` changes members, and " + base.name + " has none");
            return basic_type(unknown);
        }
        if (is_file(base))
            report(expr.position, "the members of a file cannot be changed", kFixedFileHint);
        fields = *base.fields;
    }
    for (std::size_t i = 0; i < expr.names.size(); ++i) {
        Expr& part = expr.parts[i + (extends ? 1 : 0)];
        const Field* replaced = extends ? find_field(expr.parts[0].type, expr.names[i]) : nullptr;
        // Without an optional argument, the member stays as it is.
        const bool is_optional = find_optional_argument(part) != nullptr;
        if (replaced != nullptr && is_optional) {
            expect_type(part, replaced->type, "member " + quoted(replaced->name));
            continue;
        }
        if (replaced != nullptr && is_contract()) convert(part, replaced->type);
        std::erase_if(fields, [&](const Field& field) { return field.name == expr.names[i]; });
        fields.push_back({expr.names[i], part.type, is_optional});
    }
    return make_record_type(std::move(fields), "a record");
}

Type ExpressionChecker::list_type(Expr& expr, bool may_mix) {
    if (expr.parts.empty()) return make_list_type(basic_type(unknown));
    if (is_contract() && !may_mix)  // [1, 2.5] has decimals
        for (std::size_t i = 1; i < 2 * expr.parts.size(); ++i) {
            Expr& item = expr.parts[i % expr.parts.size()];
            convert(expr.parts[0], Type{item.type});
            convert(item, Type{expr.parts[0].type});
        }
    const auto& first = expr.parts[0].type;
    const bool same = std::ranges::all_of(expr.parts, [&](const Expr& part) {
        return is_assignable(part.type, first) && is_assignable(first, part.type);
    });
    if (!same && !may_mix)
        report_type_fault(Diagnostic{expr.position, "the items of this list have different types",
                                     "use a record for values of different types"});
    return make_list_type(same ? first : basic_type(value));
}

Type ExpressionChecker::unary_type(Expr& expr) {
    if (expr.text == "-" && expr.parts[0].type.is(decimal)) return expr.parts[0].type;
    const Type type = basic_type(expr.text == "-" ? integer : boolean);
    expect_type(expr.parts[0], type, "the operand of `" + expr.text + "`");
    return type;
}

Type ExpressionChecker::binary_type(Expr& expr) {
    Expr& left = expr.parts[0];
    Expr& right = expr.parts[1];
    if (left.type.is_quantity() || right.type.is_quantity()) {
        if (refuse_private(left) || refuse_private(right)) return basic_type(unknown);
        return accept(check_quantity_operator(expr));
    }
    const std::string& symbol = expr.text;
    const auto expect_operands = [&](Type::Kind operands, Type::Kind result) {
        expect_type(left, basic_type(operands), "the left side of `" + symbol + "`");
        expect_type(right, basic_type(operands), "the right side of `" + symbol + "`");
        return basic_type(result);
    };
    if (symbol == "&&" || symbol == "||") return expect_operands(boolean, boolean);
    if (symbol == "<" || symbol == "<=" || symbol == ">" || symbol == ">=")
        return expect_operands(integer, boolean);
    if (symbol == "+" && (left.type.is(text) || right.type.is(text)))
        return expect_operands(text, text);
    if (symbol != "==" && symbol != "!=") return expect_operands(integer, integer);
    // Equal values have different digests.  Only whether a value is cleared is public.
    if ((left.type.has_private || right.type.has_private) && !is_none(left) && !is_none(right)) {
        report(expr.position, "a contract cannot compare private values", kOnlyDigestHint);
        return basic_type(boolean);
    }
    for (const auto& [literal, other] : {std::pair{&left, &right}, std::pair{&right, &left}}) {
        if (is_contract()) convert(*literal, other->type);
        if (literal->kind == Expr::Kind::text && other->type.limits &&
            !other->type.limits->choices.empty())
            report_type_fault(find_misfit(*literal, other->type, false));
    }
    // The machine has one port to compare words and another one for all other values.
    const bool words = left.type.is_word() || right.type.is_word();
    const bool comparable =
        words ? left.type.kind == right.type.kind
              : is_assignable(left.type, right.type) || is_assignable(right.type, left.type);
    if (!comparable && !left.type.is(unknown) && !right.type.is(unknown))
        report(expr.position, left.type.name + " cannot be compared with " + right.type.name,
               left.type.is(value)    ? mismatch_hint(left.type, right.type)
               : right.type.is(value) ? mismatch_hint(right.type, left.type)
                                      : "");
    return basic_type(boolean);
}

}  // namespace lang
