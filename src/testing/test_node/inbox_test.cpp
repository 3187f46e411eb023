// SPDX-License-Identifier: Apache-2.0
// Tests the module `inbox` through the API, whose client is in a higher layer than the module.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <thread>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "os/whole_file.hpp"
#include "test_node/test_node.hpp"

namespace inbox {

namespace {

namespace loose = base::loose;
using base::Json;
using testing::HasSubstr;

constexpr const char* kApplicantSource = R"(contract office version 1;
collection people keep history {
    key id: string(1..20);
    section?: string(1..20);
    name?: private string(1..100);
    town?: private string(1..100);
    fax?: private string(1..100);
    fee?: private string(1..100);
    create, update, erase by clerk;
    read name by trainee;
    read by inspector if section == "rowing";
}
collection hints { key no: number; text: string(1..100); check text != "bad", "no";
                   create by clerk; }
collection cards { key no: number; holder: wallet; create by clerk if holder == caller; }
)";

struct InboxOffice : testing::Test {
    explicit InboxOffice(
        const test_node::Register& wanted = {.source = kApplicantSource,
                                             .users = {{"alice", {"clerk", "reads_people"}},
                                                       {"bob", {"clerk", "trainee", "inspector"}},
                                                       {"carol", {"reads_people"}}}})
        : node{wanted} {}

    std::string add(const std::string& collection, const std::string& values) const {
        return node.add_entry({collection, "Apply", 1, base::parse_json(values).value()}).value();
    }
    [[nodiscard]] client::Credential sign_in(const std::string& name) const {
        return client::sign_in(node.user(name).node, "private", &node.user(name).key);
    }
    [[nodiscard]] std::vector<std::string> find(const std::string& name,
                                                const std::string& words = "") const {
        return loose::list_texts(
            sign_in(name).post("/v1/inbox/search", Json::object({{"search", words}})), "numbers");
    }
    Json open(const std::string& name, const std::string& number) const {
        return sign_in(name).get("/v1/inbox/entries/" + number);
    }
    [[nodiscard]] std::int64_t reject(const std::string& name,
                                      const std::vector<std::string>& numbers) const {
        const auto body = Json::object({{"numbers", Json::Array(numbers.begin(), numbers.end())}});
        return loose::number_or(sign_in(name).post("/v1/inbox/reject", body), "rejected", -1);
    }
    [[nodiscard]] std::string count(const std::string& name) const {
        return base::write_json(loose::member_or_null(sign_in(name).get("/v1/inbox"), "forms"));
    }
    [[nodiscard]] std::string sign_hint(const std::string& name, const Json& entry,
                                        const char* text = "good") const {
        const auto& user = node.user(name);
        const auto token =
            client::sign_transaction(user.key, user.node,
                                     {Json::object({{"action", "create_hint"},
                                                    {"record", Json::object({{"text", text}})}})});
        const auto payload = token.substr(0, token.rfind('.')).substr(token.find('.') + 1);
        return jose::sign_token(user.key, jose::Typ::transaction,
                                base::base64url_decode(payload).value() +
                                    loose::text_or_empty(entry, "mark"));
    }
    std::string submit(const std::string& token) const {
        const auto reply =
            node.user("alice").node.send("POST", "/v1/tokens", {"application/jwt", token});
        return std::to_string(reply.status) + ": " + reply.body;
    }
    [[nodiscard]] std::int64_t count_hints() const {
        return loose::number_or(node.user("bob").node.get("/v1/records/hints"), "total", 0);
    }
    [[nodiscard]] std::string name_file(const std::string& number) const {
        return node.path_of("inbox." + number.substr(0, 1) + ".txt");
    }
    [[nodiscard]] bool has_file(const std::string& number) const {
        return std::filesystem::exists(name_file(number));
    }

    test_node::TestNode node;
};

TEST_F(InboxOffice, shows_an_entry_to_those_who_may_add_it_and_read_its_columns) {
    const auto whole = add("people", R"({"name":"Zoë Berg","section":"diving","town":"Turku"})");
    for (const char* name : {"bob", "carol", "founder"}) {
        EXPECT_EQ(count(name), "[]") << name;
        EXPECT_TRUE(find(name, "Turku").empty());
        EXPECT_THROW(open(name, whole), client::RefusedError);
        EXPECT_EQ(reject(name, {whole}), 0);
    }
    const auto named = add("people", R"({"name":"Tom Lind"})");
    EXPECT_EQ(find("bob"), std::vector{named});
    EXPECT_EQ(count("alice"), R"([{"collection":"people","count":2,"form":"Apply","full":false}])");
    for (const auto& words : {std::string{"berg zoe"}, whole})
        EXPECT_EQ(find("alice", words), std::vector{whole});
    const auto reads = base::write_json(sign_in("founder").get("/v1/reads"));
    for (const auto& part : {whole, named, std::string{R"("way":"inbox")"}})
        EXPECT_THAT(reads, HasSubstr(part));

    const auto rower = add("people", R"({"section":"rowing","town":"Kiel"})");
    add("people", R"({"town":"Kiel"})");
    EXPECT_EQ(find("bob", "Kiel"), std::vector{rower}) << "it proves the condition of `read`";

    const auto card = add("cards", "{}");
    EXPECT_EQ(find("founder"), std::vector{card}) << "nothing proves the condition of `create`";
    EXPECT_EQ(reject("alice", {whole, named, card, "unknown"}), 2);
    for (const char* body : {"[]", R"({"offset":-1})", R"({"search":1})", R"({"numbers":[1]})"})
        for (const char* path : {"/v1/inbox/search", "/v1/inbox/reject"})
            EXPECT_EQ(node.user("alice").node.send("POST", path, {"application/json", body}).status,
                      400);
}

struct OwnedInbox : InboxOffice {
    OwnedInbox()
        : InboxOffice{{.source = R"(contract office version 1;
              collection people owned { key id: string(1..20); name?: private(owner) string(1..99);
                                        create by clerk; })",
                       .users = {{"alice", {"clerk", "reads_people"}},
                                 {"bob", {"clerk", "reads_people"}},
                                 {"carol", {}}},
                       .organisations = {{"town", {"founder", "alice"}}, {"other", {"bob"}}}}} {}

    void give_roles(const std::string& name, const std::string& roles) const {
        node.user("founder").submit(R"([{"action":"set_roles","take":[],"give":)" + roles +
                                    R"(,"wallet":")" + node.user(name).wallet() + R"("}])");
    }
};

TEST_F(OwnedInbox, is_only_for_the_staff_of_the_node) {
    add("people", R"({"id":"A"})");
    add("people", R"({"name":"Zoe"})");
    EXPECT_EQ(find("alice").size(), 2U);
    EXPECT_EQ(count("bob"), "[]");
}

TEST_F(OwnedInbox, keeps_the_organisation_of_an_entry_whatever_a_later_version_says) {
    const auto named = add("people", R"({"name":"Zoe"})");
    const auto unnamed = add("people", R"({"id":"A"})");
    node.user("founder").register_source(R"(contract office version 2;
        collection people { key id: string(1..20); removed owner, name; create by clerk; })");
    give_roles("carol", R"(["clerk","reads_people"])");
    EXPECT_EQ(count("carol"), "[]");
    EXPECT_THROW(open("carol", named), client::RefusedError);
    EXPECT_EQ(reject("carol", {named, unnamed}), 0);
    EXPECT_THAT(base::write_json(open("alice", named)), HasSubstr("Zoe"));
}

// An entry of release 0.6.0 names no organisation, and neither does one that precedes its table.
TEST_F(OwnedInbox, gives_an_entry_without_an_organisation_that_of_the_node) {
    const auto number = add("stalls", R"({"id":"A"})");
    const auto read_file = [&] { return os::read_file(name_file(number), kEntryBytesMax); };
    const auto before = read_file();
    const auto& admin = node.user("founder");
    admin.register_source(R"(contract market version 1;
        collection stalls owned { key id: string(1..20); create by clerk; })");
    while (read_file() == before) std::this_thread::sleep_for(std::chrono::milliseconds{50});
    admin.register_source(R"(contract market version 2;
        collection stalls { key id: string(1..20); removed owner; create by clerk; })");
    EXPECT_EQ(count("bob"), "[]");
    EXPECT_EQ(find("alice"), std::vector{number});
}

TEST_F(InboxOffice, lets_the_admin_of_the_node_reject_the_entries_of_a_retired_table) {
    const auto number = add("people", R"({"name":"Zoe"})");
    const auto& admin = node.user("founder");
    admin.submit(R"([{"action":"contract.retire","name":"office"},
                     {"action":"set_roles","give":[],"take":["reads_people"],"wallet":")" +
                 admin.wallet() + R"("}])");
    EXPECT_EQ(count("alice"), "[]");
    EXPECT_TRUE(find("founder", "Zoe").empty());
    EXPECT_EQ(find("founder", number), std::vector{number});
    EXPECT_THAT(base::write_json(open("founder", number)),
                testing::AllOf(HasSubstr(R"("withheld":true)"), testing::Not(HasSubstr("Zoe"))));
    EXPECT_EQ(reject("founder", {number}), 1);
}

TEST_F(InboxOffice, checks_the_marks_in_a_batch) {
    const auto number = add("hints", R"({"text":"good"})");
    const auto for_alice = open("alice", number);
    const auto for_bob = open("bob", number);
    const auto send = [this](const Json::Array& tokens) {
        const auto body = base::write_json(Json::object({{"transactions", tokens}}));
        return node.user("alice").node.send("POST", "/v1/batches", {"application/json", body}).body;
    };
    EXPECT_THAT(send({sign_hint("bob", {}, "bad"), sign_hint("bob", for_bob)}),
                HasSubstr("failure"));
    EXPECT_THAT(send({sign_hint("alice", for_alice), sign_hint("bob", for_bob)}),
                HasSubstr("being accepted already"));
    node.clock().sleep_for(std::chrono::minutes{1});
    EXPECT_THAT(send(Json::Array(1, sign_hint("bob", for_bob))),
                HasSubstr("no longer in the inbox"));
    EXPECT_EQ(count_hints(), 1);
}

TEST_F(InboxOffice, knows_the_transaction_that_replaces_a_lost_one) {
    const auto number = add("hints", R"({"text":"good"})");
    const auto lost = ledger::parse_tx(sign_hint("alice", open("alice", number))).value();
    const auto& alice = node.user("alice");
    client::submit_in_place_of(lost, alice.key, alice.node, {}, {});
    node.clock().sleep_for(std::chrono::minutes{1});
    EXPECT_TRUE(find("alice").empty());
    EXPECT_THROW(client::submit_in_place_of(lost, alice.key, alice.node, {}, {}),
                 client::RefusedError);
    EXPECT_EQ(count_hints(), 1);
}

// Here a transaction is final at once.  inbox_restore_test.py has one that waits.
TEST_F(InboxOffice, keeps_an_entry_after_a_refusal_and_makes_one_record_of_it) {
    const auto number = add("hints", R"({"text":"good"})");
    const auto for_alice = open("alice", number);
    const auto for_bob = open("bob", number);
    EXPECT_THAT(submit(sign_hint("bob", for_alice)), HasSubstr("409: "));
    EXPECT_THAT(submit(sign_hint("bob", for_bob, "bad")), HasSubstr("failure"));

    const auto first = sign_hint("alice", for_alice);
    ASSERT_THAT(submit(first), HasSubstr("202: "));
    EXPECT_THAT(submit(first), testing::Not(HasSubstr("This entry"))) << "after a lost answer";
    EXPECT_THAT(submit(sign_hint("alice", for_alice)), HasSubstr("409: "));

    node.clock().sleep_for(std::chrono::minutes{1});
    EXPECT_THAT(submit(sign_hint("bob", for_bob)), HasSubstr("no longer in the inbox"));
    EXPECT_FALSE(has_file(number));
    EXPECT_EQ(count_hints(), 1);
}

TEST_F(InboxOffice, keeps_the_values_of_renamed_converted_and_removed_columns) {
    const auto number = add("people", R"({"fax":"555","fee":"12","town":"Turku"})");
    const auto odd = add("people", R"({"fee":"none"})");
    add("people", R"({"fax":"555"})");
    const auto& admin = node.user("founder");
    admin.change_register("office", {{"people", design::RenameColumn{"town", "City"}},
                                     {"people", design::RemoveColumn{"fax"}}});
    admin.change_register(
        "office",
        {{"people", design::ConvertColumn{
                        "fee", "Old", {.kind = design::Kind::integer, .is_private = true}}}});
    EXPECT_THAT(base::write_json(open("alice", number)),
                HasSubstr(R"("unplaced":{"fax":"555"},"values":{"city":"Turku","fee_2":12})"));
    EXPECT_THAT(base::write_json(open("alice", odd)), HasSubstr(R"("unplaced":{"fee_2":"none"})"));
    EXPECT_EQ(count("bob"), "[]") << "a removed column stays private";
    const design::Edit choice{"people", design::ConvertColumn{"city",
                                                              "Old city",
                                                              {.kind = design::Kind::choice,
                                                               .is_private = true,
                                                               .choices = {"Kiel", "Porto"}}}};
    admin.change_register("office", {{"people", design::RemoveColumn{"fee"}}});
    admin.change_register("office", {choice});
    EXPECT_THAT(base::write_json(open("alice", number)),
                HasSubstr(R"("unplaced":{"city_2":"Turku",)"));
}

TEST_F(InboxOffice, refuses_a_flooded_form_until_a_clerk_rejects_its_entries) {
    const auto send = [this](std::size_t bytes) {
        return node.add_entry(
            {"hints", "Apply", 1, Json::object({{"text", std::string(bytes, ' ')}})});
    };
    EXPECT_EQ(send(kEntryBytesMax).error(), Refusal::too_large);
    constexpr std::size_t kBytes = 32'000;
    for (std::size_t sum = 0; sum < kFormLimit.bytes; sum += kBytes) ASSERT_TRUE(send(kBytes));
    EXPECT_EQ(send(1).error(), Refusal::full);
    EXPECT_THAT(count("alice"), HasSubstr(R"("full":true)"));
    add("people", R"({"name":"Zoe"})");
    EXPECT_EQ(reject("alice", find("alice")), 133);
    EXPECT_TRUE(send(1));
}

TEST_F(InboxOffice, deletes_an_expired_entry_although_nobody_asks) {
    const auto number = add("people", R"({"name":"Zoe"})");
    EXPECT_FALSE(node.describe_inbox().has_overdue);
    node.clock().sleep_for(std::chrono::days{kDaysKept - 1});
    while (!node.describe_inbox().has_overdue)
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    EXPECT_EQ(find("alice"), std::vector{number});
    node.clock().sleep_for(std::chrono::days{2});
    while (has_file(number)) std::this_thread::sleep_for(std::chrono::milliseconds{50});
    EXPECT_EQ(count("alice"), "[]");
}

}  // namespace

}  // namespace inbox
