// SPDX-License-Identifier: Apache-2.0
#include "client/proving/trusted_proof.hpp"

#include <fmt/core.h>

#include <expected>

#include "base/id.hpp"
#include "chain/proof_token.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/proofs.hpp"
#include "client/proving/disclosed_values.hpp"
#include "client/proving/proven_records.hpp"
#include "client/proving/trusted_blocks.hpp"
#include "client/proving/voucher_verdict.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "log/notes.hpp"
#include "store/format_0.hpp"

namespace client {

TrustedBlocks read_trusted_blocks(const TrustOptions& options, const std::string& home) {
    if (!options.file.empty()) return read_trust_file(options.file);
    if (!options.link.empty()) return read_link(options.link);
    TrustedBlocks trusted;
    if (!options.network.empty())
        trusted.network = parse_network_id(unwrap_hex_id(options.network));
    if (!options.pin.empty()) trusted.pin = parse_pin(options.pin);
    if (trusted.network || trusted.pin) return trusted;
    store::refuse_format_0(home);
    return {find_home_network(home), {}};
}

std::string_view strip_disclosures(std::string_view text) { return text.substr(0, text.find('~')); }

std::expected<TrustedProof, std::string> check_trusted_proof(const TrustOptions& options,
                                                             const std::string& home,
                                                             std::string_view text) {
    const auto trusted = read_trusted_blocks(options, home);
    jose::Verifier verifier;
    const auto proof = chain::check_proof(strip_disclosures(text), verifier);
    if (!proof) return std::unexpected<std::string>(RefusedError{proof.error()}.what());
    if (const auto why = explain_distrust(*proof, trusted); !why.empty())
        return std::unexpected(why);
    const auto parts = contract::parse_sd_jwt(text);
    if (!parts) return std::unexpected<std::string>(RefusedError{parts.error()}.what());
    const auto disclosed = DisclosedValues::check(*proof, parts->disclosures);
    if (!disclosed) return std::unexpected<std::string>(RefusedError{disclosed.error()}.what());
    if (options.node)
        if (const auto name = find_contradiction(*options.node, *proof); !name.empty())
            return std::unexpected(
                fmt::format("the node {} has a different value for {} in block {}. Find out "
                            "where the id or file that you trust comes from.",
                            options.node->address(), name, proof->block.header.height.value));
    if (!options.pin.empty() && trusted.pin && proof->start != *trusted.pin)
        logging::write_note(
            "note: The proof does not begin with your pin, so it rests on the network id "
            "alone. Its sender can run `jotchain proof renew --pin`.");
    auto vouchers = check_proof_vouchers(options.vouchers, parts->token, *proof);
    if (!vouchers.refusal.empty()) return std::unexpected(vouchers.refusal);
    return TrustedProof{*proof, *disclosed, std::move(vouchers),
                        is_network_proven(*proof, trusted)};
}

}  // namespace client
