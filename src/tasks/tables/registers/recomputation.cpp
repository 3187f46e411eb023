// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/recomputation.hpp"

#include <algorithm>
#include <span>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/records.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/transactions.hpp"
#include "tables/dry_runner.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// So many records are checked and sent, before the next ones are checked.
constexpr std::size_t kRecomputedPerPart = 8'192;

struct OutdatedRecord {
    std::string key;
    Json action;
    bool is_of_other = false;
};

ArgumentFields request_recompute_fields(const Node& node, const std::string& collection) {
    for (const auto& contract : request_registers(node))
        if (const auto* action = contract->find_action(collection, registers::Verb::recompute);
            action != nullptr && !contract->is_retired)
            return ArgumentFields::request(node, action->name);
    throw RefusedError{"The collection " + collection +
                       " has no action that recomputes its records. It has no formulas, or only "
                       "actions that are written by hand can change it."};
}

std::vector<OutdatedRecord> read_outdated_records(RecordReader& reader,
                                                  const registers::Table& about,
                                                  const std::string& action,
                                                  const std::string& organisation) {
    std::vector<OutdatedRecord> records;
    reader.skip_private_values();
    reader.read({.only_outdated = true}, [&](ListedRecord record) {
        auto call = Json::object({{"action", action}});
        for (const auto& name : about.key) call.set(name, member_of(record.stored, name));
        const auto owner = base::loose::text_or_empty(record.stored, "owner");
        records.push_back(
            {std::move(record.key), std::move(call), about.is_owned && owner != organisation});
    });
    return records;
}

/// Returns a row for each record, which is faulty if the contract would refuse it.
std::vector<ImportRow> try_recomputing(DryRunner& runner, std::span<const OutdatedRecord> records) {
    Json::Array actions;
    for (const auto& record : records) actions.push_back(record.action);
    const auto effects = runner.run_sealed(actions);
    std::vector<ImportRow> rows(records.size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
        rows[i].action = std::move(actions[i]);
        rows[i].gas = effects[i].gas;
        if (const auto& why = effects[i].refusal) rows[i].set_status(RowStatus::faulty, *why);
    }
    return rows;
}

}  // namespace

Recomputation recompute_records(const Node& node, const RecomputeSettings& settings,
                                jose::Signer& signer, const RowProgress& progress) {
    const auto listed = request_collection(node, settings.collection);
    const auto fields = request_recompute_fields(node, listed->name);
    const auto wallet = request_own_wallet(node, signer);
    RowSealer sealer{node, false};
    sealer.add_function(fields);
    DryRunner runner{node, text_of(wallet, "id"), &signer, sealer};
    if (!settings.is_dry_run) settle_open_outcomes(node, signer.key().id());
    // The list does not show what an interrupted run has left in the pool.
    const auto seq = wait_for_pending(node, text_of(wallet, "id"), settings.wait_seconds);
    const auto records =
        read_outdated_records(runner.reader(listed->name), runner.describe(listed->name),
                              fields.action(), organisation_of(wallet));
    ImportJournal no_journal;
    RowSender sender{{node, fields.action(), fields.schema(), seq, settings.wait_seconds},
                     sealer,
                     signer,
                     no_journal};
    Recomputation result{std::ssize(records)};
    std::vector<std::vector<ImportRow>> parts;  // the sender remembers the addresses of rows
    for (std::size_t done = 0; done < records.size();) {
        const auto part =
            std::span{records}.subspan(done, std::min(kRecomputedPerPart, records.size() - done));
        auto& rows = parts.emplace_back(try_recomputing(runner, part));
        RowList accepted;
        for (auto& row : rows)
            if (row.is_unsaved()) accepted.push_back(&row);
        if (!settings.is_dry_run) sender.send(accepted, {});
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (rows[i].status != RowStatus::faulty)
                ++result.recomputed;
            else if (part[i].is_of_other)
                ++result.of_others;
            else
                result.refused.emplace_back(part[i].key, rows[i].note);
        }
        done += part.size();
        if (progress) progress(done, records.size());
    }
    sender.wait_until_final();
    return result;
}

}  // namespace tables
