// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/proving/proof_renewal.hpp"
#include "client/user_files.hpp"
#include "launch/private_register.hpp"
#include "notary/notary_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/proof_output.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using namespace notary;

namespace {

struct ProofRenewOptions {
    cli::CommonOptions common;
    std::string file;
    std::string pin;  // HEIGHT.ID
    std::string out;
    bool vouchers = false;
};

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
    const launch::NodeSession session{options.common};
    const auto& node = session.node();
    auto payload = request_renewal(node, old.content, pin);
    if (auto kept = vouchers_of(old.token); !kept.array()->empty())
        payload.set("vouchers", std::move(kept));
    if (options.vouchers && !add_vouchers(node, payload)) {
        payload = move_to_vouched_block(node, subject, pin, payload);
        add_vouchers(node, payload);
    }
    if (options.vouchers) report_vouchers(node, payload);
    auto renewed = sign_proof(session.signer(), payload, subject, pin, node.clock().now());
    renewed.disclosures = old.disclosures;
    if (!notarised) return write_proof(options.common, renewed, options.out);
    notarised->token = renewed.token;
    if (options.out.empty()) return print_json(to_json(*notarised));
    write_notary_file(choose_proof_name(options.out, ""), to_json(*notarised));
}

}  // namespace

void add_proof_renew(cli::CommandLine& line) {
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
