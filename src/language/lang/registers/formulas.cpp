// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/formulas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "base/json.hpp"
#include "contract/formats.hpp"
#include "lang/builtins.hpp"
#include "lang/expressions.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/sign_offs.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/rights/columns.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr std::array<std::string_view, 7> kFormulaFunctions{"date",  "exists", "len", "round",
                                                            "slice", "text",   "time"};
constexpr std::int64_t kComputedLengthMax = 10'000;  // of a string, as in an argument

std::set<std::string> list_used_members(const Condition& condition, const Collection& collection) {
    std::set<std::string> names;
    for (const auto i : find_member_uses(condition, collection))
        names.insert(condition.tokens[i].text);
    return names;
}

/// Returns the computed members, each after those that it uses.  Those in a cycle are missing.
std::vector<const MemberRules*> order_formulas(const Collection& collection) {
    std::vector<std::pair<const MemberRules*, std::set<std::string>>> waiting;
    for (const auto& member : collection.declared->members)
        if (member.formula)
            waiting.emplace_back(&member, list_used_members(*member.formula, collection));
    std::set<std::string> unknown;
    for (const auto& one : waiting) unknown.insert(one.first->name);
    std::vector<const MemberRules*> ordered;
    const auto is_unknown = [&](const std::string& name) { return unknown.contains(name); };
    for (auto known = std::string::npos; std::exchange(known, ordered.size()) != ordered.size();)
        for (const auto& [member, inputs] : waiting)
            if (is_unknown(member->name) && std::ranges::none_of(inputs, is_unknown)) {
                unknown.erase(member->name);
                ordered.push_back(member);
            }
    return ordered;
}

std::string spell_constant(const Expr& literal) {
    if (literal.kind == Expr::Kind::text) return base::quote_json(literal.text);
    if (literal.kind == Expr::Kind::boolean) return literal.number != 0 ? "true" : "false";
    return literal.kind == Expr::Kind::integer ? std::to_string(literal.number) : literal.text;
}

/// Its functions throw the first mistake as a Diagnostic.
class FormulaResolver {
  public:
    /// The collection is a copy, which has a preliminary type.
    FormulaResolver(Collection collection, File& file)
        : collection_{std::move(collection)},
          file_{file},
          members_{
              std::ranges::find(file.types, collection_.name, &TypeDeclaration::name)->members} {}

    Declaration run(const std::set<std::string>& untyped) && {
        for (auto& member : collection_.declared->members)
            if (member.formula) check_formula(member);
        const auto ordered = order_formulas(collection_);
        for (const auto& member : collection_.declared->members)
            if (member.formula && !std::ranges::contains(ordered, &member))
                throw Diagnostic{member.position,
                                 "formulas that use each other leave " + quoted(member.name) +
                                     " without a value",
                                 ""};
        for (const auto* member : ordered)
            if (untyped.contains(member->name)) infer_type(*member);
        return std::move(*collection_.declared);
    }

  private:
    void check_formula(MemberRules& member) const {
        const auto at = member.position;
        if (member.is_key || member.is_unique || member.is_initial || member.value)
            throw Diagnostic{at, "a computed member can have only the rules `was` and `label`", ""};
        const Type& type = find_field(collection_.type, member.name)->type;
        if ((!type.is_word() && !type.is(Type::Kind::text)) || is_ref(type) || is_party(type))
            throw make_type_error(at);
        auto& tokens = member.formula->tokens;
        const auto uses = find_member_uses(*member.formula, collection_);
        for (std::size_t i = 0; i < tokens.size(); ++i) {
            const bool begins_value =
                i == 0 || (tokens[i - 1].kind == Token::Kind::symbol && tokens[i - 1].text != "." &&
                           tokens[i - 1].text != ")");
            if (std::ranges::contains(uses, i))
                check_input(tokens[i]);
            else if (tokens[i].kind == Token::Kind::name && begins_value)
                resolve_name(tokens[i], i + 1 < tokens.size() && tokens[i + 1].text == "(");
        }
        if (uses.empty())
            throw Diagnostic{at, "a formula must use a member",
                             "write `default VALUE` for a fixed value"};
    }

    static Diagnostic make_type_error(Position position) {
        return {position,
                "a computed member must be a public number, date, time, string or Boolean", ""};
    }

    void check_input(const Token& name) const {
        if (find_field(collection_.type, name.text)->type.has_private)
            throw Diagnostic{name.position, "a formula cannot use a private member",
                             "its result would be public, and not every node knows the value"};
        if (name.text == kRevisionMember || find_sign_off(collection_, name.text) != nullptr)
            throw Diagnostic{name.position, "a formula cannot use " + quoted(name.text),
                             "it is set after the formulas are computed"};
    }

    void resolve_name(Token& name, bool is_call) const {
        if (name.text == "true" || name.text == "false") return;
        if (is_call) {
            if (std::ranges::contains(kFormulaFunctions, name.text) &&
                !std::ranges::contains(file_.functions, name.text, &Function::name))
                return;
            throw Diagnostic{name.position, "a formula cannot call " + quoted(name.text),
                             fmt::format("it can call the built-in functions {}",
                                         fmt::join(kFormulaFunctions, ", "))};
        }
        const auto constant = std::ranges::find(file_.constants, name.text, &Constant::name);
        if (constant != file_.constants.end() && constant->value.parts.empty() &&
            constant->value.kind != Expr::Kind::name) {
            name.kind = Token::Kind::integer;  // `spell` writes its text as it is
            name.text = spell_constant(constant->value);
            return;
        }
        if (is_builtin_value(name.text) || name.text == "now")
            throw Diagnostic{name.position, "a formula cannot use " + quoted(name.text),
                             "its result would change with each write; a view can use `today`"};
        const auto similar = suggest_name(name.text, list_field_names(collection_.type));
        throw Diagnostic{name.position, collection_.name + " has no member " + quoted(name.text),
                         similar.empty() ? "a formula can use only its own record" : similar};
    }

    [[nodiscard]] Type find_result_type(const MemberRules& member) const {
        SourceWriter out;
        out.set_origin(member.position);
        out.open_function("function formula()", collection_.name);
        out.add("return " + write_condition(*member.formula, collection_, "record") + ';');
        out.close();
        std::vector<Diagnostic> errors;
        auto functions = out.parse(errors);
        if (!errors.empty()) throw Diagnostic{errors.front()};
        Function& function = functions.front();
        function.variables.push_back({"record", collection_.type});
        ExpressionChecker checker{file_, errors};
        checker.begin_function(function);
        checker.declare_variable("record", 0, member.position);
        Expr& result = function.body.front().parts.front();
        checker.check(result);
        if (!errors.empty()) throw Diagnostic{errors.front()};
        return result.type;
    }

    void infer_type(const MemberRules& member) {
        const Type result = find_result_type(member);
        if (!result.is_word() && !result.is(Type::Kind::text))
            throw make_type_error(member.position);
        if (result.decimals > contract::kDeclaredDecimalsMax)
            throw Diagnostic{member.position, "a member has at most 9 decimals",
                             "write round(x, 2)"};
        const Type type =
            result.decimals > 0 ? make_decimal_type(result.decimals) : basic_type(result.kind);
        auto& written =
            std::ranges::find(members_, member.name, &TypeExpr::Member::name)->type_expr;
        written.name = basic_type(result.kind).name;
        written.decimals = result.decimals;
        if (type.is(Type::Kind::text)) {
            written.min = 0;
            written.max = kComputedLengthMax;
        }
        auto fields = *collection_.type.fields;
        std::ranges::find(fields, member.name, &Field::name)->type = type;
        collection_.type = make_record_type(std::move(fields), collection_.name);
    }

    Collection collection_;
    File& file_;
    std::vector<TypeExpr::Member>& members_;
};

/// Returns the test whether a record can have the value, or nothing if its type says so already.
std::string write_range_test(const std::string& value, const Type& type) {
    const auto between = [&](const std::string& least, const std::string& most) {
        return fmt::format("{0} >= {1} && {0} <= {2}", value, least, most);
    };
    if (type.is(Type::Kind::date)) return between("0001-01-01", "9999-12-31");
    if (type.is(Type::Kind::instant))
        return between(R"("0001-01-01T00:00:00Z")", R"("9999-12-31T23:59:59Z")");
    if (!type.is(Type::Kind::integer) && !type.is(Type::Kind::decimal)) return {};
    const auto most =
        type.decimals == 0
            ? std::to_string(base::kJsonIntegerMax)
            : contract::write_decimal(contract::power_of_ten(contract::kDecimalDigitsMax) - 1,
                                      type.decimals)
                  .value();
    return between('-' + most, most);
}

/// Returns the tests for the optional members that the formula uses and does not test itself.
std::vector<std::string> list_input_tests(const Condition& formula, const Collection& collection) {
    auto needed = list_used_members(formula, collection);
    for (const auto i : find_member_uses(formula, collection))
        if (i > 1 && formula.tokens[i - 2].text == "exists" && formula.tokens[i - 1].text == "(" &&
            i + 1 < formula.tokens.size() && formula.tokens[i + 1].text == ")")
            needed.erase(formula.tokens[i].text);
    std::vector<std::string> tests;
    for (const auto& name : needed)
        if (find_field(collection.type, name)->optional)
            tests.push_back("exists(record." + name + ')');
    return tests;
}

void write_formula(const MemberRules& member, const Collection& collection, SourceWriter& out) {
    out.set_origin(member.position);
    const auto tests = list_input_tests(*member.formula, collection);
    if (!tests.empty()) out.open(fmt::format("if ({})", fmt::join(tests, " && ")));
    const auto value = fmt::format("_value{}", out.line_count());
    out.add(
        fmt::format("let {} = {};", value, write_condition(*member.formula, collection, "record")));
    if (const auto test = write_range_test(value, find_field(collection.type, member.name)->type);
        !test.empty())
        out.add(fmt::format(
            "require({}, {});", test,
            write_refusal(
                kRecordInvalid,
                {{collection.name}, {"", "key"}, {'.' + member.name}, {"is out of range"}})));
    out.add(fmt::format("record.{} = {};", member.name, value));
    if (tests.empty()) return;
    out.add_else();
    out.add(fmt::format("delete record.{};", member.name));
    out.close();
}

}  // namespace

void resolve_formulas(File& file, std::vector<Diagnostic>& diagnostics) {
    if (std::ranges::none_of(file.collections, has_formulas)) return;
    std::map<std::string, std::set<std::string>> untyped;  // by collection
    for (auto& type : file.types)
        for (auto& member : type.members)
            if (member.type_expr.name.empty()) {
                untyped[type.name].insert(member.name);
                member.type_expr.name = "int";  // until it is inferred
            }
    TypeTable types{file, diagnostics};
    if (!diagnostics.empty()) return;
    for (auto& collection : file.collections) {
        if (!has_formulas(collection)) continue;
        auto typed = collection;
        typed.type = types.resolve(collection.type_expr);
        try {
            collection.declared =
                FormulaResolver{std::move(typed), file}.run(untyped[collection.name]);
        } catch (const Diagnostic& mistake) {
            diagnostics.push_back(mistake);
        } catch (const SourceWriter::TooLong& error) {
            diagnostics.push_back({error.position, "this formula is too long", ""});
        }
    }
}

bool has_formulas(const Collection& collection) {
    return collection.declared &&
           std::ranges::any_of(collection.declared->members,
                               [](const MemberRules& one) { return one.formula.has_value(); });
}

const Right* find_recompute_model(const Collection& collection) {
    const auto& rights = collection.declared->rights;
    if (const auto own = std::ranges::find(rights, "recompute", &Right::verb); own != rights.end())
        return &*own;
    for (const char* verb : {"update", "create"})
        if (const Right* right = find_model_right(collection, verb)) return right;
    return nullptr;
}

std::optional<Right> derive_recompute_right(const Collection& collection, const File& file) {
    const Right* model = has_formulas(collection) ? find_recompute_model(collection) : nullptr;
    if (model == nullptr || model->verb == "recompute") return std::nullopt;
    Right right{model->position, "recompute", model->roles, model->for_any_owner};
    right.needs_own_key = model->needs_own_key;
    if (model->condition) right.condition = keep_terms_about_caller(*model->condition, file);
    return right;
}

bool can_precede_formulas(const Condition& check, const Collection& collection, const File& file) {
    const auto is_given = [&](const std::string& name) {
        const auto* rules = find_rules(collection, name);
        return rules != nullptr && !rules->formula;
    };
    const auto reads_records = [&](const Token& token) {
        return token.kind == Token::Kind::name &&
               (std::ranges::contains(file.collections, token.text, &Collection::name) ||
                std::ranges::contains(file.functions, token.text, &Function::name));
    };
    return std::ranges::all_of(list_used_members(check, collection), is_given) &&
           std::ranges::none_of(check.tokens, reads_records);
}

std::string name_computer(const Collection& collection, const File& file) {
    return name_generated("__compute_", collection, file);
}

void write_computer(const Collection& collection, const File& file, SourceWriter& out) {
    out.set_origin(collection.position);
    out.open_function(fmt::format("function {0}(key: string, record: {1}): {1}",
                                  name_computer(collection, file),
                                  name_generated("__", collection, file)),
                      collection.name, true);
    for (const auto* member : order_formulas(collection)) write_formula(*member, collection, out);
    out.set_origin(collection.position);
    out.add("return record;");
    out.close();
}

}  // namespace lang
