// SPDX-License-Identifier: Apache-2.0
#include "api/problems.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace api {

namespace {

/// The codes of errors that have no type of their own.
constexpr auto kCodesByStatus = std::to_array<std::pair<int, std::string_view>>({
    {400, "bad_request"},
    {401, "unauthorized"},
    {403, "forbidden"},
    {404, "not_found"},
    {405, "method_not_allowed"},
    {409, "conflict"},
    {413, "body_too_large"},
    {415, "wrong_content_type"},
    {416, "bad_range"},
    {429, "too_many_requests"},
    {431, "headers_too_large"},
    {500, "internal_error"},
    {501, "read_model_off"},
    {503, "unavailable"},
    {504, "timeout"},
});

std::string_view code_of_status(int status) {
    for (const auto& [known, code] : kCodesByStatus)
        if (known == status) return code;
    // RFC 9110, section 15, treats an unknown status like the first one of its class.
    return status < 500 ? "bad_request" : "internal_error";
}

/// JSON must be valid UTF-8, but a client can send any bytes, for example in `Host`.
std::string valid_utf8(std::string text) {
    if (!base::is_utf8(text))
        std::ranges::replace_if(text, [](char c) { return static_cast<signed char>(c) < 0; }, '?');
    return text;
}

}  // namespace

ProblemType problem_type_of(const base::Rule& rule) {
    return {rule.name, rule.http_status, "Refused by a rule"};
}

std::vector<ProblemType> list_problem_types() {
    std::vector types{kNotFinal,         kVotesMissing,        kWitnessesReplaced,
                      kTransactionFails, kPrivateValuesBehind, kBeforeSnapshot,
                      kNotIndexed,       kIndexBehind,         kStateNotKept,
                      kMembersOnly,      kFileUnknown,         kFileErased,
                      kFileFetching,     kFileKeyWrong,        kFileQuota,
                      kFileUnclaimed,    kUnknownPosition,     kNoTrails,
                      kTooManyGroups,    kTotalOverflow};
    types.insert(types.end(), {kSignOnOff, kSignOnRefused, kSignOnUnavailable, kSessionEnded,
                               kConfirmationNeeded});
    types.insert(types.end(), {kKeyUnconfirmed, kAccountsUnavailable, kPrivateMember});
    types.insert(types.end(), {kInvalidField, kStaleRevision, kIdempotencyKeyReused,
                               kOutcomeUnknown, kReadNotFinal});
    types.insert(types.end(), kDoubtTypes.begin(), kDoubtTypes.end());
    for (const auto& [status, code] : kCodesByStatus) types.push_back({code, status, {}});
    for (const auto& rule : base::all_rules()) types.push_back(problem_type_of(rule));
    return types;
}

Response problem(const ProblemType& type, std::string detail, base::Json members) {
    members.set("code", type.code);
    members.set("status", type.status);
    members.set("title", type.title);
    // The reference has no host, so a forged `Host` cannot lead a reader to another site.
    members.set("type", "/v1/errors/" + std::string{type.code});
    if (!detail.empty()) members.set("detail", valid_utf8(std::move(detail)));
    return {type.status, "application/problem+json", base::write_json(members) + '\n', {}};
}

Response problem(int status, std::string title, std::string detail) {
    return problem(ProblemType{code_of_status(status), status, title}, std::move(detail));
}

}  // namespace api
