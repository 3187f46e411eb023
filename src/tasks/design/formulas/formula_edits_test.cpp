// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/formula_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "design/formulas/notation.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"

namespace design {

namespace {

using base::Json;
using testing::HasSubstr;
using FormulaCases = std::vector<std::pair<std::string, std::string>>;

constexpr const char* kBilling = R"jot(contract billing version 1;
collection clients { key id: int; rate: private decimal(2); }
collection bills {
    key id: int;
    client: ref clients;
    km: int;
    extra?: int;
    sent?: date label "Sent on";
    amount: private decimal(2) label "Fee (€)";
    state: private string("a", "b");
    done: private bool;
    twice = km * 2 label "Both ways";
    derived open = amount - sum(payments.amount by bill where amount > 0);
    create, update by clerk;
}
collection payments { key id: int; bill: ref bills; amount: private int; update by clerk; }
collection moves { key id: int; from: ref bills; to: ref bills; }
view "Long" = bills where twice > 9 show twice, open;
labels { bills.state."a": "Granted"; }
labels "de" { bills.amount: "Gebühr"; bills.twice: "Hin und zurück"; }
)jot";

/// Returns the next source, or the code of the refusal.
std::string edit_billing(Json edit, const std::string& source = kBilling) {
    if (edit.find("collection") == nullptr) edit.set("collection", "bills");
    if (edit.find("verb") == nullptr) edit.set("verb", "compute");
    try {
        return apply_edit(source, parse_edit(edit));
    } catch (const tables::ImportError& error) {
        return error.remark().code;
    }
}

std::string add_billing_formula(const std::string& formula, const char* language = "en") {
    return edit_billing(
        Json::object({{"formula", formula}, {"label", "X"}, {"language", language}}));
}

std::string change_billing(const std::string& members) {
    const auto source = edit_billing(*base::parse_json('{' + members + '}'));
    const auto compiled = lang::compile(source);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "billing");
    return source;
}

std::string show_billing_formula(const std::string& source, const char* language) {
    return base::loose::text_or_empty(
        base::loose::member_or_null(describe_formulas(source, language), "bills.x"), "text");
}

TEST(FormulaEdits, choose_the_kind_and_show_the_formula_as_it_was_written) {
    for (const auto& [formula, declaration] : FormulaCases{
             {"ROUND(Km * (1 + 0.19), 1)", "x = round(km * (1 + 0.19), 1)"},
             {"EDATE([Sent on], Km * 12) + 1", "x = sent + (km * 12) months + 1 days"},
             {"Km + Extra", "derived x = km + extra"},
             {"Km / 4", "derived x = km / 4"},
             {"-Km * Client.Rate", "derived x = -km * client.rate"},
             {"[Fee (€)] - SUM(Payments.Amount)",
              "derived x = amount - sum(payments.amount by bill)"},
             {"AVERAGE(Payments.Amount WHERE Id > 1)",
              "derived x = average(payments.amount by bill where id > 1)"},
             {"SUM(Payments.(Amount * 2) WHERE Id > 1 WITH LOWEST Amount PER Id)",
              "derived x = sum(payments.(amount * 2) by bill where id > 1 with lowest amount per "
              "id)"},
             {"COUNT(Moves BY To WHERE Id <> 1)", "derived x = count(moves by to where id != 1)"},
             {R"(DATEDIF([Sent on], TODAY(), "Y"))", "derived x = years(sent, today)"},
             {R"(IF(AND(State = "Granted", Open > 0, ISBLANK(Extra)), "a ""b""", ""))",
              R"(derived x = if(state == "a" && open > 0 && !exists(extra), "a \"b\"", none))"}}) {
        const auto source = add_billing_formula(formula);
        ASSERT_THAT(source, HasSubstr("  " + declaration + ';'));
        EXPECT_EQ(show_billing_formula(source, "en"), formula);
        EXPECT_EQ(add_billing_formula(show_billing_formula(source, "de"), "de"), source);
    }
}

TEST(FormulaEdits, take_what_a_user_of_spreadsheets_types) {
    EXPECT_THAT(add_billing_formula(R"(=if(done="Yes";sum(fee (€),both ways)*19%))"),
                HasSubstr("x = if(done == true, (amount + twice) * 0.19, none);"));
    EXPECT_THAT(add_billing_formula("RUNDEN(GEBÜHR*1,19;2)", "de"),
                HasSubstr("x = round(amount * 1.19, 2);"));
    EXPECT_EQ(add_billing_formula("Km * 1.000", "de"), "formula_number");
    EXPECT_THAT(change_billing(R"("label":"X","formula":"Km * 0.5","decimals":0)"),
                HasSubstr("derived x: int = km * 0.5;"));
}

TEST(FormulaEdits, test_for_blanks_where_a_spreadsheet_does) {
    for (const auto& [formula, term] : FormulaCases{
             {"COUNT(Payments WHERE Amount < 50)",
              "count(payments by bill where exists(amount) && amount < 50)"},
             {"COUNT(Payments WHERE AND(Id > 1, 0 <= Amount, Amount < 9))",
              "count(payments by bill where id > 1 && exists(amount) && 0 <= amount && amount < "
              "9)"},
             {"COUNT(Payments WHERE OR(Amount <> 0, Amount < Id))",
              "count(payments by bill where amount != 0 || amount < id)"},
             {"IFERROR(Client.Rate, 25)", "if(!exists(client), 25, client.rate)"},
             {"IFERROR(Km / Client.Rate, 1)",
              "if(!exists(client), 1, if_error(km / client.rate, 1))"},
             {"IFERROR(IF(Done, Client.Rate, 2), 1)",
              "if(done && !exists(client), 1, if_error(if(done, client.rate, 2), 1))"},
             {"IFERROR(AVERAGE(Payments.Id), 1)", "if(!exists(average(payments.id by bill)), 1, "
                                                  "if_error(average(payments.id by bill), 1))"}}) {
        const auto source = add_billing_formula(formula);
        ASSERT_THAT(source, HasSubstr("derived x = " + term + ';'));
        EXPECT_EQ(add_billing_formula(show_billing_formula(source, "en")), source);
    }
}

TEST(FormulaEdits, keep_the_meaning_of_a_registered_formula_that_is_saved_again) {
    std::string source = kBilling;
    source.insert(source.find("derived open"), "derived x = if_error(client.rate, 25);\n");
    const auto edit = Json::object(
        {{"member", "x"}, {"decimals", 1}, {"formula", show_billing_formula(source, "en")}});
    EXPECT_THAT(edit_billing(edit, source), HasSubstr("decimal(1) = if_error(client.rate, 25);"));
}

TEST(FormulaEdits, name_each_mistake) {
    for (const auto& [formula, code] : FormulaCases{{"", "incomplete"},
                                                    {"(Km", "incomplete"},
                                                    {"[Km", "incomplete"},
                                                    {"Km; removed km", "syntax"},
                                                    {"Kms + 1", "column"},
                                                    {"SQRT(Km)", "function"},
                                                    {"VLOOKUP(Km)", "look_up"},
                                                    {"SumIf(A:A, Id, B:B)", "conditional"},
                                                    {"ZÄHLENWENN(A:A; Id)", "conditional"},
                                                    {"AVERAGE(Km)", "mean"},
                                                    {R"(IF(Done, State & "x"))", "join"},
                                                    {"CONCAT(State, State)", "join"},
                                                    {"Km / SUM(Km)", "whole_column"},
                                                    {"MIN([Sent on])", "whole_column"},
                                                    {"MAX(Client.Rate)", "whole_column"},
                                                    {"SUM(Km * Extra)", "whole_column"},
                                                    {"SUM(Km WHERE Done)", "whole_column"},
                                                    {"SUM(Bills.Km)", "whole_column"},
                                                    {"COUNT(Bills)", "count"},
                                                    {"Payments.Amount", "table"},
                                                    {"Km.Rate", "reference"},
                                                    {"SUM(Clients.Rate)", "unlinked"},
                                                    {"COUNT(Moves)", "by"},
                                                    {"COUNT(Km)", "count"},
                                                    {"State * 2", "values"},
                                                    {"SUM()", "values"},
                                                    {"DAYS(Km)", "values"},
                                                    {"DATEDIF(Km)", "datedif"},
                                                    {"ROUND(Km, Km)", "digits"},
                                                    {R"("")", "result"},
                                                    {std::string(30, '9'), "number"},
                                                    {std::string(999, '('), "long"}})
        EXPECT_EQ(add_billing_formula(formula), "formula_" + code) << formula;
    EXPECT_EQ(edit_billing(Json::object({{"formula", "Open + 1"}, {"member", "open"}})),
              "formula_circle");
}

TEST(FormulaEdits, compare_a_choice_only_with_its_choices) {
    for (const char* formula :
         {R"(State = "Grnated")", R"("c" <> State)", R"(COUNT(Payments WHERE Bill.State = "c"))"})
        EXPECT_EQ(add_billing_formula(formula), "formula_choice") << formula;
    EXPECT_THAT(add_billing_formula(R"(OR(State = "GRANTED", State = "A", State = ""))"),
                HasSubstr(R"(state == "a" || state == "a" || state == none;)"));
    const auto scope = FormulaScope::of_source(
        parse_edited_source(add_billing_formula(R"(IF(Done, "late", IF(Km > 1, State)))")));
    const auto explain = [&](const char* formula) -> std::string {
        try {
            return lang::write_term(read_notation(formula, scope, "bills"));
        } catch (const tables::ImportError& error) {
            return error.remark().message;
        }
    };
    EXPECT_THAT(explain(R"(State = "Grnated")"), HasSubstr(R"(these: "Granted", "b")"));
    EXPECT_THAT(explain(R"(X = "ltae")"), HasSubstr(R"(these: "a", "b", "late")"));
    EXPECT_EQ(explain(R"(X = "Late")"), R"(x == "late")");
}

TEST(FormulaEdits, a_view_can_limit_a_derived_number) {
    const auto view = [](const std::string& relation, const std::string& value) {
        return R"("verb":"add_view","value":"Owing","where":[
            {"member":"open","op":"ge","values":["100"]},{"member":"open","op":")" +
               relation + R"(","values":[")" + value + R"("]}])";
    };
    EXPECT_THAT(change_billing(view("le", "500")),
                HasSubstr("where open >= 100.00 && open <= 500.00;"));
}

TEST(FormulaEdits, can_change_the_kind) {
    EXPECT_THAT(change_billing(R"("member":"twice","formula":"Km * 3")"),
                HasSubstr(R"(  twice = km * 3 label "Both ways";)"));
    EXPECT_THAT(change_billing(R"("member":"open","formula":"Km","decimals":2)"),
                HasSubstr("  open: decimal(2) = km;"));
    EXPECT_THAT(change_billing(R"("member":"twice","formula":"Km + Extra")"),
                testing::AllOf(HasSubstr(R"(derived twice_2 = km + extra label "Both ways";)"),
                               HasSubstr("removed twice;"), HasSubstr("where twice_2 > 9"),
                               HasSubstr("bills.twice_2: ")));
}

TEST(FormulaEdits, follow_the_changes_of_their_inputs) {
    const std::string paid = R"("collection":"payments","member":"amount","label":"Paid",)";
    EXPECT_THAT(change_billing(paid + R"("verb":"rename")"),
                HasSubstr("= amount - sum(payments.paid by bill where paid > 0);"));
    EXPECT_THAT(change_billing(R"("verb":"rename","member":"amount","label":"Due")"),
                HasSubstr("= due - sum(payments.amount by bill where amount > 0);"));
    EXPECT_THAT(change_billing(paid + R"("verb":"convert","type":"decimal","value":"Needed")"),
                HasSubstr("sum(payments.amount_2 by bill where amount_2 > 0);"));
    EXPECT_EQ(edit_billing(*base::parse_json('{' + paid + R"("verb":"remove"})")), "formula_input");
    EXPECT_THAT(change_billing(R"("verb":"rename","member":"open","label":"Balance")"),
                HasSubstr(R"(amount > 0) label "Balance";)"));
    EXPECT_THAT(change_billing(R"("verb":"remove","member":"open")"),
                testing::Not(HasSubstr("open")));
}

}  // namespace

}  // namespace design
