// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "notary/notary_files.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using namespace notary;

namespace {

struct ProofExtractOptions {
    cli::CommonOptions common;
    std::string proof;
    std::string file;
    std::string out;
};

void extract_proof(const ProofExtractOptions& options) {
    const auto batch = read_notary_proof(options.proof);
    jose::Verifier verifier;
    const auto records = chain::check_proof(batch.token, verifier);
    if (!records) throw RefusedError{records.error()};
    const auto wallet = check_notarisation(batch, *records).wallet;
    if (std::error_code error; std::filesystem::is_directory(options.file, error))
        throw UsageError{show_path(options.file) + " is a folder. Pass one of its files."};
    const auto hash = hash_files(list_files({options.file}, {}).files).at(0);
    const auto single = extract_file(batch, wallet, hash);
    if (!single)
        throw RefusedError{show_path(options.file) + " is not in " + show_path(options.proof) +
                           ". It has changed, or it has another proof."};
    const auto out = choose_proof_name(options.out, options.file);
    write_notary_file(out, to_json(*single));
    if (options.common.json) return print_json(base::Json::object({{"proof", show_path(out)}}));
    print("Wrote " + show_path(out) + ", which proves only " + show_path(options.file) + '.');
}

}  // namespace

void add_proof_extract(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "proof extract",
                  .summary = "Create the proof of one notarised file from that of its batch.",
                  .details = "The new proof reveals nothing about the other files but their "
                             "number. The command needs no node and no wallet.",
                  .example = "jotchain proof extract drawings.proof drawings/roof.pdf"});
    auto& options = command.make_options<ProofExtractOptions>();
    command.add_text("proof", options.proof, "proof from `jotchain notarise`").required();
    command.add_text("file", options.file, "one of its files").required();
    command.add_text("-o,--out FILE", options.out,
                     "new file for the proof (default: a free name such as roof.pdf.proof in the "
                     "working directory)");
    add_common_options(command, options.common);
    command.set_action([&options] { extract_proof(options); });
}

}  // namespace programs
