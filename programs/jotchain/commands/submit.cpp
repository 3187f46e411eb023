// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/transactions.hpp"

namespace programs {

using base::Json;

namespace {

struct SubmitOptions {
    CommonOptions common;
    std::string actions;
    WaitOptions wait;
};

/// Reads the argument `actions`: JSON, the name of a file, or - for stdin.
Json read_actions(const std::string& text) {
    if (text.starts_with('{') || text.starts_with('[')) return parse_user_json(text, "actions");
    if (text != "-" && !std::filesystem::exists(text))
        throw UsageError{text +
                         " is neither a file nor JSON. Write the action as a JSON object in single "
                         "quotes, as in the example of `jotchain submit --help`."};
    return parse_user_json(read_text(text), text == "-" ? "stdin" : text);
}

void submit(const SubmitOptions& options) {
    const auto json = read_actions(options.actions);
    const auto actions = json.array() != nullptr ? *json.array() : std::vector<Json>{json};
    for (const Json& action : actions)
        if (action.find("action") == nullptr)
            throw UsageError{
                "An action has no name. An action is a JSON object with the member `action`."};
    submit_actions(options.common, actions, options.wait);
}

}  // namespace

void add_submit(CommandLine& line) {
    auto& command = line.add(
        {.name = "submit",
         .summary = "Sign and submit a transaction, and wait until it is in a block.",
         .details =
             "A transaction consists of one or more actions. Either all of them apply or "
             "none. Write private values, such as the name of a student, like all others. The "
             "command signs only their digests, and gives the values to the node separately.",
         .example =
             "jotchain submit "
             "'{\"action\":\"register_student\",\"student\":{\"id\":\"S001\",\"name\":\"Zoë\","
             "\"department\":\"CS\"}}'"});
    auto& options = command.make_options<SubmitOptions>();
    constexpr Range kSeconds{0, 1'000'000};
    command
        .add_text("actions", options.actions,
                  "JSON with an action or a list of actions, the name of a file with it, or - for "
                  "stdin")
        .required();
    command.add_flag("--final", options.wait.final,
                     "also wait until the block is final, so that no other chain can replace it");
    command.add_flag("--no-wait", options.wait.no_wait,
                     "return when the node has accepted the transaction");
    command.add_number("--wait SECONDS", options.wait.block_seconds, kSeconds,
                       "maximum time to wait for the block");
    command.add_number("--wait-final SECONDS", options.wait.final_seconds, kSeconds,
                       "maximum time to wait until the block is final");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit(options); });
}

}  // namespace programs
