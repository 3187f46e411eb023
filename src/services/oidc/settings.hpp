// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace oidc {

/// The file of the data directory that has the client secret.
inline constexpr const char* kSecretFile = "sign_on.secret";

/// What the operator has set for single sign-on.  launch/sign_on_settings.cpp checks it.
struct Settings {
    std::string issuer;
    std::string client_id;
    /// The path of kSecretFile.  It is read for each request, so a new secret needs no restart.
    std::string secret_file;
    std::string label;  // the name of the provider on the button
    std::string scope;  // empty: `openid`, and what else the provider offers and the node uses

    // The name of a claim can be a path, such as realm_access.roles.
    std::string id_claim;
    std::string name_claim = "name";
    std::string groups_claim = "groups";
    std::map<std::string, std::set<std::string>> roles_by_group;
    std::set<std::string> default_roles;
    /// An account needs one of the values of each of these claims.
    std::map<std::string, std::set<std::string>> required_claims;
    /// The claim with the key of a person's own record, and its table.  Both or neither are empty.
    std::string record_claim;
    std::string record_table;
    /// The key is what follows this text.  Values of the claim that lack it are ignored.
    std::string record_prefix;
    /// Spaces separate the values of groups, required claims and records, unless they are a list.
    bool splits_claims = false;

    bool confirm = false;           // the node has no manager's key; a person confirms changes
    std::int64_t hours = 10;        // of a session in which the provider cannot be asked again
    std::int64_t unused_days = 90;  // after which the node revokes a wallet; 0: never
};

}  // namespace oidc
