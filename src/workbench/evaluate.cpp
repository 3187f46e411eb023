// SPDX-License-Identifier: Apache-2.0
#include "workbench/evaluate.hpp"

#include <algorithm>

#include "lang/builtins.hpp"

namespace workbench {

using base::Json;
using contract::RecordKey;
using lang::BuiltinId;
using lang::Diagnostic;
using lang::Expr;
using lang::quoted;

namespace {

using Value = std::expected<Json, Diagnostic>;

constexpr std::size_t kTextBytesMax = 64 * 1024;
/// Limit for the constants and records that one expression copies.  A test could otherwise double a
/// record with each line.
constexpr std::size_t kCopiedBytesMax = 4 * 1024 * 1024;

std::unexpected<Diagnostic> error(const Expr& expr, std::string message, std::string hint = {}) {
    return std::unexpected{Diagnostic{expr.position, std::move(message), std::move(hint)}};
}

class Evaluator {
  public:
    Evaluator(const lang::File& file, const Records& records, const PrivateValues& values)
        : file_{file}, records_{records}, values_{values} {}

    Value value(const Expr& expr) const {
        switch (expr.kind) {
            case Expr::Kind::integer: return number(expr, expr.number);
            case Expr::Kind::text: return Json{expr.text};
            case Expr::Kind::boolean: return Json{expr.number != 0};
            case Expr::Kind::name: return constant(expr);
            case Expr::Kind::member: return member(expr);
            case Expr::Kind::index: return index(expr);
            case Expr::Kind::call: return call(expr);
            case Expr::Kind::object:
            case Expr::Kind::with: return object(expr);
            case Expr::Kind::list: return list(expr);
            case Expr::Kind::unary: return unary(expr);
            case Expr::Kind::binary: break;
        }
        return binary(expr);
    }

    std::expected<RecordKey, Diagnostic> key(const Expr& expr) const {
        const bool named =
            expr.kind == Expr::Kind::index && expr.parts[0].kind == Expr::Kind::name &&
            std::ranges::find(file_.collections, expr.parts[0].text, &lang::Collection::name) !=
                file_.collections.end();
        if (!named)
            return error(expr, "a test can only use records of a collection here",
                         "write COLLECTION[KEY]");
        const auto text = value(expr.parts[1]);
        if (!text) return std::unexpected{text.error()};
        if (text->string() == nullptr)
            return error(expr.parts[1], "the key of a record must be a string");
        return RecordKey{expr.parts[0].text, *text->string()};
    }

  private:
    /// Returns the number, or an error if it has more than 53 bits.  All operands pass this check,
    /// so their sum does not overflow.
    static Value number(const Expr& expr, std::int64_t number) {
        if (number > base::kJsonIntegerMax || number < -base::kJsonIntegerMax)
            return error(expr, "this number is too large: records have numbers of at most 53 bits");
        return Json{number};
    }
    Value constant(const Expr& expr) const {
        const auto at = std::ranges::find(file_.constants, expr.text, &lang::Constant::name);
        if (at == file_.constants.end() && expr.text == "none") return Json{Json::Array{}};
        if (at == file_.constants.end() && expr.text == "null") return Json{};
        if (at == file_.constants.end())
            return error(expr, "unknown name " + quoted(expr.text),
                         "tests can use constants, records and wallet(\"name\")");
        if (!count_copy(at->value.text.size())) return error(expr, "this value is too large");
        return value(at->value);
    }
    Value member(const Expr& expr) const {
        const auto base = value(expr.parts[0]);
        if (!base) return base;
        const Json* found = base->members() == nullptr ? nullptr : base->find(expr.text);
        if (found == nullptr) return error(expr, "this value has no member " + quoted(expr.text));
        return *found;
    }
    Value index(const Expr& expr) const {
        if (expr.parts[0].kind != Expr::Kind::name) {
            const auto items = value(expr.parts[0]);
            const auto number = value(expr.parts[1]);
            if (!items) return items;
            if (!number) return number;
            if (items->array() == nullptr || number->integer() == nullptr ||
                *number->integer() < 0 ||
                *number->integer() >= static_cast<std::int64_t>(items->array()->size()))
                return error(expr, "this value has no item with this index");
            return items->array()->at(static_cast<std::size_t>(*number->integer()));
        }
        const auto record = key(expr);
        if (!record) return std::unexpected{record.error()};
        const auto text = records_.get(*record);
        if (!text)
            return error(expr, "record " +
                                   quoted(record->collection + "[\"" + record->key + "\"]") +
                                   " does not exist");
        auto plain = values_.reveal(*base::parse_json(*text));
        if (!count_copy(base::write_json(plain).size()))
            return error(expr, "this value is too large");
        return plain;
    }
    /// Returns false if the limit is exceeded.
    bool count_copy(std::size_t bytes) const {
        copied_ += bytes;
        return copied_ <= kCopiedBytesMax;
    }
    Value call(const Expr& expr) const {
        if (expr.text == "wallet" && expr.parts.size() == 1 &&
            expr.parts[0].kind == Expr::Kind::text)
            return Json{base::text(test_wallet_id(expr.parts[0].text))};
        if (const auto* builtin = lang::find_builtin(expr.text)) {
            switch (builtin->id) {
                case BuiltinId::exists:
                    if (expr.parts.size() == 1) return exists(expr.parts[0]);
                    break;
                case BuiltinId::len:  // tests cannot use these
                case BuiltinId::push:
                case BuiltinId::text:
                case BuiltinId::json:
                case BuiltinId::slice:
                case BuiltinId::sha256:
                case BuiltinId::has_role:
                case BuiltinId::is_wallet:
                case BuiltinId::to_int:
                case BuiltinId::to_bool:
                case BuiltinId::to_string: break;
            }
        }
        return error(expr, "a test cannot call " + quoted(expr.text) + " here",
                     "tests can use wallet(\"name\") and exists(record)");
    }
    Value exists(const Expr& what) const {
        if (what.kind != Expr::Kind::member) {
            const auto record = key(what);
            if (!record) return std::unexpected{record.error()};
            return Json{records_.get(*record).has_value()};
        }
        const auto base = value(what.parts[0]);
        if (!base) return base;
        return Json{base->members() != nullptr && base->find(what.text) != nullptr};
    }
    Value object(const Expr& expr) const {
        const std::size_t first = expr.kind == Expr::Kind::with ? 1 : 0;
        Json object = Json::object();
        if (first == 1) {
            const auto base = value(expr.parts[0]);
            if (!base) return base;
            if (base->members() == nullptr)
                return error(expr, "`with` changes members, and this value has none");
            object = *base;
        }
        for (std::size_t i = 0; i < expr.names.size(); ++i) {
            auto part = value(expr.parts[i + first]);
            if (!part) return part;
            object.set(expr.names[i], std::move(*part));
        }
        return object;
    }
    Value list(const Expr& expr) const {
        Json::Array items;
        for (const Expr& part : expr.parts) {
            auto item = value(part);
            if (!item) return item;
            items.push_back(std::move(*item));
        }
        return Json{std::move(items)};
    }
    Value unary(const Expr& expr) const {
        const auto operand = value(expr.parts[0]);
        if (!operand) return operand;
        if (expr.text == "!") return Json{*operand != Json{true}};
        if (operand->integer() == nullptr)
            return error(expr, "the operand of `-` must be a number");
        return Json{-*operand->integer()};
    }
    Value binary(const Expr& expr) const {
        const auto left = value(expr.parts[0]);
        if (!left) return left;
        const bool holds = *left == Json{true};
        if (expr.text == "&&" && !holds) return Json{false};
        if (expr.text == "||" && holds) return Json{true};
        const auto right = value(expr.parts[1]);
        if (!right) return right;
        if (expr.text == "&&" || expr.text == "||") return Json{*right == Json{true}};
        if (expr.text == "==") return Json{*left == *right};
        if (expr.text == "!=") return Json{*left != *right};
        if (expr.text == "+" && left->string() != nullptr && right->string() != nullptr) {
            if (left->string()->size() + right->string()->size() > kTextBytesMax)
                return error(expr, "this string is too long");
            return Json{*left->string() + *right->string()};
        }
        if (left->integer() == nullptr || right->integer() == nullptr)
            return error(expr, "both sides of `" + expr.text + "` must be numbers");
        const auto a = *left->integer();
        const auto b = *right->integer();
        if (expr.text == "<") return Json{a < b};
        if (expr.text == "<=") return Json{a <= b};
        if (expr.text == ">") return Json{a > b};
        if (expr.text == ">=") return Json{a >= b};
        if (expr.text == "+") return number(expr, a + b);
        if (expr.text == "-") return number(expr, a - b);
        return error(expr, "a test cannot use `" + expr.text + "` here");
    }

    const lang::File& file_;
    const Records& records_;
    const PrivateValues& values_;
    mutable std::size_t copied_ = 0;
};

}  // namespace

std::expected<Json, Diagnostic> evaluate(const Expr& expr, const lang::File& file,
                                         const Records& records, const PrivateValues& values) {
    return Evaluator{file, records, values}.value(expr);
}

std::expected<RecordKey, Diagnostic> record_key(const Expr& expr, const lang::File& file,
                                                const Records& records,
                                                const PrivateValues& values) {
    return Evaluator{file, records, values}.key(expr);
}

}  // namespace workbench
