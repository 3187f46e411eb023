// SPDX-License-Identifier: Apache-2.0
#include <memory>
#include <string>
#include <vector>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/submitting/writing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "wallet/agent/signing_policy.hpp"

namespace programs {

using namespace client;

namespace {

struct ApproveOptions {
    cli::CommonOptions common;
    std::vector<std::string> changes;
    bool yes = false;
};

/// Opens the wallet unless an earlier approval has done so.
void approve(const ApproveOptions& options, const std::string& id,
             std::unique_ptr<jose::Signer>& signer) {
    const auto& common = options.common;
    const auto& node = common.node();
    const OpenChanges changes{node};
    const auto& change = changes.identify(id);
    const auto warnings = changes.list_warnings(change);
    check_warnings(warnings);
    if (!common.json) {
        print("Change " + change.id + ", proposed by " + changes.name_of(change.proposer) + ':');
        for (const auto& sentence : changes.describe(change)) print("  " + sentence);
    }
    for (const auto& warning : warnings)
        (common.json ? print_error : print)(format_warning(warning));
    // The beginning of an id does not identify a change: an admin can search for two changes with
    // the same one, and exchange them after this one was read.
    if (id != change.id)
        throw UsageError{"Pass the whole id. To approve this change, run `jotchain approve " +
                         change.id + "`."};
    if (!options.yes) confirm_switch(warnings);
    // An agent would see only the id of the change.
    if (wallet::replaces_key(change.actions))
        signer = open_wallet(common, Consent::passphrase);
    else if (!signer)
        signer = open_wallet(common, Consent::unlocked_wallet);
    const auto action = base::Json::object({{"action", "approve_change"}, {"change", change.id}});
    write_actions(*signer, node, {action}, {.answers = answer_doubts(common)});
    report_change(node, change.id, "Approved.", common.json);
}

}  // namespace

void add_approve(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "approve",
         .summary = "Approve a change that another admin has proposed.",
         .details =
             "When more than half of the admins have approved, the change is applied at once. "
             "`jotchain proposals` lists the open proposals.",
         .example = "jotchain approve 8f3a2b1c…"});
    auto& options = command.make_options<ApproveOptions>();
    command
        .add_list("change", options.changes,
                  "id of the change, or several ids. With only its beginning, the command shows "
                  "the change.")
        .required();
    command.add_flag("--yes", options.yes, kConfirmSwitchHelp);
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        std::unique_ptr<jose::Signer> signer;
        for (const auto& id : options.changes) approve(options, id, signer);
    });
}

}  // namespace programs
