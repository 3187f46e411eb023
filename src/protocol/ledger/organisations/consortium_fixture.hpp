// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "chain/test_network.hpp"

namespace ledger {

/// A TestNetwork of version 2, with short forms for actions.
class Consortium : public testing::Test {
  protected:
    using Json = base::Json;
    using Fault = base::Fault;

    explicit Consortium(std::int64_t version = 2) : net{{}, version} {}

    static Json act(const char* name, Json arguments = Json::object()) {
        arguments.set("action", name);
        return arguments;
    }
    static Json names(const std::vector<std::string>& list) {
        return Json::Array(list.begin(), list.end());
    }
    base::WalletId id(const std::string& who) { return {net.key(who).id().hash}; }
    [[nodiscard]] const State& state() const { return net.chain->tip()->state; }
    /// Reads through the cache, as validation does.
    Wallet wallet(const std::string& who) {
        return *net.cache.wallets.find_by_key(state(), net.key(who).id());
    }
    Json on(const char* action, const std::string& who, Json arguments = Json::object()) {
        arguments.set("wallet", base::text(id(who)));
        return act(action, std::move(arguments));
    }
    Json roles(const char* action, const std::string& who, const std::vector<std::string>& give,
               const std::vector<std::string>& take = {}) {
        return on(action, who, Json::object({{"give", names(give)}, {"take", names(take)}}));
    }

    std::string consent(const std::string& who, const std::string& organisation,
                        Post post = Post::staff) {
        return testnet::sign_staff(net.signer(who), who, organisation, net.network(),
                                   {testnet::kStart}, post);
    }
    Json create(const std::string& organisation, const std::string& manager,
                const std::vector<std::string>& granted = {"clerk"}) {
        return act("organisation.create",
                   Json::object({{"id", organisation},
                                 {"name", "The " + organisation},
                                 {"roles", names(granted)},
                                 {"token", consent(manager, organisation, Post::first_manager)}}));
    }
    Json add(const std::string& who, const std::string& organisation,
             const std::vector<std::string>& given = {}) {
        return act("staff.add",
                   Json::object({{"roles", names(given)}, {"token", consent(who, organisation)}}));
    }

    std::string transaction(const std::string& who, std::vector<Json> actions) {
        return net.tx(who, last_seq(state(), id(who)).seq + 1, std::move(actions));
    }
    /// Returns the receipt of the action, which must be valid.
    Receipt apply(const std::string& who, const Json& action) {
        const auto block = net.mine({transaction(who, {action})});
        if (block && (*block)->receipts.size() == 1) return (*block)->receipts.front();
        ADD_FAILURE() << base::rule(fault(who, action)).name << ": " << base::write_json(action);
        return {};
    }
    Fault fault(const std::string& who, const Json& action) {
        return net.entry_fault(transaction(who, {action}));
    }

    /// Returns a function that writes its argument `text` to the record `k` of a collection.
    static Json writer(const std::string& name, std::int64_t version,
                       const std::string& collection = "notes") {
        auto payload = chain::TestNetwork::note_payload(version, false);
        auto image = *oisc::decode(*base::base64url_decode(*payload.find("image")->string()));
        image.constants.at(1) = collection;
        payload.set("image", base::base64url(oisc::encode(image)));
        payload.set("collections", names({collection}));
        payload.set("name", name);
        return payload;
    }
    /// Uploads the parts as the founder, and returns the action that registers them.
    Json upload(const std::string& name, std::int64_t version, const std::string& collections,
                const std::vector<Json>& functions) {
        const auto payload = Json::object({{"collections", *base::parse_json(collections)},
                                           {"name", name},
                                           {"version", version}});
        auto actions = testnet::sign_contract(net.signer("founder"), payload,
                                              name + std::to_string(version), functions);
        for (const auto& part : actions.uploads) apply("founder", part);
        return actions.registration;
    }

    chain::TestNetwork net;
};

}  // namespace ledger
