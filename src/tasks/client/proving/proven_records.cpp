// SPDX-License-Identifier: Apache-2.0
#include "client/proving/proven_records.hpp"

#include <fmt/core.h>

#include "api/records/lists.hpp"
#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"
#include "client/records.hpp"

namespace client {

using base::Json;

namespace {

/// Percent-encodes everything but visible ASCII.  Otherwise a key with an invisible character or a
/// letter of another alphabet would look like the key of an existing record.
std::string visible(const std::string& name) {
    std::string text;
    for (const char& c : name)
        text += c > 0x20 && c < 0x7f && c != '%' ? std::string{c} : base::percent_encode({&c, 1});
    return text;
}

/// Throws RefusedError if the node cannot know whether a record has changed after block `height`.
void check_node(const Node& node, const base::NetworkId& network, std::int64_t height) try {
    if (text_of(node.get("/v1/network"), "id") != network.hex())
        throw RefusedError{"The node " + node.address() + " belongs to another network."};
    if (const auto head = number_of(node.get("/v1/status"), "height"); head < height)
        throw RefusedError{fmt::format("The node {} has only blocks up to {}. Try again later.",
                                       node.address(), head)};
} catch (const RefusedError& error) {
    throw RefusedError{std::string{error.what()} + " To verify without a node, leave out --node."};
}

/// Returns the value of the record after block `height` as the node knows it, or null.
Json find_value(const Node& node, const ledger::RecordKey& key, std::int64_t height) {
    RecordReader reader{node, make_bare_table(key.collection)};
    reader.skip_private_values();
    Json value;
    reader.read({.keys = {key.key}, .at = height},
                [&value](ListedRecord record) { value = std::move(record.stored); });
    return value;
}

}  // namespace

std::map<std::string, const chain::RecordProof*> records_of(const chain::Proof& proof) {
    std::map<std::string, const chain::RecordProof*> by_name;
    if (const auto* records = std::get_if<std::vector<chain::RecordProof>>(&proof.facts))
        for (const auto& record : *records) {
            const auto name = record_name(record.key);
            by_name[record.text ? name : visible(name)] = &record;
        }
    return by_name;
}

Json find_newer_version(const Node& node, const ledger::RecordKey& key, std::int64_t height) {
    const auto page = node.get(record_path("/v1/history", key) + "?limit=1");
    const auto& versions = list_of(page, "versions");
    return !versions.empty() && number_of(versions[0], "height") > height ? versions[0] : Json{};
}

std::string find_contradiction(const Node& node, const chain::CheckedProof& proof) {
    const auto height = proof.block.header.height.value;
    check_node(node, proof.proof.network, height);
    for (const auto& [name, record] : records_of(proof.proof)) {
        // The node keeps no old values of these records, but the id of the block commits to them.
        if (!api::is_in_read_model(record->key.collection)) {
            if (text_of(node.get("/v1/blocks/" + std::to_string(height)), "id") !=
                proof.block.id.hex())
                return "the block id";
            continue;
        }
        const auto proven = record->text ? *base::parse_json(*record->text) : Json{};
        if (find_value(node, record->key, height) != proven) return name;
    }
    return {};
}

}  // namespace client
