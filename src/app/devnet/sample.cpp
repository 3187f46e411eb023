// SPDX-License-Identifier: Apache-2.0
#include "devnet/sample.hpp"

#include <fmt/format.h>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/normal_texts.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_files.hpp"
#include "tables/import.hpp"

namespace devnet {

using namespace client;

namespace {

/// Submits the rows in one transaction, because an import refuses sign-offs.  Returns their number.
std::size_t submit_sample_rows(const Node& founders_node, const std::string& wallet,
                               const tables::ImportFile& file) {
    auto location = founders_node.wallet().value();
    location.wallet = wallet;
    NormalTexts texts{[](const auto&) { return StoredKeys{}; }};
    std::vector<base::Json> actions;
    for (const auto& row : file.read_rows(texts)) actions.push_back(row.action);
    const auto node = founders_node.with_wallet(location);
    const auto answer = submit_transaction(*open_wallet(location), node, actions);
    wait_for_block(node, text_of(answer, "id"), kBlockWaitSeconds);
    return actions.size();
}

std::string fill_in_wallet(std::string csv, const std::string& id) {
    constexpr std::string_view kPlaceholder = "{wallet}";
    for (auto at = csv.find(kPlaceholder); at != std::string::npos; at = csv.find(kPlaceholder, at))
        csv.replace(at, kPlaceholder.size(), id);
    return csv;
}

}  // namespace

std::string import_sample(const Node& node, jose::Signer& signer, const templates::BuiltIn& used) {
    std::vector<std::string> counts;
    for (const auto& [action, noun, csv, wallet, organisation] : used.sample) {
        const auto rows = fill_in_wallet(std::string{csv}, base::text(signer.key().id()));
        const tables::ImportFile file{rows, tables::request_import_fields(node, action), {}};
        if (!wallet.empty()) {
            counts.push_back(fmt::format("{} {}", submit_sample_rows(node, wallet, file), noun));
            continue;
        }
        tables::ImportSettings settings{.action = action, .prints_warning = false};
        if (file.columns().fields().description().verb() == registers::Verb::update)
            settings.reason = "Sample data";
        tables::Import job{node, settings, file, {}};
        job.check(signer, {});
        job.send(signer, {});
        for (const auto& row : job.rows())
            if (row.status == tables::RowStatus::faulty)
                throw RefusedError{action + " has refused a row of the sample data: " + row.note};
        counts.push_back(fmt::format("{} {}", job.rows().size(), noun));
    }
    return fmt::format("Imported {}.", fmt::join(counts, ", "));
}

}  // namespace devnet
