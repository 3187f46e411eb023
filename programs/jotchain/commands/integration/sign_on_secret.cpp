// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "oidc/provider_text.hpp"
#include "oidc/settings.hpp"
#include "os/whole_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/secret_input.hpp"
#include "text/saved_text.hpp"

namespace programs {

namespace {

void store_client_secret(const cli::CommonOptions& common) {
    const auto& home = common.home;
    const auto given = ask_for_secret(home, "Client secret: ");
    const auto secret = text::trim_blanks(given.bytes);
    if (!oidc::is_printable(secret))
        throw client::UsageError{"The client secret must be one line of ASCII, and not empty. "
                                 "Nothing was changed."};
    const auto file = std::string{"/"} + oidc::kSecretFile;
    os::write_file(client::become_owner_of(home) + file, secret, 0600);
    if (common.json) return print_json(base::Json::object({{"file", home + file}}));
    print("The secret is in " + home + file + ". Check it with `jotchain sign-on test`.");
}

}  // namespace

void add_sign_on_secret(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "sign-on secret",
         .summary = "Store the client secret that the provider has given this node.",
         .details = "The command asks on the terminal, or reads the first line of stdin. It "
                    "replaces an earlier secret, and the node needs no restart.",
         .example = "jotchain sign-on secret --home /var/lib/jotchain"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options);
    command.set_action([&options] { store_client_secret(options); });
}

}  // namespace programs
