// SPDX-License-Identifier: Apache-2.0
#include "statement_files/verifier.hpp"

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "statement_files/disk_bytes.hpp"
#include "statement_files/proven_heads.hpp"
#include "statements/check.hpp"
#include "statements/incidents.hpp"
#include "statements/refusal.hpp"
#include "statements/workbook_comparison.hpp"
#include "tables/exports/scratch_bytes.hpp"

namespace statement_files {

using statements::Contents;
using statements::Refusal;

namespace {

/// One proof of a statement.
struct HeadProof {
    client::TrustedProof trusted;
    ledger::TrailHeads heads;
    std::string unmet;  // says which required voucher it lacks
};

HeadProof check_head_proof(const Contents& contents, const archive::Part& part,
                           const std::vector<std::string>& trails, const VerifierOptions& options) {
    const auto token = contents.read_proof(part);
    // Another proof can have the required vouchers.
    auto lenient = options.trust;
    lenient.vouchers.requires_stamp = lenient.vouchers.requires_witnesses = false;
    auto trusted = client::check_trusted_proof(lenient, options.home, token);
    if (!trusted) throw Refusal{part.name + ": " + trusted.error()};
    auto heads = find_heads(trusted->proof, trails);
    auto unmet =
        client::check_proof_vouchers(options.trust.vouchers, token, trusted->proof).refusal;
    return {std::move(*trusted), std::move(heads), std::move(unmet)};
}

void add_old_heads(const HeadProof& old, const std::string& source, statements::Proven& proven) {
    if (old.trusted.proof.proof.network != proven.network)
        throw Refusal{source + " is of another network."};
    for (const auto& [name, head] : old.heads) proven.old_heads.push_back({name, head, source});
}

std::string explain_damage(const std::string& name, const archive::Error& error) {
    return name + " is not a valid ZIP file of a statement: " + error.what() +
           ". Get the file again as it was made, and do not unpack or change it.";
}

HeadProof read_earlier(const std::vector<std::string>& trails, VerifierOptions options) try {
    const client::InputFile file{options.earlier};
    const DiskInput zip{file};
    const auto contents = Contents::open(zip);
    options.trust.node.reset();
    return check_head_proof(contents, contents.proof, trails, options);
} catch (const Refusal& refusal) {
    throw Refusal{std::string{"in the earlier statement, "} + refusal.what()};
} catch (const archive::Error& error) {
    throw Refusal{explain_damage(options.earlier, error)};
}

void note_sighting(std::map<std::string, Sighting>& sightings, const std::string& collection,
                   const client::VoucherVerdict& vouchers) {
    if (!vouchers.earliest) return;
    const Sighting sighting{*vouchers.earliest, vouchers.vouched.front()};
    auto& known = sightings.emplace(collection, sighting).first->second;
    if (sighting.time < known.time) known = sighting;
}

/// The first proof is that of the present heads.
void add_sightings(const std::vector<HeadProof>& proofs, Verdict& verdict) {
    for (const auto& found : verdict.findings.collections) {
        bool is_vouched_as_required = false;
        for (const auto& proof : proofs) {
            const auto head = proof.heads.find(found.name);
            if (head == proof.heads.end() || head->second.count < found.last_replayed) continue;
            const auto& vouchers = proof.trusted.vouchers;
            note_sighting(verdict.seen, found.name, vouchers);
            if (&proof == &proofs.front() || head->second.count > found.covered)
                note_sighting(verdict.sealed, found.name, vouchers);
            if (!vouchers.json.is_null())
                verdict.notes.insert(vouchers.notes.begin(), vouchers.notes.end());
            is_vouched_as_required = is_vouched_as_required || proof.unmet.empty();
        }
        if (!is_vouched_as_required)
            throw Refusal{"the outsiders that you require have not vouched for the entries of " +
                          found.name + ". Check your files, or ask for a newer statement."};
    }
}

/// It follows the other checks, so that only a valid statement can explain a conflict.
void compare_with_earlier(const Contents& contents, const VerifierOptions& options,
                          Verdict& verdict) {
    const auto trails = contents.subject.list_trails();
    const auto earlier = read_earlier(trails, options);
    const auto time = earlier.trusted.proof.block.header.iat;
    auto proven = verdict.findings.proven;
    add_old_heads(earlier, "the earlier statement", proven);
    verdict.earlier = time;
    const auto& names = contents.subject.collections;
    for (const auto& name : names)
        if (earlier.heads.contains(name)) verdict.continued.insert(name);
    const auto added = names.size() > 1 ? verdict.continued.count(statements::kIncidents) : 0;
    if (verdict.continued.size() == added)
        throw Refusal{"the earlier statement is about none of these collections."};
    try {
        for (const auto& name : trails)
            statements::open_trail(contents, proven, name).authenticate(proven.old_heads);
    } catch (const Refusal& conflict) {
        std::string text = conflict.what();
        for (const auto& found : verdict.findings.collections)
            text += statements::explain_lost_block(found.incidents, time);
        throw Refusal{text};
    }
}

Verdict verify_contents(const Contents& contents, const VerifierOptions& options) {
    const auto trails = contents.subject.list_trails();
    std::vector proofs{check_head_proof(contents, contents.proof, trails, options)};
    auto proven = read_proven(proofs.front().trusted.proof, trails);
    for (const auto& part : contents.heads) {
        const auto& proof = proofs.emplace_back(check_head_proof(contents, part, trails, options));
        if (proof.heads.empty() ||
            !std::holds_alternative<chain::ReceiptProof>(proof.trusted.proof.proof.facts))
            throw Refusal{part.name + " proves no receipt with the head of one of the trails."};
        add_old_heads(proof, part.name, proven);
    }
    Verdict verdict{{}, proofs.front().trusted.proof, proofs.front().trusted.proves_network};
    std::optional<statements::WorkbookComparison> workbook;
    if (contents.workbook) workbook.emplace(contents);
    tables::ScratchBytes scratch;
    verdict.findings = statements::check(contents, proven,
                                         {.workbook = workbook ? &*workbook : nullptr,
                                          .reports_rows = options.reports_rows,
                                          .row_limit = {&scratch}});
    if (!options.earlier.empty()) compare_with_earlier(contents, options, verdict);
    add_sightings(proofs, verdict);
    return verdict;
}

}  // namespace

base::Json Verdict::to_json() const {
    auto report =
        statements::make_report(findings, [this](const std::string& name, base::Json& item) {
            if (seen.contains(name)) item.set("seen", seen.at(name).time.seconds);
            if (sealed.contains(name)) item.set("sealed", sealed.at(name).time.seconds);
            if (earlier) item.set("continues", continued.contains(name));
        });
    if (!proves_network) report.erase("network");
    report.set("verified", true);
    return report;
}

std::expected<Verdict, std::string> verify_statement(const client::InputFile& file,
                                                     const VerifierOptions& options) try {
    const DiskInput zip{file};
    return verify_contents(Contents::open(zip), options);
} catch (const Refusal& refusal) {
    return std::unexpected<std::string>{refusal.what()};
} catch (const archive::Error& error) {
    return std::unexpected{explain_damage(file.name(), error)};
}

}  // namespace statement_files
