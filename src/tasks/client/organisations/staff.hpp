// SPDX-License-Identifier: Apache-2.0
// What commands need to know about organisations and their staff.  All requests throw as those of
// client::Node.
#pragma once
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/clock.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"
#include "ledger/organisations/organisation.hpp"

namespace client {

/// Throws UsageError if no organisation can have this id.
void check_organisation_id(const std::string& id);
bool has_version_2(const Node& node);
/// Throws RefusedError unless the network has protocol version 2.  `what` needs it.
void require_version_2(const Node& node, const std::string& what);

/// Returns the organisation with its staff.  Throws UsageError, with a similar id, if there is
/// none.
base::Json request_organisation(const Node& node, const std::string& id);

/// Returns the node's description of the wallet that has this key.
base::Json request_own_wallet(const Node& node, const jose::Signer& signer);
/// Returns the member `organisation` of a wallet or a status, or an empty text.
std::string organisation_of(const base::Json& answer);
bool is_admin(const base::Json& wallet);
bool is_manager_of(const std::string& organisation, const base::Json& wallet);
/// Throws RefusedError unless the signer is a manager of the organisation.
void require_manager(const Node& node, const jose::Signer& signer, const std::string& organisation);
/// Returns false if the wallet with this id has no organisation.  Otherwise the signer must be its
/// manager, as for `require_manager`.
bool is_own_staff(const Node& node, const jose::Signer& signer, const std::string& wallet);

/// Returns, for example, "the first manager of alpha".
std::string describe_post(const std::string& organisation, ledger::Post post);
/// Returns the command with which the owner of a wallet asks for this post.
std::string write_request_command(const std::string& organisation, ledger::Post post);
/// Returns the wallet token with which the signer agrees to this post in the organisation.
std::string sign_staff_token(jose::Signer& signer, const std::string& name,
                             const base::NetworkId& network, const std::string& organisation,
                             ledger::Post post, base::Time time = now());
/// Returns the wallet token with which a manager agrees to the return of the organisation.
std::string sign_resume_token(jose::Signer& signer, const std::string& name,
                              const base::NetworkId& network, const std::string& organisation,
                              std::int64_t left_at);
/// Returns the appointment with this number.  Throws UsageError if there is none.
base::Json request_appointment(const Node& node, const std::string& organisation,
                               std::int64_t number);

/// Returns `organisation.create`, and the guard that roles for any owner still lack.  The signer of
/// the token becomes the first manager.  Throws UsageError if another organisation has this name.
base::Json::Array create_organisation_actions(const Node& node, const std::string& id,
                                              const std::string& name,
                                              const std::vector<std::string>& roles,
                                              const std::string& token);

}  // namespace client
