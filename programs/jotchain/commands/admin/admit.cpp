// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_code.hpp"
#include "client/client.hpp"
#include "client/members.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;

namespace {

struct AdmitOptions {
    CommonOptions common;
    std::string request;  // a code or a file
    std::vector<std::string> declined;
    std::vector<std::string> roles;
    bool new_role = false;
};

void print_join_requests(const CommonOptions& common) {
    const auto answer = get(node_url(common), "/v1/join-requests");
    if (common.json) return print_json(answer);
    const auto& requests = list_of(answer, "join_requests");
    if (requests.empty())
        return print(
            "No requests to join are pending on this node. The owner of a wallet sends one with "
            "`jotchain wallet token --send`.");
    for (const auto& request : requests)
        if (const auto applicant = api::read_applicant(text_of(request, "token")))
            print(applicant->code + "  " + base::quote_json(applicant->name));
    print("Anyone can send a request under any name. Ask the person for the code, and then run "
          "`jotchain admit CODE --role ROLE`.");
}

void send_declined_codes(const AdmitOptions& options) {
    base::Json::Array codes;
    for (const auto& given : options.declined) {
        const auto code = api::parse_join_code(text::unwrap_token(given));
        if (!code) throw UsageError{given + " is not a code. `jotchain admit` lists the codes."};
        codes.emplace_back(*code);
    }
    const auto answer =
        sign_in(options.common, "sessions")
            .post("/v1/join-requests/decline", base::Json::object({{"codes", codes}}));
    if (options.common.json) return print_json(answer);
    const auto count = number_of(answer, "declined");
    print("Declined " + std::to_string(count) + (count == 1 ? " request." : " requests."));
}

/// Computes the codes itself, because a malicious node could show its own key under any code.
std::string fetch_join_token(const CommonOptions& common, const std::string& code) {
    const auto answer = get(node_url(common), "/v1/join-requests");
    for (const auto& request : list_of(answer, "join_requests")) {
        auto token = text_of(request, "token");
        const auto applicant = api::read_applicant(token);
        if (!applicant || applicant->code != code) continue;
        if (!common.json) print("The request is from " + base::quote_json(applicant->name) + '.');
        return token;
    }
    throw UsageError{
        "No request to join on this node has the code " + code +
        ". Ask the person for the code again, and to which node the request was sent."};
}

/// The name of a file loses nothing, so that it cannot become a code.
std::string unwrap_code(const std::string& argument) {
    return names_input(argument) ? argument : text::unwrap_token(argument);
}

/// A code comes first, so that a file with the name of a code cannot take its place.
std::string find_token_to_admit(const AdmitOptions& options) {
    if (const auto code = api::parse_join_code(unwrap_code(options.request)))
        return fetch_join_token(options.common, *code);
    if (!names_input(options.request))
        throw UsageError{options.request + " is neither a file nor a code of 16 characters. "
                                           "`jotchain admit` lists the requests to join."};
    return read_wallet_token(options.request);
}

void admit(const AdmitOptions& options) {
    if (!options.declined.empty()) return send_declined_codes(options);
    if (options.request.empty() && !options.roles.empty())
        throw UsageError{"Pass the code of a request to join, or a file with a wallet token."};
    if (options.request.empty()) return print_join_requests(options.common);
    const auto token = find_token_to_admit(options);
    if (!options.new_role) check_roles(node_url(options.common), options.roles);
    submit_actions(options.common, {ledger::register_wallet_action(
                                       token, {options.roles.begin(), options.roles.end()})});
}

}  // namespace

void add_admit(CommandLine& line) {
    auto& command = line.add(
        {.name = "admit",
         .summary = "Register a wallet, or list the requests to join.",
         .details =
             "Only admins can register a wallet. Its owner runs `jotchain wallet token --send` and "
             "tells you the code, or gives you the output of `jotchain wallet token` as a file.",
         .example = "jotchain admit 7K3M-Q9TD-0XWB-52HC --role registrar"});
    auto& options = command.make_options<AdmitOptions>();
    const auto request = command.add_text(
        "request", options.request,
        "code of a request to join, or file with a wallet token (default: list the requests)");
    command
        .add_list("--decline CODE", options.declined,
                  "remove this request from the node. Repeat the option for each request.")
        .excludes(request);
    command.add_list("--role ROLE", options.roles,
                     "role of the wallet: admin, miner, witness, or a role that a contract uses. "
                     "Repeat the option for each role.");
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { admit(options); });
}

}  // namespace programs
