// SPDX-License-Identifier: Apache-2.0
// tests/modules/register_versions_test.cpp shows that the accepted changes keep records usable.
#include "registers/differences/record_hazards.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ledger/contracts/records.hpp"
#include "registers/differences/collection_history.hpp"
#include "registers/differences/description_difference.hpp"
#include "registers/differences/offline_registry.hpp"

namespace registers {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

namespace {

struct VersionPair {
    std::string before;
    std::string after;
    std::string words = {};  // of a hazard; empty if the change is safe
};

struct Versions {
    OfflineRegistry network;
    int version = 0;

    /// `heading` is empty for single functions.
    std::string write(const std::string& text, const char* heading = "contract lab") const {
        return fmt::format("{} version {};\n{}\naction ping() {{}}", heading, version + 1, text);
    }
    static lang::Contract compile(const std::string& source) {
        auto contract = lang::compile(source);
        if (!contract) ADD_FAILURE() << source << '\n' << contract.error().front().message;
        return std::move(contract).value();
    }
    Versions& add(const std::string& text, const char* heading = "contract lab") {
        const auto source = write(text, heading);
        network.add(compile(source), source);
        ++version;
        return *this;
    }
    ContractDifference compare(const std::string& text, const char* heading = "contract lab") {
        const auto source = write(text, heading);
        return compare_contract(make_contract_draft(compile(source), source), network.records(),
                                network.functions(), network.sources());
    }
};

std::string items_with(const std::string& members) {
    return "collection tags { key id: string(1..9); create; } collection items { key id: "
           "string(1..9); " +
           members + " create, update; }";
}

void expect_hazard(const std::vector<std::string>& hazards, const VersionPair& change) {
    SCOPED_TRACE(change.before + "  ->  " + change.after);
    if (change.words.empty())
        EXPECT_THAT(hazards, IsEmpty());
    else
        EXPECT_THAT(hazards, Contains(HasSubstr(change.words)));
}

void expect_changes(std::initializer_list<VersionPair> changes, bool are_members = true) {
    const auto wrap = [&](const std::string& text) {
        return are_members ? items_with(text) : text;
    };
    for (const auto& change : changes) {
        const auto difference = Versions{}.add(wrap(change.before)).compare(wrap(change.after));
        expect_hazard(list_english(difference.hazards), change);
        EXPECT_EQ(list_english(difference.obstacles), list_english(difference.hazards));
    }
}

}  // namespace

TEST(RecordHazards, name_the_member_the_version_and_the_correction) {
    EXPECT_THAT(
        list_english(Versions{}
                         .add(items_with(""))
                         .add(items_with(""))
                         .compare(items_with("n: int;"))
                         .hazards),
        ElementsAre("The member n of items is required, but records of version 2 can lack it. Give "
                    "it a literal `default` or `initial`, or make it optional: `n?`."));
}

TEST(RecordHazards, formulas_may_change_but_a_text_is_no_organisation) {
    expect_changes({{"a: int;", "a: int; b = a + 1;"},
                    {"a: int; b = a + 1;", "a: int; b = a * 2;"},
                    {"a: int; b: int;", "a: int; b = a * 2;"},
                    {"a: int; b = a * 2;", "a: int; b?: int;"},
                    {"a: int; b = a * 2;", "a: int; b: int;", "records of version 1 can lack it"},
                    {"a: int; b = a * 2;", "a: int; b = a * 0.5;", "not all such values fit"},
                    {"a: int; b: private int;", "a: int; b = a;", "is private in version 1"},
                    {"a: string;", "a: organisation;", "or use a new member"},
                    {"a: string(43..43);", "a: wallet;", "or use a new member"},
                    {"a: date;", "a: time;", "or use a new member"},
                    {"a: string;", "a?: string replaced by b; b?: organisation;"}});
}

TEST(RecordHazards, running_numbers_need_a_collection_that_has_always_had_them) {
    const auto with_key = [](const std::string& type) {
        return "collection items { key no: " + type + "; create; }";
    };
    expect_changes({{with_key("int(1..9)"), with_key("number"), "cannot get running numbers"},
                    {with_key("number"), with_key("int")},
                    {with_key(R"(number "A{0}")"), with_key(R"(number "B-{year}-{000}")")},
                    {with_key("number"), with_key(R"(number "A{0}")"), "not all such values fit"}},
                   false);
}

TEST(ContractDifference, names_each_choice_and_each_limit) {
    auto sentences =
        Versions{}
            .add(items_with(
                R"(a: private string("x", "y"); b: private string(1..9); c: int(1..5);)"))
            .compare(items_with(
                R"(a: private string("x", "Revoked"); b: private string(1..50); c: int(0..5);)"))
            .sentences;
    std::erase_if(sentences, [](const Sentence& one) { return one.code.starts_with("program."); });
    EXPECT_THAT(list_english(sentences),
                ElementsAre(R"(The column a of items gets the choice "Revoked".)",
                            R"(The column a of items loses the choice "y".)",
                            "The column b of items takes up to 50 characters instead of 9.",
                            "The column c of items takes numbers from 0 instead of 1."));
}

TEST(ContractDifference, says_what_formulas_numbers_and_readers_change) {
    auto network = Versions{};
    network.add(R"(collection lots owned {
        key no: number; n: int; twice: int; half = n / 2; gone = n + 1; old?: string; create;
        buyer: organisation; price: private(owner) int; }
        action accept(lot: ref lots) {})");
    const auto difference = network.compare(R"(collection lots owned {
        key no: number "L{00}"; n: int; twice = n * 2; half = n / 3; gone?: int; create;
        old?: string replaced by buyer; buyer: organisation; price: private(owner, buyer) int; }
        action accept(lot: ref lots) for buyer {})");
    EXPECT_THAT(list_english(difference.obstacles), IsEmpty());
    for (const char* sentence :
         {"twice of lots is computed as `n * 2`. That replaces its stored values.",
          "half of lots is computed as `n / 3` instead of `n / 2`.",
          "gone of lots is no longer computed.", "old of lots is replaced by buyer",
          "The records of lots are outdated until they are recomputed.",
          R"(New records of lots get numbers of the form "L{00}".)",
          "accept lets the organisation in buyer change the record of another owner."})
        EXPECT_THAT(list_english(difference.sentences), Contains(HasSubstr(sentence)));
    EXPECT_THAT(list_english(difference.new_readers),
                ElementsAre("The action create_lot shares its private values with the "
                            "organisation in record.buyer.",
                            "New private values of lots are also for the organisation in buyer."));
}

TEST(RecordHazards, the_limits_of_a_file_can_only_widen) {
    expect_changes(
        {{R"(f: file(1 MB, "image/png");)", R"(f: file(2 MB, "image/*", "text/plain");)"},
         {R"(f: private file("image/*");)", "f: private file;"},
         {"f: file(2 MB);", "f: file(1 MB);",
          "has the type file(2 MB) in version 1, and not all such values fit file(1 MB)"},
         {"f: [file];", R"(f: [file("image/*")];)", "not all such values fit"},
         {R"(f: private file("image/*");)", R"(f: private file("image/png");)", "not all such"},
         {"f: file;", "f: private file;", "is public in version 1"},
         {"f: { size: int; };", "f: file;", "not all such values fit file(20 MB)"},
         {"", "f: file;", "Make it optional"}});
}

TEST(RecordHazards, a_member_leaves_only_through_was_or_removed) {
    expect_changes({
        {"a: int;", "b: int was a;"},
        {"a: int;", "removed a;"},
        {"a: int;", "c: int was b, a;"},
        {"b: int was a;", "c: int was b, a;"},
        {"b: int was a;", "removed a, b;"},
        {"a: int;", "b?: bool;", "can have it. Add `removed a;`."},
        {"maker: int;", "z?: int; makers: int;", "If makers is its new name, write `was maker`"},
        {"b: int was a;", "b: int;", "Write `was a`."},
        {"b: int was a;", "c: int was b;", "Write `was b, a`."},
        {"b: int was a;", "c: int was a, b;", "Write `was b, a`."},
        {"b: int;", "b: int was a;", "Delete its `was`."},
        {"b: int was a;", "removed b;", "Add `removed a;`."},
        {"removed a;", "", "Add `removed a;`."},
    });
}

TEST(RecordHazards, a_name_is_never_used_again) {
    expect_changes({
        {"removed a;", "a?: int;", "uses the name a"},
        {"removed a;", "b?: int was a;", "uses the name a"},
        {"b: int was a;", "a?: int; b: int;", "uses the name a"},
        {"b: int was a;", "a: int was b;", "had this name before version 1"},
        {"a: int; b: int;", "c: int was a, b;", "uses the name b"},
    });
}

TEST(RecordHazards, a_member_that_records_can_lack_needs_a_literal_default) {
    expect_changes({
        {"", "a?: int; b: int default 1; c: bool initial true; d?: date initial none;"},
        {"a?: int;", "a: int default 1;"},
        {"a: int default 1;", "a: int initial 2;"},
        {"a: int default 1;", "a?: int;"},
        {"a: date default today;", "a: date;"},
        {"a?: int;", "a: int;", "Give it a literal"},
        {"", "a: date default today;", "Give it a literal"},
        {"", "a: private string;", "Make it optional: `a?`."},
        {"a: int default 1;", "b: int was a;", "Keep a literal `default` or `initial`, such as 1."},
    });
}

TEST(RecordHazards, types_only_widen) {
    expect_changes({
        {"a: int(0..5); b: string(1..5);", "a: int; b: text(0..5);"},
        {R"(a: string("x"); b: string("äö");)", R"(a: string("y", "x"); b: string(2..2);)"},
        {"a: ref tags; b: [ref tags];", "a: key; b: [string];"},
        {"a: [{ n: int(0..5); }](1..2);", "a: [{ n?: int; m?: bool; }](0..3);"},
        {"a: private string(1..5);", "a: private string(1..6);"},
        {"a: int(0..5);", "a: int(1..9);",
         "type int(0..5) in version 1, and not all such values fit int(1..9)"},
        {"a: string(1..5);", "a: string(1..4);", "fit string(1..4)"},
        {"a: text(1..5);", "a: string(1..5);", "type text(1..5)"},
        {"a: string(10..10);", "a: date;", "fit date"},
        {"a: int;", "a: bool;", "type int in version 1"},
        {"a: decimal(2);", "a: decimal(3);", "fit decimal(3)"},
        {R"(a: string("x", "y");)", R"(a: string("x");)", R"(type string("x", "y"))"},
        {R"(a: string("xy");)", "a: string(0..1);", "fit string(0..1)"},
        {"a: string(1..1);", R"(a: string("x");)", R"(fit string("x"))"},
        {"a: [int](0..2);", "a: [int](1..2);", "fit […](1..2)"},
        {"a: [{ n: int; }];", "a: [{ n: int(0..1); }];",
         "The member a[].n of items has the type int"},
        {"a: { n?: int; };", "a: { n: int; };", "a.n of items is required"},
        {"a: { n: int; m: int; };", "a: { n: int; };", "a.m of items is missing"},
        {"a: private string(1..5);", "a: private string(1..4);", "fit string(1..4)"},
        {"a: private int;", "b: int was a;", "is private in version 1"},
        {"a: { n: int; };", "a: { n: private int; };", "a.n of items is public in version 1"},
    });
}

TEST(RecordHazards, an_index_covers_all_records) {
    expect_changes({
        {"a: int unique; b: ref tags;", "c: int unique was a; d?: ref tags was b;"},
        {"a: int unique;", "a: int;"},
        {"", "a?: int unique; b?: ref tags; c: [ref tags] default [];"},
        {R"(a: ref tags default "x";)", R"(a: ref tags default "y";)"},
        {"a: int;", "a: int unique;", "cannot get `unique`"},
        {"a: [string(1..9)];", "a: [ref tags];", "a[] of items cannot get `ref`"},
        {"a?: ref tags;", "a?: ref items;", "fit ref items. Keep that type or widen it to `key`"},
        {"", R"(a: ref tags default "x";)", "cannot get a default"},
        {"a?: int unique;", "a: int unique default 1;", "cannot get a default"},
    });
}

TEST(RecordHazards, the_key_and_the_owners_stay) {
    const auto items = [](const std::string& options, const std::string& body) {
        return "collection items " + options + " { " + body + " create; }";
    };
    const auto* const id = "key id: int;";
    const auto* const unique = "key id: int; a: int unique;";
    expect_changes(
        {
            {items("", id), items("", "key number: int was id;")},
            {items("", id), items("", "id: int; key a: int;"), "has the key (id)"},
            {items("", "key a: int; key b: int;"), items("", "key b: int; key a: int;"),
             "has the key (a, b)"},
            {items("", id), items("owned", id), "Add an action `for any owner`"},
            {items("", id), items("owned", "key id: int; update by auditor for any owner;")},
            {items("owned", id), items("", id), "Add `removed owner;`."},
            {items("owned", id), items("", "key id: int; removed owner;")},
            {items("owned", unique), items("", unique), "Keep `owned`, or drop `unique`."},
        },
        false);
}

TEST(RecordHazards, a_dropped_collection_cannot_come_back_but_the_index_can) {
    Versions versions;
    versions.add(items_with("a?: int unique;")).add(items_with("removed a;"));
    EXPECT_THAT(list_english(versions.compare(items_with("removed a; b?: int unique;")).hazards),
                IsEmpty());
    EXPECT_THAT(list_english(versions.compare("").hazards), IsEmpty());
    EXPECT_THAT(list_english(versions.add("").compare(items_with("")).hazards),
                Contains(HasSubstr("The collection items was dropped in version 3 or earlier.")));
}

TEST(RecordHazards, another_contract_has_no_index_of_the_records) {
    Versions versions;
    versions.add(items_with("a: int unique;"));
    auto retired = *ledger::find_contract(versions.network.records(), "lab");
    retired.set("retired", 5);
    versions.network.records().put(ledger::contract_key("lab"), retired);
    EXPECT_THAT(list_english(versions.compare(items_with("a: int unique;")).hazards), IsEmpty());
    EXPECT_THAT(list_english(versions.compare(items_with("a: int;"), "contract rival").hazards),
                IsEmpty());
    EXPECT_THAT(
        list_english(versions.compare(items_with("a: int unique;"), "contract rival").hazards),
        ElementsAre(HasSubstr("has the records of version 1 of the contract lab")));
}

TEST(RecordHazards, collections_of_the_older_form_and_of_single_functions_can_be_adopted) {
    const std::string older = R"(type Item { id: string; a: int; } collection items: Item;
                                 action put(item: Item) { items[item.id] = item; })";
    for (const char* heading : {"contract lab", ""})
        for (const auto& change : std::initializer_list<VersionPair>{
                 {older, older},
                 {older, "collection items { key id: key; b: int was a, z; c: int default 1; }"},
                 {older, "collection items { key id: string(1..9); a: int; }", "type key(1..128)"},
                 {older, "collection items { key n: int; id: string; a: int; }", "is a key, but"},
                 {older, "collection items { key id: key; }", "Add `removed a;`."},
                 {older, "collection items: { id: string; };", "declare the members"},
                 {older, "collection items: int;", "or use a new collection"},
             })
            expect_hazard(
                list_english(Versions{}.add(older, heading).compare(change.after).hazards), change);
    expect_changes(
        {{items_with(""), "collection items: { id: string; };", "Keep the declaration."}}, false);
}

TEST(RecordHazards, single_functions_are_warned_only_of_what_makes_a_call_fail) {
    const auto write = [](const char* members) {
        return fmt::format("type Item {{ {} }} collection items: Item; action put(item: Item) "
                           "{{ items[\"a\"] = item; }}",
                           members);
    };
    Versions versions;
    versions.add(write("a: int; b: int;"), "");
    versions.add(R"(collection items: { a: int; }; action peek() { emit("a", items["a"].a); })",
                 "");
    for (const auto& change : std::initializer_list<VersionPair>{
             {"", write("a: int(0..1); b: int; c?: int;")},
             {"", write("b: int;")},
             {"", write("a: int; c: int;"),
              "records of version 1 of the function put can lack it. Make it optional"},
             {"", write("a: string;"), "has the type int"}}) {
        const auto sources = versions.network.sources();
        CollectionHistory history{versions.network.records(), versions.network.functions(),
                                  sources};
        expect_hazard(history.find_single_hazards(versions.write(change.after, "")), change);
    }
}

TEST(RecordHazards, any_json_can_be_a_description) {
    const auto valid =
        *Versions::compile(Versions{}.write(items_with("b: int unique was a; removed c;")))
             .collections.find("items");
    for (const char* text :
         {"null", "7", R"([7,"b",null])", R"({"b":7,"id":["id","b"]})",
          R"({"type":"object","properties":{"b":{"enum":[7],"items":7}},"required":7})"})
        for (const auto& member : *valid.members()) {
            auto odd = valid;
            odd.set(member.name, *base::parse_json(text));
            for (const auto& [before, after] : {std::pair{valid, odd}, {odd, valid}, {odd, odd}}) {
                ContractDifference difference;
                const auto earlier = parse_table("items", before);
                const auto later = parse_table("items", after);
                describe_table_change(&earlier, later, difference);
                EXPECT_EQ(difference.sentences.empty(), before == after) << member.name << text;
                EXPECT_THAT(find_record_hazards({earlier, "version 1"}, {later}),
                            testing::Each(HasSubstr("items")));
            }
        }
}

TEST(ContractDifference, says_when_an_action_begins_or_ceases_to_need_an_own_key) {
    Versions versions;
    versions.add("collection items { key id: int; create with own key; delete; }");
    EXPECT_THAT(
        list_english(
            versions.compare("collection items { key id: int; create; delete with own key; }")
                .sentences),
        testing::IsSupersetOf({"The action create_item no longer needs an own key.",
                               "The action delete_item needs an own key."}));
}

TEST(ContractDifference, says_what_happens_to_history_reasons_and_sign_offs) {
    const auto write = [](const char* option, const char* items) {
        return fmt::format("collection items {} {{ key id: int; create; {} }}", option, items);
    };
    Versions versions;
    versions.add(write("keep history", R"(s: private int; update with reason; erase by officer;
                                          sign seen "Seen" by clerk, not author, locks;)"));
    const auto difference =
        versions.compare(write("keep history 2 years",
                               R"(removed s; update; erase by officer; sign seen "OK" by clerk;)"));
    for (const char* words :
         {"files for 2 years. Those that exist already stay until they are erased.",
          "update_item no longer needs a reason.", "stay in the history, and can still be erased.",
          R"(seen of items means "OK".)", "no longer refuses the authors", "no longer locks"})
        EXPECT_THAT(list_english(difference.sentences), Contains(HasSubstr(words)));
    EXPECT_THAT(list_english(difference.obstacles), IsEmpty());
    for (const auto& without_erase : {write("keep history", "removed s, seen;"), std::string{}})
        EXPECT_THAT(list_english(versions.compare(without_erase).hazards),
                    Contains(HasSubstr("nobody could erase them")));
    versions.add(write("", "removed s, seen; erase by officer;"));
    const auto last = versions.compare(write("", "removed s, seen;"));
    EXPECT_THAT(list_english(last.sentences),
                Contains(HasSubstr("no action can erase them any more")));
    EXPECT_THAT(list_english(last.obstacles), IsEmpty());
}

TEST(ContractDifference, explains_a_register_without_its_index_and_revision) {
    Versions versions;
    versions.add(R"(collection items { key id: int; a: int; n: int default 1; s: private string;
                        create by clerk; update by clerk if a > 0; }
                    view "Old" = items; view "Same" = items sort id;)");
    const auto difference = versions.compare(R"(
        collection items { key id: int; b: int was a; n: int default 2; t: private string was s;
            u?: int unique; check n > 0; create by admin; update by clerk if n > 5; }
        view "New" = items; view "Same" = items sort n; labels { items: "Things"; })");
    for (const char* words :
         {"The column a of items is renamed to b.", "n of items has the default 2 instead of 1",
          "The column u of items is unique.", "items now checks `n > 0`.",
          "create_item is for wallets with the role admin instead of",
          "update_item has the condition `n > 5` instead of `a > 0`.",
          R"(The view "Old" is removed.)", R"(The view "New" is new.)",
          R"(The view "Same" changes.)", "The labels change."})
        EXPECT_THAT(list_english(difference.sentences), Contains(HasSubstr(words)));
    for (const char* word : {"index", "revision", "argument", "of items is removed"})
        EXPECT_THAT(list_english(difference.sentences), Not(Contains(HasSubstr(word))));
    EXPECT_THAT(list_english(difference.new_readers), IsEmpty());
    EXPECT_THAT(list_english(difference.obstacles), IsEmpty());
}

}  // namespace registers
