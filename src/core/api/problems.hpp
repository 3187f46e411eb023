// SPDX-License-Identifier: Apache-2.0
// Errors of the HTTP API as problem documents (RFC 9457).  Clients rely on their codes, so a code
// is never renamed.  Each code has a section in docs/ERRORS.md.
#pragma once
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "api/request.hpp"
#include "base/json.hpp"

namespace api {

struct ProblemType {
    std::string_view code;
    int status;
    std::string_view title;
};

// These errors have their own code, because a client reacts to them differently than to others with
// the same status.  For all others, `problem` in request.hpp takes the code from the status.
inline constexpr ProblemType kMembersOnly{"members_only", 401, "The network is closed"};
inline constexpr ProblemType kNotFinal{"not_final", 409, "Not final yet"};
inline constexpr ProblemType kVotesMissing{"votes_missing", 409, "Votes are missing"};
inline constexpr ProblemType kWitnessesReplaced{"witnesses_replaced", 409,
                                                "The witnesses were replaced without votes"};
inline constexpr ProblemType kTransactionFails{"transaction_fails", 422,
                                               "The transaction would fail"};
inline constexpr ProblemType kPrivateValuesBehind{"private_values_behind", 503,
                                                  "Service Unavailable"};
inline constexpr ProblemType kBeforeSnapshot{"before_snapshot", 409, "Before the snapshot"};
inline constexpr ProblemType kNoTrails{"no_trails", 409, "The network has no trails"};
inline constexpr ProblemType kNotIndexed{"not_indexed", 409, "Old transactions are not indexed"};
inline constexpr ProblemType kIndexBehind{"index_behind", 503, "Service Unavailable"};
inline constexpr ProblemType kStateNotKept{"state_not_kept", 410, "The state is no longer kept"};
inline constexpr ProblemType kUnknownPosition{"unknown_position", 409, "Not in this chain"};
inline constexpr ProblemType kFileUnknown{"file_unknown", 404, "No record names the file"};
inline constexpr ProblemType kFileErased{"file_erased", 410, "The file was erased"};
inline constexpr ProblemType kFileFetching{"file_fetching", 503, "The node fetches the file"};
inline constexpr ProblemType kFileKeyWrong{"file_key_wrong", 403, "The key is wrong"};
inline constexpr ProblemType kFileQuota{"file_quota", 507, "No room for the file"};
inline constexpr ProblemType kFileUnclaimed{"file_unclaimed", 409, "Too many unused uploads"};
inline constexpr ProblemType kPrivateMember{"private_member", 400, "The member is private"};
inline constexpr ProblemType kTooManyGroups{"too_many_groups", 400, "Too many groups"};
inline constexpr ProblemType kTotalOverflow{"total_overflow", 400, "The total is too large"};
inline constexpr ProblemType kInvalidField{"invalid_field", 422, "A field is not valid"};
inline constexpr ProblemType kStaleRevision{"stale_revision", 412, "The record has changed"};
inline constexpr ProblemType kIdempotencyKeyReused{"idempotency_key_reused", 422,
                                                   "The key belongs to another request"};
inline constexpr ProblemType kOutcomeUnknown{"outcome_unknown", 503, "The write is not final"};
inline constexpr ProblemType kReadNotFinal{"read_not_final", 503, "The data is not final"};
inline constexpr ProblemType kSignOnOff{"sign_on_off", 404, "The node has no single sign-on"};
inline constexpr ProblemType kSignOnRefused{"sign_on_refused", 403, "Refused by single sign-on"};
inline constexpr ProblemType kSignOnUnavailable{"sign_on_unavailable", 503, "Service Unavailable"};
inline constexpr ProblemType kSessionEnded{"session_ended", 401, "The session has ended"};
inline constexpr ProblemType kConfirmationNeeded{"confirmation_needed", 403, "Log in again"};
inline constexpr ProblemType kKeyUnconfirmed{"key_unconfirmed", 403,
                                             "The API key is not confirmed"};
inline constexpr ProblemType kAccountsUnavailable{"accounts_unavailable", 409,
                                                  "Service accounts are unavailable"};

// These errors are doubts (admission/doubts.hpp).
inline constexpr ProblemType kNumberJump{"number_jump", 409, "A number would move its series"};
inline constexpr ProblemType kLookAlike{"look_alike", 409, "A value looks like another"};
inline constexpr ProblemType kMistypedAddress{"mistyped_address", 409, "No e-mail address"};
inline constexpr ProblemType kErasesReasons{"erases_reasons", 409, "Reasons would be erased"};
inline constexpr ProblemType kRevealingReason{"revealing_reason", 409,
                                              "The reason reveals a private value"};
inline constexpr ProblemType kValuesUnerased{"values_unerased", 409,
                                             "Private values are not erased"};
inline constexpr ProblemType kValuesUnconverted{"values_unconverted", 409,
                                                "Values are not converted"};
inline constexpr ProblemType kStopsNetwork{"stops_network", 409, "The network would stop"};
inline constexpr std::array kDoubtTypes{kNumberJump,        kLookAlike,       kMistypedAddress,
                                        kErasesReasons,     kRevealingReason, kValuesUnerased,
                                        kValuesUnconverted, kStopsNetwork};

/// The type of the error for a broken rule.  Its code is the name of the rule.
ProblemType problem_type_of(const base::Rule& rule);

/// All types of errors, including those for rules.
std::vector<ProblemType> list_problem_types();

/// `members` is an object with the members that only this type of error has.
Response problem(const ProblemType& type, std::string detail,
                 base::Json members = base::Json::object());

}  // namespace api
