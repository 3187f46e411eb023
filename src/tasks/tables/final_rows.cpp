// SPDX-License-Identifier: Apache-2.0
#include "tables/final_rows.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <ranges>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/submitting/batches.hpp"
#include "client/transactions.hpp"
#include "tables/wait_notice.hpp"

namespace tables {

using namespace client;

base::Json wait_for_final_transaction(const Node& node, const std::string& id, int seconds) {
    const WaitNotice notice{node, seconds};
    return wait_until_final(node, wait_until_saved(node, id, seconds), seconds);
}

void wait_for_final_rows(const Node& node, const RowList& rows, int seconds) {
    std::map<std::string, RowList> transactions;
    for (auto* row : rows)
        if (row->receipt.height > 0) transactions[row->receipt.transaction].push_back(row);
    auto ids = std::ranges::to<std::vector<std::string>>(std::views::keys(transactions));
    std::ranges::sort(ids, {}, [&](const auto& id) { return transactions[id][0]->receipt.height; });
    const auto applied = request_applied(node, ids);
    std::exception_ptr failure;
    for (const auto& id : ids) {
        const auto known = applied.find(id);
        try {
            const auto found = known != applied.end() && flag_of(known->second, "final")
                                   ? known->second
                                   : wait_for_final_transaction(node, id, failure ? 1 : seconds);
            for (auto* row : transactions[id]) row->receipt.height = number_of(found, "height");
        } catch (const RefusedError&) {
            for (auto* row : transactions[id]) {
                row->receipt = {};
                if (row->status == RowStatus::unchanged) row->set_status(RowStatus::added, "");
            }
            if (!failure) failure = std::current_exception();
        }
    }
    if (failure) std::rethrow_exception(failure);
}

}  // namespace tables
