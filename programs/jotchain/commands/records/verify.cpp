// SPDX-License-Identifier: Apache-2.0
#include <fmt/chrono.h>
#include <fmt/core.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>

#include "api/request.hpp"
#include "chain/block.hpp"
#include "chain/verify.hpp"
#include "node/verifier_threads.hpp"
#include "programs/jotchain/disclosed_values.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/private_values.hpp"
#include "programs/jotchain/proofs.hpp"
#include "programs/jotchain/records.hpp"
#include "store/format_0.hpp"
#include "wire/magnet.hpp"

namespace programs {

using base::Json;

namespace {

struct VerifyOptions {
    CommonOptions common;
    std::string file;
    // What the user knows from a source other than the file.  Empty if it was not given.
    std::string network;  // id
    std::string link;     // magnet link
    std::string pin;      // HEIGHT.ID
    std::string trust;    // file
    std::string node;     // address; empty: do not ask a node
};

/// The blocks whose ids the user trusts.
struct TrustedBlocks {
    std::optional<base::NetworkId> network;  // block 0
    std::optional<ledger::Checkpoint> pin;
};

std::string utc(base::Time time) {
    return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(time.seconds));
}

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

TrustedBlocks read_trust_file(const std::string& file) {
    const auto trust = chain::parse_network_trust(read_text(file));
    if (!trust)
        throw UsageError{file + " is not a trust file. `jotchain network trust` writes one."};
    return {trust->network, trust->pin};
}

TrustedBlocks read_link(const std::string& link) {
    const auto magnet = wire::parse_magnet(link);
    if (!magnet) throw UsageError{RefusedError{base::Refusal{magnet.fault()}}.what()};
    TrustedBlocks trusted{magnet->network, std::nullopt};
    if (magnet->final && magnet->final->height.value > 0)
        trusted.pin = {magnet->final->height, magnet->final->id};
    if (!trusted.network && !trusted.pin)
        throw UsageError{
            "This link does not contain the id of the network. `jotchain network link` prints one "
            "that does."};
    return trusted;
}

/// Without any of the options, returns the network of the data directory, if there is one.
TrustedBlocks read_trusted_blocks(const VerifyOptions& options) {
    if (!options.trust.empty()) return read_trust_file(options.trust);
    if (!options.link.empty()) return read_link(options.link);
    TrustedBlocks trusted;
    if (!options.network.empty()) trusted.network = parse_network_id(options.network);
    if (!options.pin.empty()) trusted.pin = parse_pin(options.pin);
    if (trusted.network || trusted.pin) return trusted;
    store::refuse_format_0(options.common.home);
    std::ifstream genesis{options.common.home + "/registration_blocks.txt"};
    std::string token;
    if (std::getline(genesis, token)) trusted.network = base::NetworkId{base::sha256(token)};
    return trusted;
}

constexpr const char* kHowToTrust =
    "Pass the id of your network with --network, or a block that it has published with --pin.";

/// Says why a valid proof proves nothing to this user.  Returns an empty text if it does.
std::string explain_distrust(const chain::CheckedProof& proof, const TrustedBlocks& trusted) {
    const auto height = proof.start.height;
    if (!trusted.network && !trusted.pin)
        return std::string{"it is not known which network you trust. Anyone can create such a "
                           "proof in a network of their own. "} +
               kHowToTrust;
    if (trusted.network) {
        if (proof.proof.network != *trusted.network)
            return fmt::format("the proof is for the network {}, not {}.",
                               proof.proof.network.hex(), trusted.network->hex());
        if (chain::is_trusted(proof, {*trusted.network, trusted.pin})) return {};
    } else if (proof.start == *trusted.pin) {
        return {};
    }
    if (trusted.pin && height == trusted.pin->height)
        return fmt::format(
            "the proof begins with a different block {} from the one that you trust.",
            height.value);
    if (height.value == 0)
        return "the proof begins with block 0, whose id is the id of the network. Pass the id of "
               "your network with --network.";
    return fmt::format(
        "the proof begins with block {}. Look up which id the network has published for this "
        "block, and pass it with --pin {}.ID.",
        height.value, height.value);
}

/// Returns false if the signer of the proof can have written any network id into it: a proof that
/// begins with a pinned block and has no votes.
bool is_network_proven(const chain::CheckedProof& proof, const TrustedBlocks& trusted) {
    return trusted.network || proof.start.height.value == 0 || !proof.proof.steps.empty();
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

/// Percent-encodes everything but visible ASCII.  Otherwise a key with an invisible character or a
/// letter of another alphabet would look like the key of an existing record.
std::string visible(const std::string& name) {
    std::string text;
    for (const char& c : name)
        text += c > 0x20 && c < 0x7f && c != '%' ? std::string{c} : api::percent_encode({&c, 1});
    return text;
}

/// The records of a proof by name.  Empty if the proof shows the result of a transaction.
///
/// Anyone can prove that a record with a strange key does not exist.
std::map<std::string, const chain::RecordProof*> records_of(const chain::Proof& proof) {
    std::map<std::string, const chain::RecordProof*> by_name;
    if (const auto* records = std::get_if<std::vector<chain::RecordProof>>(&proof.facts))
        for (const auto& record : *records) {
            const auto name = record_name(record.key);
            by_name[record.text ? name : visible(name)] = &record;
        }
    return by_name;
}

void print_facts(const chain::CheckedProof& proof, const DisclosedValues& disclosed) {
    const auto show = [&disclosed](const std::string& fact) {
        return base::write_json(mark_digests(disclosed.reveal(fact), "not disclosed"));
    };
    const auto block =
        fmt::format("block {} ({})", proof.block.header.height.value, utc(proof.block.header.iat));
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

/// Throws RefusedError if the node cannot know whether a record has changed after block `height`.
void check_node(const std::string& url, const base::NetworkId& network, std::int64_t height) {
    if (text_of(get(url, "/v1/network"), "id") != network.hex())
        throw RefusedError{"The node " + url + " belongs to another network."};
    if (const auto head = number_of(get(url, "/v1/status"), "height"); head < height)
        throw RefusedError{
            fmt::format("The node {} has only blocks up to {}. Try again later.", url, head)};
}

/// Asks a node for the newest version of the record after block `height`.  Returns null if the
/// record has not changed since.
Json find_newer_version(const std::string& url, const ledger::RecordKey& key, std::int64_t height) {
    const auto page = get(url, record_path("/v1/history", key) + "?limit=1");
    const auto& versions = list_of(page, "versions");
    return !versions.empty() && number_of(versions[0], "height") > height ? versions[0] : Json{};
}

/// Returns the value of the record after block `height` as the node knows it, or null.
Json find_value(const std::string& url, const ledger::RecordKey& key, std::int64_t height) {
    CommonOptions common;
    common.node_url = url;
    RecordReader reader{common, {key.collection}};
    reader.skip_private_values();
    Json value;
    reader.read({.keys = {key.key}, .at = height},
                [&value](ListedRecord record) { value = std::move(record.stored); });
    return value;
}

/// A forged trust file can lead to a forged block.  Returns the name of a record of which the node
/// knows another value in this block, or an empty text.
std::string find_contradiction(const std::string& url, const chain::CheckedProof& proof) {
    const auto height = proof.block.header.height.value;
    check_node(url, proof.proof.network, height);
    for (const auto& [name, record] : records_of(proof.proof)) {
        const auto proven = record->text ? *base::parse_json(*record->text) : Json{};
        if (find_value(url, record->key, height) != proven) return name;
    }
    return {};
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

void verify_proof(const VerifyOptions& options, std::string_view text) {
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
    if (!options.common.json) {
        print("VERIFIED");
        print_facts(*proof, *disclosed);
        if (is_network_proven(*proof, trusted)) print_row("network", proof->proof.network.hex());
        print_row("rests on", describe_basis(*proof));
        print_row("proof signed by", base::text(proof->iss) + " on " + utc(proof->iat));
    }
    auto result = result_document(*proof, *disclosed);
    if (is_network_proven(*proof, trusted)) result.set("network", proof->proof.network.hex());
    if (!options.node.empty()) result.set("changes", compare_with_node(options, *proof));
    if (options.common.json) print_json(result);
}

/// Says why valid blocks may be of a different network from that of the user.  Returns an empty
/// text if they are of this network.
std::string explain_foreign_blocks(const chain::ValidBlock& tip, const TrustedBlocks& trusted) {
    const auto network = tip.network.hex();
    if (trusted.network && tip.network != *trusted.network)
        return "the blocks are of network " + network + ", not of " + trusted.network->hex() + '.';
    const bool reaches_pin =
        trusted.pin && trusted.pin->height.value >= 0 && trusted.pin->height <= tip.height();
    if (reaches_pin && tip.id_at(trusted.pin->height) != trusted.pin->id)
        return fmt::format("the file contains a different block {} from the one that you trust.",
                           trusted.pin->height.value);
    if (trusted.network || reaches_pin) return {};
    return fmt::format("the {} blocks are valid, but it is not known whether their network, {}, is "
                       "yours. {}",
                       tip.height().value + 1, network,
                       trusted.pin ? "They end below the block that you trust." : kHowToTrust);
}

/// The process ends soon, and the kernel frees a large state faster than its destructors do.
/// Blocks contain no secrets.  The pointer stays reachable, so it is not reported as a leak.
void keep_until_exit(const chain::ValidBlockPtr& tip) {
    [[gnu::used]] static const auto* kept = new chain::ValidBlockPtr{tip};
}

void verify_blocks(const VerifyOptions& options, std::string_view text) {
    const auto trusted = read_trusted_blocks(options);
    node::VerifierThreads verifiers;
    ledger::ValidationCache cache;
    cache.verifiers = &verifiers;
    const auto file = chain::verify_file(text, now(), cache, chain::Ancestors::in_file);
    if (!file) {
        const auto first = chain::parse_block_token(text.substr(0, text.find('\n')));
        if (first || first.error().fault != file.error().fault)
            reject(options, RefusedError{file.error()}.what());
        reject(options, fmt::format("{} is neither a proof nor a file of blocks: line 1 is not a "
                                    "block token. {}",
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

void verify(const VerifyOptions& options) {
    const auto text = read_text(options.file);
    if (const auto why = store::explain_format_0_file(options.file, text); !why.empty())
        reject(options, why);
    std::string_view line{text};
    if (line.ends_with('\n')) line.remove_suffix(1);
    if (chain::is_proof(strip_disclosures(line))) return verify_proof(options, line);
    verify_blocks(options, text);
}

}  // namespace

void add_verify(CommandLine& line) {
    auto& command = line.add(
        {.name = "verify",
         .summary = "Verify a proof or a file of blocks without a node.",
         .details =
             "The first line of the output is VERIFIED, or NOT VERIFIED with the reason. The "
             "exit status is 0 only if the file is verified. For a file of blocks, the command "
             "checks all signatures and the proof of work, and executes all transactions. Tell it "
             "which network you trust: anyone can create a network and proofs in it.",
         .example = "jotchain verify diploma.proof --network f0155dafe4…"});
    auto& options = command.make_options<VerifyOptions>();
    command
        .add_text("file", options.file,
                  "proof from `jotchain proof`, or file of blocks that begins with block 0")
        .required();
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
    add_common_options(command, options.common);
    command.set_action([&options] { verify(options); });
}

}  // namespace programs
