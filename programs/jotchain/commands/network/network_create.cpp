// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/network_options.hpp"
#include "setup/fault_tolerance.hpp"
#include "setup/new_network.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct NetworkCreateOptions {
    cli::CommonOptions common;
    setup::NewNetwork network;         // empty `founder`: the name of the wallet, or "founder"
    std::vector<std::string> wallets;  // FILE[=ROLE,…]
    std::string template_name;
    std::string organisation;  // ID[=NAME]
    bool single_admin = false;
    bool is_open = false;
    bool is_closed = false;  // changes nothing
    /// Allows an older protocol version and a retired template.  The migration from format 0 needs
    /// this, and so do the tests of old blocks.
    bool is_earlier = false;
};

/// Reads FILE[=ROLE,…].
Json wallet_action(const std::string& option) {
    const auto equals = option.rfind('=');
    const auto token = read_wallet_token(option.substr(0, equals));
    const auto roles =
        cli::split_list(equals == std::string::npos ? "" : option.substr(equals + 1));
    return ledger::register_wallet_action(token, {roles.begin(), roles.end()});
}

bool has_role(const Json& action, const char* role) {
    const auto& roles = *action.find("roles")->array();
    return std::ranges::find(roles, Json{role}) != roles.end();
}

std::size_t count_with_role(const std::vector<Json>& wallets, const char* role) {
    return static_cast<std::size_t>(std::ranges::count_if(
        wallets, [role](const Json& action) { return has_role(action, role); }));
}

std::string describe(std::size_t witnesses, const setup::FaultTolerance& tolerance) {
    const auto count = std::to_string(witnesses) + (witnesses == 1 ? " witness" : " witnesses");
    if (tolerance.offline == 0)
        return count + ": finality requires that " + (witnesses == 1 ? "it is" : "all are") +
               " online and honest. With 4 witnesses, 1 may be offline or malicious.";
    const auto offline = std::to_string(tolerance.offline);
    if (tolerance.malicious == 0)
        return count + ": finality survives " + offline +
               " that is offline, but none that is malicious. With 4 witnesses, 1 may be "
               "malicious.";
    return count + ": " + offline + " may be offline, or " + std::to_string(tolerance.malicious) +
           " may be malicious, and blocks still become final.";
}

setup::FirstOrganisation read_organisation_option(const std::string& option) {
    const auto equals = option.find('=');
    if (equals == 0) throw UsageError{"--organisation needs an id, as in alpha=\"Alpha Labs\"."};
    return {option.substr(0, equals),
            equals == std::string::npos ? option : option.substr(equals + 1)};
}

/// Says what the founder can do with the template, and what is still missing.
void print_template_advice(const setup::NewNetwork& network, const std::string& home) {
    const auto& contracts = network.contracts;
    const auto list = [](const std::set<std::string>& roles, const char* separator) {
        return join({roles.begin(), roles.end()}, separator);
    };
    if (contracts.admin_roles() != contracts.reader_roles())
        print("For the template, your wallet has the roles " + list(contracts.admin_roles(), ", ") +
              '.');
    if (!contracts.surplus_roles().empty())
        print("One wallet cannot have that many roles, so give these to others with `jotchain "
              "roles`: " +
              list(contracts.surplus_roles(), ", "));
    if (const auto& id = network.organisation.id; !id.empty())
        return print("You are the manager of the organisation " + id +
                     ". `jotchain organisation invite` adds staff and other organisations.");
    if (!contracts.needs_organisation()) return;
    const auto roles = list(contracts.all_roles(), ",");
    print("The records of this template belong to organisations. When the node runs, create yours "
          "with: jotchain organisation create ID --name NAME" +
          (roles.empty() ? "" : " --role " + roles) + " --home " + home);
}

void create_network(NetworkCreateOptions options) {
    const auto& common = options.common;
    setup::refuse_existing_network(common.home);
    auto& network = options.network;
    if (!options.is_earlier) {
        setup::require_present_version(network.protocol_version);
        setup::require_offered(options.template_name);
    }
    network.is_closed = !options.is_open;
    auto& wallets = network.wallets;
    for (const auto& wallet : options.wallets) wallets.push_back(wallet_action(wallet));
    if (count_with_role(wallets, "admin") == 0 && !options.single_admin)
        throw UsageError{
            "The network would have only one admin. If the key of the only admin is lost, nobody "
            "can register or revoke wallets any more. Anyone who steals it can take over the "
            "network. Pass two more admins with --wallet FILE=admin, of whom any two can approve "
            "important changes. Or accept the risk with --single-admin."};
    if (network.founder.empty()) network.founder = wallet_name(common);
    if (network.founder.empty()) network.founder = "founder";
    check_name(network.name);
    check_name(network.founder);
    network.contracts = setup::NetworkTemplate{options.template_name, network.protocol_version};
    network.organisation = read_organisation_option(options.organisation);
    if (const auto params = setup::params_of(network); network.protocol_version >= 2) {
        if (params.miner_spacing > 1)
            print_error("warning: With three or more miners, a miner_spacing above 1 excludes "
                        "follow-up blocks, so a change needs seconds to become final.");
        if (params.checkpoint_interval > 1)
            print_error("warning: A checkpoint_interval above 1 makes finality slower, and can "
                        "never be changed.");
    }
    const auto signer = open_wallet(common, Consent::passphrase);  // it signs blocks

    for (const Json& wallet : wallets)
        if (has_role(wallet, "witness"))
            network.first_witnesses.push_back(
                jose::parse_jws(*wallet.find("token")->string(), jose::Typ::wallet)->kid);
    const auto admins = count_with_role(wallets, "admin") + 1;       // and the founder
    const auto witnesses = count_with_role(wallets, "witness") + 1;  // and the founder
    if (!common.json) network.report_block = print;
    const auto genesis =
        setup::write_genesis_file(network, *signer, common.home, store::DataDir{common.home});

    const auto id = genesis.network.hex();
    const auto tolerance = setup::fault_tolerance(witnesses);
    if (common.json)
        return print_json(
            Json::object({{"closed", network.is_closed},
                          {"id", id},
                          {"malicious_tolerated", static_cast<std::int64_t>(tolerance.malicious)},
                          {"name", network.name},
                          {"offline_tolerated", static_cast<std::int64_t>(tolerance.offline)},
                          {"torrent", genesis.torrent.hex()},
                          {"witnesses", static_cast<std::int64_t>(witnesses)}}));
    print(std::string{"Created the "} + (network.is_closed ? "closed" : "open") + " network " +
          network.name + ". Its id is " + id + ".");
    print(network.is_closed ? "Only registered wallets can read it."
                            : "Anyone who has its link or reaches a node can read all but the "
                              "private values. It can never be closed.");
    print(describe(witnesses, tolerance));
    if (admins == 2)
        print("2 admins: both must approve important changes, so neither can be replaced against "
              "their will. Use 3 admins, so that any 2 can approve.");
    print_template_advice(network, common.home);
    print("Start the node with: jotchain node --mine --home " + common.home);
}

}  // namespace

void add_network_create(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "network create",
         .summary = "Create a network.",
         .details = "Your wallet becomes its first admin, miner and witness, and may read private "
                    "values. The command writes the "
                    "first three blocks, which define the network. `jotchain node` starts it.",
         .example = "jotchain network create --name registry --template faculty "
                    "--wallet bob.token=admin,miner"});
    auto& options = command.make_options<NetworkCreateOptions>();
    command.add_text("--name NAME", options.network.name, "name of the network").required();
    command.add_list(
        "--wallet FILE[=ROLE,…]", options.wallets,
        "register the wallet of this wallet token, with these roles. Repeat the option "
        "for each wallet.");
    command.add_flag("--single-admin", options.single_admin,
                     "allow a network with only one admin. If the admin's key is lost, nobody can "
                     "register or revoke wallets any more.");
    const auto open = command.add_flag("--open", options.is_open,
                                       "let anyone who has the link read all but the private "
                                       "values. This cannot be changed later.");
    command
        .add_flag("--closed", options.is_closed,
                  "let only registered wallets read the network, which is the default")
        .excludes(open);
    command.add_flag("--earlier", options.is_earlier, "").hidden();
    command.add_text("--template NAME|FILE", options.template_name,
                     "contracts with which the network begins: " + setup::list_template_names() +
                         ", or a source file (required)");
    command.add_text("--organisation ID[=NAME]", options.organisation,
                     "create this organisation, with your wallet as its manager. A wallet never "
                     "leaves its organisation.");
    command.add_text("--founder NAME", options.network.founder,
                     "name of your wallet in the network (default: the name from `jotchain wallet "
                     "new`)");
    add_network_options(command, options.network);
    add_common_options(command, options.common, {.passphrase = true});
    command.set_action([&options] { create_network(options); });
}

}  // namespace programs
