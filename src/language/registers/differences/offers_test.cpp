// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/offers.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "lang/compiler.hpp"
#include "registers/differences/offline_registry.hpp"

namespace registers {

namespace {

constexpr const char* kOfferSource = R"(contract c version 1;
collection holders {
    key id: string(1..9);
    name?: private string(1..50) label "Name";
    phone?: private string(1..20);
    create, update by clerk;
}
collection licences {
    key no: number;
    holder: ref holders label "Holder";
    state: string("applied", "granted") default "applied";
    began?: date;
    desk?: string(1..9);
    derived grace = 30;
    derived ends = began + grace;
    create by judge;
    update by judge if desk != "closed";
}
collection fees {
    key no: number;
    licence: ref licences;
    amount: int(0..99);
    create by cashier;
}
view "Valid" = licences where state == "granted" publish no, holder.name, ends;
form "Apply" = holders ask name;
// more
)";

/// Each pair has a text of the source, and what replaces it.
using SourceChanges = std::vector<std::pair<std::string, std::string>>;

ContractDraft compile_offers(const SourceChanges& changes) {
    std::string source = kOfferSource;
    for (const auto& [from, to] : changes) source.replace(source.find(from), from.size(), to);
    const auto compiled = lang::compile(source);
    EXPECT_TRUE(compiled) << compiled.error().front().message << '\n' << source;
    return make_contract_draft(compiled.value(), source);
}

std::string list_kept_offers(const ContractDraft& before, const ContractDraft& after) {
    std::string kept;
    for (const auto& offer : list_offers(*before.parsed))
        if (keeps_offer(before, after, offer)) kept += (kept.empty() ? "" : " ") + offer.name;
    return kept;
}

void expect_kept_offers(const std::string& kept, const std::vector<SourceChanges>& versions) {
    const auto before = compile_offers({});
    for (const auto& changes : versions)
        EXPECT_EQ(list_kept_offers(before, compile_offers(changes)), kept) << changes[0].second;
}

TEST(Offers, stay_on_after_an_unrelated_change) {
    expect_kept_offers(
        "Valid Apply",
        {{{"create by cashier", "create, update by cashier, trainee"}},
         {{"    phone?", "    mail?: private string(1..9);\n    phone?"}},
         {{"by clerk;", "by clerk; update phone by cashier; read name by cashier;"}},
         {{"desk?: string(1..9)", "room?: string(1..9) was desk"}, {"if desk", "if room"}},
         {{"name?: private string(1..50)", "called?: private string(1..50) was name"},
          {"holder.name", "holder.called"},
          {"ask name", "ask called"}},
         {{"holder: ref holders", "person: ref holders was holder"}, {"holder.n", "person.n"}},
         {{"// more", R"(view "All" = licences publish desk; labels { holders.phone: "Tel."; })"}},
         {{"// more", R"(certificate "Permit" for licences { show state; issue by judge; })"}},
         {{"// more", R"(collection notes: int; action note() { notes["a"] = 1; })"}}});
}

// Threat: majority-publishes
TEST(Offers, end_if_a_column_or_one_of_its_writers_changes) {
    expect_kept_offers("Apply",
                       {{{"ends;", "ends, desk;"}},
                        {{R"(== "granted")", R"(!= "granted")"}},
                        {{R"(default "applied")", R"(default "granted")"}},
                        {{"grace = 30", "grace = 31"}},
                        {{"// more", R"(labels "de" { licences.state."granted": "abgelehnt"; })"}},
                        {{"// more", R"(labels "de" { "Valid": "Entzogen"; })"}},
                        {{"collection licences", "collection licences owned"},
                         {"ref licences", "ref(any) licences"}},
                        {{"create by judge", "create by judge, cashier"}},
                        {{"create by judge;", "create by judge; update holder by cashier;"}},
                        {{R"(desk != "closed")", R"(desk != "gone")"}}});
    expect_kept_offers("Valid", {{{"ask name", "ask name, phone"}}});
    expect_kept_offers("", {{{R"(label "Name")", R"(label "Debtor")"}},
                            {{R"(label "Name")", R"(was diagnosis label "Name")"}},
                            {{"name?: private", "name?:"}},
                            {{"by clerk;", "by clerk; update name by cashier;"}},
                            {{"    phone?: private string(1..20);\n", ""},
                             {R"(label "Name")", R"(was phone label "Name")"}}});
}

TEST(Offers, depend_on_the_written_actions_that_write_their_tables) {
    const SourceChanges actions{{"// more", R"(const LIMIT = 5;
        function is_paid(fee: ref fees): bool { return fees[fee].amount > LIMIT; }
        action grant(fee: ref fees) by judge {
            if (is_paid(fee)) { licences[fees[fee].licence].state = "granted"; }
        }
        action look(no: ref licences) { emit("Seen", { state: licences[no].state }); })"}};
    const auto before = compile_offers(actions);
    const auto list_kept_after = [&](const std::string& from, const std::string& to) {
        return list_kept_offers(before, compile_offers({actions.front(), {from, to}}));
    };
    EXPECT_EQ(list_kept_offers(compile_offers({}), before), "Apply");
    EXPECT_EQ(list_kept_after("    began?", "    note?: string(1..9);\n    began?"), "Valid Apply");
    EXPECT_EQ(list_kept_after("Seen", "Read"), "Valid Apply");
    EXPECT_EQ(list_kept_after("LIMIT = 5", "LIMIT = 0"), "Apply");
    EXPECT_EQ(list_kept_after("fees) by judge", "fees)"), "Apply");
    EXPECT_EQ(list_kept_after("int(0..99)", "int(0..99) default 9"), "Apply");
    EXPECT_EQ(list_kept_after("{ emit", "{ delete licences[no]; emit"), "Apply");
}

TEST(Offers, end_if_code_behind_an_unchanged_condition_changes) {
    const auto with_function = [](const std::string& state) {
        return compile_offers(
            {{"create by cashier;", "check pay(licence); create by cashier;"},
             {"// more", "function pay(no: ref licences): bool { licences[no].state = \"" + state +
                             "\"; return true; }"}});
    };
    const auto before = with_function("applied");
    EXPECT_EQ(list_kept_offers(before, before), "Valid Apply");
    EXPECT_FALSE(keeps_offer(before, with_function("granted"), {"licences", "Valid"}));

    const auto with_constant = [](const std::string& desk) {
        return compile_offers({{R"("closed")", "SHUT"}, {"// more", "const SHUT = " + desk + ';'}});
    };
    EXPECT_EQ(list_kept_offers(with_constant(R"("a")"), with_constant(R"("b")")), "Apply");
}

TEST(Offers, end_without_a_source) {
    auto version = compile_offers({});
    version.source = "no source";
    EXPECT_EQ(list_kept_offers(version, version), "");
}

}  // namespace

}  // namespace registers
