// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "base/base64url.hpp"
#include "base/time_text.hpp"
#include "chain/block.hpp"
#include "chain/verify.hpp"
#include "client/blocks_input.hpp"
#include "client/clock.hpp"
#include "client/disclosed_values.hpp"
#include "client/errors.hpp"
#include "client/files/certificate_hint.hpp"
#include "client/links/pasted_link.hpp"
#include "client/private_values.hpp"
#include "client/proofs.hpp"
#include "client/proven_records.hpp"
#include "client/trusted_blocks.hpp"
#include "client/user_files.hpp"
#include "node/verifier_threads.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/notary_files.hpp"
#include "programs/jotchain/commands/records/voucher_options.hpp"
#include "store/format_0.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using namespace notary;
using base::Json;

namespace {

struct VerifyOptions {
    CommonOptions common;
    std::string file;
    std::string proof;  // of `file`, if that was notarised
    // What the user knows from a source other than the file.  Empty if it was not given.
    std::string network;  // id
    std::string link;     // magnet link
    std::string pin;      // HEIGHT.ID
    std::string trust;    // file
    std::string node;     // address; empty: do not ask a node
    VoucherOptions vouchers;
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

/// Without any of the options, returns the network of the data directory, if there is one.
TrustedBlocks read_trusted_blocks(const VerifyOptions& options) {
    if (!options.trust.empty()) return read_trust_file(options.trust);
    if (!options.link.empty()) return read_link(options.link);
    TrustedBlocks trusted;
    if (!options.network.empty())
        trusted.network = parse_network_id(unwrap_hex_id(options.network));
    if (!options.pin.empty()) trusted.pin = parse_pin(options.pin);
    if (trusted.network || trusted.pin) return trusted;
    store::refuse_format_0(options.common.home);
    const auto token = read_first_line(options.common.home + "/registration_blocks.txt");
    if (!token.empty()) trusted.network = base::NetworkId{base::sha256(token)};
    return trusted;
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

void print_facts(const chain::CheckedProof& proof, const DisclosedValues& disclosed) {
    const auto show = [&disclosed](const std::string& fact) {
        return base::write_json(mark_digests(disclosed.reveal(fact), "not disclosed"));
    };
    const auto block = fmt::format("block {} ({})", proof.block.header.height.value,
                                   base::readable_time(proof.block.header.iat));
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts))
        return print(
            fmt::format("In {}, a transaction had this result: {}", block, show(receipt->line)));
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
                           : "set it to " + base::write_json(mark_digests(*value, "private")));
}

/// Prints which records have changed since, or returns them for --json.
Json compare_with_node(const VerifyOptions& options, const chain::CheckedProof& proof) {
    const auto height = proof.block.header.height.value;
    Json::Array changes;
    for (const auto& [name, record] : records_of(proof.proof)) {
        auto version = find_newer_version(options.node, record->key, height);
        if (!options.common.json) print(describe_change(options.node, name, version));
        if (version.is_null()) continue;
        members_of(version);  // `set` requires an object
        version.set("collection", record->key.collection);
        version.set("key", record->key.key);
        changes.push_back(std::move(version));
    }
    return Json(std::move(changes));
}

/// The result for --json: what the proof says, without the hashes and votes that prove it.
Json result_document(const chain::CheckedProof& proof, const DisclosedValues& disclosed) {
    auto json = Json::object({{"block", proof.block.id.hex()},
                              {"height", proof.block.header.height.value},
                              {"iat", proof.iat.seconds},
                              {"iss", base::text(proof.iss)},
                              {"start", pin_text(proof.start)},
                              {"verified", true}});
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts)) {
        json.set("receipt", disclosed.reveal(receipt->line));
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

/// Returns the part of a proof before its disclosures.
std::string_view strip_disclosures(std::string_view text) { return text.substr(0, text.find('~')); }

struct TrustedProof {
    chain::CheckedProof proof;
    DisclosedValues disclosed;
    Json result;  // for --json
    VoucherVerdict vouchers;
};

/// Rejects a proof that is not valid, or that does not begin with a block that the user trusts.
TrustedProof check_trusted_proof(const VerifyOptions& options, std::string_view text) {
    const auto trusted = read_trusted_blocks(options);
    jose::Verifier verifier;
    const auto proof = chain::check_proof(strip_disclosures(text), verifier);
    if (!proof) reject(options, RefusedError{proof.error()}.what());
    if (const auto why = explain_distrust(*proof, trusted); !why.empty()) reject(options, why);
    const auto parts = contract::parse_sd_jwt(text);
    if (!parts) reject(options, RefusedError{parts.error()}.what());
    const auto disclosed = DisclosedValues::check(*proof, parts->disclosures);
    if (!disclosed) reject(options, RefusedError{disclosed.error()}.what());
    if (!options.node.empty())
        if (const auto name = find_contradiction(options.node, *proof); !name.empty())
            reject(options,
                   fmt::format("the node {} has a different value for {} in block {}. Find out "
                               "where the id or file that you trust comes from.",
                               options.node, name, proof->block.header.height.value));
    if (!options.pin.empty() && trusted.pin && proof->start != *trusted.pin)
        print_error("note: The proof does not begin with your pin, so it rests on the network id "
                    "alone. Its sender can run `jotchain proof renew --pin`.");
    auto vouchers = check_proof_vouchers(options.vouchers, parts->token, *proof);
    if (!vouchers.refusal.empty()) reject(options, vouchers.refusal);
    auto result = result_document(*proof, *disclosed);
    if (!vouchers.json.is_null()) result.set("vouchers", vouchers.json);
    if (is_network_proven(*proof, trusted)) result.set("network", proof->proof.network.hex());
    return {*proof, *disclosed, std::move(result), std::move(vouchers)};
}

void verify_proof(const VerifyOptions& options, std::string_view text) {
    auto [proof, disclosed, result, vouchers] = check_trusted_proof(options, text);
    if (!options.common.json) {
        print("VERIFIED");
        print_facts(proof, disclosed);
        if (result.find("network")) print_row("network", proof.proof.network.hex());
        print_row("rests on", describe_basis(proof));
        print_row("proof signed by",
                  base::text(proof.iss) + " on " + base::readable_time(proof.iat));
        for (const auto& statement : vouchers.vouched) print("recorded " + statement);
        for (const auto& note : vouchers.notes) print("note: " + note);
    }
    if (!options.node.empty()) result.set("changes", compare_with_node(options, proof));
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
    auto checked = check_trusted_proof(options, proof.token);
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
    checked.result.set("notarised", verdict.json);
    print_json(checked.result);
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
    if (options.vouchers.requires_stamp || options.vouchers.requires_witnesses)
        reject(options, options.file + " is not a proof, so it has no vouchers.");
    const auto trusted = read_trusted_blocks(options);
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

void verify_file(const VerifyOptions& options) {
    const InputFile file{options.file};
    auto start = file.read_piece(kStartBytes);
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

void verify(const VerifyOptions& options) {
    if (!options.proof.empty()) return verify_notarised(options);
    try {
        verify_file(options);
    } catch (const TooLargeError& error) {
        reject(options, error.what());
    }
}

}  // namespace

void add_verify(CommandLine& line) {
    auto& command = line.add(
        {.name = "verify",
         .summary = "Verify a proof, a notarised file or a file of blocks without a node.",
         .details =
             "The first line of the output is VERIFIED, or NOT VERIFIED with the reason. The "
             "exit status is 0 only if the file is verified. For a file of blocks, the command "
             "checks all signatures and the proof of work, and executes all transactions. Tell it "
             "which network you trust: anyone can create a network and proofs in it.",
         .example = "jotchain verify diploma.proof --network f0155dafe4…"});
    auto& options = command.make_options<VerifyOptions>();
    command
        .add_text("file", options.file,
                  "proof from `jotchain proof`, file of blocks that begins with block 0, or "
                  "with --proof a notarised file or folder")
        .required();
    command.add_text("--proof FILE", options.proof,
                     "proof from `jotchain notarise` or `jotchain proof extract`. The output is "
                     "one line that says when the file was recorded, and by whom.");
    const auto network = command.add_text(
        "--network ID", options.network,
        "id of the network that you trust (default: the network of the data directory)");
    const auto pin =
        command.add_text("--pin HEIGHT.ID", options.pin, "a block that the network has published");
    const auto link =
        command.add_text("--link MAGNET", options.link, "magnet link of the network that you trust")
            .excludes(network)
            .excludes(pin);
    command
        .add_text("--trust FILE", options.trust,
                  "trust file of the network, written by `jotchain network trust`")
        .excludes(link)
        .excludes(network)
        .excludes(pin);
    command.add_text("--node URL", options.node,
                     "also ask this node whether the records have changed since, for example "
                     "http://127.0.0.1:8001");
    add_voucher_options(command, options.vouchers);
    add_common_options(command, options.common);
    command.set_action([&options] { verify(options); });
}

}  // namespace programs
