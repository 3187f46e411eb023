// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "devnet/dev_session.hpp"

namespace programs {

void add_dev(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "dev",
         .summary = "Run a test network with one node and several wallets.",
         .details = "Contracts are registered at the start, and again whenever their files change. "
                    "Only programs on this machine can reach the network.",
         .example = "jotchain dev library.jot --wallet lena=librarian --wallet bob"});
    auto& options = command.make_options<devnet::DevOptions>();
    command.add_list("files", options.files, "sources of contracts");
    command.add_list(
        "--wallet NAME[=ROLE,…]", options.network.wallets,
        "wallet to create, with its roles. Repeat the option for each wallet. The wallet admin "
        "always exists. (default: alice, who has the roles that the template needs, and bob)");
    command.add_text("--template NAME|FILE", options.network.template_name,
                     "contracts with which the network begins: " + setup::list_template_names() +
                         ", or a source file (default: faculty, or none if you pass sources)");
    command.add_text(
        "--home DIR", options.network.home,
        "new data directory, which remains (default: a temporary one, which is deleted)");
    command.add_flag("--sample", options.network.sample,
                     "begin with the sample data of the template");
    command.add_flag("--keep", options.network.keep, "do not delete the temporary data directory");
    command.add_number("--api-port PORT", options.network.api_port, {0, 65'535},
                       "port of the HTTP API and the web page (default: any free port)");
    command.add_flag("--json", options.json, "print JSON lines");
    command.set_action([&options] {
        if (auto& name = options.network.template_name; name.empty())
            name = options.files.empty() ? templates::kFacultyName : "none";
        devnet::run_dev(options);
    });
}

}  // namespace programs
