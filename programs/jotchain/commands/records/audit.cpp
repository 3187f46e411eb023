// SPDX-License-Identifier: Apache-2.0
#include "client/outsiders/audit.hpp"

#include <fmt/core.h>

#include <filesystem>

#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct AuditOptions {
    cli::CommonOptions common;
    std::string file;
    std::string save;
};

std::string describe_landmark(const Landmark& block) {
    return fmt::format(
        "{} of {}", block.id,
        base::utc_text({std::clamp<std::int64_t>(block.time.seconds, 0, vouchers::kSecondsMax)}));
}

std::string describe_rewriting(const AuditResult& result, std::int64_t saved_size) {
    auto text = fmt::format("CONFLICT: The node's blocks 0 to {} are not those of the checkpoint.",
                            saved_size - 1);
    if (!result.replaced)
        return text + " The history was rewritten, or the checkpoint is damaged or of another "
                      "network.";
    text += result.has_proof ? " The roots agree, so a line `block` of the checkpoint is damaged, "
                               "or the node serves other blocks than it proves."
                             : " The history was rewritten.";
    if (result.unchanged)
        text += fmt::format("\nBlock {} is still {}.", result.unchanged->height,
                            describe_landmark(*result.unchanged));
    return text + fmt::format("\nBlock {} was {}.\nIt is now {}.", result.replaced->height,
                              describe_landmark(*result.replaced),
                              describe_landmark(*result.replacement));
}

/// Returns the word for --json, and the text.
std::pair<const char*, std::string> describe_audit(const AuditResult& result,
                                                   std::int64_t saved_size) {
    using enum AuditResult::Verdict;
    switch (result.verdict) {
        case grown:
            return {"grown", fmt::format("CONSISTENT: The history has only grown. Blocks 0 to {} "
                                         "are unchanged, and the last final block is {}.",
                                         saved_size - 1, result.now.size - 1)};
        case shorter:
            return {
                "shorter",
                fmt::format("CONFLICT: Block {} was final, but the node's last final block is {}. "
                            "It is catching up, or blocks were removed{}.",
                            saved_size - 1, result.now.size - 1,
                            result.unchanged ? "" : ", or the checkpoint is of another network")};
        case other_network:
            return {"other_network",
                    fmt::format("CONFLICT: The checkpoint is of the network {}, but the node has "
                                "the network {}.",
                                result.replaced->id, result.replacement->id)};
        case rewritten: return {"rewritten", describe_rewriting(result, saved_size)};
    }
    std::unreachable();
}

void save_checkpoint(const AuditOptions& options, const vouchers::Note& note) {
    write_text(options.save, note.text());
    print_error(fmt::format("Saved a checkpoint of blocks 0 to {} in {}. Keep it where the "
                            "operators of the network cannot change it.",
                            note.size - 1, options.save));
}

void audit_node(const AuditOptions& options) {
    if (options.file.empty() && options.save.empty())
        throw UsageError{"Pass a checkpoint that you have saved earlier, or --save FILE."};
    if (std::error_code ignored; std::filesystem::exists(options.save, ignored))
        throw UsageError{options.save + " exists. Keep it as evidence, and choose another name."};
    const auto& node = options.common.node();
    if (options.file.empty()) {
        const auto note = take_checkpoint(node);
        save_checkpoint(options, note);
        if (options.common.json) print_json(Json::object({{"size", note.size}}));
        return;
    }
    const auto saved = read_checkpoint(options.file);
    const auto result = audit(node, saved);
    const auto [word, text] = describe_audit(result, saved.size);
    auto json =
        Json::object({{"saved_size", saved.size}, {"size", result.now.size}, {"verdict", word}});
    if (result.unchanged) json.set("unchanged", result.unchanged->height);
    if (result.replaced) json.set("replaced", result.replaced->height);
    if (options.common.json)
        print_json(json);
    else
        for (const auto& line : vouchers::split_at(text, '\n')) print(line);
    if (result.verdict != AuditResult::Verdict::grown) throw ExitCode{1};
    if (!options.save.empty()) save_checkpoint(options, result.now);
}

}  // namespace

void add_audit(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "audit",
         .summary = "Check that a node's history has only grown since you saved a checkpoint.",
         .details = "Save the first checkpoint with `jotchain audit --save FILE`. The exit code is "
                    "1 if a final block was replaced or removed.",
         .example = "jotchain audit 2027-01.checkpoint --save 2027-02.checkpoint"});
    auto& options = command.make_options<AuditOptions>();
    command.add_text("file", options.file, "checkpoint from --save, or from an outside witness");
    command.add_text("--save FILE", options.save,
                     "write the node's checkpoint to this new file, unless there is a conflict");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&command, &options] {
        // An unset variable in a script must not skip the comparison.
        for (const auto& option : command.option_infos())
            if (option.kind == cli::OptionInfo::Kind::text &&
                command.given_values(option) == cli::OptionValues{""})
                throw UsageError{"The value for " + option.name + " is empty."};
        audit_node(options);
    });
}

}  // namespace programs
