// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/register_functions.hpp"

#include <fmt/core.h>

#include <utility>

#include "client/client.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/errors.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

void submit_functions(const cli::CommonOptions& common, jose::Signer& signer,
                      const std::vector<Json>& payloads) {
    Json::Array actions;
    for (const Json& payload : payloads)
        actions.push_back(ledger::register_function_action(
            sign_payload(signer, jose::Typ::function, payload, common.node().clock().now())));
    std::size_t done = 0;
    for (const auto& together :
         split_into_transactions(common.node(), signer.key(), actions, true)) {
        for (std::size_t i = done; i < done + together.size() && !common.json; ++i)
            print(fmt::format("{} version {}", text_of(payloads[i], "name"),
                              number_of(payloads[i], "version")));
        try {
            submit_actions(common, signer, together);
        } catch (const RefusedError& error) {
            const bool is_full = std::string_view{error.what()}.contains("too_many_changes");
            if (is_full || done > 0)
                print_error(fmt::format(
                    "note: {} of {} functions remain. {}the same command continues with them.",
                    payloads.size() - done, payloads.size(),
                    is_full ? "When other admins have approved the open changes, "
                            : "If you run it again, "));
            throw;
        }
        done += together.size();
    }
}

}  // namespace

void register_functions(const cli::CommonOptions& common, std::vector<Json> payloads) {
    std::unique_ptr<jose::Signer> signer;
    register_functions(common, std::move(payloads), signer);
}

void register_functions(const cli::CommonOptions& common, std::vector<Json> payloads,
                        std::unique_ptr<jose::Signer>& signer) {
    const auto& node = common.node();
    bool is_waiting = remove_finished_functions(node, payloads);
    if (!payloads.empty()) {
        refuse_owned_collections(node, payloads);
        if (!signer) signer = open_wallet(common);
        prepare_admin(node, *signer);
        is_waiting = remove_finished_functions(node, payloads) || is_waiting;
        if (!payloads.empty()) return submit_functions(common, *signer, payloads);
    }
    if (common.json) return print_json(Json::object({{"applied", !is_waiting}}));
    print(is_waiting ? "The upgrade waits for other admins. `jotchain proposals` lists its changes."
                     : "There is nothing to upgrade.");
}

}  // namespace programs
