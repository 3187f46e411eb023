// SPDX-License-Identifier: Apache-2.0
#include "client/proving/trusted_blocks.hpp"

#include <fmt/core.h>

#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/user_files.hpp"
#include "store/file_names.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

constexpr const char* kHowToTrust =
    "Pass the id of your network with --network, or a block that it has published with --pin.";

}  // namespace

std::optional<base::NetworkId> find_home_network(const std::string& home) {
    const auto token = read_first_line(home + '/' + store::kGenesisFile);  // of block 0
    if (token.empty()) return std::nullopt;
    return base::NetworkId{base::sha256(token)};
}

TrustedBlocks read_trust_file(const std::string& file) {
    // No string of this file contains a blank, so it may be wrapped anywhere, like a token.
    const auto json = text::unwrap_token(
        text::decode_source(read_bytes(file, text::kTrustFileLimit), text::Syntax::json));
    const auto trust = chain::parse_network_trust(json);
    if (!trust)
        throw UsageError{file + " is not a trust file" +
                         (base::parse_json(json) ? "" : ", because it is not valid JSON") +
                         ". `jotchain network trust` writes one."};
    return {trust->network, trust->pin};
}

TrustedBlocks read_link(const std::string& link) {
    const auto magnet = parse_pasted_magnet(link);
    if (!magnet) throw UsageError{magnet.error()};
    TrustedBlocks trusted{magnet->network, std::nullopt};
    if (magnet->final && magnet->final->height.value > 0)
        trusted.pin = {magnet->final->height, magnet->final->id};
    if (!trusted.network && !trusted.pin)
        throw UsageError{
            "This link does not contain the id of the network. `jotchain network link` prints one "
            "that does."};
    return trusted;
}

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
        for (const auto* block : {&proof.block, &proof.final})
            if (trusted.pin && height != trusted.pin->height &&
                block->header.height == trusted.pin->height && block->id != trusted.pin->id)
                return fmt::format(
                    "the proof has a different block {} from the one that you trust.",
                    block->header.height.value);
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
               "your network with --network. To rely on a pin, ask for a proof from `jotchain "
               "proof renew --pin`.";
    return fmt::format(
        "the proof begins with block {}. Look up which id the network has published for this "
        "block, and pass it with --pin {}.ID.",
        height.value, height.value);
}

bool is_network_proven(const chain::CheckedProof& proof, const TrustedBlocks& trusted) {
    return trusted.network || proof.start.height.value == 0 || !proof.proof.steps.empty();
}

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

}  // namespace client
