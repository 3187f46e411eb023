// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/join_tokens.hpp"

#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

JoinToken fetch_join_token(const Node& node, const std::string& code) {
    const auto answer = node.get("/v1/join-requests");
    for (const auto& item : list_of(answer, "join_requests"))
        if (auto request = read_listed_request(item); request && request->applicant.code == code)
            return std::move(*request);
    throw UsageError{
        "No request to join on this node has the code " + code +
        ". Ask the person for the code again, and to which node the request was sent."};
}

/// The name of a file loses nothing, so that it cannot become a code.
std::string unwrap_code(const std::string& argument) {
    return names_input(argument) ? argument : text::unwrap_token(argument);
}

}  // namespace

std::optional<JoinToken> read_listed_request(const base::Json& item) {
    const auto token = text_of(item, "token");
    if (const auto* its_node = item.find("node")) {
        const auto whole = api::read_organisation_request(
            api::to_json({text_of(item, "organisation_name"), token, text_of(*its_node, "token")}));
        if (!whole) return std::nullopt;
        return JoinToken{token, whole->manager, true, whole};
    }
    const auto applicant = api::read_applicant(token);
    if (!applicant) return std::nullopt;
    return JoinToken{token, *applicant, true};
}

// A code comes first, so that a file with the name of a code cannot take its place.
std::optional<JoinToken> read_join_token_file(const std::string& request) {
    if (api::parse_join_code(unwrap_code(request))) return std::nullopt;
    if (!names_input(request))
        throw UsageError{request + " is neither a file nor a code of 16 characters. "
                                   "`jotchain admit` lists the requests to join."};
    const auto token = read_wallet_token(request);
    // The node says what is wrong with a token that lacks a member.
    return JoinToken{token, api::read_applicant(token).value_or(api::Applicant{})};
}

JoinToken find_join_token(const Node& node, const std::string& request) {
    if (auto token = read_join_token_file(request)) return std::move(*token);
    return fetch_join_token(node, api::parse_join_code(unwrap_code(request)).value());
}

JoinToken find_staff_token(const Node& node, const std::string& request,
                           const std::string& organisation, ledger::Post post) {
    auto found = find_join_token(node, request);
    if (found.applicant.organisation != organisation || found.applicant.post != post)
        throw UsageError{"This wallet has not agreed to be " + describe_post(organisation, post) +
                         ". Its owner does that with `" +
                         write_request_command(organisation, post) + "`."};
    return found;
}

}  // namespace client
