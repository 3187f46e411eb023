// SPDX-License-Identifier: Apache-2.0
#include <map>
#include <utility>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/submitting/resubmission.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ResubmitOptions {
    cli::CommonOptions common;
    std::vector<std::string> ids;
};

/// Waits until the transaction that replaces the lost one is final, and prints the block.
void print_block_of(const cli::CommonOptions& common, const Node& node, const std::string& lost,
                    const Submission& submitted) {
    const auto& id = submitted.id;
    const auto found =
        wait_until_final(node, wait_until_saved(node, id, kBlockWaitSeconds), kFinalWaitSeconds);
    const auto height = number_of(found, "height");
    if (common.json)
        return print_json(Json::object({{"height", height}, {"id", id}, {"lost", lost}}));
    print("in block " + std::to_string(height) + ": " + id +
          (id == lost ? "" : ", which replaces " + lost));
    if (submitted.is_proposal) report_change(node, id, "Proposed.", false);
}

void print_nothing_lost(const cli::CommonOptions& common) {
    if (!common.json) print("No transaction of this wallet is dropped or lost.");
}

void resubmit(const ResubmitOptions& options) {
    const auto& common = options.common;
    const auto& node = common.node();
    auto ids = options.ids;
    // Do not ask for the passphrase if no wallet has lost a transaction.
    if (ids.empty() && number_of(member_of(node.get("/v1/status"), "lost"), "count") == 0)
        return print_nothing_lost(common);
    const auto signer = open_wallet(common);
    if (ids.empty())
        ids = texts_of(node.get("/v1/wallets/" + base::text(signer->key().id())), "lost");
    if (ids.empty()) return print_nothing_lost(common);
    std::vector<std::pair<std::string, Submission>> submitted;  // with the lost id
    std::map<std::int64_t, std::string> sent;
    std::size_t failed = 0;
    const auto attempt = [&failed](const std::string& id, const auto& action) {
        try {
            action();
        } catch (const UnknownOutcomeError&) {
            throw;
        } catch (const RefusedError& why) {
            ++failed;
            print_error(id + ": " + why.what());
        }
    };
    for (const auto& id : ids)
        attempt(id, [&] {
            submitted.emplace_back(id,
                                   submit_again(common.node(), *signer, id, !options.ids.empty(),
                                                sent, answer_doubts(options.common)));
        });
    for (const auto& pair : submitted)
        attempt(pair.first, [&] { print_block_of(common, node, pair.first, pair.second); });
    if (failed > 0)
        throw RefusedError{std::to_string(failed) + " of " + std::to_string(ids.size()) +
                           " transactions could not be submitted again. The reasons are above."};
}

}  // namespace

void add_resubmit(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "resubmit",
         .summary = "Submit the actions of dropped and lost transactions again.",
         .details =
             "A transaction is dropped if the node had accepted it, but it is now neither pending "
             "nor in the chain. It is lost once no block can take it any more. `jotchain status` "
             "lists both kinds. The command makes sure that each applies only once. Their actions "
             "apply after all that has happened since, and may overwrite newer values.",
         .example = "jotchain resubmit"});
    auto& options = command.make_options<ResubmitOptions>();
    command.add_list("id", options.ids,
                     "ids of the transactions (default: all of the wallet that need no check)");
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { resubmit(options); });
}

}  // namespace programs
