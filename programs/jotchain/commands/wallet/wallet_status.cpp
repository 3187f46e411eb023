// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/unlocked_output.hpp"
#include "wallet/agent/agent_client.hpp"

namespace programs {

using namespace client;

namespace {

void show_unlocked_wallets(const cli::CommonOptions& common) {
    base::Json::Array wallets;
    for (const auto& file : list_wallets_with_agent(common)) {
        const auto unlocked = wallet::find_unlocked_wallet(file);
        if (!unlocked) continue;
        wallets.push_back(describe_unlocked(*unlocked));
        if (!common.json) print(describe_unlocked_time(*unlocked));
    }
    if (common.json) return print_json(base::Json::object({{"unlocked", wallets}}));
    if (wallets.empty()) print("No wallet in " + common.home + " is unlocked.");
}

}  // namespace

void add_wallet_status(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet status",
         .summary = "Show which wallets of the data directory you have unlocked, and until when.",
         .example = "jotchain wallet status"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {});
    command.set_action([&common] { show_unlocked_wallets(common); });
}

}  // namespace programs
