// SPDX-License-Identifier: Apache-2.0
#include "lang/compiler.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "contract/contract.hpp"
#include "lang/parser.hpp"

namespace lang {

namespace {

/// A source with an error.  `message` and `hint` are parts of the texts; an empty hint means none.
struct Mistake {
    std::string source;
    std::string position;  // LINE:COLUMN
    std::string message;
    std::string hint;
};

std::string to_text(const Position& position) {
    return std::to_string(position.line) + ':' + std::to_string(position.column);
}

/// An action with this body, which begins at 1:14.
std::string in_action(const std::string& body) { return "action a() { " + body + " }"; }

void expect_first_error(const Mistake& mistake) {
    const auto contract = compile(mistake.source);
    const auto source = mistake.source.substr(0, 200) + "\n";
    ASSERT_FALSE(contract.has_value()) << source;
    const auto& first = contract.error().front();
    EXPECT_EQ(to_text(first.position), mistake.position) << source << first.message;
    EXPECT_NE(first.message.find(mistake.message), std::string::npos) << source << first.message;
    EXPECT_EQ(mistake.hint.empty(), first.hint.empty()) << source << first.hint;
    EXPECT_NE(first.hint.find(mistake.hint), std::string::npos) << source << first.hint;
}

}  // namespace

TEST(Compiler, reports_syntax_errors_with_their_position) {
    expect_first_error(
        {"version 1;\n// caf\xE9\naction a() { }", "2:1", "not valid UTF-8", "save"});
    expect_first_error({std::string{"version 1;\n\n// \0", 16}, "3:1", "not valid UTF-8", "save"});
    for (const Mistake& mistake : std::vector<Mistake>{
             {"module x;", "1:1", "a declaration must begin here", "version 1;"},
             {"version 0;", "1:9", "the version must be between 1", ""},
             {"version 9_007_199_254_740_992;", "1:9", "the version must be between 1", ""},
             {in_action("let x = 1"), "1:24", "`;` is missing before `}`", ""},
             {"action a() {\n  let x = 1\n  emit(\"x\", x);\n}", "2:12", "`;` is missing", ""},
             {"action a() {\n  let x = \"\\n\"\n}", "2:15", "`;` is missing", ""},
             {in_action("let x = 'a';"), "1:22", "unexpected character", "double quotes"},
             {in_action("let ü = 1;"), "1:18", "unexpected character", "not ASCII"},
             {in_action("let x = \"a;"), "1:22", "no closing quote", "\\n"},
             {in_action("let x = \"\\x\";"), "1:22", "invalid escape sequence", "JSON"},
             {in_action("let x = 9223372036854775808;"), "1:22", "this number is too large",
              "9_223_372_036_854_775_807"},
             {in_action("let x = 12ab;"), "1:22", "not a valid number", "digits only"},
             {in_action("let x = ;"), "1:22", "a value is missing before `;`", ""},
             {in_action("if x == 1 { }"), "1:17", "`(` is missing", "parentheses"},
             {in_action("if (height = 1) { }"), "1:25", "`)` is missing", "=="},
             {in_action("let x = 1 < 2 < 3;"), "1:28", "cannot be chained", "&&"},
             {in_action("let if = 1;"), "1:18", "`if` is a keyword", "another name for a variable"},
             {in_action("height + 1;"), "1:14", "is not used", "x = x + 1"},
             {in_action("let x = {a: 1, a: 2};"), "1:29", "member `a` is given twice", ""},
             {in_action("emit(\"x\", {\"ä\": 1});"), "1:25", "must consist of ASCII characters",
              ""},
             {"action a(x) { }", "1:11", "`:` is missing", "string(1..20)"},
             {"action a(x: int(5..1)) { }", "1:17", "greater than the upper limit", ""},
             {"action a(x: int(1-5)) { }", "1:18", "`..` is missing", "1..20"},
             {"collection c;", "1:13", "`:` is missing", "collection books"},
             {in_action("require(true);"), "1:21", "`require` takes 2 arguments, not 1", "message"},
             {"test \"t\" { a(); } action a() {}", "1:15", "`by` is missing", "alice"}})
        expect_first_error(mistake);
}

TEST(Compiler, reports_wrong_names_and_types) {
    const std::string head = "collection c: T; type T { n: int; s: string; o?: int; }\n";
    const auto body = [&](const std::string& text) { return head + "action a() { " + text + " }"; };
    for (const Mistake& mistake : std::vector<Mistake>{
             {body("let x = y;"), "2:22", "unknown name `y`", ""},
             {body("let x = people[\"k\"];"), "2:22", "unknown name `people`", "collection people"},
             {body("let count = 1; emit(\"x\", coutn);"), "2:39", "unknown name `coutn`",
              "did you mean `count`?"},
             {body("let x = c;"), "2:22", "`c` is a collection", "c[id]"},
             {body("let x = c[1];"), "2:24", "the key of a record must be string, not int",
              "text(n)"},
             {body("let x = c[\"k\"].m;"), "2:29", "T has no member `m`", ""},
             {body("let x = \"ab\"[0];"), "2:22", "string has no items", "slice"},
             {body("let x = \"a\" + 1;"), "2:28", "the right side of `+` must be string, not int",
              "text(n)"},
             {body("let x = 1 + true;"), "2:26", "the right side of `+` must be int, not bool", ""},
             {body("let x = 1 == \"1\";"), "2:24", "int cannot be compared with string", ""},
             {body("if (1) { }"), "2:18", "the condition must be bool, not int", ""},
             {body("let x = 1; x = \"a\";"), "2:29", "the assigned value must be int", ""},
             {body("let x = 1; let x = 2;"), "2:25", "`x` is already in use", "another"},
             {body("c[\"k\"] = {n: 1};"), "2:23", "the assigned value must be T, not a record",
              "member `s` is missing"},
             {body("c[\"k\"] = {n: 1, s: 2};"), "2:23", "the assigned value must be T",
              "member `s` must be string, not int"},
             {body("let x = f();"), "2:22", "unknown function `f`", ""},
             {body("let x = lne(\"a\");"), "2:22", "unknown function `lne`", "did you mean `len`?"},
             {body("let x = slice(\"a\", 1);"), "2:22", "`slice` takes 3 arguments, not 2",
              "slice(string, from, count)"},
             {body("let x = slice(\"a\", 1, \"b\");"), "2:36",
              "argument 3 of `slice` must be int, not string", ""},
             {body("let x = exists(height);"), "2:22", "needs a record or an optional member",
              "exists(students[id])"},
             {body("let x = len(1);"), "2:22", "int has no length", "len(x)"},
             {body("delete height;"), "2:14", "`delete` needs a record", "delete students"},
             {body("break;"), "2:14", "only allowed in a loop", ""},
             {body("return 1;"), "2:14", "an action cannot return a value", "emit"},
             {body("fail(\"x\"); emit(\"x\", 1);"), "2:25", "never executed", ""},
             {body("for (x in 5) { }"), "2:24", "`for` needs a list, not int", ""},
             {body("let x = [1]; x[0] = 2;"), "2:27", "can be assigned", "new list"},
             {body("len(\"x\");"), "2:14", "the result of this call is not used", ""},
             {body("a();"), "2:14", "only transactions can call actions", "function"},
             {head + "function g() { } action b() { let x = [g()]; }", "2:40",
              "does not return a value", ""},
             {head + "function f(): int { }", "2:10", "does not return a value on every path",
              "return"},
             {head + "function f() { return 1; }", "2:16", "without a result type", "f(): int"},
             {head + "function f() { g(); } function g() { f(); }", "2:10", "calls itself", "loop"},
             {head + "action b(x: value) { }", "2:13", "cannot contain a `value`",
              "declare a type"},
             {head + "type V { list: [value]; } action b(v: V) { }", "2:39",
              "cannot contain a `value`", "declare a type"},
             {head + "action b(x: strin(1..20)) { }", "2:13", "unknown type `strin`",
              "did you mean `string`?"},
             {head + "action b(x: Tt) { }", "2:13", "unknown type `Tt`", "did you mean `T`?"},
             {head + "action b(action: int) { }", "2:10", "`action` is a keyword", "a parameter"},
             {head + "action B() { }", "2:8", "`B` is not a valid name for an action",
              "lower-case"},
             {head + "action b(): int { return 1; }", "2:8", "cannot return a value", "emit"},
             {head + "action b() by r, r { }", "2:8", "role `r` is listed twice", ""},
             {head + "action b() gas 0 { }", "2:8", "the gas limit must be between 1", ""},
             {head + "action b() gas 9_007_199_254_740_992 { }", "2:8", "the gas limit must be",
              ""},
             {head + "function f() by clerk { }", "2:10", "only actions can have roles", ""},
             {head + "function len() { }", "2:10", "`len` is a built-in function", "another name"},
             {head + "collection wallets: T;", "2:12", "the protocol uses the collection `wallets`",
              "another name"},
             {head + "action vote() { }", "2:8", "reserves the action name `vote`", "another name"},
             {head + "action set_roles() { }", "2:8", "reserves the action name `set_roles`",
              "another name"},
             {head + "type U { u: U; }", "2:6", "`U` contains itself", "store the key"},
             {head + "type V = W with { x: int; }", "2:6", "unknown type `W`", ""},
             {head + "const N = height;", "2:11", "a constant must be", ""},
             {head + "const time = 5;", "2:7", "`time` is already in use", "another"},
             {head + "test \"t\" { b() by \"x\"; }", "2:12", "this file has no action `b`", ""}})
        expect_first_error(mistake);
}

TEST(Compiler, reports_several_errors_in_the_order_of_the_source) {
    const auto contract = compile(
        "action a() {\n  let = 1;\n  let y 2;\n  if (true) { let z = ; }\n}\naction b( { }\n");
    ASSERT_FALSE(contract.has_value());
    std::vector<int> lines;
    for (const auto& error : contract.error()) lines.push_back(error.position.line);
    EXPECT_EQ(lines, (std::vector<int>{2, 3, 4, 6}));
    const auto typed = compile("action a() {\n  let x = u;\n  let y = v;\n}\n");
    ASSERT_FALSE(typed.has_value());
    EXPECT_EQ(typed.error().size(), 2U);
    const auto unknown = compile("action a() { let x = exists(books[\"B1\"]); }");
    ASSERT_FALSE(unknown.has_value());
    EXPECT_EQ(unknown.error().size(), 1U) << "one mistake must not cause a second error";
    const auto limits = compile("action a(x: strin(1..20)) { }");
    ASSERT_FALSE(limits.has_value());
    EXPECT_EQ(limits.error().size(), 1U);
}

TEST(Compiler, reports_a_missing_brace_before_the_next_declaration) {
    for (const Mistake& mistake : std::vector<Mistake>{
             {"action a() {\n  let x = 1;\naction b() { }\n", "2:13", "`}` is missing", ""},
             {"action a() {\n  let = 1;\naction b() { }\n", "2:7", "the name", ""},
             {"action a() {\n  if (true) {\n    x +\ntype T { a: int; }\n", "3:8", "`}` is missing",
              ""},
             {"test \"t\" {\n  given\nversion 2;\naction a() { }", "3:9", "`=` is missing", ""}})
        expect_first_error(mistake);
    // A variable with the name `version` does not begin a declaration.
    EXPECT_TRUE(compile("action a() {\nlet version = 1;\nversion = 2;\n}").has_value());
}

TEST(Compiler, shows_an_error_with_its_line_and_a_caret) {
    const std::string source = "action a() {\n\tlet u = \"ü\" + 1;\n}\n";
    const auto contract = compile(source);
    ASSERT_FALSE(contract.has_value());
    EXPECT_EQ(format_diagnostic(contract.error()[0], source, "x.jot"),
              "x.jot:2:17: error: the right side of `+` must be string, not int\n"
              "  \tlet u = \"ü\" + 1;\n"
              "  \t              ^\n"
              "  hint: text(n) converts a number to a string\n");
}

TEST(Compiler, refuses_very_deep_and_very_long_sources) {
    for (const std::string& open : std::vector<std::string>{"(", "[", "{a:", "!", "-", "f("}) {
        std::string deep = "action a() { let x = ";
        while (deep.size() < 20'000) deep += open;
        EXPECT_FALSE(compile(deep).has_value()) << open;
    }
    std::string chain = "action a() { let x = 1";
    while (chain.size() < 20'000) chain += "+1";
    EXPECT_FALSE(compile(chain + "; }").has_value());
    std::string branches = "action a() { if (true) { } ";
    while (branches.size() < 20'000) branches += "else if (true) { } ";
    EXPECT_FALSE(compile(branches + "}").has_value());
    std::string types;  // each contains the next one
    for (int i = 0; i < 1'700; ++i)
        types += "type T" + std::to_string(i) + "{a:T" + std::to_string(i + 1) + "}";
    const auto nested = compile(types + "type T1700{a:int}action a(){}");
    ASSERT_FALSE(nested.has_value());
    EXPECT_TRUE(nested.error().front().message.contains("nested too deeply"));
    EXPECT_FALSE(compile(std::string(kSourceBytesMax + 1, ' ')).has_value());
    EXPECT_FALSE(compile("").has_value());
}

TEST(Compiler, refuses_short_sources_that_expand_to_too_much) {
    std::string types = "type T0 { a: int; }";
    std::string variables = "let b0 = {x: 1};";
    for (int i = 1; i < 500; ++i) {
        const auto before = std::to_string(i - 1);
        const auto now = std::to_string(i);
        types += "type T" + now + " { a: T" + before + "; b: T" + before + "; }";
        variables += "let b" + now + " = {x: b" + before + ", y: b" + before + "};";
    }
    const std::string letters(12'000, 'q');
    std::string constants = "const X = \"" + letters + "\"; action a() { emit(X, [X";
    for (int i = 0; i < 9'000; ++i) constants += ",X";
    std::string actions = "function f() { ";
    for (int i = 0; i < 500; ++i) actions += "emit(\"q\", height);";
    actions += " }";
    for (int i = 0; i < 65; ++i) actions += "\naction a" + std::to_string(i) + "() { f(); }";
    std::string members = "function f(v: value) { ";
    for (int i = 0; i < 70; ++i) {
        members += 'v';
        for (int member = 0; member < 190; ++member) members += ".a";
        members += " = 1;";
    }
    members += " } action a() { f(json(1)); }";
    std::string sums = "const K0 = \"a\";\nconst K1 = K0 + K0;\n";
    for (int i = 2; i < 60; ++i) {
        const auto before = std::to_string(i - 1);
        sums += "const K" + std::to_string(i) + " = K" + before + " + K" + before + ";\n";
    }
    std::string record = "type R { ";
    std::string choices = "type C { c: string(\"0\"";
    for (int i = 0; i < 900; ++i) record += "a" + std::to_string(i) + ": int; ";
    for (int i = 1; i < 2'500; ++i) choices += ",\"" + std::to_string(i) + '"';
    std::string parameters = "b: R";
    for (int i = 0; i < 2'500; ++i) parameters += ",b" + std::to_string(i) + ":R";
    std::string repeated = "b: C";
    for (int i = 0; i < 1'500; ++i) repeated += ",b" + std::to_string(i) + ":C";
    for (const Mistake& mistake : std::vector<Mistake>{
             {types + "action a(x: T499) { }", "1:225", "type `T9` is too large", "1000"},
             {sums + "action a() { require(K59 == \"\", \"x\"); }", "2:15",
              "a constant must be a number", ""},
             {record + "}\naction a(" + parameters + ") { }", "2:8",
              "the types of the parameters of `a` are too large", "64 KiB"},
             {choices + "); }\naction a(" + repeated + ") { }", "2:8",
              "the types of the parameters of `a` are too large", "64 KiB"},
             {in_action(variables + "if (b499 == b499) { }"), "1:231", "is too large", "1000"},
             {constants + "]); }", "1:12209", "long constants too often", "1 MiB"},
             {actions, "66:8", "more than 64 actions", "another file"},
             {members, "1:27054", "the program of `a` is too large", "several actions"},
             {in_action("let " + std::string(65, 'n') + " = 1;"), "1:18", "name is too long",
              "64 characters"}})
        expect_first_error(mistake);
}

TEST(Compiler, refuses_actions_that_no_network_would_register) {
    std::string collections;
    std::string writes;
    for (int number = 0; number < 65; ++number) {
        collections += "collection c" + std::to_string(number) + ": int;";
        writes += 'c' + std::to_string(number) + "[\"k\"] = 1;";
    }
    const std::string opened(40, '[');
    const std::string closed(40, ']');
    for (const Mistake& mistake :
         std::vector<Mistake>{{"action a(x: " + opened + "int" + closed + ") { }", "1:8",
                               "no network would register `a`", "32 levels"},
                              {collections + "\n" + in_action(writes), "2:8",
                               "`a` uses too many collections", "several actions"}})
        expect_first_error(mistake);
}

TEST(Compiler, derives_the_argument_schema_from_the_parameters) {
    const auto contract = compile(
        "type P { id: string(1..20); kind: string(\"a\", \"b\"); n?: int(0..9); ok: bool; }\n"
        "type Q = P with { more: [int](1..3); }\n"
        "action a(p: P, q: Q, list: [P]) { }");
    ASSERT_TRUE(contract.has_value());
    const std::string members = R"("id":{"maxLength":20,"minLength":1,"type":"string"},)"
                                R"("kind":{"enum":["a","b"],"type":"string"},)";
    const std::string rest =
        R"("n":{"maximum":9,"minimum":0,"type":"integer"},"ok":{"type":"boolean"}},"required":[)";
    const std::string p = R"({"additionalProperties":false,"properties":{)" + members + rest +
                          R"("id","kind","ok"],"type":"object"})";
    const std::string more =
        R"("more":{"items":{"maximum":9007199254740991,"minimum":-9007199254740991,)"
        R"("type":"integer"},"maxItems":3,"minItems":1,"type":"array"},)";
    const std::string q = R"({"additionalProperties":false,"properties":{)" + members + more +
                          rest + R"("id","kind","more","ok"],"type":"object"})";
    EXPECT_EQ(base::write_json(contract->actions[0].params),
              R"({"additionalProperties":false,"properties":{"list":{"items":)" + p +
                  R"(,"maxItems":100,"minItems":0,"type":"array"},"p":)" + p + R"(,"q":)" + q +
                  R"(},"required":["list","p","q"],"type":"object"})");
}

TEST(Compiler, lists_the_collections_that_an_action_uses) {
    const auto contract =
        compile("version 3;\ncollection a: int; collection b: int; collection c: int;\n"
                "function f() { b[\"k\"] = 1; }\n"
                "action x() by teacher, clerk gas 5_000 {\n"
                "    f(); if (exists(a[\"k\"])) { delete a[\"k\"]; } }\n"
                "action y() { c[\"k\"] = 1; }");
    ASSERT_TRUE(contract.has_value());
    const auto& x = contract->actions[0];
    EXPECT_EQ(x.collections, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(x.roles, (std::vector<std::string>{"clerk", "teacher"}));
    EXPECT_EQ(x.gas_max, 5'000);
    EXPECT_EQ(x.version, 3);
    EXPECT_EQ(contract->actions[1].collections, (std::vector<std::string>{"c"}));
    EXPECT_EQ(contract->actions[1].gas_max, kDefaultGas);
}

TEST(Compiler, changes_the_version_without_moving_a_line) {
    struct Case {
        const char* source;
        const char* as_version_12;
    };
    for (const auto& [source, expected] :
         {Case{"// version 1\nversion 3;\naction a() { fail(\"version 4\"); }\n",
               "// version 1\nversion 12;\naction a() { fail(\"version 4\"); }\n"},
          Case{"action a() {} version\n 1_0; test \"t\" { a() by \"x\"; }",
               "action a() {} version\n 12; test \"t\" { a() by \"x\"; }"},
          Case{"// version 1\naction a() {}\n", "version 12; // version 1\naction a() {}\n"},
          Case{"version 1; version 2; action a() {}", "version 1; version 12; action a() {}"}}) {
        EXPECT_EQ(with_version(source, 12), expected);
        const auto before = compile(source);
        const auto after = compile(expected);
        ASSERT_TRUE(before.has_value() && after.has_value()) << source;
        EXPECT_EQ(after->actions[0].version, 12);
        EXPECT_EQ(after->actions[0].lines, before->actions[0].lines);
        EXPECT_EQ(oisc::encode(after->actions[0].image), oisc::encode(before->actions[0].image));
    }
}

TEST(Compiler, finds_the_source_lines_of_a_registered_function) {
    const std::string source =
        "action a(n: int) {\n  require(n > 0,\n          \"too small\");\n  emit(\"a\", n);\n}\n";
    const auto contract = compile(source);
    ASSERT_TRUE(contract.has_value());
    const auto& action = contract->actions[0];
    auto token = payload(action, source);
    const auto lines = source_lines(token);
    EXPECT_EQ(lines, action.lines);
    EXPECT_EQ(lines.front(), 1);
    EXPECT_EQ(lines.back(), 2);  // the message of `require`
    EXPECT_TRUE(std::ranges::find(lines, 4) != lines.end());
    EXPECT_EQ(line_at(lines, 3), lines[1]);
    EXPECT_EQ(line_at(lines, -3), 0);
    EXPECT_EQ(line_at(lines, static_cast<std::int64_t>(lines.size()) * 3), 0);
    token.set("source", source + "action b() { }");
    EXPECT_EQ(source_lines(token), lines);  // the same image
    token.set("source", "action a(n: int) { emit(\"b\", n); }");
    EXPECT_TRUE(source_lines(token).empty());
    token.set("source", "action b() { }");
    EXPECT_TRUE(source_lines(token).empty());
}

}  // namespace lang
