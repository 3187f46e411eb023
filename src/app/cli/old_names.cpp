// SPDX-License-Identifier: Apache-2.0
#include "cli/old_names.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "client/errors.hpp"

namespace cli {

using namespace client;

namespace {

struct OldName {
    std::string_view command;  // the first word of the command line
    std::string_view old_name;
    std::string_view new_name;
    std::string_view refusal = {};  // instead of a new name
};

constexpr std::array kOldNames{
    OldName{"chain", "choose", "pin"},
    OldName{"join", "--links-per-address", "--connections-per-address"},
    OldName{"join", "--vote-anew", "--vote-without-history"},
    OldName{"node", "--links-per-address", "--connections-per-address"},
    OldName{"node", "--vote-anew", "--vote-without-history"},
    OldName{"network", "--law", "--protocol-version"},
    OldName{"network", "--set=finality_patience", "--set=finality_timeout_blocks"},
    OldName{"network", "finality_patience", "finality_timeout_blocks"},
    OldName{"network", "--from", "",
            "A change can no longer begin at a given height, because it may have to wait for "
            "approvals. Instead of --from HEIGHT, pass --after BLOCKS, which counts from the block "
            "that applies the change."},
};

/// Returns true if the word at this index is the name, with or without `=VALUE`, and is not the
/// value of another option, as in `--home choose`.
bool has_name(const std::vector<std::string>& words, std::size_t index, std::string_view name) {
    const std::string_view word = words[index];
    if (word != name && !word.starts_with(std::string{name} + '=')) return false;
    return name.starts_with('-') || index == 1 || words[index - 1] == "--set";
}

}  // namespace

void replace_old_names(std::vector<std::string>& words) {
    if (!words.empty() && words.front() == "notarize") words.front() = "notarise";
    const std::size_t command = !words.empty() && words.front() == "help" ? 1 : 0;
    if (command < words.size() && words[command] == "changes") words[command] = "proposals";
    for (std::size_t i = 1; i < words.size() && words[i] != "--"; ++i) {
        const auto found = std::ranges::find_if(kOldNames, [&](const OldName& one) {
            return one.command == words.front() && has_name(words, i, one.old_name);
        });
        if (found == kOldNames.end()) continue;
        if (!found->refusal.empty()) throw UsageError{std::string{found->refusal}};
        words[i].replace(0, found->old_name.size(), found->new_name);
    }
}

}  // namespace cli
