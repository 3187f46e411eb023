// SPDX-License-Identifier: Apache-2.0
// Parses the tests and the invariants of a contract.
#include <algorithm>

#include "lang/cursor.hpp"

namespace lang {

namespace {

std::vector<Step> parse_steps(Cursor& cursor, bool is_invariant);

/// Parses `[KEY,] NAME in SOURCE [where CONDITION]` as a call of `function`.
Expr parse_range(Cursor& cursor, const Token& function) {
    Expr range;
    range.kind = Expr::Kind::call;
    range.position = function.position;
    range.text = function.text;
    range.names.push_back(cursor.expect_name("a variable").text);
    if (cursor.accept(",")) range.names.push_back(cursor.expect_name("a variable").text);
    cursor.expect("in", "write `book in books`, or `id, book in books where CONDITION`");
    range.parts.push_back(parse_expression(cursor));
    Expr always;
    always.kind = Expr::Kind::boolean;
    always.number = 1;
    range.parts.push_back(cursor.accept("where") ? parse_expression(cursor) : always);
    return range;
}

/// Whether the parentheses after the next word contain `in`.  If not, it is an ordinary function.
bool has_range(const Cursor& cursor) {
    int depth = 1;
    for (std::size_t i = 2; depth > 0 && cursor.peek(i).kind != Token::Kind::end; ++i) {
        if (cursor.peek_is(";", i)) break;
        if (cursor.peek_is("(", i) || cursor.peek_is("{", i)) ++depth;
        if (cursor.peek_is(")", i) || cursor.peek_is("}", i)) --depth;
        if (depth == 1 && cursor.peek_is("in", i) && !cursor.peek_is(".", i - 1)) return true;
    }
    return false;
}

/// Whether the next word is the name of an action that a wallet calls: `at(…) by "alice"`.
bool is_action_call(const Cursor& cursor) {
    if (!cursor.peek_is("(", 1)) return false;
    for (std::size_t i = 2; cursor.peek(i).kind != Token::Kind::end && !cursor.peek_is(";", i); ++i)
        if (cursor.peek_is(")", i - 1) && cursor.peek_is("by", i)) return true;
    return false;
}

void parse_call(Cursor& cursor, Step& step) {
    step.kind = Step::Kind::call;
    step.parts.push_back(parse_expression(cursor));
    cursor.expect("by", "add the wallet that calls, as in `vote(\"P1\") by \"alice\";`");
    step.caller = cursor.expect_string("the name of the calling wallet");
    if (cursor.accept("of")) step.organisation = cursor.expect_string("the id of an organisation");
    if (cursor.accept("as")) {
        do step.roles.push_back(cursor.expect_name("a role").text);
        while (cursor.accept(","));
    }
    step.is_key_held = cursor.accept("with");
    if (step.is_key_held)
        for (const char* word : {"held", "key"}) cursor.expect(word, "write `with held key`");
    if (cursor.accept("fails")) step.refusal = cursor.expect_string("the error message");
}

void parse_expectation(Cursor& cursor, Step& step) {
    const bool event = cursor.peek_is("event") && cursor.peek(1).kind == Token::Kind::text;
    step.kind = event ? Step::Kind::event : Step::Kind::expect;
    if (event) cursor.next();
    step.parts.push_back(parse_expression(cursor));
    if (event && cursor.accept(",")) step.parts.push_back(parse_expression(cursor));
}

Step parse_step(Cursor& cursor, bool is_invariant) {
    Step step;
    step.position = cursor.peek().position;
    if (cursor.peek_is("for")) {
        step.kind = Step::Kind::each;
        const Token word = cursor.next();
        cursor.expect("(", "write `for (book in books) { … }`");
        step.parts.push_back(parse_range(cursor, word));
        cursor.expect(")");
        step.body = parse_steps(cursor, is_invariant);
        return step;
    }
    if (cursor.accept("let")) {
        step.kind = Step::Kind::let;
        step.name = cursor.expect_name("a variable").text;
        cursor.expect("=", "give the variable a value, as in `let count = 0;`");
        step.parts.push_back(parse_expression(cursor));
    } else if (cursor.accept("expect")) {
        parse_expectation(cursor, step);
    } else if (is_invariant) {
        step.kind = Step::Kind::call;
    } else if (cursor.accept("given")) {
        step.kind = Step::Kind::given;
        step.parts.push_back(parse_expression(cursor));
        cursor.expect("=");
        step.parts.push_back(parse_expression(cursor));
    } else if (cursor.peek_is("at") && !is_action_call(cursor)) {
        step.kind = Step::Kind::at;
        cursor.next();
        step.parts.push_back(parse_expression(cursor));
    } else {
        parse_call(cursor, step);
    }
    if (is_invariant && (step.kind == Step::Kind::call || step.kind == Step::Kind::event))
        cursor.fail(step.position, "an invariant can only read records",
                    "use `expect CONDITION;`, `let` and `for`");
    cursor.expect(";");
    return step;
}

std::vector<Step> parse_steps(Cursor& cursor, bool is_invariant) {
    const Cursor::NestingLevel level{cursor};
    std::vector<Step> steps;
    cursor.expect("{");
    while (!cursor.peek_is("}") && !cursor.at_end() && !cursor.at_declaration()) {
        try {
            steps.push_back(parse_step(cursor, is_invariant));
        } catch (const ParseFailure&) {
            cursor.recover();
        }
    }
    cursor.expect("}");
    return steps;
}

}  // namespace

std::optional<Expr> parse_aggregate(Cursor& cursor) {
    const bool is_sum = cursor.peek_is("sum");
    if ((!is_sum && !cursor.peek_is("count")) || !cursor.peek_is("(", 1) || !has_range(cursor))
        return std::nullopt;
    const Token function = cursor.next();
    if (!cursor.is_in_test)
        cursor.fail(function.position, "only tests and invariants can use " + quoted(function.text),
                    "an action cannot visit all records; keep the total in a record");
    cursor.next();
    std::optional<Expr> term;
    if (is_sum) {
        term = parse_expression(cursor);
        cursor.expect("for", "write `sum(fee.amount for fee in fees)`");
    }
    auto range = parse_range(cursor, function);
    if (term) range.parts.push_back(std::move(*term));
    for (const Expr& part : range.parts) range.depth = std::max(range.depth, part.depth + 1);
    cursor.expect(")");
    return range;
}

Test parse_test(Cursor& cursor) {
    const Token word = cursor.next();
    const bool is_invariant = word.text == "invariant";
    auto name =
        cursor.expect_string(is_invariant ? "the name of an invariant" : "the name of a test");
    cursor.is_in_test = true;
    auto steps = parse_steps(cursor, is_invariant);
    cursor.is_in_test = false;
    return {word.position, std::move(name), std::move(steps)};
}

}  // namespace lang
