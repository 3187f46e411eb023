// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/registration.hpp"
#include "ledger/contracts/records.hpp"

#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/uploads.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/consortium_fixture.hpp"

namespace ledger {

namespace {

using contract::Status;

/// The contract `library` has the functions `add` and `lend`, and owns `books`.
class Contracts : public Consortium {
  protected:
    Contracts() {
        apply("founder", upload("library", 1, R"({"books":{}})",
                                {writer("add", 1, "books"), writer("lend", 1, "books")}));
    }

    /// Returns 0 if the function cannot be called.
    std::int64_t version_of(const char* name) {
        const auto function = find_function(state(), name, net.cache);
        return function ? function->version : 0;
    }
    Receipt call(const char* name) {
        return apply("bob", act(name, Json::object({{"text", "x"}})));
    }
    Json single(const Json& function) {
        return testnet::register_function(net.signer("founder"), function);
    }
    Json upgrade() {
        return upload("library", 2, R"({"books":{}})",
                      {writer("add", 2, "books"), writer("give_back", 2, "books")});
    }
    static Json named(const char* action, const char* name) {
        return act(action, Json::object({{"name", name}}));
    }
    static Json source(const std::string& text) {
        return act("contract.upload", Json::object({{"source", text}}));
    }
    bool has_upload(const std::string& who, const std::string& text, base::Time now) {
        Overlay changes{&state()};
        return take_upload(id(who), base::hex(base::sha256(text)), now, changes).has_value();
    }
};

}  // namespace

TEST_F(Contracts, one_approval_switches_all_functions_and_retires_the_others) {
    apply("founder", roles("set_roles", "alice", {"admin"}));
    const auto proposal =
        act("propose_change", Json::object({{"actions", Json::Array(1, upgrade())}}));
    const auto change = Json::object({{"change", apply("founder", proposal).id.hex()}});
    apply("founder", act("withdraw_change", change));
    EXPECT_EQ(std::tuple(version_of("add"), version_of("lend"), version_of("give_back")),
              std::tuple(1, 1, 0));
    const auto again = Json::object({{"change", apply("founder", proposal).id.hex()}});
    apply("alice", act("approve_change", again));
    EXPECT_EQ(std::tuple(version_of("add"), version_of("lend"), version_of("give_back")),
              std::tuple(2, 0, 2));
    EXPECT_EQ(find_contract_source(state(), base::hex(base::sha256("library2"))), "library2");
    EXPECT_FALSE(state().get({kContractsCollection, "uploads." + base::text(id("founder"))}));
}

// Threat: contract-takeover
TEST_F(Contracts, nothing_else_takes_its_names) {
    EXPECT_EQ(fault("founder", single(writer("add", 9))), Fault::name_owned);
    EXPECT_EQ(fault("founder", single(writer("steal", 1, "books"))), Fault::name_owned);
    EXPECT_EQ(fault("founder", named("retire_function", "add")), Fault::name_owned);
    EXPECT_EQ(fault("founder", upload("other", 9, "{}", {writer("add", 9)})), Fault::name_owned);
    EXPECT_EQ(fault("founder", upload("other", 1, R"({"books":{}})", {writer("steal", 1)})),
              Fault::name_owned);
}

TEST_F(Contracts, another_contract_can_never_write_a_shared_collection) {
    apply("founder", upload("library", 2, R"({"books":{"shared":true}})", {writer("add", 2)}));
    apply("founder", upload("other", 1, "{}", {writer("steal", 1, "books")}));
    EXPECT_EQ(find_function(state(), "steal", net.cache)->hidden, std::vector<std::string>{});
    EXPECT_TRUE(call("steal").trap.starts_with("only the contract that owns this collection"));
    apply("founder", upload("library", 3, R"({"books":{}})", {writer("add", 3)}));
    EXPECT_TRUE(call("steal").trap.starts_with("another contract owns this collection"));
}

TEST_F(Contracts, takes_over_single_functions_and_their_records) {
    apply("founder", single(writer("scribble", 1)));
    EXPECT_EQ(call("scribble").status, Status::applied);
    apply("founder", upload("notebook", 2, R"({"notes":{}})", {writer("note", 2)}));
    EXPECT_EQ(state().get({"notes", "k"}), R"("x")");
    EXPECT_EQ(function_owner(state(), "note"), "notebook");
    EXPECT_EQ(call("note").status, Status::applied);
    EXPECT_EQ(call("scribble").status, Status::trapped);
}

TEST_F(Contracts, the_names_of_a_retired_one_are_free_only_for_contracts) {
    apply("founder", named("contract.retire", "library"));
    EXPECT_EQ(version_of("add") + version_of("lend"), 0);
    EXPECT_EQ(fault("founder", named("contract.retire", "library")), Fault::bad_contract);
    EXPECT_EQ(fault("founder", single(writer("add", 9))), Fault::name_owned);
    apply("founder", upload("shelf", 2, R"({"books":{}})", {writer("lend", 2, "books")}));
    apply("founder", upload("library", 3, "{}", {writer("count", 3)}));
    EXPECT_EQ(call("lend").status, Status::applied);
}

TEST_F(Contracts, its_parts_must_belong_together) {
    const auto refusal = [&](std::int64_t version, const char* collections,
                             const std::vector<Json>& functions) {
        return fault("founder", upload("library", version, collections, functions));
    };
    EXPECT_EQ(refusal(1, "{}", {writer("add", 1)}), Fault::old_version);
    EXPECT_EQ(refusal(2, "{}", {writer("add", 3)}), Fault::bad_contract);
    EXPECT_EQ(refusal(2, "{}", {writer("add", 2), writer("add", 2, "books")}), Fault::bad_contract);
    EXPECT_EQ(refusal(2, R"({"wallets":{}})", {writer("add", 2)}), Fault::reserved_name);
    EXPECT_EQ(refusal(2, R"({"books":{"owned":false}})", {writer("add", 2)}), Fault::payload_value);
    EXPECT_EQ(refusal(2, "{}", {}), Fault::payload_value);
}

TEST_F(Contracts, uploads_are_bounded_for_each_admin_and_expire) {
    apply("founder", roles("set_roles", "alice", {"admin"}));
    apply("alice", source("of alice"));
    const auto registration = upgrade();
    constexpr std::size_t kPerTransaction = 20;
    for (std::size_t done = 0; done < kUploadsMax;) {
        std::vector<Json> actions;
        while (actions.size() < kPerTransaction) actions.push_back(source(std::to_string(done++)));
        ASSERT_TRUE(net.mine({transaction("founder", actions)}).has_value());
    }
    const auto now = net.next_time();
    EXPECT_TRUE(has_upload("founder", "0", now));
    EXPECT_TRUE(has_upload("alice", "of alice", now));
    EXPECT_FALSE(has_upload("alice", "of alice", {now.seconds + kUploadSeconds}));
    EXPECT_EQ(fault("founder", act("propose_change",
                                   Json::object({{"actions", Json::Array(1, registration)}}))),
              Fault::missing_upload);
    EXPECT_EQ(fault("bob", source("of bob")), Fault::missing_role);
}

}  // namespace ledger
