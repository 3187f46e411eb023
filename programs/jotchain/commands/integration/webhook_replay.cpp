// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"

namespace programs {

namespace {

struct WebhookReplayOptions : WebhookOptions {
    std::string after;
};

void replay_webhook(const WebhookReplayOptions& options) {
    const auto& home = options.common.home;
    std::optional<api::ChangePosition> after;
    if (!options.after.empty()) after = read_after_option(home, options.after);
    const auto files = open_webhook_files(home);
    auto webhook = read_webhook(files, options.name);
    webhook.after = after.value_or(files.read_progress(webhook).position);
    files.write(webhook);
    if (options.common.json)
        return print_json(
            base::Json::object({{"name", webhook.name}, {"position", webhook.after.text()}}));
    print("The webhook " + webhook.name + " continues after " + webhook.after.text() + '.');
}

}  // namespace

void add_webhook_replay(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "webhook replay",
         .summary = "Send changes again, skip some, or end the pause after a failure.",
         .details = "Without --after, the node tries the first change that waits at once. A "
                    "change keeps its id, however often it is sent.",
         .example = "jotchain webhook replay erp --after 1200"});
    auto& options = command.make_options<WebhookReplayOptions>();
    add_webhook_options(command, options);
    command.add_text("--after POSITION", options.after, kAfterHelp);
    command.set_action([&options] { replay_webhook(options); });
}

}  // namespace programs
