// SPDX-License-Identifier: Apache-2.0
#include <utility>

#include "api/access/join_code.hpp"
#include "base/loose_json.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "setup/invitation.hpp"

namespace programs {

using namespace client;
using base::Json;
using ledger::Post;

namespace {

struct OrganisationInviteOptions {
    cli::CommonOptions common;
    std::string id;
    std::string origin;
    bool manager = false;
    bool server = false;
};

std::string describe_admission(const std::string& id, Post post) {
    switch (post) {
        case Post::staff: return "a manager runs:\n  jotchain admit CODE --role ROLE";
        case Post::first_manager:
            return "an admin creates the organisation, with the roles that it may give:\n  "
                   "jotchain admit CODE --name NAME --role ROLE";
        case Post::manager:
            return "an admin runs:\n  jotchain organisation appoint " + id + " CODE";
    }
    std::unreachable();
}

bool is_loopback_url(const std::string& url) {
    return url.contains("://127.") || url.contains("://localhost") || url.contains("://[::1]");
}

/// On a server, commands use a loopback address.
std::string find_address_for_others(const Node& node) {
    if (!is_loopback_url(node.address())) return node.address();
    const auto origin = base::loose::text_or_empty(node.get("/v1/network"), "origin");
    return origin.empty() ? node.address() : origin;
}

std::string choose_link_origin(const OrganisationInviteOptions& options, const Node& node) {
    auto origin = options.origin.empty() ? find_address_for_others(node) : options.origin;
    if (!origin.starts_with("https://") && !origin.starts_with("http://"))
        throw UsageError{"--url must begin with https:// or http://."};
    while (origin.ends_with('/')) origin.pop_back();
    if (is_loopback_url(origin))
        print_error("note: This address works only on this machine. Pass the node's public one "
                    "with --url.");
    return origin;
}

void print_invitation_with_node(const OrganisationInviteOptions& options, const Node& node) {
    const auto link = setup::write_invitation(
        {choose_link_origin(options, node), request_network_id(node), options.id});
    const auto command = "sudo jotchain setup --domain NAME --join '" + link + "'";
    if (options.common.json)
        return print_json(Json::object({{"command", command}, {"link", link}}));
    if (options.server) {
        print("Run this command on the new server, with its host name as NAME:\n  " + command);
        return print("Its page then shows a code. With it, a manager of " + options.id +
                     " runs this, with the roles that the server needs to read private values:\n  "
                     "jotchain admit CODE --role reads_TABLE");
    }
    print("Send this link to a new organisation:\n  " + link);
    print("It runs this command on its server, with its host name as NAME:\n  " + command);
    print("Its page then shows a code. Ask for it. Then an admin runs:\n  jotchain admit CODE "
          "--role ROLE");
}

void print_invitation(const OrganisationInviteOptions& options) {
    const auto& id = options.id;
    if (!id.empty() || options.manager || options.server) check_organisation_id(id);
    const auto& node = options.common.node();
    require_version_2(node, "An organisation");
    if (options.server) request_organisation(node, id);  // throws if it does not exist
    if (id.empty() || options.server) return print_invitation_with_node(options, node);
    const auto origin = choose_link_origin(options, node);
    const bool exists = node.find("/v1/state/roles/organisation." + id).has_value();
    if (options.manager) request_organisation(node, id);  // throws if it does not exist
    auto post = exists ? Post::staff : Post::first_manager;
    if (options.manager) post = Post::manager;
    const auto link = origin + "/#welcome/join/" + id +
                      (post == Post::staff ? "" : std::string{"/"} + api::name_of(post));
    const auto request = write_request_command(id, post) + " --node " + origin;
    if (options.common.json)
        return print_json(
            Json::object({{"command", request}, {"link", link}, {"post", api::name_of(post)}}));
    print("With this link, a person asks to be " + describe_post(id, post) + ':');
    print("  " + link);
    print("Without a browser, these commands do the same:");
    print("  jotchain wallet new --name NAME");
    print("  " + request);
    print("Both show a code. Ask the person for it. Then " + describe_admission(id, post));
}

}  // namespace

void add_organisation_invite(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation invite",
         .summary = "Print the link with which an organisation or its staff asks to join.",
         .details = "The link gives no rights. Without an id, it is for `jotchain setup --join`, "
                    "which makes the manager and the node of a new organisation. With an id, it "
                    "opens a page that makes only a person's wallet. `jotchain admit` grants the "
                    "request.",
         .example = "jotchain organisation invite --url https://register.example.org"});
    auto& options = command.make_options<OrganisationInviteOptions>();
    command.add_text("id", options.id,
                     "id of an existing organisation, or of a new one that runs no node");
    command.add_text(
        "--url URL", options.origin,
        "address at which others reach the node (default: the one that this command uses, or on "
        "the server its --api-origin)");
    const auto manager = command.add_flag("--manager", options.manager,
                                          "invite a manager for `jotchain organisation appoint`");
    command
        .add_flag("--server", options.server,
                  "print the command that adds a further server to this organisation")
        .excludes(manager);
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { print_invitation(options); });
}

}  // namespace programs
