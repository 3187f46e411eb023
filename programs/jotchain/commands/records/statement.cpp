// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/statement.hpp"

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/files/partial_file.hpp"
#include "client/proofs.hpp"
#include "programs/jotchain/cli/erasure_note.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "statement_files/disk_bytes.hpp"
#include "statement_files/maker.hpp"

namespace programs {

namespace {

struct StatementOptions {
    cli::CommonOptions common;
    statement_files::Order order{};
    std::string from;
    std::string at;
    ZoneOption zone;
    std::string owner;
    std::vector<std::string> disclose;
    std::string pin;
    std::string out;
    bool force = false;
};

statement_files::Order read_order(const StatementOptions& options) {
    auto order = options.order;
    if (!options.from.empty()) order.from = parse_moment("--from", options.from);
    if (!options.at.empty()) order.at = parse_moment("--at", options.at);
    order.zone = options.zone.parse();
    if (!options.owner.empty()) order.owner = options.owner;
    order.disclosures.members = {options.disclose.begin(), options.disclose.end()};
    if (!options.pin.empty()) order.pin = client::parse_pin(options.pin);
    return order;
}

void explain_omissions(const statement_files::Order& order,
                       const statement_files::MadeStatement& made) {
    const auto withholds = [](const statements::CollectionFindings& found) {
        return found.lacking.contains(statements::Fate::Kind::withheld);
    };
    if (std::ranges::any_of(made.findings.collections, withholds))
        print_error(order.disclosures.has_all
                        ? "warning: Some private values are withheld, because you may not read "
                          "them or the node lacks them."
                        : "note: To give private values that are withheld, add --disclose MEMBER, "
                          "--disclose reason or --disclose-all.");
    if (!order.has_files && made.findings.missing_files > 0)
        print_error("note: To give the attached files, add --files.");
    if (!made.file_problem.empty())
        print_error("warning: A file is withheld. " + made.file_problem);
    if (made.findings.proven.time < made.findings.subject.at)
        print_error(
            "warning: No block after the period is final yet. Make the statement again after the "
            "first change that follows the period, or half an hour after its end.");
    if (!made.has_vouchers)
        print_error("note: The statement has no time stamp or cosignature of an outsider.");
}

void write_statement(const StatementOptions& options) {
    const auto order = read_order(options);
    if (!options.force && std::filesystem::exists(options.out))
        client::refuse_existing_file(options.out);
    statement_files::DiskOutput output{options.out};
    statement_files::DiskOutput draft{options.out};
    statement_files::NodeSource node{options.common.node()};
    const auto made = statement_files::make_statement(node, order, output, draft);
    output.keep(options.force);
    if (options.common.json) {
        print_json(made.summarise());
    } else {
        print_row("written", options.out);
        print_findings(made.findings);
        print_row("check it with", "jotchain verify FILE --network " +
                                       made.findings.proven.network.hex() +
                                       (options.pin.empty() ? "" : " --pin " + options.pin));
    }
    explain_omissions(order, made);
    warn_of_missing_erasures(options.common.node());
}

}  // namespace

void print_findings(const statements::Findings& findings) {
    for (const auto& [heading, text] : findings.describe({false, findings.subject.zone}))
        print_row(heading, text);
}

void add_statement(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "statement",
         .summary = "Write a file that proves all rows of collections, and all their changes.",
         .details =
             "The ZIP file has a workbook with the rows on a day, their totals and the changes of "
             "a period. With `jotchain verify` or the offline page, anyone who knows the id of the "
             "network can check that nothing is changed or left out. It has the public values of "
             "all earlier entries too, but no private value and no attached file unless you choose "
             "them. It needs protocol version 3.",
         .example = "jotchain statement calibrations --from 2027-01-01 --at 2027-03-31 "
                    "--disclose-all -o audit.zip"});
    auto& options = command.make_options<StatementOptions>();
    auto& order = options.order;
    command.add_list("collections", order.collections, "1 to 64 collections").required();
    command.add_text("--from DATE", options.from,
                     "list the changes from this day or time on (default: all)");
    command.add_text("--at DATE", options.at,
                     "the rows at the end of a day such as 2027-03-31, or at a time such as "
                     "2027-03-31T12:00:00Z (default: the last final block)");
    options.zone.add_to(command);
    const auto owner = command.add_text(
        "--owner ID", options.owner,
        "in owned collections, withhold the records of other organisations (default for staff: "
        "their own organisation)");
    command.add_flag("--all-owners", order.has_all_owners, "show the records of all organisations")
        .excludes(owner);
    const auto disclose = command.add_list(
        "--disclose MEMBER", options.disclose,
        "give the private values of this member, or with `reason` the private reasons, as far as "
        "the workbook shows them. You can repeat the option. You need the role reads_COLLECTION.");
    command
        .add_flag("--disclose-all", order.disclosures.has_all,
                  "give all private values and reasons that the workbook shows")
        .excludes(disclose);
    command.add_flag("--files", order.has_files,
                     "add the attached files that the workbook names. A private one must be "
                     "disclosed too.");
    command.add_text("--language CODE", order.language, "language of the workbook, such as de");
    command.add_text("--pin HEIGHT.ID", options.pin,
                     "begin the proofs with this published block (default: block 0)");
    command.add_text("-o,--out FILE", options.out, "ZIP file to write; only you can read it")
        .required();
    command.add_flag("--force", options.force, "replace a file that exists");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { write_statement(options); });
}

}  // namespace programs
