// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <filesystem>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "launch/private_register.hpp"
#include "notary/batch_plan.hpp"
#include "notary/batches.hpp"
#include "notary/notary_files.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using namespace notary;

namespace {

constexpr std::string_view kUnfinishedSuffix = ".unfinished";

struct NotariseOptions {
    cli::CommonOptions common;
    std::vector<std::string> paths;
    std::string out;
    std::string new_register;  // the name of its owner
    std::string finish;        // file of an unfinished batch
};

NotarisePlan plan_notarisation(const NotariseOptions& options) {
    if (options.paths.empty() == options.finish.empty())
        throw UsageError{"Pass either the files or folders to notarise, or --finish FILE."};
    if (const auto& file = options.finish; !file.empty()) {
        const auto usual = file.ends_with(kUnfinishedSuffix)
                               ? file.substr(0, file.size() - kUnfinishedSuffix.size())
                               : "";
        return {{}, choose_proof_name(options.out.empty() ? usual : options.out, ""), file};
    }
    const auto proof =
        choose_proof_name(options.out, options.paths.size() == 1 ? options.paths.front() : "");
    const auto unfinished = proof + std::string{kUnfinishedSuffix};
    auto files = list_and_warn(options.paths, {unfinished, options.common.home});
    if (files.empty()) throw UsageError{"There are no files in these folders."};
    return {std::move(files), proof, unfinished};
}

void prepare_register(const NotariseOptions& options) {
    const auto& common = options.common;
    if (options.new_register.empty()) {
        if (std::filesystem::exists(common.home)) return;
        throw UsageError{"There is no register in " + common.home +
                         ". To create a private one, add --new-register \"YOUR NAME\". To use "
                         "another data directory, pass it with --home."};
    }
    if (!common.wallet.empty() || !common.node_url.empty())
        throw UsageError{
            "A new register has its own wallet and node. Leave out --wallet and --node."};
    if (launch::create_private_register(common, options.new_register) && !common.json)
        print("Created your private register in " + common.home +
              ". This directory has your key: keep a copy, and give it to nobody.");
}

void report_notarisation(const NotariseOptions& options, const NotarisePlan& plan,
                         const UnfinishedBatch& batch, const Notarisation& notarisation) {
    const auto count = plan.files.empty() ? std::ssize(batch.files) : std::ssize(plan.files);
    const auto proof = show_path(plan.proof);
    if (options.common.json) {
        auto json = notarisation_document(notarisation);
        json.set("files", count);
        json.set("network", batch.network);
        json.set("proof", proof);
        return print_json(json);
    }
    print(fmt::format("Recorded {} {} {}. Nothing was uploaded.", count,
                      count == 1 ? "file" : "files", describe_notarisation(notarisation)));
    print("Keep " + proof + " and an unchanged copy of each file. Nothing can replace them.");
    print("A verifier needs the file, the proof, and the id of the register. Publish this id now:");
    print("  jotchain verify FILE --proof " + proof + " --network " + batch.network);
    if (batch.files.size() > 1)
        print("To give away a proof of one file, which reveals no other:\n"
              "  jotchain proof extract " +
              proof + " FILE");
}

void notarise_files(const NotariseOptions& options) {
    const auto plan = plan_notarisation(options);
    prepare_register(options);
    const launch::NodeSession session{options.common, !options.new_register.empty()};
    const auto batch = prepare_batch(plan, session.node(), session.signer().key());
    FinishedBatch finished;
    try {
        finished = finish_batch(session.node(), session.signer(), batch);
        write_notary_file(plan.proof, to_json(finished.proof));
    } catch (const std::exception&) {
        print_error("note: There is no proof yet. When the following error is resolved, run the "
                    "command again. It continues with " +
                    show_path(plan.unfinished) + '.');
        throw;
    }
    std::filesystem::remove(plan.unfinished);
    report_notarisation(options, plan, batch, finished.notarisation);
}

}  // namespace

void add_notarise(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "notarise",
         .summary = "Record that files exist now, without uploading them, and write a proof.",
         .details =
             "The ledger gets one hash for all files. `jotchain verify FILE --proof PROOF` later "
             "shows anyone when a file was recorded, and by whom. If you have no network, add "
             "--new-register to the first call. In a network, you need the role admin or notary. "
             "After an interruption, run the command again. It is also spelled `notarize`.",
         .example = "jotchain notarise --new-register \"Ada Example\" contract.pdf drawings/"});
    auto& options = command.make_options<NotariseOptions>();
    command.add_list("files", options.paths,
                     "files, or folders with all files below them; at most 250,000 files. Links "
                     "and special files in a folder are left out.");
    command.add_text("-o,--out FILE", options.out,
                     "new file for the proof (default: a free name such as contract.pdf.proof or "
                     "batch.proof in the working directory)");
    const auto new_register = command.add_text(
        "--new-register NAME", options.new_register,
        "first create a private register in the data directory, which must be new. Proofs show "
        "this name as yours.");
    command
        .add_text("--finish FILE", options.finish,
                  "finish an interrupted run from its file PROOF.unfinished, even if the files "
                  "have changed since")
        .excludes(new_register);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { notarise_files(options); });
}

}  // namespace programs
