// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice/ballot_readers.hpp"

#include <fmt/format.h>

#include <set>
#include <vector>

#include "api/status/wallet_names.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/access/readers.hpp"
#include "registers/catalog.hpp"

namespace api {

std::string warn_of_ballot_readers(const engine::View& view, const NodeInfo& info) {
    const auto& state = view.tip->state;
    std::vector<base::WalletId> readers;
    std::set<std::string> roles;
    for (const auto& id : info.service_accounts) {
        const auto wallet = ledger::find_wallet(state, id);
        auto tables = wallet ? ledger::readable_collections(*wallet) : std::vector<std::string>{};
        std::erase_if(tables, [&](const std::string& name) {
            return !registers::has_ballots(*registers::find_table(state, name));
        });
        if (!tables.empty()) readers.push_back(id);
        for (const auto& name : tables) roles.insert("reads_" + name);
    }
    if (readers.empty()) return {};
    return fmt::format("The API keys of these accounts can read who has voted how, also during a "
                       "vote: {}. A manager should run `jotchain roles NAME --take {}`.",
                       list_wallet_names(state, readers), fmt::join(roles, ","));
}

}  // namespace api
