// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"

namespace programs {

namespace {

void remove_webhook(const WebhookOptions& options) {
    const auto files = open_webhook_files(options.common.home);
    require_webhook(files, options.name);
    const auto position = files.find_position(options.name);
    files.remove(options.name);
    if (options.common.json)
        return print_json(base::Json::object(
            {{"position", position ? position->text() : base::Json{}}, {"removed", options.name}}));
    print("Removed the webhook " + options.name + '.');
    if (position)
        print("To continue where it has stopped, add one with --after " + position->text());
}

}  // namespace

void add_webhook_remove(cli::CommandLine& line) {
    auto& command = line.add({.name = "webhook remove",
                              .summary = "Remove a webhook, and print its position.",
                              .details = "The node stops sending within a few seconds.",
                              .example = "jotchain webhook remove erp"});
    auto& options = command.make_options<WebhookOptions>();
    add_webhook_options(command, options);
    command.set_action([&options] { remove_webhook(options); });
}

}  // namespace programs
