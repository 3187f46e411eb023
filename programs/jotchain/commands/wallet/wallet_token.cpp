// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_code.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/node.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/post_option.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletTokenOptions {
    cli::CommonOptions common;
    std::string name;
    std::string network;
    std::string new_key_of;
    std::string organisation;
    ledger::Post post = ledger::Post::staff;
    std::optional<std::int64_t> left_at;  // height of a block
    bool send = false;
};

std::string sign_join_token(const WalletTokenOptions& options, const std::string& name,
                            const base::NetworkId& network) {
    if (options.organisation.empty())
        return sign_wallet_token(*open_wallet(options.common), name, &network);
    check_organisation_id(options.organisation);
    if (options.left_at) {
        print_error("note: With this token, you agree that " + options.organisation +
                    " returns to the network.");
        return sign_resume_token(*open_wallet(options.common), name, network, options.organisation,
                                 *options.left_at);
    }
    print_error("note: With this token, you agree to be " +
                describe_post(options.organisation, options.post) +
                ". A wallet never leaves its organisation, whose managers can revoke it.");
    return sign_staff_token(*open_wallet(options.common), name, network, options.organisation,
                            options.post);
}

/// Computes the code itself, because a malicious node could answer with the code of its own key.
void send_join_request(const WalletTokenOptions& options, const std::string& name) {
    const auto& node = options.common.node();
    const auto network =
        parse_network_id(options.network.empty() ? text_of(node.get("/v1/welcome"), "network")
                                                 : unwrap_hex_id(options.network));
    const auto token = sign_join_token(options, name, network);
    node.post("/v1/join-requests", token, "application/jwt");
    const auto applicant = api::read_applicant(token).value();
    if (options.common.json)
        return print_json(base::Json::object(
            {{"code", applicant.code}, {"name", name}, {"wallet", base::text(applicant.key)}}));
    print("Your request to join is pending on the node at " + node.address() + ". Its code is " +
          applicant.code + '.');
    print(options.organisation.empty() || options.post != ledger::Post::staff
              ? "Tell the code to an admin who knows you. The admin runs `jotchain admit CODE` "
                "with the same node."
              : "Tell the code to a manager of " + options.organisation +
                    " who knows you. The manager runs `jotchain admit CODE` with the same node.");
}

void print_wallet_token(const WalletTokenOptions& options) {
    const auto name = options.name.empty() ? wallet_name(options.common) : options.name;
    if (name.empty())
        throw UsageError{"The wallet " + find_wallet_file(options.common) +
                         " has no name yet. Pass one with --name."};
    if (options.send) return send_join_request(options, name);
    std::optional<base::NetworkId> network;
    if (!options.network.empty()) network = parse_network_id(unwrap_hex_id(options.network));
    if (!options.organisation.empty() && !network)
        throw UsageError{"--organisation needs --send or --network."};
    if (!options.organisation.empty()) return print(sign_join_token(options, name, *network));
    std::optional<base::WalletId> wallet;
    if (!options.new_key_of.empty()) wallet = parse_wallet_id(options.new_key_of);
    print(sign_wallet_token(*open_wallet(options.common), name, network ? &*network : nullptr,
                            wallet ? &*wallet : nullptr));
}

}  // namespace

void add_wallet_token(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet token",
         .summary = "Print a wallet token, which an admin needs to register the wallet.",
         .details = "The token contains the name and the public key. It is valid for 30 days.",
         .example = "jotchain wallet token --name Alice --network 0000003f… > alice.token"});
    auto& options = command.make_options<WalletTokenOptions>();
    const auto network =
        command.add_text("--network ID", options.network,
                         "id of the network (default: none, for `jotchain network create`)");
    command.add_text("--name NAME", options.name,
                     "name under which the network shows the wallet (default: the name from "
                     "`jotchain wallet new`)");
    const auto send = command.add_flag("--send", options.send,
                                       "send the token to the node as a request to join its "
                                       "network, and print the code for the admin");
    const auto organisation = command.add_text("--organisation ID", options.organisation,
                                               "agree to be staff of this organisation, "
                                               "permanently. A registered wallet can do this too.");
    add_post_option(command, options.post, organisation);
    command
        .add_number("--resume HEIGHT", options.left_at, {1, base::kJsonIntegerMax},
                    "as a manager, agree instead that the organisation returns, which has left in "
                    "this block; for `jotchain organisation resume`")
        .needs(organisation)
        .excludes(send);
    command
        .add_text("--new-key-of ID", options.new_key_of,
                  "make a token for `jotchain wallet set-key` instead, which replaces the key of "
                  "the wallet with this id; needs --network")
        .needs(network)
        .excludes(send)
        .excludes(organisation);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { print_wallet_token(options); });
}

}  // namespace programs
