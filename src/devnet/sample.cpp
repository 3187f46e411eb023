// SPDX-License-Identifier: Apache-2.0
#include "devnet/sample.hpp"

#include <fmt/format.h>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/wallets/wallet_files.hpp"
#include "tables/import.hpp"

namespace devnet {

using namespace client;

std::string import_sample(const CommonOptions& common, jose::Signer& signer,
                          const templates::BuiltIn& used) {
    std::vector<std::string> counts;
    for (const auto& [action, noun, csv, wallet] : used.sample) {
        auto options = common;
        if (!wallet.empty()) options.wallet = wallet;
        const auto other = wallet.empty() ? nullptr : open_wallet(options);
        auto& importer = other ? *other : signer;
        const tables::ImportFile file{csv, ArgumentFields::request(node_url(common), action), {}};
        tables::Import job{options, {.action = action, .prints_warning = false}, file, {}};
        job.check(importer, {});
        job.send(importer, {});
        for (const auto& row : job.rows())
            if (row.status == tables::RowStatus::faulty)
                throw RefusedError{action + " has refused a row of the sample data: " + row.note};
        counts.push_back(fmt::format("{} {}", job.rows().size(), noun));
    }
    return fmt::format("Imported {}.", fmt::join(counts, ", "));
}

}  // namespace devnet
