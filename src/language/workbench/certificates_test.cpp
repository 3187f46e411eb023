// SPDX-License-Identifier: Apache-2.0
// The declaration `certificate`, from its source to what its actions do.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lang/format.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

using testing::HasSubstr;

constexpr const char* kCertifiedRecords = R"(contract lab;
const A = "urn:uuid:00000000-0000-4000-8000-00000000000a";
const B = "urn:uuid:00000000-0000-4000-8000-00000000000b";
const LINK = "AAAAAAAAAAAAAAAAAAAAAA.AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
const HASH = "0000000000000000000000000000000000000000000000000000000000000000";
collection others foreign: { name: string; };
collection makers { key id: string(1..9); name: private string; create, erase; }
collection seals owned { key id: string(1..9); last?: date; create; }
collection tools {
    key id: string(1..9); maker?: ref makers; note?: string; size?: decimal(1); last?: date;
    is_sharp?: bool; parts?: [{ name: string; }]; code?: private int; create, update;
}
)";

std::string find_certificate_error(const std::string& declarations) {
    const auto contract = lang::compile(kCertifiedRecords + declarations);
    if (contract) return "none";
    return contract.error().front().message + " | " + contract.error().front().hint;
}

void expect_certificate_tests_to_pass(const std::string& declarations) {
    const auto source = kCertifiedRecords + declarations;
    const auto contract = lang::compile(source);
    ASSERT_TRUE(contract) << lang::format_diagnostic(contract.error().front(), source, "lab");
    EXPECT_THAT(contract->warnings, testing::IsEmpty());
    ASSERT_FALSE(contract->tests.empty());
    for (const auto& result : run_tests(*contract))
        if (result.failure)
            ADD_FAILURE() << lang::format_diagnostic(*result.failure, source, "lab");
}

}  // namespace

TEST(Certificates, name_the_mistake_in_their_body) {
    for (const auto& [body, expected] : std::vector<std::pair<std::string, std::string>>{
             {"show id, maker.name, parts; until last;", "none"},
             {"", "this certificate shows nothing"},
             {"shows id;", "must begin here | did you mean `show`?"},
             {"show not;", "has no member `not` | did you mean `note`?"},
             {"show maker.nme;", "has no member `nme` | did you mean `name`?"},
             {"show parts.name;", "a certificate cannot show this member"},
             {"show maker.name.first;", "a certificate cannot show this member"},
             {"show id; show id;", "`id` is shown twice"},
             {"show id; until note;", "`until` needs a member of the type date"},
             {"show id; until last; until last;", "`until` is declared twice"},
             {"show id; issue clerk;", "write `issue by clerk;`"},
             {"show id; while code == 1;", "`while` cannot test a private member"},
             {"show id; while note == caller;", "`while` cannot depend on who asks"},
             {R"(show id; while note < "a";)", "`while` cannot compare string"},
             {"show id; while is_sharp || exists(last);", "`while` has no `||`"},
             {"show id; while note == \"" + std::string(1'024, 'a') + "\";", "is too long"}})
        EXPECT_THAT(
            find_certificate_error("certificate \"T\" for tools { " + body + " issue by clerk; }"),
            HasSubstr(expected))
            << body;
}

TEST(Certificates, name_the_mistake_in_their_surroundings) {
    const std::string body = " { show id; issue by clerk; }";
    const auto good = "certificate \"T\" for tools" + body;
    for (const auto& [source, expected] : std::vector<std::pair<std::string, std::string>>{
             {"certificate \"T\" for tool" + body, "no collection `tool` | did you mean `tools`?"},
             {"certificate \"T\" for others" + body, "`others` cannot have a certificate"},
             {"certificate \"\" for tools" + body, "1 to 100 characters"},
             {"certificate \"T\" tools" + body, "`for` is missing"},
             {R"(certificate "T" for tools { show id; })", "does not say who issues it"},
             {good + good, "`tools` has a certificate already"},
             {good + "certificate \"T\" for seals" + body, "a title of its own"},
             {good + "collection tools_sites: int;", "`tools_sites` is declared twice"},
             {good + R"(labels "de" { "U": "Z"; })", "no view or certificate `U`"},
             {good + "action a() { delete tools_certificates[A]; }", "belongs to a certificate"}})
        EXPECT_THAT(find_certificate_error(source), HasSubstr(expected)) << source;
    EXPECT_THAT(lang::compile(good).error().front().message, HasSubstr("only a contract"));
}

TEST(Certificates, are_described_formatted_and_expanded) {
    const std::string declaration = R"(certificate "Tool" for tools {
    show id,
        maker.name;
    while !is_sharp && last >= today - 3 days;
    until last;
    issue by clerk;
}
labels "de" { "Tool": "Werkzeug"; }
)";
    EXPECT_EQ(lang::format_source(declaration).value(), declaration);
    const auto contract = lang::compile(kCertifiedRecords + declaration).value();
    EXPECT_EQ(
        base::write_json(*contract.collections.find("tools")->find("certificate")),
        R"({"roles":["clerk"],"show":["id","maker.name","last"],"title":"Tool","until":"last",)"
        R"("where":[{"member":"is_sharp","op":"eq","value":false},)"
        R"({"days":-3,"member":"last","op":"ge","variable":"today"}]})");
    EXPECT_THAT(base::write_json(contract.description),
                HasSubstr(R"("singular:tools_certificates":"Werkzeug")"));
    EXPECT_THAT(contract.expansion, HasSubstr("collection tools_certificates: {"));
    EXPECT_THAT(contract.expansion, HasSubstr("action withdraw_tool_certificate("));
}

TEST(Certificates, are_numbered_issued_and_withdrawn) {
    expect_certificate_tests_to_pass(R"(
certificate "Tool" for tools { show id, maker.name; until last; issue by clerk; }
test "t" {
    at 2027-03-01;
    create_tool({ id: "T1" }) by "ann";
    create_tool({ id: "T2", last: 2027-03-01 }) by "ann";
    certify_tool(A, "T1", LINK, HASH) by "ann" as clerk
        fails "the address of the web site is not set yet";
    set_tool_site("https://lab.example", "Lab") by "ann" as clerk fails "set_tool_site: admin";
    set_tool_site("ftp://lab.example", "Lab") by "al" as admin
        fails "the address must begin with https://";
    set_tool_site("https://lab.example/", "Lab") by "al" as admin;
    certify_tool(A, "T1", LINK, HASH) by "eve" as publisher fails "certify_tool: clerk";
    certify_tool(A, "T9", LINK, HASH) by "ann" as clerk fails "there is no tool T9";
    certify_tool(A, "T1", LINK, HASH) by "ann" as clerk;
    certify_tool(A, "T2", LINK, HASH) by "ann" as clerk fails "this certificate exists already";
    record_tool_publication(0, []) by "eve" as publisher;
    set_tool_pins([{ height: 1, id: HASH }]) by "al" as admin;
    set_tool_site("https://new.example/", "Lab") by "al" as admin;
    expect tools_sites["site"] ==
        { url: "https://new.example", name: "Lab", count: 1, pins: [{ height: 1, id: HASH }] };
    at 2027-03-02;
    certify_tool(B, "T2", LINK, HASH) by "ann" as clerk
        fails "its certificate would have expired already";
    update_tool({ id: "T2", last: 2027-03-02 }, 1) by "ann";
    certify_tool(B, "T2", LINK, HASH) by "ann" as clerk;
    expect tools_certificates[B].index == 1 && tools_certificates[B].expires == 2027-03-02;
    expect tools_certificates[A].members == ["id", "maker.name", "last"];
    expect !exists(tools_certificates[A].expires);
    withdraw_tool_certificate(A) by "bob" as clerk;
    expect tools_certificates[A].state == "withdrawn" && tools_certificates[A].link == none;
    withdraw_tool_certificate(A) by "bob" as clerk fails "this certificate is withdrawn already";
})");
}

TEST(Certificates, belong_to_the_organisation_that_owns_the_record) {
    expect_certificate_tests_to_pass(R"(
certificate "Seal" for seals { show id; issue by clerk; }
test "t" {
    create_seal({ id: "S1" }) by "ann" of "alpha";
    set_seal_site("https://beta.example", "Beta") by "ben" of "beta" as clerk;
    set_seal_site("https://nobody.example", "Nobody") by "al" as admin, clerk
        fails "only the staff of an organisation can do this";
    certify_seal(A, "S1", LINK, HASH) by "ann" of "alpha" as clerk
        fails "the address of the web site is not set yet";
    set_seal_site("https://alpha.example", "Alpha") by "ann" of "alpha" as clerk;
    set_seal_logo("a") by "ann" of "alpha" as clerk;
    set_seal_logo("b") by "ben" of "beta" as clerk;
    expect seals_logos["alpha"].logo == "a" && seals_sites["beta"].name == "Beta";
    certify_seal(A, "S1", LINK, HASH) by "ben" of "beta" as clerk
        fails "this seal belongs to another organisation";
    certify_seal(A, "S1", LINK, HASH) by "ann" of "alpha" as clerk;
    withdraw_seal_certificate(A) by "ben" of "beta" as clerk
        fails "this record belongs to another organisation";
    withdraw_seal_certificate(A) by "amy" of "alpha" as clerk;
})");
}

TEST(Certificates, test_their_condition_as_a_list_does) {
    struct Case {
        std::string condition;
        std::string meets;  // members of a record
        std::string fails;
    };
    for (const auto& [condition, meets, fails] : std::vector<Case>{
             {R"(note == "$SITE\"")", R"(note: "$SITE\"")", ""},
             {R"(note != "a")", "", R"(note: "a")"},
             {R"(note in ["a", "b"])", R"(note: "b")", R"(note: "c")"},
             {"exists(note)", R"(note: "a")", R"(note: "")"},
             {"!exists(parts)", "parts: []", R"(parts: [{ name: "a" }])"},
             {"size > -1.5 && is_sharp", "size: 0.0, is_sharp: true", "size: -1.5, is_sharp: true"},
             {"last < 2027-03-01", "last: 2027-02-28", ""},
             {"last >= today - 1 day", "last: 2027-02-28", "last: 2027-02-27"}}) {
        SCOPED_TRACE(condition);
        const auto create = [](const char* id, const std::string& members) {
            return std::string{"create_tool({ id: \""} + id + (members.empty() ? "\"" : "\", ") +
                   members + " }) by \"ann\";";
        };
        expect_certificate_tests_to_pass(
            "certificate \"T\" for tools { show id; issue by clerk; while " + condition +
            "; } test \"t\" { at 2027-03-01;" + create("T1", meets) + create("T2", fails) + R"(
            set_tool_site("https://lab.example", "Lab") by "al" as admin;
            certify_tool(A, "T1", LINK, HASH) by "ann" as clerk;
            certify_tool(B, "T2", LINK, HASH) by "ann" as clerk
                fails "this tool does not meet the condition of its certificate"; })");
    }
}

}  // namespace workbench
