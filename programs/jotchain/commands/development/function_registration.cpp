// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/function_registration.hpp"

#include <fmt/core.h>

#include <utility>

#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/transactions.hpp"
#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// Returns true if one transaction can propose all these actions as a change.
bool fit_in_transaction(const std::vector<Json>& actions, jose::Signer& signer,
                        std::int64_t gas_max) {
    constexpr std::size_t kReserve = 100;  // bytes; the real token has longer numbers
    const auto proposal = Json::object({{"action", "propose_change"}, {"actions", actions}});
    const auto token = jose::sign_token(signer, jose::Typ::transaction,
                                        ledger::tx_payload({{}, 1, {}, {}, {proposal}}));
    const auto bytes = token.size() + kReserve;
    const auto gas = ledger::kTxGas + ledger::kTokenByteGas * static_cast<std::int64_t>(bytes) +
                     ledger::gas_of(*ledger::find_protocol_action("propose_change"), proposal);
    return actions.size() <= ledger::kActionsMax && bytes <= ledger::kEntryBytesMax &&
           gas <= gas_max;
}

}  // namespace

void register_functions(const CommonOptions& common, jose::Signer& signer,
                        const std::vector<Json>& payloads) {
    const auto network = get(node_url(common), "/v1/network");
    const auto gas_max = number_of(member_of(network, "params"), "tx_gas_max");
    std::vector<Json> together;
    for (auto payload : payloads) {
        payload.set("iat", now().seconds);
        auto one = ledger::register_function_action(
            jose::sign_token(signer, jose::Typ::function, base::write_json(payload)));
        together.push_back(one);
        if (together.size() > 1 && !fit_in_transaction(together, signer, gas_max)) {
            together.pop_back();
            submit_actions(common, signer, std::exchange(together, {std::move(one)}));
        }
        if (!common.json)
            print(fmt::format("{} version {}", text_of(payload, "name"),
                              number_of(payload, "version")));
    }
    submit_actions(common, signer, std::move(together));
}

}  // namespace programs
