// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

void print_organisations(const cli::CommonOptions& common) {
    const auto answer = common.node().get("/v1/organisations");
    if (common.json) return print_json(answer);
    const auto& organisations = list_of(answer, "organisations");
    if (organisations.empty())
        return print(
            "This network has no organisations. `jotchain organisation invite ID` begins one.");
    for (const Json& one : organisations) {
        const auto roles = texts_of(one, "roles");
        print(fmt::format("{}  {}  staff: {}  roles: {}{}", text_of(one, "id"),
                          base::quote_json(text_of(one, "name")), number_of(one, "staff_count"),
                          roles.empty() ? "-" : join(roles, ","),
                          one.find("suspended") ? "  suspended" : ""));
    }
}

}  // namespace

void add_organisation_list(cli::CommandLine& line) {
    auto& command = line.add({.name = "organisation list",
                              .summary = "List the organisations and the roles that each may give.",
                              .example = "jotchain organisation list"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { print_organisations(common); });
}

}  // namespace programs
