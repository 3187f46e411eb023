// SPDX-License-Identifier: Apache-2.0
// What an admin should know before approving a change.  The commands and the web application show
// these warnings.  Each one is a ChangeWarning of openapi/schemas.json.
#pragma once
#include <string>

#include "api/status/key_replacements.hpp"
#include "ledger/approvals.hpp"
#include "registers/sentence.hpp"

namespace api {

/// The danger of a lower `finality_timeout_blocks`.
inline constexpr const char* kRecoveryWarning =
    "Do this only if a witness is lost for good. If it still runs in a part of the network that is "
    "cut off, both parts can make different blocks final, and no later block can repair that. "
    "Also, proofs of later records will need a new pin: the id of the network will not be enough "
    "to verify them.";

base::Json make_warning(const char* code, const std::string& message,
                        bool forbids_approval = false);
base::Json make_warning(const char* code, const registers::Sentence& message,
                        bool forbids_approval = false);
/// Returns the number `name` in the object `list` of an action or a record, or null.
const std::int64_t* find_parameter(const base::Json& owner, const char* list, const char* name);

/// Returns the warnings about the parameters that the actions set.  `timeout_blocks` is the highest
/// current or planned `finality_timeout_blocks`.  The actions need not be valid.
base::Json::Array warn_of_parameters(const base::Json::Array& actions, std::int64_t timeout_blocks);

/// Returns a warning for each `organisation.appoint`.  The actions need not be valid.
base::Json::Array warn_of_appointments(const base::Json::Array& actions,
                                       std::int64_t protocol_version);

/// Returns all warnings about a change that is open after `tip`.
base::Json::Array warn_of_change(const std::string& id, const ledger::Change& change,
                                 const chain::ValidBlock& tip, KeyReplacements& replacements,
                                 LimitedBlocks& blocks);

}  // namespace api
