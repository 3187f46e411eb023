// SPDX-License-Identifier: Apache-2.0
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"
#include "webhooks/receiver.hpp"

namespace programs {

namespace {

void try_webhook(const WebhookOptions& options) {
    const auto webhook = read_webhook(open_webhook_files(options.common.home), options.name);
    const auto event = webhooks::test_event(webhook);
    if (const auto failure = webhooks::Receiver{webhook}.send(event, {}))
        throw client::RefusedError{failure->reason};
    if (options.common.json) return print_json(base::Json::object({{"id", event.id}}));
    print("The receiver has accepted the event " + event.id + '.');
}

}  // namespace

void add_webhook_try(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "webhook test",
                  .summary = "Send a signed event of the type webhook.test to the receiver.",
                  .details = "The command sends it itself, so the node need not run.",
                  .example = "jotchain webhook test erp"});
    auto& options = command.make_options<WebhookOptions>();
    add_webhook_options(command, options);
    command.set_action([&options] { try_webhook(options); });
}

}  // namespace programs
