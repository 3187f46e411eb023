// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <filesystem>

#include "cli/command_line.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "lang/format.hpp"
#include "lang/parser.hpp"
#include "os/whole_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;

namespace {

struct ContractFmtOptions {
    std::vector<std::string> files;
    bool check = false;
};

/// Throws RefusedError if the source has a syntax error, or would become too large.
std::string format_contract(const std::string& file, std::string_view bytes) {
    const auto source = text::decode_source(bytes, text::Syntax::contract);
    if (!base::is_utf8(source)) throw RefusedError{file + " is not UTF-8 text. Save it as UTF-8."};
    std::vector<lang::Diagnostic> errors;
    lang::parse(source, errors);
    if (!errors.empty()) {
        auto error = lang::format_diagnostic(errors.front(), source, file);
        error.pop_back();
        throw RefusedError{file + " has a syntax error, so no file was changed.\n" + error};
    }
    auto formatted = lang::format_source(source).value();
    if (formatted.size() > lang::kSourceBytesMax)
        throw RefusedError{fmt::format("{} would have {} bytes; the limit is {}. No file was "
                                       "changed. Shorten the source.",
                                       file, formatted.size(), lang::kSourceBytesMax)};
    return formatted;
}

/// Keeps the permissions, and a link to the file.  A full disk leaves the old content.
void replace_source(const std::string& file, std::string_view text) {
    const auto path = std::filesystem::canonical(file);
    const auto permissions = std::filesystem::status(path).permissions();
    os::write_file(path.string(), text, static_cast<unsigned>(permissions));
    std::filesystem::permissions(path, permissions);
}

void format_contracts(const ContractFmtOptions& options) {
    std::vector<std::pair<std::string, std::string>> changed;
    for (const auto& file : options.files) {
        const auto bytes = read_bytes(file, text::kContractLimit);
        if (!options.check && !std::filesystem::is_regular_file(file))
            throw UsageError{file + " is not a regular file, so it cannot be changed in place."};
        auto formatted = format_contract(file, bytes);
        if (formatted != bytes) changed.emplace_back(file, std::move(formatted));
    }
    for (const auto& [file, text] : changed) {
        if (!options.check) replace_source(file, text);
        print(options.check ? file + " is not formatted." : "Formatted " + file + '.');
    }
    if (options.check && !changed.empty())
        throw RefusedError{"To format these files, run the command without --check."};
}

}  // namespace

void add_contract_fmt(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract fmt",
         .summary = "Correct the indentation and the spaces in sources of contracts.",
         .details = "The command changes the files in place. Comments and line breaks stay.",
         .example = "jotchain contract fmt library.jot"});
    auto& options = command.make_options<ContractFmtOptions>();
    command.add_list("files", options.files, "sources of contracts").required();
    command.add_flag("--check", options.check,
                     "change nothing; the exit status is 1 if a file is not formatted");
    command.set_action([&options] { format_contracts(options); });
}

}  // namespace programs
