// SPDX-License-Identifier: Apache-2.0
#include "statement_files/maker.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/records.hpp"
#include "client/user_files.hpp"
#include "contract/contract.hpp"
#include "sheets/workbook_writer.hpp"
#include "statement_files/proven_heads.hpp"
#include "statement_files/prover.hpp"
#include "statements/check.hpp"
#include "statements/incidents.hpp"
#include "statements/refusal.hpp"
#include "tables/exports/scratch_bytes.hpp"

namespace statement_files {

using base::Json;
using client::UsageError;
using statements::Contents;
using statements::Proven;
using statements::Subject;

namespace {

bool has_owned_collection(const registers::Registers& contracts,
                          const std::vector<std::string>& names) {
    for (const auto& contract : contracts)
        for (const auto& name : names)
            if (contract->table(name).is_owned) return true;
    return false;
}

/// A failure of the ledger concerns each of its collections.
void add_incidents(std::vector<std::string>& names, const registers::Registers& contracts) {
    const std::string name = statements::kIncidents;
    const auto declares_them = [&](const registers::SharedRegister& contract) {
        return contract->name == name && contract->find_table(name) != nullptr;
    };
    if (std::ranges::none_of(contracts, declares_them) || std::ranges::binary_search(names, name))
        return;
    if (names.size() == statements::kCollectionsMax)
        throw UsageError{"A statement is about at most 64 collections, and one of them is " + name +
                         '.'};
    names.insert(std::ranges::lower_bound(names, name), name);
}

/// Leaves out the times, which can depend on the proof.
Subject choose_subject(NodeSource& source, const Order& order) {
    const std::set names(order.collections.begin(), order.collections.end());
    if (names.empty() || names.size() > statements::kCollectionsMax)
        throw UsageError{"A statement is about 1 to 64 collections."};
    if (order.language.size() > statements::kLanguageBytesMax || !base::is_utf8(order.language))
        throw UsageError{"The language must be a code such as de."};
    if (order.owner && !contract::is_name(*order.owner))
        throw UsageError{"The owner must be the id of an organisation."};
    // A mistyped name would get a true statement that the collection is empty.
    for (const auto& name : names)
        if (contract::is_protocol_collection(client::request_collection(source.node(), name)->name))
            throw UsageError{name + " belongs to the protocol. Each statement has the changes of "
                                    "the contracts, and those of the wallets of its authors."};
    Subject subject{.collections = {names.begin(), names.end()},
                    .owner = order.owner,
                    .language = order.language};
    const auto contracts = client::request_registers(source.node());
    subject.zone =
        order.zone.value_or(registers::choose_utc_offset(contracts, subject.collections));
    const bool is_owned = has_owned_collection(contracts, subject.collections);
    if (order.owner && !is_owned)
        throw UsageError{"The records of these collections belong to no organisation, so the "
                         "statement can have no owner."};
    if (is_owned && !order.owner && !order.has_all_owners)
        subject.owner = source.find_organisation();
    add_incidents(subject.collections, contracts);
    return subject;
}

base::Time clamp_time(base::Time time) {
    return {std::clamp<std::int64_t>(time.seconds, 0, statements::kLastSecond)};
}

void check_size(const Order& order, const Proven& proven) {
    std::int64_t entries = 0;
    for (const auto& one : proven.heads) entries += one.second.count;
    if (entries > order.entries_max)
        throw client::TooLargeError{fmt::format("The trails have {} entries, and the limit is {}.",
                                                entries, order.entries_max)};
}

/// Returns why the node has not given the first file that is missing.
std::string add_files(NodeSource& source, const Proven& proven, archive::ZipWriter& zip,
                      Contents& contents) {
    std::map<base::Hash, Json> files;
    const auto collect = [&](const base::Hash& hash, const Json& value) {
        if (files.size() == archive::kPartsMax)
            throw client::TooLargeError{"The records name more than 60,000 files."};
        files.emplace(hash, value);
    };
    tables::ScratchBytes scratch;
    statements::check(contents, proven, {.visit_missing_file = collect, .row_limit = {&scratch}});
    std::string problem;
    for (const auto& file : files) {
        bool has_begun = false;
        try {
            source.read_file(file.second, [&](std::string_view piece) {
                if (!std::exchange(has_begun, true))
                    zip.begin_part(statements::name_file_part(file.first),
                                   archive::Packing::stored);
                zip.write(piece);
            });
        } catch (const client::RefusedError& error) {
            if (has_begun) throw;
            if (problem.empty()) problem = error.what();
        }
        if (has_begun) contents.files[file.first] = zip.end_part();
    }
    return problem;
}

}  // namespace

Json MadeStatement::summarise() const {
    std::int64_t rows = 0;
    std::int64_t changes = 0;
    std::int64_t disclosed = 0;
    using Kind = statements::Fate::Kind;
    std::map<Kind, std::int64_t> lacking;
    for (const auto& found : findings.collections) {
        if (found.name == statements::kIncidents && findings.collections.size() > 1) continue;
        rows += found.rows;
        changes += found.changes;
        disclosed += found.disclosed;
        for (const auto& [kind, count] : found.lacking) lacking[kind] += count;
    }
    return Json::object({{"at", findings.subject.at.seconds},
                         {"changes", changes},
                         {"complete", findings.find_complete().seconds},
                         {"disclosed", disclosed},
                         {"erased", lacking[Kind::erased]},
                         {"expired", lacking[Kind::expired]},
                         {"files", static_cast<std::int64_t>(findings.files)},
                         {"missing_files", static_cast<std::int64_t>(findings.missing_files)},
                         {"rows", rows},
                         {"utc_offset", findings.subject.zone.minutes},
                         {"withheld", lacking[Kind::withheld]}});
}

MadeStatement make_statement(NodeSource& source, const Order& order, archive::Output& output,
                             archive::Output& draft) try {
    Contents contents{output, choose_subject(source, order)};
    auto& subject = contents.subject;
    std::optional<base::Time> at;
    if (order.at) at = clamp_time(order.at->last(subject.zone));
    Prover prover{source.node(), order.pin, order.signer};
    const auto proof = prover.prove_heads(subject.list_trails(), at);
    const auto proven = read_proven(proof.content, subject.list_trails());
    subject.at = at.value_or(proven.time);
    if (order.from) subject.from = clamp_time(order.from->first(subject.zone));
    if (subject.from > subject.at) throw UsageError{"The period begins after its end."};
    if (subject.from > proven.time)
        throw UsageError{"The period begins after the last final block."};
    check_size(order, proven);
    statements::check_proven(subject, proven);

    archive::ZipWriter zip{output};
    zip.add_part(statements::kProofPart, proof.token);
    TrailCopier copier{source, proven, zip, output, draft};
    contents.trails = copier.copy(subject, order.disclosures);
    std::size_t heads = 0;
    for (const auto& [name, transaction] : copier.list_last_transactions())
        if (heads < statements::kHeadProofsMax)
            if (const auto token = prover.prove_old_head(name, transaction))
                zip.add_part(statements::name_head_part(++heads), *token);
    auto file_problem = order.has_files ? add_files(source, proven, zip, contents) : "";

    zip.begin_part(statements::kWorkbookPart, archive::Packing::stored);
    sheets::ZipSink workbook{output};
    tables::ScratchBytes scratch;
    auto findings =
        statements::check(contents, proven, {.workbook = &workbook, .row_limit = {&scratch}});
    subject.workbook = contents.hash_part(zip.end_part());
    zip.add_part(statements::kSubjectPart, subject.write());
    zip.finish();
    Contents::open(output);  // checks the limits of the parts
    return {std::move(findings), heads > 0 || !client::vouchers_of(proof.token).array()->empty(),
            std::move(file_problem)};
} catch (const statements::Refusal& refusal) {
    throw client::RefusedError{std::string{"There is no such statement: "} + refusal.what()};
} catch (const archive::Error& error) {
    throw client::TooLargeError{std::string{"The statement is too large: "} + error.what() + '.'};
}

}  // namespace statement_files
