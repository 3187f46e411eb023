// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "launch/node_options.hpp"
#include "mail/address.hpp"
#include "mail/letters.hpp"
#include "mail/password.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

struct MailTestOptions {
    launch::NodeOptions node;
    std::string recipient;
};

void send_test_mail(MailTestOptions& options) {
    check_node_options(options.node);
    const auto& settings = options.node.node.mail;
    const auto& recipient = options.recipient;
    if (!settings)
        throw client::UsageError{"The settings name no mail server. Set mail_server, mail_from "
                                 "and mail_link, as `jotchain config example` describes."};
    if (!settings->mistake.empty()) throw client::UsageError{settings->mistake};
    if (!mail::is_address(recipient))
        throw client::UsageError{"The recipient must be an address such as anna@example.org."};
    if (!settings->password_file_problem.empty())
        print_error("warning: " + settings->password_file_problem);
    const auto server =
        mail::add_password(*settings, client::ActingAsOwner{options.node.common.home}.home());
    if (!server) throw client::UsageError{server.error().reason};
    const auto message = mail::write_message(
        settings->sender, recipient, mail::write_test_letter(settings->node_url), client::now());
    if (const auto failure = http::send_mail(*server, settings->sender, recipient, message, {}))
        throw client::RefusedError{"The test has failed. " + failure->reason +
                                   (failure->answer.empty() ? "" : " It says: " + failure->answer)};
    if (options.node.common.json) return print_json(base::Json::object({{"to", recipient}}));
    print("The server has accepted the mail for " + recipient + '.');
}

}  // namespace

void add_mail_try(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "mail test",
         .summary = "Send a test mail with the settings of the node.",
         .details = "The command takes the options of `jotchain node`, and sends the mail itself, "
                    "so the node need not run. A node reads changed settings at its next start.",
         .example = "jotchain mail test anna@example.org"});
    auto& options = command.make_options<MailTestOptions>();
    command.add_text("recipient", options.recipient, "address that gets the mail").required();
    launch::add_node_options(command, options.node);
    command.set_action([&options] { send_test_mail(options); });
}

}  // namespace programs
