// SPDX-License-Identifier: Apache-2.0
#include "base/json.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "mail/password.hpp"
#include "os/whole_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/secret_input.hpp"
#include "text/saved_text.hpp"

namespace programs {

namespace {

void store_mail_password(const cli::CommonOptions& common) {
    const auto given = ask_for_secret(common.home, "Mail password: ");
    const auto password = text::trim_zero_width(given.bytes);
    if (password.empty() || base::has_control(password))
        throw client::UsageError{"The password must be one line without control characters, and "
                                 "not empty. Nothing was changed."};
    const auto file = std::string{"/"} + mail::kPasswordFile;
    os::write_file(client::become_owner_of(common.home) + file, password, 0600);
    if (common.json) return print_json(base::Json::object({{"file", common.home + file}}));
    print("The password is in " + common.home + file +
          ". Check it with `jotchain mail test ADDRESS`. If the settings have mail_password_file, "
          "remove it and start the node again.");
}

}  // namespace

void add_mail_password(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "mail password",
         .summary = "Store the password with which the node logs in to the mail server.",
         .details = "The command asks on the terminal, or reads the first line of stdin. The node "
                    "uses the password from its next attempt on, and its backups have it.",
         .example = "jotchain mail password --home /var/lib/jotchain"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options);
    command.set_action([&options] { store_mail_password(options); });
}

}  // namespace programs
