// SPDX-License-Identifier: Apache-2.0
#include "chain/verify.hpp"

#include "chain/genesis.hpp"

namespace chain {

using base::Refusal;

base::RuleResult<FileSummary> verify_file(std::string_view text, base::Time now,
                                          ledger::ValidationCache& cache) {
    FileSummary summary;
    while (!text.empty() || summary.tip == nullptr) {
        const auto where = "block " + std::to_string(summary.blocks);
        auto block = read_next_block(text);
        if (!block) {
            const auto& why = block.error();
            return Refusal{why.fault, why.detail.empty() ? where : where + ": " + why.detail};
        }
        auto added = summary.tip == nullptr
                         ? validate_genesis(*block, cache)
                         : validate_block(summary.tip, std::move(*block), now, cache);
        if (!added) return added.error();
        summary.tip = *added;
        ++summary.blocks;
        const auto& receipts = summary.tip->receipts;
        summary.entries += static_cast<std::int64_t>(receipts.size());
        summary.signatures += 1 + static_cast<std::int64_t>(receipts.size());
        for (const auto& receipt : receipts) {
            summary.gas += receipt.gas;
            ++(receipt.status == contract::Status::applied ? summary.applied : summary.failed);
        }
    }
    return summary;
}

}  // namespace chain
