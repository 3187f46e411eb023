// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "client/errors.hpp"
#include "client/files/certificate_hint.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/user_files.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/notary_files.hpp"
#include "programs/jotchain/commands/records/private_register.hpp"
#include "programs/jotchain/commands/records/proof_output.hpp"
#include "store/format_0.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using namespace notary;

namespace {

struct ProofRenewOptions {
    CommonOptions common;
    std::string file;
    std::string pin;  // HEIGHT.ID
    std::string out;
    bool vouchers = false;
};

SignedProof read_proof(const std::string& file, std::string_view bytes) {
    const auto text = text::unwrap_token(bytes);
    if (const auto why = store::explain_format_0_file(file, text); !why.empty())
        throw RefusedError{why};
    if (const auto why = explain_certificate_file(file, bytes); !why.empty())
        throw RefusedError{why};
    const auto refuse = [&file](const base::Refusal& why) {
        return RefusedError{file + " is not a valid proof. " + RefusedError{why}.what()};
    };
    auto parts = contract::parse_sd_jwt(text);
    if (!parts) throw refuse(parts.error());
    jose::Verifier verifier;
    auto proof = chain::check_proof(parts->token, verifier);
    if (!proof) throw refuse(proof.error());
    return {std::move(parts->token), std::move(*proof), std::move(parts->disclosures)};
}

/// Returns what a new proof of the same facts must be about.
ProofSubject subject_of(const chain::CheckedProof& proof) {
    ProofSubject subject{{}, std::to_string(proof.block.header.height.value), {}};
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts)) {
        subject.transaction = text_of(parse_user_json(receipt->line, "receipt"), "id");
        return subject;
    }
    for (const auto& record : std::get<std::vector<chain::RecordProof>>(proof.proof.facts))
        subject.records.push_back(record.key);
    return subject;
}

/// The node may no longer have the state of the block, or an index of its transactions.  So the
/// facts come from the old proof, and the node only proves that their block is final.
base::Json request_renewal(const std::string& url, const chain::CheckedProof& old,
                           const std::optional<ledger::Checkpoint>& pin) {
    auto payload = get(url, fmt::format("/v1/succession?from={}&at={}", pin ? pin->height.value : 0,
                                        old.block.header.height.value));
    if (block_of_payload(payload).id != old.block.id)
        throw RefusedError{fmt::format(
            "The proof is about a different block {} from the node's. It belongs to another "
            "network, or to a chain that other blocks have replaced.",
            old.block.header.height.value)};
    const auto facts = chain::to_json(old.proof);
    for (const char* member : {"network", "receipt", "records"})
        if (const auto* value = facts.find(member)) payload.set(member, *value);
    return payload;
}

void renew_proof(const ProofRenewOptions& options) {
    if (options.pin.empty() && !options.vouchers)
        throw UsageError{"Pass --pin, --vouchers, or both."};
    const auto bytes = read_bytes(options.file, text::kProofLimit);
    std::optional<NotaryProof> notarised;
    if (const auto text = text::unwrap_token(bytes); is_notary_proof(text))
        notarised = parse_notary_proof(text, options.file);
    const auto old = read_proof(options.file, notarised ? notarised->token : bytes);
    const auto subject = subject_of(old.content);
    const auto pin = options.pin.empty() ? old.content.start : parse_pin(options.pin);
    const NodeSession session{options.common};
    const auto& url = session.url();
    auto payload = request_renewal(url, old.content, pin);
    if (auto kept = vouchers_of(old.token); !kept.array()->empty())
        payload.set("vouchers", std::move(kept));
    if (options.vouchers && !add_vouchers(url, payload)) {
        payload = move_to_vouched_block(url, subject, pin, payload);
        add_vouchers(url, payload);
    }
    if (options.vouchers) report_vouchers(url, payload);
    auto renewed = sign_proof(session.signer(), payload, subject, pin);
    renewed.disclosures = old.disclosures;
    if (!notarised) return write_proof(options.common, renewed, options.out);
    notarised->token = renewed.token;
    if (options.out.empty()) return print_json(to_json(*notarised));
    write_notary_file(choose_proof_name(options.out, ""), to_json(*notarised));
}

}  // namespace

void add_proof_renew(CommandLine& line) {
    auto& command = line.add(
        {.name = "proof renew",
         .summary =
             "Create a proof of the same facts that begins with a newer pin, or has vouchers.",
         .details =
             "With --pin, the new proof no longer depends on the keys of earlier witnesses, which "
             "may be "
             "stolen one day. It discloses the same private values. Keep the old proof too, for "
             "verifiers who do not know the new pin.",
         .example =
             "jotchain proof renew diploma.proof --pin 812.0000003f… -o diploma-2031.proof"});
    auto& options = command.make_options<ProofRenewOptions>();
    command.add_text("file", options.file, "proof from `jotchain proof` or `jotchain notarise`")
        .required();
    command.add_text("--pin HEIGHT.ID", options.pin,
                     "block that the network has published with `jotchain network pin`");
    command.add_flag("--vouchers", options.vouchers, kVouchersHelp);
    command.add_text("-o,--out FILE", options.out, "file to write (default: stdout)");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { renew_proof(options); });
}

}  // namespace programs
