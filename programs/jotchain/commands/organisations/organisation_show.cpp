// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <utility>
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationShowOptions {
    cli::CommonOptions common;
    std::string id;
};

std::string format_staff_line(const Json& wallet) {
    const auto roles = texts_of(wallet, "roles");
    return fmt::format(
        "{}  {}  {}{}{}{}{}", text_of(wallet, "id"), base::quote_json(text_of(wallet, "name")),
        roles.empty() ? "-" : join(roles, ","), flag_of(wallet, "manager") ? "  manager" : "",
        wallet.find("held") ? "  a node holds the key" : "",
        flag_of(wallet, "confirmed") ? "" : "  not confirmed",
        wallet.find("revoked") ? "  revoked" : "");
}

std::string describe_waiting(const Json& appointment) {
    if (!appointment.find("not_before")) return {};
    if (flag_of(appointment, "confirmed")) return "; can take office now";
    return "; can take office from " +
           base::utc_text(base::Time{number_of(appointment, "not_before")});
}

std::string format_appointment(const Json& appointment) {
    const auto nodes = texts_of(appointment, "nodes");
    auto state = nodes.empty() ? "not confirmed" : "confirmed only for the nodes of " + join(nodes);
    if (flag_of(appointment, "confirmed")) state = "confirmed";
    if (appointment.find("cancelled")) state = "cancelled";
    return fmt::format("{}: the admins have appointed {}; {}{}", number_of(appointment, "number"),
                       text_of(appointment, "manager"), state, describe_waiting(appointment));
}

void show_organisation(const OrganisationShowOptions& options) {
    const auto organisation = request_organisation(options.common.node(), options.id);
    if (options.common.json) return print_json(organisation);
    const auto roles = texts_of(organisation, "roles");
    print_row("name", text_of(organisation, "name"));
    if (organisation.find("suspended"))
        print_row(organisation.find("left") ? "has left" : "suspended",
                  fmt::format("since block {}", number_of(organisation, "suspended")));
    print_row("may give", roles.empty() ? "no roles" : join(roles, ","));
    for (const char* name = "staff"; const Json& wallet : list_of(organisation, "staff"))
        print_row(std::exchange(name, ""), format_staff_line(wallet));
    for (const Json& appointment : list_of(organisation, "appointments"))
        print_row("appointment", format_appointment(appointment));
}

}  // namespace

void add_organisation_show(cli::CommandLine& line) {
    auto& command = line.add({.name = "organisation show",
                              .summary = "Show an organisation with its staff.",
                              .example = "jotchain organisation show alpha"});
    auto& options = command.make_options<OrganisationShowOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { show_organisation(options); });
}

}  // namespace programs
