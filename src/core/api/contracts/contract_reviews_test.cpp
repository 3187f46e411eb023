// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contract_reviews.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>

#include "chain/test_network.hpp"
#include "lang/compiler.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/functions.hpp"
#include "registers/differences/offline_registry.hpp"

namespace api {

using base::Json;
using Sentences = std::vector<std::string>;

namespace {

constexpr const char* kLabSource = R"(contract lab version 1;
    type Item { id: string(1..9); who: private(owner) string(1..9); note?: string(1..9); }
    collection items owned, shared: Item;
    action put(item: Item) by clerk { items[item.id] = item; })";

registers::ContractDraft compile_draft(const std::string& source) {
    return registers::make_contract_draft(lang::compile(source).value(), source);
}

std::string edit_lab(std::initializer_list<std::pair<std::string_view, std::string_view>> edits) {
    auto source = lang::with_version(kLabSource, 2);
    for (const auto& [from, to] : edits) source.replace(source.find(from), from.size(), to);
    return source;
}

/// A state with version 1 of the contract `lab`.
struct ContractReviewsTest : testing::Test {
    ledger::State empty;
    ledger::Overlay records{&empty};
    Sentences functions;

    ContractReviewsTest() {
        const auto lab = compile_draft(kLabSource);
        records.put(ledger::contract_key("lab"), lab.payload);
        ledger::put_collection_owner(records, "items", {"lab", true, true});
        auto function = lab.functions.front();
        function.set("contract", Json::object({{"id", ""}, {"name", "lab"}}));
        add(function);
    }
    void add(const Json& function) {
        EXPECT_TRUE(ledger::put_function(function, {1}, records).has_value());
        functions.push_back(*function.find("name")->string());
    }
    [[nodiscard]] registers::ContractDifference compare(const std::string& source) const {
        return registers::compare_contract(compile_draft(source), records, functions);
    }
};

bool says(const std::vector<registers::Sentence>& sentences, std::string_view words) {
    return std::ranges::any_of(sentences,
                               [&](const auto& one) { return one.text.contains(words); });
}

}  // namespace

TEST_F(ContractReviewsTest, a_new_number_alone_is_no_difference) {
    EXPECT_EQ(list_english(compare(edit_lab({})).sentences), Sentences{});
    EXPECT_EQ(list_english(compare(edit_lab({})).obstacles), Sentences{});
    EXPECT_TRUE(says(compare(kLabSource).obstacles, "has version 1 of the contract lab"));
}

TEST_F(ContractReviewsTest, each_change_has_its_sentence) {
    for (const auto& [from, to, words] : {
             std::tuple{"by clerk", "",
                        "put is for every wallet instead of wallets with the role clerk"},
             {"by clerk", "by clerk gas 9000", "The limits or the texts of the action put change."},
             {"action put", "action save", "The action put is retired."},
             {"note?: string(1..9);", "", "The column note of items is removed."},
             {"note?: string(1..9)", "note?: int",
              "The argument item.note of put changes its type"},
             {"note?: string(1..9)", "note?: string(1..8)",
              "note of items takes up to 8 characters instead of 9."},
             {"note?", "note", "The column note of items becomes required."},
             {"note?", "text?", "The column text of items is new, and public."},
             {", shared", "", "The table items is no longer shared."},
             {"note?: ", "note?: private(owner) ", "note of items becomes private, for its owner"},
         }) {
        const auto difference = compare(edit_lab({{from, to}}));
        EXPECT_TRUE(says(difference.sentences, words))
            << testing::PrintToString(list_english(difference.sentences));
        EXPECT_EQ(list_english(difference.new_readers), Sentences{}) << words;
        EXPECT_EQ(list_english(difference.takeovers), Sentences{}) << words;
    }
}

TEST_F(ContractReviewsTest, a_removed_private_member_should_be_erased_first) {
    EXPECT_TRUE(says(compare(edit_lab({{"who:", "whose:"}})).sentences, "Erase them first."));
}

TEST_F(ContractReviewsTest, further_readers_are_found_under_another_name_too) {
    EXPECT_TRUE(says(compare(edit_lab({{"private(owner)", "private"}})).new_readers,
                     "who of items becomes private, for all readers"));
    EXPECT_TRUE(says(compare(edit_lab({{"private(owner)", ""}})).new_readers,
                     "item.who of put becomes public"));
    EXPECT_TRUE(says(compare(edit_lab({{"who: private(owner)", "name:"}})).new_readers,
                     "name of items is new, and public"));
}

TEST_F(ContractReviewsTest, a_collection_that_is_no_longer_shared_cuts_off_its_users) {
    add(Json::object({{"collections", Json::Array(1, "items")}, {"name", "peek"}, {"version", 1}}));
    EXPECT_EQ(list_english(compare(edit_lab({})).takeovers), Sentences{});
    EXPECT_EQ(compare(edit_lab({{", shared", ""}})).cut_off, Sentences{"peek"});
}

TEST_F(ContractReviewsTest, the_names_of_a_contract_are_free_only_when_it_is_retired) {
    const auto rival = edit_lab({{"lab", "rival"}});
    EXPECT_EQ(list_english(compare(rival).obstacles),
              (Sentences{"The contract lab owns the action put.",
                         "The contract lab owns the table items."}));
    auto retired = compile_draft(kLabSource).payload;
    retired.set("retired", 5);
    records.put(ledger::contract_key("lab"), retired);
    EXPECT_EQ(list_english(compare(rival).obstacles), Sentences{});
    EXPECT_EQ(compare(rival).takeovers.size(), 2U);
}

TEST(ContractMismatch, names_what_the_source_does_not_give) {
    const auto genuine = compile_draft(kLabSource);
    EXPECT_EQ(find_contract_mismatch(genuine, kLabSource), "");
    EXPECT_EQ(find_contract_mismatch(genuine, "{"), "it does not compile");
    auto forged = genuine;
    forged.functions.front().set("roles", Json::Array{});
    EXPECT_EQ(find_contract_mismatch(forged, kLabSource),
              "it gives another function for the action put");
    forged = genuine;
    forged.functions.push_back(genuine.functions.front());
    EXPECT_EQ(find_contract_mismatch(forged, kLabSource), "it has other actions");
    forged = genuine;
    forged.payload.set("collections", Json::object());
    EXPECT_TRUE(find_contract_mismatch(forged, kLabSource).contains("collections"));
}

TEST_F(ContractReviewsTest, a_request_examines_a_few_contracts_and_keeps_the_results) {
    chain::TestNetwork net;
    auto& admin = net.signer("founder");
    const auto id = base::text(admin.key().id());
    records.put({"keys", id}, Json::object({{"wallet", id}}));
    const auto upload = [&](const std::string& hash, const Json& value) {
        records.put({ledger::kContractsCollection, "upload." + id + '.' + hash}, value);
    };
    const auto source = edit_lab({});
    auto draft = compile_draft(source);
    draft.functions.front().set("token", "f");
    upload("f", draft.functions.front());
    upload(base::hex(base::sha256(source)), Json::object({{"source", source}}));
    Json::Array actions;
    // The second names a missing function, and the third has another version than its source.
    for (const int number : {0, 1, 2, 3, 4}) {
        draft.payload.set("functions", Json::Array(1, number == 1 ? "missing" : "f"));
        draft.payload.set("iat", number);
        draft.payload.set("version", number == 2 ? 3 : 2);
        const auto token =
            jose::sign_token(admin, jose::Typ::contract, base::write_json(draft.payload));
        actions.push_back(Json::object({{"action", "contract.register"}, {"token", token}}));
    }
    ContractReviews reviews;
    const auto request = [&] {
        Json::Array warnings;
        reviews.begin(empty.with(records.diff()));
        std::string summary;
        for (const Json& item : reviews.review(actions, warnings))
            summary += *item.find("verified")->boolean() ? '+' : '-';
        for (const Json& warning : warnings) summary += ' ' + *warning.find("code")->string();
        return summary;
    };
    EXPECT_EQ(request(), "+--+- contract_incomplete contract_unverified contract_unverified");
    EXPECT_EQ(request(), "+--++ contract_incomplete contract_unverified");

    // The registered version has meanwhile got a member that the proposed one lacks.
    const auto wider = compile_draft(edit_lab({{"note?", "n?: int; note?"}}));
    auto registered = wider.payload;
    registered.set("version", 1);
    records.put(ledger::contract_key("lab"), registered);
    add(Json::object({{"collections", Json::Array{}}, {"name", "other"}, {"version", 1}}));
    actions.resize(1);
    EXPECT_EQ(request(), "+ contract_breaks_records");
}

}  // namespace api
