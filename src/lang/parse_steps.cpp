// SPDX-License-Identifier: Apache-2.0
// Parses the tests of a contract.
#include "lang/cursor.hpp"

namespace lang {

namespace {

Step parse_step(Cursor& cursor) {
    Step step;
    step.position = cursor.peek().position;
    if (cursor.accept("given")) {
        step.kind = Step::Kind::given;
        step.parts.push_back(parse_expression(cursor));
        cursor.expect("=");
        step.parts.push_back(parse_expression(cursor));
    } else if (cursor.accept("expect")) {
        const bool event = cursor.peek_is("event") && cursor.peek(1).kind == Token::Kind::text;
        step.kind = event ? Step::Kind::event : Step::Kind::expect;
        if (event) cursor.next();
        step.parts.push_back(parse_expression(cursor));
        if (event && cursor.accept(",")) step.parts.push_back(parse_expression(cursor));
    } else {
        step.kind = Step::Kind::call;
        step.parts.push_back(parse_expression(cursor));
        cursor.expect("by", "add the wallet that calls, as in `vote(\"P1\") by \"alice\";`");
        step.caller = cursor.expect_string("the name of the calling wallet");
        if (cursor.accept("of"))
            step.organisation = cursor.expect_string("the id of an organisation");
        if (cursor.accept("as")) {
            do step.roles.push_back(cursor.expect_name("a role").text);
            while (cursor.accept(","));
        }
        if (cursor.accept("fails")) step.refusal = cursor.expect_string("the error message");
    }
    cursor.expect(";");
    return step;
}

}  // namespace

Test parse_test(Cursor& cursor) {
    const Position position = cursor.next().position;
    Test test{position, cursor.expect_string("the name of a test"), {}};
    cursor.expect("{");
    while (!cursor.peek_is("}") && !cursor.at_end() && !cursor.at_declaration()) {
        try {
            test.steps.push_back(parse_step(cursor));
        } catch (const ParseFailure&) {
            cursor.recover();
        }
    }
    cursor.expect("}");
    return test;
}

}  // namespace lang
