// SPDX-License-Identifier: Apache-2.0
// What the compiler says about declarations.  workbench/registers_test.cpp runs them.
#include <gtest/gtest.h>

#include "lang/compiler.hpp"

namespace lang {

namespace {

std::string to_text(const Diagnostic& diagnostic) {
    return std::to_string(diagnostic.position.line) + ": " + diagnostic.message + " | " +
           diagnostic.hint;
}

/// The declarations begin in line 2.
std::string find_first_error(const std::string& declarations) {
    const auto contract = compile("contract c; action other() {}\n" + declarations);
    return contract ? "none" : to_text(contract.error().front());
}

using Cases = std::vector<std::pair<std::string, std::string>>;

}  // namespace

TEST(Declarations, name_the_line_the_cause_and_the_correction) {
    for (const auto& [body, expected] : Cases{
             {"a: string uniqe;", "3: a member has no rule `uniqe` | did you mean `unique`?"},
             {"a: string\nb: int;", "3: `;` is missing"},
             {"creat by clerk;", "3: a member, `check`, `removed`, `sign` or a right must"},
             {"a: dat;", "3: unknown type `dat` | did you mean `date`?"},
             {"a: decimal;", "3: `(` is missing before `;` | write decimal(2)"},
             {"a: decimal(0);", "3: a decimal has 1 to 9 decimals"},
             {"a: ref thing;",
              "3: this contract has no collection `thing` | did you mean `things`?"},
             {"a: private ref things;", "3: a `ref` cannot be private"},
             {"a: private string unique;", "3: a private member cannot"},
             {"a: [int] unique;", "3: a list or a record cannot be `unique`"},
             {"key a?: int;", "3: a key cannot be optional"},
             {"key a: bool;", "3: a key must be"},
             {"revision: int;", "3: each record of this collection has the member `revision`"},
             {"a: int(0..5) default 6;", "3: this value must be from 0 to 5"},
             {"a: decimal(1) default 1.25;", "3: this value must be decimal(1)"},
             {"a: date default 2027-02-29;", "3: `2027-02-29` is not a date"},
             {"a: date default caller;", "3: the assigned value must be date, not string"},
             {"a?: int default 1;", "3: a member with a `default`"},
             {"a: int initial none;", "3: only an optional member"},
             {"a: int was id;", "3: the former name `id` is used again"},
             {"a: int was b; removed b;", "3: the former name `b` is used again"},
             {"amount: int;\ncheck amout > 0;", "4: unknown name `amout` | did you mean `amount`?"},
             {"a: private int;\ncheck a > 0;", "4: a contract cannot read a private value"},
             {"check id >;", "3: a value is missing"},
             {"check id;", "3: the condition must be bool"},
             {"a: string(\"draft\");\nupdate if a == \"drafft\";",
              "4: `drafft` is not one of the allowed values | did you mean `draft`?"},
             {"a: date?;", "3: `;` is missing before `?` | write `a?: TYPE`"},
             {"a: int = 0;", "3: a formula must use a member | write `default VALUE`"},
             {"a = b + 1; b = a + 1;", "3: formulas that use each other leave `a` without"},
             {"d: date; a = today - d;", "3: a formula cannot use `today`"},
             {"a = id + caller;", "3: a formula cannot use `caller`"},
             {"a = revision + 1;", "3: a formula cannot use `revision`"},
             {"a = has_role(id);", "3: a formula cannot call `has_role`"},
             {"a = things[id].id;", "3: things has no member `things` | a formula can use only"},
             {"p: private int; a = p + 1;", "3: a formula cannot use a private member"},
             {"a: private string = id;", "3: a computed member must be a public number"},
             {"a = [id];", "3: a computed member must be a public number"},
             {"a = id unique;", "3: a computed member can have only the rules"},
             {"a = id - 1;", "3: the left side of `-` must be int"},
             {"a = id +;", "3: a value is missing"},
             {"p: decimal(5); a = p * p;", "3: a member has at most 9 decimals"},
             {"p: decimal(2); a: decimal(2) = p * p;", "3: the assigned value must be decimal(2)"},
             {"recompute;", "3: `things` has no computed member"},
             {"a: number;", "3: unknown type `number` | write int or decimal(2); only a key"},
             {"key a: number;", "3: a running number must be the whole key"},
             {"key a: number \"A-{year}\";", "3: a pattern has one number"},
             {"key a: number \"{0}{0}\";", "3: a pattern has one number"},
             {"key a: number \"{month}{0}\";", "3: a pattern has one number"},
             {"key a: number \"{0000000000000}\";", "3: a pattern has at most"},
             {"a: wallet(1..9);", "3: wallet cannot have limits"},
             {"a: organisation default \"Alpha Ltd\";", "3: this value must be the id of an"},
             {"a: time default time;", "3: the assigned value must be time, not int | write `now`"},
             {"a: time default \"2027-03-01\";", "3: this value must be time"},
             {"a: time; check a + 2 > now;", "3: `+` cannot be used with time and int"},
             {"a: time; check a + 1 month > now;", "3: a time cannot be moved by this amount"},
             {"a: date; check a + 2 hours > today;", "3: a date cannot be moved by this amount"},
             {"a: int default 2 hours;", "3: this amount can only be added to a date or a time"},
             {"b: organisation; a: private(owner, b) int;", "2: only an `owned` collection"},
             {"a?: int replaced by b;", "3: `replaced by` must name another member"},
             {"a: int replaced by b; b?: int;", "3: new records lack a replaced member"},
             {"a: int private;", "3: `private` is in the wrong place | write `a: private TYPE`"},
             {"a: float;", "3: unknown type `float` | the built-in types are"},
             {"a: decimal(1, 1..5) default 5.1;", "3: this value must be from 1.0 to 5.0"},
             {"a: decimal(1, 1.25..5);", "3: this limit is no decimal(1)"},
             {"a: decimal(9, 0..1_000_000_000);", "3: this limit is no decimal(9)"},
             {"a: decimal(1, 2.0..-2.0);", "3: the lower limit is greater"},
             {"a: decimal(1)(1..5);", "3: the range of a decimal follows its decimals"},
             {"a?: int default 1;", "3: a member with a `default` or `initial` value is never"},
             {"a: decimal(10, 2);", "3: `)` is missing before `,` | write decimal(2)"},
             {"a: int; check a > 0 and a < 5;",
              "3: a condition cannot have this operator | write `&&`"},
             {"update if id = \"a\";", "3: a condition cannot have this operator | write `==`"},
             {"/* a: int; */", "3: this is not a comment"},
             {"create;", "3: `create` is declared twice"},
             {"erase;", "3: `things` has no private member to erase"},
         }) {
        const auto error =
            find_first_error("collection things { key id: string; create;\n" + body + "\n}");
        EXPECT_TRUE(error.starts_with(expected)) << body << "\n" << error;
    }
}

TEST(Declarations, are_checked_together_with_views_labels_and_actions) {
    for (const auto& [source, expected] : Cases{
             {"collection a { n: int; create; }", "3: generated actions need a key"},
             {"collection a title \"{nme}\" { name: string; }", "3: the title names `nme`"},
             {"collection date { n: int; }", "3: `date` is the name of a built-in type"},
             {"collection a { t: things; }",
              "3: this member would be a copy of a record of `things` | write `ref things`"},
             {"action a(t: ref things) { emit(\"x\", t.day); }",
              "3: string has no members | a `ref` is only a key; write `things[KEY].day`"},
             {"test \"t\" { create_things() by \"a\"; }",
              "3: this file has no action `create_things` | did you mean `create_thing`?"},
             {"view \"V\" = things where day == none;",
              "3: a view cannot compare `day` with this value | write `!exists(day)`"},
             {"action create_thing() {}", "3: `create_thing` is declared twice"},
             {"view \"V\" = things where dy < today;",
              "3: things has no member `dy` | did you mean `day`?"},
             {"view \"V\" = things where day < 5;", "3: this value must be date"},
             {"view \"V\" = things where id < \"a\";", "3: a view cannot compare string"},
             {"view \"V\" = things where id == today;", "3: a view cannot compare `id`"},
             {"view \"V\" = things; view \"V\" = things;", "3: each view needs a name of its own"},
             {"labels { things.dy: \"x\"; }", "3: things has no member `dy`"},
             {"labels { thing: \"x\"; thing: \"y\"; }", "3: this has a label already"},
             {"labels \"ü\" { }", "3: this is not the code of a language"},
             {"view \"V\" = things group month(id);", "3: `month` needs a date or a time"},
             {"view \"V\" = things show day, day;", "3: `day` is shown twice"},
             {"view \"V\" = things show dy;", "3: things has no member `dy`"},
             {"view \"V\" = things where day < today + 1 month;", "3: a view can only count days"},
             {"collection a { w: wallet; } view \"V\" = a where w == organisation;",
              "3: a view cannot compare `w` with this value"},
             {"collection a { key n: int; m = n + 1; }", "3: nobody could apply a new formula"},
             {"collection a { key n: int; m = n + 1; create; } action b() { a[\"1\"].m = 1; }",
              "3: `m` is computed, so it cannot be assigned"},
             {"action a() { let n = next_number(things); }", "3: `next_number` takes a collection"},
             {"function f(n?: int) {}", "3: only an action of a contract can have an optional"},
             {"action a(n?: int) { n = 1; }", "3: an optional parameter cannot be changed"},
             {"action a(d?: date) { things[\"k\"] = { id: \"k\", day: d }; }",
              "3: the assigned value must be things, not a record | member `day` may be absent"},
             {"action a() for buyer {}", "3: no `owned` collection has the organisation `buyer`"},
             {"collection a owned { b: string; p: private(owner, b) int; }",
              "3: the reader `b` is no public organisation in this collection"},
             {"collection a owned { key n: int; b: organisation; p: private(owner, b) int; "
              "q: private(owner) int; create; }",
              "3: the private members that `create` takes have different readers"},
             {"action a(b: organisation, p: private(owner, b) int, q: private(owner) int) {}",
              "3: the private values of `a` have different readers"},
             {"action a(t: ref things, p: private(owner, t.day) int) {}",
              "3: the reader `t.day` is no public organisation in this call"},
             {"collection a owned { b: organisation; p: private(owner, b) int; } "
              "action c(p: private(owner) int) { a[\"1\"].p = p; }",
              "3: the assigned value must be private(owner, b) int, not private(owner) int | "
              "clients"},
             {"action a() { delete things[\"k\"].day; }",
              "3: only an optional member can be deleted"},
             {"action a() { c_index[\"k\"] = 1; }", "3: `c_index` has the counts"},
             {"action a() { __count(\"k\", 1); }", "3: unknown function `__count`"},
             {"action a(d: date) { emit(\"x\", d + d); }",
              "3: `+` cannot be used with date and date"},
             {"action a(d: decimal(2)) { d = d * d; }",
              "3: the assigned value must be decimal(2), not decimal(4) | write round(x, 2)"},
             {"collection a { n: int; check f(); } function f(): bool { a[\"k\"] = { n: 1 }; "
              "return true; }",
              "3: `__write_a` calls itself"},
         }) {
        const auto error = find_first_error(
            "collection things { key id: string; day: date unique; create; }\n" + source);
        EXPECT_TRUE(error.starts_with(expected)) << source << "\n" << error;
    }
}

TEST(Declarations, state_their_limits_of_size) {
    const auto declare = [](int count, const std::string& type) {
        std::string members;
        for (int i = 0; i < count; ++i) members += "m" + std::to_string(i) + "?: " + type + "; ";
        return find_first_error("collection cs { key id: int; " + members + "create, update; }");
    };
    EXPECT_EQ(declare(127, "int"), "none");
    EXPECT_EQ(declare(90, "string(1..60)"), "none");
    EXPECT_TRUE(declare(127, "string(1..60)").contains("is too large | give `cs` fewer members"));
    EXPECT_TRUE(declare(128, "int").starts_with("2: `cs` has too many members"));
    EXPECT_TRUE(declare(65, "private int").starts_with("2: `cs` has too many members"));
    EXPECT_TRUE(declare(100, "int unique").contains("is too large | give `cs` fewer members"));
}

TEST(Declarations, report_a_wrong_date_once) {
    const auto contract =
        compile("contract c; action a() { emit(\"e\", { d: 2026-02-30, n: 1 }); }");
    EXPECT_EQ(contract.error().size(), 1U);
}

TEST(Types, are_errors_in_a_contract_and_warnings_in_an_older_source) {
    const std::string types = "collection c1: { state: string(\"draft\"); n: int(0..5); };\n";
    for (const auto& [rest, expected] : Cases{
             {R"(action a() { require(c1["k"].state == "drafft", ""); })",
              "`drafft` is not one of"},
             {R"(action a() { c1["k"].n = 99; })", "this value must be from 0 to 5"},
             {R"(action a() { c1["k"] = c1["k"] with { n: 99 }; })", "must be from 0 to 5"},
             {R"(action a() { c1["k"] = c1["k"] with { stat: "x" }; })", "did you mean `state`?"},
             {R"(action a() { let list = [1, "a"]; })", "have different types"},
             {R"(action a() {} test "t" { given c1["k"] = { state: "draft", n: "1" }; })",
              "must be int"},
             {R"(action a() {} test "t" { given c1["k"] = { n: 1 }; })", "`state` is missing"},
         }) {
        const auto error = find_first_error(types + rest);
        EXPECT_TRUE(error.starts_with("3: ") && error.contains(expected)) << rest << "\n" << error;
        const auto older = compile(types + rest);
        ASSERT_TRUE(older && older->warnings.size() == 1) << rest;
        EXPECT_TRUE(older->warnings[0].is_warning &&
                    to_text(older->warnings[0]).contains(expected));
    }
    EXPECT_EQ(
        find_first_error(
            types +
            R"(action a() { let s = c1[json([1, "a"])].state; s = "x"; require(s == "x", ""); })"),
        "none");
}

TEST(NewWords, mean_nothing_in_an_older_source) {
    const auto older = compile(R"(type date { today: int; }
function round(key: int): int { return key; }
action view(labels: date, days: int) { let today = 2027-03-01; emit("x", round(today - days)); })");
    ASSERT_TRUE(older);
    EXPECT_EQ(older->actions[0].image.ports, 1);
    EXPECT_TRUE(compile("action a(d: date) {}").error()[0].message.starts_with("only a contract"));
}

TEST(Description, has_comments_and_messages_in_other_languages) {
    const std::string source = R"(collection things { key id: int; }
action a(n: int) { if (n > 1) { fail("too many"); } else { require(n > 0, "too few"); } })";
    const auto contract = compile("contract c;" + source + R"(labels "de" {
        things: "Dinge", "Alle"; things.id: "Nr.", "Frei"; "too many": "viel"; "too few": "wenig";
    })");
    ASSERT_TRUE(contract) << to_text(contract.error().front());
    EXPECT_EQ(*contract->description.find("labels"), *base::parse_json(R"({"de":{
        "things":"Dinge","comment:things":"Alle","things.id":"Nr.","comment:things.id":"Frei",
        "message:too many":"viel","message:too few":"wenig"}})"));
    EXPECT_TRUE(find_first_error(source + R"(labels { "too mny": "x"; })")
                    .ends_with("did you mean `too many`?"));
    EXPECT_TRUE(find_first_error(source + R"(labels { thing: "x", "y"; })")
                    .starts_with("3: only a collection, a member, an action or a parameter"));
}

TEST(Description, has_the_rules_views_and_labels) {
    const auto contract = compile(R"(contract c;
collection things label "Items", title "{id}" {
    key id: string(1..3);
    // What it costs.
    price: decimal(2) default 1.5 was cost;
    parts: [{ z: date; a: string("ü"); }];
    removed fax;
    check price > 0;
    delete if price < 2;
}
action a(z: int, a: ref things) {}
view "Cheap" = things where price in [1, 2.5] && !exists(id) && id == caller sort -price;
labels "de" { thing: "Ding"; things.parts.a."ü": "Ü"; a.z: "Z"; "Cheap": "Billig"; })");
    ASSERT_TRUE(contract) << to_text(contract.error().front());
    auto things = *contract->collections.find("things");
    EXPECT_EQ(base::write_json(*things.find("schema")->find("properties")->find("price")),
              R"({"format":"decimal:2","type":"string"})");
    things.erase("schema");
    EXPECT_EQ(things, *base::parse_json(R"({"checks":["price > 0"],"key":["id"],"removed":["fax"],
        "defaults":{"price":"1.50","revision":0},"hints":{"price":"What it costs."},
        "members":["id","price","parts","revision"],"singular":"thing","title":"{id}",
        "order":["id","price","parts","parts.z","parts.a","revision"],"was":{"price":["cost"]}})"));
    EXPECT_EQ(contract->description, *base::parse_json(R"({"compiler":5,
        "actions":{"a":{"order":["z","a"]},
        "delete_thing":{"collection":"things","condition":"price < 2","reason":"optional",
                        "verb":"delete"}},
        "labels":{"":{"things":"Items"},"de":{"singular:things":"Ding","things.parts.a=%C3%BC":"Ü",
                                              "a.z":"Z","view:Cheap":"Billig"}},
        "views":[{"name":"Cheap","collection":"things","sort":"-price","where":[
            {"member":"price","op":"in","value":["1.00","2.50"]},
            {"member":"id","op":"empty","value":true},
            {"member":"id","op":"eq","variable":"caller"}]}]})"));
}

TEST(Expansion, refuses_a_short_source_that_needs_too_much_code) {
    std::string source = "type T0 { a: int(0..1); }";
    for (int i = 1; i < 9; ++i)
        source += "type T" + std::to_string(i) + " { a: T" + std::to_string(i - 1) + "; b: T" +
                  std::to_string(i - 1) + "; }";
    for (int i = 0; i < 60; ++i) source += "collection c" + std::to_string(i) + ": T8;";
    EXPECT_TRUE(find_first_error(source).contains("need too much code"));
}

}  // namespace lang
