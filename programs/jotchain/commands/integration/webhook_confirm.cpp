// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"

namespace programs {

namespace {

void confirm_webhook(const WebhookOptions& options) {
    const auto files = open_webhook_files(options.common.home);
    const auto position = files.read_progress(read_webhook(files, options.name)).position.text();
    const bool was_paused = files.confirm(options.name);
    if (options.common.json)
        return print_json(base::Json::object({{"position", position}, {"was_paused", was_paused}}));
    print("The webhook " + options.name +
          (was_paused ? " continues after " + position + '.' : " was not paused."));
}

}  // namespace

void add_webhook_confirm(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "webhook confirm",
                  .summary = "Let a webhook send again after a restore.",
                  .details = "Start the restored node first. The webhook continues at its position "
                             "in the backup, so the receiver can get a change again.",
                  .example = "jotchain webhook confirm erp"});
    auto& options = command.make_options<WebhookOptions>();
    add_webhook_options(command, options);
    command.set_action([&options] { confirm_webhook(options); });
}

}  // namespace programs
