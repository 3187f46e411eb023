// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <vector>

#include "cli/common_options.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "wallet/agent/agent_client.hpp"

namespace programs {

using namespace client;

namespace {

void lock_wallets(const cli::CommonOptions& common) {
    base::Json::Array locked;
    for (const auto& file : list_wallets_with_agent(common)) {
        if (!wallet::lock_wallet(file)) continue;
        locked.emplace_back(file.stem().string());
        if (!common.json) print("Locked " + file.string() + '.');
    }
    if (common.json) return print_json(base::Json::object({{"locked", locked}}));
    if (locked.empty()) print("Nothing was unlocked.");
}

}  // namespace

void add_wallet_lock(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet lock",
         .summary = "Lock the wallets that you have unlocked.",
         .details = "Without --wallet, it locks all wallets of the data directory. Commands then "
                    "ask for the passphrase again. A running node keeps its key.",
         .example = "jotchain wallet lock"});
    auto& common = command.make_options<cli::CommonOptions>();
    command.add_text("--wallet NAME", common.wallet,
                     "only this wallet: the name of its file without .jwe");
    add_common_options(command, common, {});
    command.set_action([&common] { lock_wallets(common); });
}

}  // namespace programs
