// SPDX-License-Identifier: Apache-2.0
#include "client/home_owner.hpp"
#include "mail/subscriptions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/webhook_options.hpp"
#include "store/restored_files.hpp"

namespace programs {

namespace {

void confirm_daily_mail(const cli::CommonOptions& common) {
    require_network_in(common.home);
    const bool was_paused =
        store::end_pause(client::become_owner_of(common.home) + '/' + mail::kSubscribersFile);
    if (common.json) return print_json(base::Json::object({{"was_paused", was_paused}}));
    print(was_paused ? "The node sends its mail again." : "The mail was not paused.");
}

}  // namespace

void add_mail_confirm(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "mail confirm",
         .summary = "Let the node send mail again after a restore.",
         .details = "Start the restored node first. The subscribers are those of the backup.",
         .example = "jotchain mail confirm"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options);
    command.set_action([&options] { confirm_daily_mail(options); });
}

}  // namespace programs
