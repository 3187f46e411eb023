// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "api/records/documents.hpp"
#include "archive/zip.hpp"
#include "base/base64url.hpp"
#include "base/time_text.hpp"
#include "chain/block.hpp"
#include "chain/verify.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/files/certificate_hint.hpp"
#include "client/node_reply.hpp"
#include "client/private_values.hpp"
#include "client/proofs.hpp"
#include "client/proving/blocks_input.hpp"
#include "client/proving/disclosed_values.hpp"
#include "client/proving/proven_records.hpp"
#include "client/proving/trusted_blocks.hpp"
#include "client/proving/trusted_proof.hpp"
#include "client/proving/voucher_verdict.hpp"
#include "client/user_files.hpp"
#include "node/verifier_threads.hpp"
#include "notary/notary_files.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/statement.hpp"
#include "statement_files/verifier.hpp"
#include "store/format_0.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using namespace notary;
using base::Json;

namespace {

Json replace_digests(const Json& value, const std::string& words) {
    return contract::reveal(
        value, [&](const std::string&) { return registers::write_words_marker(words); });
}

struct VerifyOptions {
    cli::CommonOptions common;
    std::string file;
    std::string proof;    // of `file`, if that was notarised
    std::string earlier;  // a statement that `file` must continue
    TrustOptions trust;
};

/// Prints the verdict NOT VERIFIED and ends the command with exit code 1.
[[noreturn]] void reject(const VerifyOptions& options, const std::string& reason,
                         Json facts = Json::object()) {
    if (options.common.json) {
        facts.set("reason", reason);
        facts.set("verified", false);
        print_json(facts);
    } else {
        print("NOT VERIFIED: " + reason);
    }
    throw ExitCode{1};
}

/// What the user must rely on to believe a verified proof.
std::string describe_basis(const chain::CheckedProof& proof) {
    const auto height = proof.start.height.value;
    return (height == 0 ? std::string{"the id of the network"}
                        : fmt::format("the published id of block {}", height)) +
           (proof.proof.steps.empty()
                ? ""
                : fmt::format(", and the votes of the witnesses up to block {}",
                              proof.final.header.height.value));
}

/// Returns the `key` that has signed the transaction of the receipt, and its `actions`.  Returns
/// nullopt if the proof lacks it, or if the entry is a vote.
std::optional<Json> read_proven_transaction(const chain::ReceiptProof& receipt,
                                            const DisclosedValues& disclosed) {
    const auto payload = api::payload_of(receipt.entry);
    const Json* actions = payload ? payload->find("actions") : nullptr;
    if (actions == nullptr) return std::nullopt;
    return Json::object({{"actions", disclosed.reveal(base::write_json(*actions))},
                         {"key", base::text(jose::parse_jws(receipt.entry).value().kid)}});
}

void print_receipt(const chain::ReceiptProof& receipt, const std::string& block,
                   const DisclosedValues& disclosed) {
    const auto show = [](const Json& fact) {
        return base::write_json(replace_digests(fact, "not disclosed"));
    };
    print(fmt::format("In {}, a transaction had this result: {}", block,
                      show(disclosed.reveal(receipt.line))));
    const auto transaction = read_proven_transaction(receipt, disclosed);
    if (!transaction) return;
    const bool is_applied = number_of(base::parse_json(receipt.line).value(), "status") == 0;
    print_row("its outcome", is_applied ? "it was applied" : "it failed, and changed no record");
    print_row("its author", "the wallet with the key " + text_of(*transaction, "key"));
    for (const char* name = "its actions"; const Json& action : list_of(*transaction, "actions"))
        print_row(std::exchange(name, ""), show(action));
}

void print_facts(const chain::CheckedProof& proof, const DisclosedValues& disclosed) {
    const auto show = [&disclosed](const std::string& fact) {
        return base::write_json(replace_digests(disclosed.reveal(fact), "not disclosed"));
    };
    const auto block = fmt::format("block {} ({})", proof.block.header.height.value,
                                   base::readable_time(proof.block.header.iat));
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts))
        return print_receipt(*receipt, block, disclosed);
    const auto records = records_of(proof.proof);
    const auto absent = std::ranges::count_if(
        records, [](const auto& record) { return !record.second->text.has_value(); });
    if (absent < std::ssize(records))
        print(fmt::format("The ledger contained these records after {}:", block));
    for (const auto& [name, record] : records)
        if (record->text) print("  " + name + "  " + show(*record->text));
    if (absent > 0) print(fmt::format("The ledger did not contain these records after {}:", block));
    for (const auto& [name, record] : records)
        if (!record->text) print("  " + name);
}

std::string describe_change(const std::string& url, const std::string& name, const Json& version) {
    if (version.is_null())
        return fmt::format("According to {}, {} has not changed since.", url, name);
    const Json* value = version.find("value");
    return fmt::format("According to {}, {} has changed since: block {} {}", url, name,
                       number_of(version, "height"),
                       value == nullptr
                           ? "deleted it"
                           : "set it to " + base::write_json(replace_digests(*value, "private")));
}

/// Prints which records have changed since, or returns them for --json.
Json compare_with_node(const VerifyOptions& options, const chain::CheckedProof& proof) {
    const auto height = proof.block.header.height.value;
    Json::Array changes;
    for (const auto& [name, record] : records_of(proof.proof)) {
        auto version = find_newer_version(*options.trust.node, record->key, height);
        if (!options.common.json)
            print(describe_change(options.trust.node->address(), name, version));
        if (version.is_null()) continue;
        members_of(version);  // `set` requires an object
        version.set("collection", record->key.collection);
        version.set("key", record->key.key);
        changes.push_back(std::move(version));
    }
    return Json(std::move(changes));
}

/// The result for --json: what the proof says, without the hashes and votes that prove it.
Json result_document(const TrustedProof& trusted) {
    const auto& [proof, disclosed, vouchers, proves_network] = trusted;
    auto json = Json::object({{"block", proof.block.id.hex()},
                              {"height", proof.block.header.height.value},
                              {"iat", proof.iat.seconds},
                              {"iss", base::text(proof.iss)},
                              {"start", pin_text(proof.start)},
                              {"verified", true}});
    if (!vouchers.json.is_null()) json.set("vouchers", vouchers.json);
    if (proves_network) json.set("network", proof.proof.network.hex());
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts)) {
        json.set("receipt", disclosed.reveal(receipt->line));
        if (auto transaction = read_proven_transaction(*receipt, disclosed))
            json.set("transaction", std::move(*transaction));
        return json;
    }
    Json::Array records;
    for (const auto& [name, record] : records_of(proof.proof)) {
        auto item =
            Json::object({{"collection", record->key.collection}, {"key", record->key.key}});
        if (record->text) item.set("value", disclosed.reveal(*record->text));
        records.push_back(std::move(item));
    }
    json.set("records", std::move(records));
    return json;
}

TrustedProof trust_or_reject(const VerifyOptions& options, std::string_view text) {
    auto trusted = check_trusted_proof(options.trust, options.common.home, text);
    if (!trusted) reject(options, trusted.error());
    return std::move(*trusted);
}

/// A proof has only the key.
void print_author(const Node& node, const std::string& key) {
    if (const auto wallet = node.find("/v1/wallets/" + key))
        print(fmt::format("According to {}, the author is {}.", node.address(),
                          base::quote_json(text_of(*wallet, "name"))));
}

void verify_proof(const VerifyOptions& options, std::string_view text) {
    const auto trusted = trust_or_reject(options, text);
    const auto& [proof, disclosed, vouchers, proves_network] = trusted;
    auto result = result_document(trusted);
    if (!options.common.json) {
        print("VERIFIED");
        print_facts(proof, disclosed);
        if (proves_network) print_row("network", proof.proof.network.hex());
        print_row("rests on", describe_basis(proof));
        print_row("proof signed by",
                  base::text(proof.iss) + " on " + base::readable_time(proof.iat));
        for (const auto& statement : vouchers.vouched) print("recorded " + statement);
        for (const auto& note : vouchers.notes) print("note: " + note);
    }
    if (const auto* transaction = result.find("transaction");
        transaction != nullptr && options.trust.node && !options.common.json)
        print_author(*options.trust.node, text_of(*transaction, "key"));
    if (options.trust.node) result.set("changes", compare_with_node(options, proof));
    if (options.common.json) print_json(result);
}

/// Turns a refusal into a verdict.
auto read_or_reject(const VerifyOptions& options, const auto& read) try {
    return read();
} catch (const RefusedError& error) {
    reject(options, error.what());
}

void verify_notarised(const VerifyOptions& options) {
    const auto proof = read_or_reject(options, [&] { return read_notary_proof(options.proof); });
    const auto checked = trust_or_reject(options, proof.token);
    const auto verdict = compare_with_proof(
        options.file, {options.proof, options.common.home}, proof,
        read_or_reject(options, [&] { return check_notarisation(proof, checked.proof); }));
    if (!verdict.is_recorded) reject(options, verdict.sentence, verdict.json);
    if (!options.common.json) {
        const auto& vouched = checked.vouchers.vouched;
        print("VERIFIED: " + verdict.sentence +
              (vouched.empty() ? "" : " It was recorded " + vouched.front() + '.'));
        for (const auto& note : checked.vouchers.notes) print_error("note: " + note);
        return;
    }
    auto result = result_document(checked);
    result.set("notarised", verdict.json);
    print_json(result);
}

/// The process ends soon, and the kernel frees a large state faster than its destructors do.
/// Blocks contain no secrets.  The pointer stays reachable, so it is not reported as a leak.
void keep_until_exit(const chain::ValidBlockPtr& tip) {
    [[gnu::used]] static const auto* kept = new chain::ValidBlockPtr{tip};
}

/// The header of the first token is within this many bytes.
constexpr std::size_t kStartBytes = 64 * text::kKiB;

bool begins_with_block(std::string_view bytes) {
    const auto token = text::unwrap_token(bytes.substr(0, kStartBytes));
    return base::base64url_decode(token.substr(0, token.find('.')))
        .value_or("")
        .contains(R"("typ":"block+jwt")");
}

void verify_blocks(const VerifyOptions& options, std::string_view text) {
    if (options.trust.vouchers.requires_stamp || options.trust.vouchers.requires_witnesses)
        reject(options, options.file + " is not a proof, so it has no vouchers.");
    const auto trusted = read_trusted_blocks(options.trust, options.common.home);
    node::VerifierThreads verifiers;
    ledger::ValidationCache cache;
    cache.verifiers = &verifiers;
    const auto file = chain::verify_file(text, now(), cache, chain::Ancestors::in_file);
    if (!file) {
        if (file.error().fault == base::Fault::block_shape && !text.ends_with('\n') &&
            begins_with_block(text))
            reject(options, std::string{RefusedError{file.error()}.what()} +
                                ". The file does not end with a line end, so it may be cut off. "
                                "Copy it again, or add the line end.");
        const auto first = chain::parse_block_token(text.substr(0, text.find('\n')));
        if (first || first.error().fault != file.error().fault)
            reject(options, RefusedError{file.error()}.what());
        reject(options, fmt::format("{} is neither a proof nor a file of blocks: line 1 is not a "
                                    "block token. {}. Remove any other text, such as the greeting "
                                    "of a mail. For a notarised file, add --proof.",
                                    options.file, RefusedError{first.error()}.what()));
    }
    keep_until_exit(file->tip);
    const auto network = file->tip->network.hex();
    const auto head = file->tip->id().hex();
    const auto state_root = base::hex(file->tip->state.state_root());
    auto result = Json::object({{"applied", file->applied},
                                {"blocks", file->blocks},
                                {"entries", file->entries},
                                {"failed", file->failed},
                                {"gas", file->gas},
                                {"head", head},
                                {"network", network},
                                {"signatures", file->signatures},
                                {"state_root", state_root}});
    if (const auto why = explain_foreign_blocks(*file->tip, trusted); !why.empty())
        reject(options, why, result);
    result.set("verified", true);
    if (options.common.json) return print_json(result);
    print("VERIFIED");
    print(fmt::format("All {} blocks are valid. They contain {} transactions and votes; {} failed.",
                      file->blocks, file->entries, file->failed));
    if (trusted.pin && trusted.pin->height > file->tip->height())
        print(fmt::format(
            "The file ends before the pinned block {}, so it may be of a branch that was replaced.",
            trusted.pin->height.value));
    print_row("network", network);
    print_row("head", head);
    print_row("state root", state_root);
}

void refuse_format_0(const VerifyOptions& options, std::string_view text) {
    if (const auto why = store::explain_format_0_file(options.file, text); !why.empty())
        reject(options, why);
}

void print_outsiders(const statement_files::Verdict& verdict) {
    for (const auto& name : verdict.findings.subject.collections) {
        const auto seen = verdict.seen.find(name);
        const auto sealed = verdict.sealed.find(name);
        if (seen != verdict.seen.end())
            print_row("seen", "The entries of " + name + " existed " + seen->second.phrase + '.');
        print_row(
            sealed != verdict.sealed.end() ? "sealed" : "not sealed",
            sealed != verdict.sealed.end()
                ? "The list of the entries of " + name + " was fixed " + sealed->second.phrase + '.'
                : "No outsider that you trust has vouched for the whole list of " + name + '.');
        if (verdict.earlier)
            print_row("earlier", verdict.continued.contains(name)
                                     ? name + " continues the statement of " +
                                           base::readable_time(*verdict.earlier) + '.'
                                     : "The earlier statement is not about " + name + '.');
    }
    for (const auto& note : verdict.notes) print("note: " + note);
}

void verify_statement(const VerifyOptions& options, const InputFile& file) {
    const auto verdict = statement_files::verify_statement(
        file, {options.trust, options.common.home, options.earlier, options.common.json});
    if (!verdict) reject(options, verdict.error());
    if (options.common.json) return print_json(verdict->to_json());
    print("VERIFIED");
    print_findings(verdict->findings);
    print_row("workbook", verdict->findings.subject.workbook
                              ? "statement.xlsx has exactly the cells that the entries give."
                              : "The file has none. --json prints the rows.");
    if (verdict->findings.subject.workbook && verdict->findings.subject.format == 1)
        print_row("caution",
                  "That workbook has format 1. It does not mark erased cells, outdated formulas or "
                  "values that were not signed, and its labels hide the stored values. Rely on the "
                  "lines above, on --json or on verify.html.");
    if (verdict->proves_network) print_row("network", verdict->proof.proof.network.hex());
    print_row("rests on", describe_basis(verdict->proof));
    print_outsiders(*verdict);
}

void verify_file(const VerifyOptions& options) {
    const InputFile file{options.file};
    auto start = file.read_piece(kStartBytes);
    if (archive::begins_like_zip(start)) return verify_statement(options, file);
    if (!options.earlier.empty())
        reject(options, file.name() + " is not a statement, so it cannot continue one.");
    if (begins_with_block(start)) {
        const BlocksInput blocks{file, start};
        refuse_format_0(options, blocks.text());
        return verify_blocks(options, blocks.text());
    }
    const auto bytes = file.read_rest(text::kProofLimit, std::move(start));
    const auto token = text::unwrap_token(bytes);
    if (token.empty()) reject(options, file.name() + " is empty. Save or copy the file again.");
    refuse_format_0(options, token);
    if (chain::is_proof(strip_disclosures(token))) return verify_proof(options, token);
    if (is_notary_proof(token))
        reject(options, fmt::format("{0} is a proof of notarised files. Pass one of them too: "
                                    "jotchain verify FILE --proof {0}",
                                    options.file));
    if (const auto why = explain_certificate_file(options.file, bytes); !why.empty())
        reject(options, why);
    verify_blocks(options, bytes);  // says why the first line is no block
}

void verify(VerifyOptions options) {
    if (!options.common.node_url.empty()) options.trust.node = options.common.node();
    if (!options.proof.empty()) return verify_notarised(options);
    try {
        verify_file(options);
    } catch (const TooLargeError& error) {
        reject(options, error.what());
    }
}

void add_voucher_options(cli::Command& command, VoucherOptions& options) {
    const auto certificates =
        command.add_list("--authority-cert FILE", options.certificates,
                         "believe time stamps that lead to a certificate in this PEM file");
    const auto policy =
        command.add_text("--witness-policy FILE", options.policy,
                         "believe the logs and outside witnesses in this file (C2SP tlog-policy)");
    command
        .add_flag("--require-stamp", options.requires_stamp,
                  "refuse a proof without a time stamp that you believe")
        .needs(certificates);
    command
        .add_flag("--require-witnesses", options.requires_witnesses,
                  "refuse a proof unless a quorum of the policy has cosigned its history")
        .needs(policy);
}

}  // namespace

void add_verify(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "verify",
         .summary =
             "Verify a proof, a statement, a notarised file or a file of blocks without a node.",
         .details =
             "The first line of the output is VERIFIED, or NOT VERIFIED with the reason. The "
             "exit status is 0 only if the file is verified. For a file of blocks, the command "
             "checks all signatures and the proof of work, and executes all transactions. Tell it "
             "which network you trust: anyone can create a network and proofs in it.",
         .example = "jotchain verify diploma.proof --network f0155dafe4…"});
    auto& options = command.make_options<VerifyOptions>();
    command
        .add_text("file", options.file,
                  "proof from `jotchain proof`, ZIP file from `jotchain statement`, file of blocks "
                  "that begins with block 0, or "
                  "with --proof a notarised file or folder")
        .required();
    const auto proof = command.add_text(
        "--proof FILE", options.proof,
        "proof from `jotchain notarise` or `jotchain proof extract`. The output is "
        "one line that says when the file was recorded, and by whom.");
    command
        .add_text("--earlier FILE", options.earlier,
                  "an earlier statement that you have kept. The new one must continue its history.")
        .excludes(proof);
    const auto network = command.add_text(
        "--network ID", options.trust.network,
        "id of the network that you trust (default: the network of the data directory)");
    const auto pin = command.add_text("--pin HEIGHT.ID", options.trust.pin,
                                      "a block that the network has published");
    const auto link = command
                          .add_text("--link MAGNET", options.trust.link,
                                    "magnet link of the network that you trust")
                          .excludes(network)
                          .excludes(pin);
    command
        .add_text("--trust FILE", options.trust.file,
                  "trust file of the network, written by `jotchain network trust`")
        .excludes(link)
        .excludes(network)
        .excludes(pin);
    command.add_text(
        "--node URL", options.common.node_url,
        "also ask this node whether the records have changed since, for example "
        "http://127.0.0.1:8001. A closed network needs the data directory of a member.");
    add_voucher_options(command, options.trust.vouchers);
    add_common_options(command, options.common);
    command.set_action([&options] { verify(options); });
}

}  // namespace programs
