// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void print_sessions(const cli::CommonOptions& common) {
    const auto answer = sign_in(common.node(), "sessions").get("/v1/sessions");
    if (common.json) return print_json(answer);
    if (list_of(answer, "sessions").empty()) print("Nobody is logged in.");
    for (const auto& session : list_of(answer, "sessions"))
        print(text_of(session, "jti") + "  " + text_of(session, "name") + "  expires in " +
              std::to_string(number_of(session, "expires_in")) +
              " s  scopes: " + text_of(session, "scope") +
              (session.find("sign_on") ? "  (session of single sign-on)" : ""));
}

}  // namespace

void add_sessions(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "sessions",
         .summary = "List the access tokens that a node has issued.",
         .details = "The operator of the node sees all tokens, and the sessions of single sign-on, "
                    "which can get new ones. Others see the tokens of their wallet.",
         .example = "jotchain sessions"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options, {.node = true, .wallet = true});
    command.set_action([&options] { print_sessions(options); });
}

}  // namespace programs
