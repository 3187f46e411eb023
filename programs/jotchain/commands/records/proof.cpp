// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/private_values.hpp"
#include "client/proofs.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/proof_output.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ProofOptions {
    CommonOptions common;
    std::vector<std::string> records;   // COLLECTION/KEY
    std::vector<std::string> disclose;  // MEMBER or COLLECTION/KEY/MEMBER
    std::string transaction;
    std::string at;   // height; empty: the last final block
    std::string pin;  // HEIGHT.ID; empty: the proof begins with block 0
    std::string out;
    bool vouchers = false;
};

ProofSubject read_subject(const ProofOptions& options) {
    if (options.records.empty() == options.transaction.empty())
        throw UsageError{"Pass either records, such as students/S001, or --transaction ID."};
    ProofSubject subject{{}, options.at.empty() ? "final" : options.at, options.transaction};
    for (const auto& record : options.records) {
        const auto slash = record.find('/');
        if (slash == std::string::npos)
            throw UsageError{record +
                             " is not a record. Write COLLECTION/KEY, for example students/S001."};
        subject.records.push_back({record.substr(0, slash), record.substr(slash + 1)});
    }
    return subject;
}

/// The records in the payload of a proof, by name.  Those that do not exist have no value.
std::map<std::string, const Json*> values_of(const Json& payload) {
    std::map<std::string, const Json*> values;
    if (payload.find("records") == nullptr) return values;
    for (const Json& record : list_of(payload, "records"))
        values[text_of(record, "collection") + '/' + text_of(record, "key")] = record.find("value");
    return values;
}

/// Compares the records with those of the node's last block, which may not be final yet.
///
/// A new record is not in the last final block.  A proof would be correct, but it would say that
/// the record does not exist.  So this throws RefusedError then.
void check_newest(const std::string& url, const ProofSubject& subject, const Json& payload) {
    const auto values = values_of(payload);
    for (const auto& key : subject.records) {
        const auto name = record_name(key);
        const auto found = values.find(name);
        const Json* proven = found == values.end() ? nullptr : found->second;
        const auto newest = find(url, record_path("/v1/state", key));
        if (newest && proven == nullptr)
            throw RefusedError{fmt::format(
                "The record {} exists, but it is not final yet. Run this command again when it is; "
                "`jotchain submit --final` waits for that. To prove instead that the record did "
                "not "
                "exist in the last final block, add `--at final`.",
                name)};
        if (proven != nullptr && (!newest || *newest != *proven))
            print_error(fmt::format(
                "warning: The record {} has changed, but the change is not final yet. This proof "
                "does not contain it. Create a new proof when the change is final.",
                name));
    }
}

/// A member of a proven record that contains private values.
struct PrivateMember {
    ledger::RecordKey record;
    std::string name;  // empty if the record is not an object
    std::string text;  // JSON with the digests

    [[nodiscard]] std::string full_name() const {
        return record_name(record) + (name.empty() ? "" : '/' + name);
    }
    [[nodiscard]] bool matches(const std::string& option) const {
        return !option.empty() && (option == name || option == full_name());
    }
};

std::vector<PrivateMember> list_private_members(const chain::Proof& proof) {
    std::vector<PrivateMember> found;
    const auto* records = std::get_if<std::vector<chain::RecordProof>>(&proof.facts);
    if (records == nullptr) return found;
    for (const auto& record : *records) {
        const auto value = *base::parse_json(record.text.value_or("null"));
        for (const auto& member : value.members() ? *value.members() : Json::Object{{"", value}})
            if (has_digests(member.value))
                found.push_back({record.key, member.name, base::write_json(member.value)});
    }
    return found;
}

/// Returns the members that --disclose names.  Says on stderr which ones the proof does not show.
std::vector<PrivateMember> choose_members(const ProofOptions& options, const chain::Proof& proof) {
    std::vector<PrivateMember> chosen;
    std::vector<std::string> others;
    for (const auto& member : list_private_members(proof))
        if (std::ranges::any_of(options.disclose,
                                [&](const auto& name) { return member.matches(name); }))
            chosen.push_back(member);
        else
            others.push_back(member.full_name());
    for (const auto& name : options.disclose)
        if (std::ranges::none_of(chosen, [&](const auto& member) { return member.matches(name); }))
            throw UsageError{"These records have no private value " + name + '.' +
                             (others.empty() ? "" : " You can disclose " + join(others) + '.')};
    if (!others.empty())
        print_error("The proof does not show these private values: " + join(others) +
                    ". To show one, add --disclose MEMBER.");
    return chosen;
}

void append_disclosures(const ProofOptions& options, jose::Signer& signer, SignedProof& proof) {
    const auto height = proof.content.block.header.height.value;
    std::map<ledger::RecordKey, PrivateValues> requested;
    for (const auto& member : choose_members(options, proof.content.proof)) {
        const auto& [collection, key] = member.record;
        if (!requested.contains(member.record))
            requested[member.record] =
                PrivateValues::request(options.common, collection, key, height, &signer);
        const auto& values = requested.at(member.record);
        for (const auto found : contract::find_digests(member.text)) {
            const std::string digest{found};
            const auto* disclosure = values.find(digest);
            if (disclosure == nullptr)
                throw RefusedError{fmt::format(
                    "The node does not have the value of {} ({}), so the proof cannot show it.",
                    member.full_name(), values.describe_missing(digest))};
            proof.disclosures.push_back(*disclosure);
        }
    }
}

void create_proof(const ProofOptions& options) {
    const auto subject = read_subject(options);
    const auto pin = options.pin.empty() ? std::nullopt : std::optional{parse_pin(options.pin)};
    const auto url = node_url(options.common);
    auto payload = request_proof(url, subject, pin);
    if (options.at.empty()) check_newest(url, subject, payload);
    if (options.vouchers) {
        if (options.at.empty()) payload = move_to_vouched_block(url, subject, pin, payload);
        add_vouchers(url, payload);
        report_vouchers(url, payload);
    }
    const auto signer = open_wallet(options.common);
    auto proof = sign_proof(*signer, payload, subject, pin);
    append_disclosures(options, *signer, proof);
    for (const auto& [name, value] : values_of(payload))
        if (value == nullptr)
            print_error(fmt::format("This proves that there is no record {} as of block {}.", name,
                                    proof.content.block.header.height.value));
    write_proof(options.common, proof, options.out);
}

}  // namespace

void add_proof(CommandLine& line) {
    auto& command = line.add(
        {.name = "proof",
         .summary = "Create a signed proof of records, or of the result of a transaction.",
         .details =
             "Anyone who knows the id of the network can verify the proof with `jotchain verify`, "
             "without a node, even if the network no longer exists. If a record does not exist, "
             "the proof shows that. A new record must be final first.",
         .example =
             "jotchain proof students/S001 grades/C001/S001 --disclose grade -o diploma.proof"});
    auto& options = command.make_options<ProofOptions>();
    command.add_list(
        "records", options.records,
        "records as COLLECTION/KEY, such as students/S001. One proof can contain up to "
        "256 records.");
    const auto at = command.add_text(
        "--at HEIGHT", options.at,
        "show the records as they were after this block: its height, "
        "or `final` for the last final block (default: like `final`, but "
        "a record that is not final yet is an error). It can go back only as far as "
        "the base file of the node, which `jotchain status` shows.");
    const auto disclose =
        command.add_list("--disclose MEMBER", options.disclose,
                         "show this private value to everyone who gets the proof: a member of all "
                         "records, such as name, or of one, such as students/S001/name. Repeat the "
                         "option for each member. You need the role reads_COLLECTION.");
    command
        .add_text("--transaction ID", options.transaction,
                  "show the result of this transaction instead of records")
        .excludes(at)
        .excludes(disclose);
    command.add_text("--pin HEIGHT.ID", options.pin,
                     "begin the proof with this block, which the network has published with "
                     "`jotchain network pin` (default: block 0)");
    command.add_flag("--vouchers", options.vouchers, kVouchersHelp);
    command.add_text("-o,--out FILE", options.out, "file to write (default: stdout)");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { create_proof(options); });
}

}  // namespace programs
