// SPDX-License-Identifier: Apache-2.0
#include "api/rights/departure.hpp"

#include "api/rights/read_rights.hpp"
#include "api/status/advice.hpp"
#include "private_data/snapshot.hpp"
#include "registers/catalog.hpp"

namespace api {

std::optional<ledger::Wallet> find_departed_wallet(const engine::View& view) {
    if (view.private_values == nullptr || !view.private_values->runs_alone) return std::nullopt;
    auto wallet = find_node_wallet(view);
    if (!wallet || !wallet->staff || !wallet->revoked) return std::nullopt;
    // A wallet that its own manager has revoked gets nothing back.
    const auto record =
        registers::read_record(view.tip->state, {"wallets", base::text(wallet->id)});
    if (record.find("revoked") != nullptr) return std::nullopt;
    wallet->revoked.reset();
    return wallet;
}

bool may_take_along(const ledger::State& state, const ledger::Wallet& wallet,
                    const ledger::PrivateValue& value) {
    if (!value.organisations.empty())
        return value.organisations.contains(std::string{wallet.organisation()});
    const auto sender = ledger::find_wallet(state, value.sender);
    return sender && sender->organisation() == wallet.organisation();
}

bool may_lack_erasures(const engine::View& view, const NodeInfo& info) {
    const auto& values = view.private_values;
    if (values == nullptr || !values->runs_alone || values->deleted_by_members.empty())
        return false;
    return view.members.empty() || is_cut_off(view, info) || find_departed_wallet(view);
}

}  // namespace api
