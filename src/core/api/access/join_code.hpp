// SPDX-License-Identifier: Apache-2.0
// The code of a request to join.  Anyone can send a request under any name, so the person tells the
// code to an admin, for example by telephone.
//
// The code is a hash of the key, the name and `sub`.  Both ends compute it from the token, so they
// need not trust the node.  It has 80 bits, because an attacker can try billions of RSA keys per
// second by multiplying primes from a list.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"
#include "ledger/organisations/organisation.hpp"

namespace api {

/// What a wallet token says about its owner.
struct Applicant {
    std::string code;  // for example 7K3M-Q9TD-0XWB-52HC
    std::string name;
    base::KeyId key;
    base::Time exp;
    std::string organisation = {};  // whose staff it wants to be; may be empty
    ledger::Post post = ledger::Post::staff;
    bool is_held = false;  // a node holds the key
};

/// Returns `staff`, `first_manager` or `manager`.
const char* name_of(ledger::Post post);

/// Returns nullopt if the text is not a wallet token.  Does not verify the signature.
std::optional<Applicant> read_applicant(std::string_view token);

/// A new organisation asks to join with its first manager and its node.
struct OrganisationRequest {
    std::string name;  // of the organisation
    std::string manager_token;
    std::string node_token;
    /// Its `code` is that of the whole request.  It covers both keys and their names, the id and
    /// the name of the organisation, and the network.
    Applicant manager = {};
    Applicant node = {};
};

/// Reads {"manager": TOKEN, "name": NAME, "node": TOKEN}.  Returns nullopt unless the first token
/// is that of a first manager, and the second has another key and names no organisation.  Does not
/// verify the signatures.
std::optional<OrganisationRequest> read_organisation_request(const base::Json& json);
base::Json to_json(const OrganisationRequest& request);

/// Returns a typed code in the form of Applicant::code, or nullopt if the text is not a whole code.
/// Ignores case, spaces and hyphens, and reads O as 0, and I and L as 1.
std::optional<std::string> parse_join_code(std::string_view text);

}  // namespace api
