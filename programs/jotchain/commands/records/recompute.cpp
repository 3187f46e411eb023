// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <ranges>

#include "cli/common_options.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "tables/registers/recomputation.hpp"

namespace programs {

using base::Json;

namespace {

struct RecomputeOptions {
    cli::CommonOptions common;
    tables::RecomputeSettings settings;
};

Json describe_recomputation(const tables::Recomputation& result) {
    Json::Array refused;
    for (const auto& [key, reason] : result.refused)
        refused.push_back(Json::object({{"key", key}, {"reason", reason}}));
    return Json::object({{"of_others", result.of_others},
                         {"outdated", result.outdated},
                         {"recomputed", result.recomputed},
                         {"refused", refused}});
}

void print_recomputation(const tables::Recomputation& result,
                         const tables::RecomputeSettings& settings) {
    constexpr int kShownRefusalsMax = 20;
    if (result.outdated == 0) return print("No record of " + settings.collection + " is outdated.");
    for (const auto& [key, reason] : result.refused | std::views::take(kShownRefusalsMax))
        print(fmt::format("{}: {}", key, reason));
    print(fmt::format("{} outdated: {} {}, {} of other owners, {} refused.", result.outdated,
                      result.recomputed, settings.is_dry_run ? "to recompute" : "recomputed",
                      result.of_others, result.refused.size()));
    if (result.of_others > 0)
        print_error("note: The other owners must run this command for their own records.");
    if (!result.refused.empty())
        print_error("note: `jotchain state " + settings.collection +
                    " --outdated` shows the records that remain.");
}

void recompute_collection(const RecomputeOptions& options) {
    const auto& [common, settings] = options;
    const auto signer = client::open_wallet(common);
    const auto result = tables::recompute_records(
        common.node(), settings, *signer, [](std::size_t done, std::size_t all) {
            if (done < all) print_error(fmt::format("{} of {} records are done.", done, all));
        });
    if (common.json)
        print_json(describe_recomputation(result));
    else
        print_recomputation(result, settings);
    if (!result.refused.empty()) throw ExitCode{1};
}

}  // namespace

void add_recompute(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "recompute",
         .summary = "Apply new or changed formulas to the records of a collection.",
         .details = "A record is outdated if it was last written before a formula was registered. "
                    "The command rewrites these records in batches. It leaves out those of other "
                    "owners, and those that the contract refuses; a refusal gives exit status 1. "
                    "After an interruption, run it again.",
         .example = "jotchain recompute proofs"});
    auto& options = command.make_options<RecomputeOptions>();
    command.add_text("collection", options.settings.collection, "collection with formulas")
        .required();
    command.add_flag("--dry-run", options.settings.is_dry_run, "only count the records");
    command.add_number("--wait SECONDS", options.settings.wait_seconds, {1, 1'000'000},
                       "maximum time to wait for a block, and for its finality");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { recompute_collection(options); });
}

}  // namespace programs
