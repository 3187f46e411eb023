// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/contracts/contract_costs.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/errors.hpp"
#include "client/node_fixture.hpp"
#include "client/user_files.hpp"
#include "ledger/limits.hpp"
#include "ledger/tx.hpp"
#include "tests/keys/test_keys.hpp"
#include "tests/support/temporary_folder.hpp"

namespace client {
namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::SizeIs;
using testing::ThrowsMessage;

TEST(FunctionRegistration, programs_are_compared_without_their_version_and_source) {
    const auto program = *base::parse_json(R"({"image":"a","source":"x","version":2})");
    EXPECT_TRUE(is_same_program(program, *base::parse_json(R"({"iat":5,"image":"a"})")));
    EXPECT_FALSE(is_same_program(program, *base::parse_json(R"({"image":"b","version":2})")));
}

TEST(FunctionRegistration, large_actions_are_spread_over_transactions) {
    FakeNode fake;
    fake.answers["/v1/network"] = R"({"params":{"tx_gas_max":1000000000}})";
    const auto signer = test_keys::signer("founder");
    const auto make = [](std::size_t bytes) {
        return ledger::register_function_action(std::string(bytes, 'a'));
    };
    const Json::Array actions(3, make(ledger::kEntryBytesMax / 3));
    EXPECT_THAT(split_into_transactions(fake.node, signer->key(), actions, true),
                ElementsAre(SizeIs(2), SizeIs(1)));
    EXPECT_FALSE(fits_into_token(signer->key(), make(ledger::kEntryBytesMax)));
}

TEST(FunctionRegistration, a_collection_of_a_contract_is_refused_unless_it_is_shared) {
    FakeNode fake;
    const std::vector<Json> payloads(1, *base::parse_json(R"({"collections":["books"]})"));
    EXPECT_NO_THROW(refuse_owned_collections(fake.node, payloads));
    auto& owner = fake.answers["/v1/state/epochs/collection.books"];
    owner = R"({"contract":"library","shared":true})";
    EXPECT_NO_THROW(refuse_owned_collections(fake.node, payloads));
    owner = R"({"contract":"library","shared":false})";
    EXPECT_THAT([&] { refuse_owned_collections(fake.node, payloads); },
                ThrowsMessage<RefusedError>(HasSubstr("books belongs to library")));
}

TEST(ContractCosts, a_check_names_each_call_that_differs_from_the_file) {
    const TemporaryFolder folder;
    Source source;
    source.file = folder / "library.jot";
    std::vector<workbench::CallCost> calls{{"lend", "lend", true, 50, 7, {}}};
    const auto check = [&] { check_costs(source, calls); };
    write_costs(source, calls);
    EXPECT_NO_THROW(check());
    calls[0].gas = 60;
    EXPECT_THAT(check, ThrowsMessage<RefusedError>(HasSubstr("lend: gas 50 -> 60 (+10)")));
    calls.clear();
    EXPECT_THAT(check, ThrowsMessage<RefusedError>(HasSubstr("lend: no longer called")));
    write_text(folder / "library.gas", "50 lend\n");
    EXPECT_THAT(check, ThrowsMessage<RefusedError>(HasSubstr("library.gas:1:")));
}

}  // namespace
}  // namespace client
