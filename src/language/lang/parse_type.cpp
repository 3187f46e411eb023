// SPDX-License-Identifier: Apache-2.0
// Parses types and the members of records.
#include <algorithm>

#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/literals.hpp"

namespace lang {

namespace {

constexpr const char* kDecimalHint =
    "write decimal(2) for a number with two decimals, or decimal(1, 1.0..5.0) for one with a range";

/// Returns a limit of a decimal in units of its last digit.
std::int64_t parse_decimal_limit(Cursor& cursor, int decimals, const char* what) {
    const Position position = cursor.peek().position;
    const int sign = cursor.accept("-") ? -1 : 1;
    auto literal = parse_quantity(cursor);
    if (!literal) {
        literal.emplace().kind = Expr::Kind::integer;
        literal->number = cursor.expect_integer(what);
    }
    const auto units = read_decimal_units(*literal, decimals);
    if (!units)
        cursor.fail(position, "this limit is no decimal(" + std::to_string(decimals) + ')',
                    "a limit has at most the decimals of its type, and 18 digits with them");
    return sign * *units;
}

void parse_range(Cursor& cursor, TypeExpr& type) {
    const auto parse_limit = [&](const char* what) {
        return type.decimals > 0 ? parse_decimal_limit(cursor, type.decimals, what)
                                 : cursor.expect_integer(what);
    };
    const Position position = cursor.peek().position;
    type.min = parse_limit("the lower limit");
    cursor.expect("..", "write limits as 1..20");
    type.max = parse_limit("the upper limit");
    if (*type.min > *type.max)
        cursor.fail(position, "the lower limit is greater than the upper limit");
}

void parse_limits(Cursor& cursor, TypeExpr& type) {
    if (cursor.peek().kind == Token::Kind::text) {
        do type.choices.push_back(cursor.expect_string("an allowed value"));
        while (cursor.accept(","));
    } else {
        parse_range(cursor, type);
    }
    cursor.expect(")");
}

void parse_reference(Cursor& cursor, TypeExpr& type) {
    if (cursor.accept("(")) {
        constexpr const char* kHint = "write `ref(owner)` or `ref(any)` before the collection";
        type.ref_owner = cursor.accept("any") ? RefOwner::any : RefOwner::same;
        if (type.ref_owner == RefOwner::same) cursor.expect("owner", kHint);
        cursor.expect(")", kHint);
    }
    type.target = cursor.expect_name("the collection after `ref`").text;
}

void parse_readers(Cursor& cursor, TypeExpr& type) {
    constexpr const char* kHint =
        "write `private(owner)` or `private(owner, buyer)` before the type";
    cursor.expect("owner", kHint);
    while (cursor.is_contract() && cursor.accept(",")) {
        const Position position = cursor.peek().position;
        auto name = cursor.expect_member_name().text;
        if (cursor.accept(".")) name += '.' + cursor.expect_member_name().text;
        if (name == kOwnerMember || std::ranges::contains(type.readers, name))
            cursor.fail(position, "the reader " + quoted(name) + " is named twice");
        if (std::ssize(type.readers) == contract::kFurtherReadersMax)
            cursor.fail(position, "a private value can have at most 8 further readers");
        type.readers.push_back(std::move(name));
    }
    std::ranges::sort(type.readers);
    cursor.expect(")", kHint);
}

void parse_format_argument(Cursor& cursor, TypeExpr& type) {
    if (type.name == "ref") parse_reference(cursor, type);
    if (type.name != "decimal") return;
    cursor.expect("(", kDecimalHint);
    const auto decimals = cursor.expect_integer("the number of decimals");
    // SQL has decimal(10, 2).
    if (cursor.peek_is(",") && cursor.peek_is(")", 2)) cursor.expect(")", kDecimalHint);
    if (decimals < 1 || decimals > contract::kDeclaredDecimalsMax)
        cursor.fail(type.position, "a decimal has 1 to 9 decimals", "use int for whole numbers");
    type.decimals = static_cast<int>(decimals);
    if (cursor.accept(",")) parse_range(cursor, type);
    cursor.expect(")", kDecimalHint);
    if (cursor.peek_is("("))
        cursor.fail(type.position, "the range of a decimal follows its decimals", kDecimalHint);
}

}  // namespace

TypeExpr::Member parse_member(Cursor& cursor) {
    const Token name = cursor.expect_member_name();
    const bool optional = cursor.accept("?");
    cursor.expect(":", name.text == "private" ? kPrivateHint : "");
    return {name.position, name.text, parse_type(cursor), optional};
}

std::vector<TypeExpr::Member> parse_members(Cursor& cursor) {
    std::vector<TypeExpr::Member> members;
    cursor.expect("{");
    while (!cursor.peek_is("}")) {
        members.push_back(parse_member(cursor));
        if (!cursor.accept(";") && !cursor.accept(",")) break;
    }
    cursor.expect("}");
    return members;
}

TypeExpr parse_type(Cursor& cursor) {
    const Cursor::NestingLevel level{cursor};
    TypeExpr type;
    type.position = cursor.peek().position;
    if (cursor.accept("private")) {
        type.name = "private";
        type.is_for_owner = cursor.accept("(");
        if (type.is_for_owner) parse_readers(cursor, type);
        type.item.push_back(parse_type(cursor));
        return type;
    }
    if (cursor.accept("[")) {
        type.name = "[]";
        type.item.push_back(parse_type(cursor));
        cursor.expect("]");
    } else if (cursor.peek_is("{")) {
        type.name = "{}";
        type.members = parse_members(cursor);
    } else {
        if (cursor.peek().kind != Token::Kind::name)
            cursor.fail_missing("a type",
                                "types are int, bool, string, value, declared types, [T] and "
                                "{ name: T; }");
        type.name = cursor.next().text;
        if (cursor.is_contract()) parse_format_argument(cursor, type);
    }
    if (!cursor.accept("(")) return type;
    if (type.name == "file" && !cursor.is_contract())
        cursor.fail(type.position, "only a contract knows the type `file`", kContractHint);
    (type.name == "file" ? parse_file_limits : parse_limits)(cursor, type);
    return type;
}

}  // namespace lang
