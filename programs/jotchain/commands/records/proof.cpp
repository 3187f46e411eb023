// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/proofs.hpp"
#include "client/proving/proof_content.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/proof_output.hpp"

namespace programs {

using namespace client;

namespace {

struct ProofOptions {
    cli::CommonOptions common;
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

void create_proof(const ProofOptions& options) {
    const auto subject = read_subject(options);
    const auto pin = options.pin.empty() ? std::nullopt : std::optional{parse_pin(options.pin)};
    const auto& node = options.common.node();
    auto payload = request_proof(node, subject, pin);
    if (options.at.empty()) check_newest(node, subject, payload);
    if (options.vouchers) {
        if (options.at.empty()) payload = move_to_vouched_block(node, subject, pin, payload);
        add_vouchers(node, payload);
        report_vouchers(node, payload);
    }
    const auto signer = open_wallet(options.common);
    auto proof = sign_proof(*signer, payload, subject, pin, node.clock().now());
    append_disclosures(options.common.node(), options.disclose, *signer, proof);
    for (const auto& [name, value] : proven_values(payload))
        if (value == nullptr)
            print_error(fmt::format("This proves that there is no record {} as of block {}.", name,
                                    proof.content.block.header.height.value));
    write_proof(options.common, proof, options.out);
}

}  // namespace

void add_proof(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "proof",
         .summary = "Create a signed proof of records, or of the result of a transaction.",
         .details =
             "Anyone who knows the id of the network can verify the proof with `jotchain verify`, "
             "without a node, even if the network no longer exists. If a record does not exist, "
             "the proof shows that. A new record must be final first.",
         .example = "jotchain proof students/S001 courses/C001 --disclose name -o student.proof"});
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
