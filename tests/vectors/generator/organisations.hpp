// SPDX-License-Identifier: Apache-2.0
// What the vectors about organisations share.
#pragma once
#include <string>

#include "block_cases.hpp"

namespace vectors {

/// Returns the cases that follow block 3 of a network whose only admin is the founder.
///   alpha   is granted the role clerk.  Carol manages it, bob is a clerk, and erin is revoked.
///   beta    is managed by dave.
/// Alice is a clerk and a teacher without an organisation.  Frank has none and is revoked.
/// The collection `secrets` is owned, and `books` is not.  The function `file` needs the role
/// clerk.  `probe` emits the caller's organisation, whether it is a clerk, and WALLET for bob.
BlockCases consortium(VectorFiles& out, std::int64_t version = 2,
                      const char* topic = "organisations");

// `who` is the key that signs the wallet token.
Json create_organisation(const Network& net, const char* id, const std::string& who,
                         Json::Array roles = {});
Json appoint(const Network& net, const std::string& who, const char* organisation = "alpha");
Json add_staff(const Network& net, const std::string& who, Json::Array roles = {},
               const char* organisation = "alpha");
/// Returns the action with the wallet token of another one.
inline Json with_token_of(const Json& action, const Json& other) {
    return with_member(action, "token", *other.find("token"));
}

/// Returns the action with the only argument `organisation`.
Json on_organisation(const char* action, const char* id = "alpha");
Json grant(Json::Array give, Json::Array take = {}, const char* organisation = "alpha");
Json set_staff_roles(const std::string& who, Json::Array give, Json::Array take = {});
Json set_manager(const std::string& who, bool is_manager = true);

inline ledger::RecordKey wallet_record(const std::string& who) {
    return {"wallets", wallet_id(who)};
}

}  // namespace vectors
