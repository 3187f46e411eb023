// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/submit_actions.hpp"

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "api/admission/doubts.hpp"
#include "client/changes/rule_changes.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/submitting/writing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;
using std::chrono::steady_clock;
using namespace std::chrono_literals;

namespace {

/// Says where the private values of a transaction are.
const char* describe_private_copies(const Json& transaction) {
    return text_of(transaction, "private") == "saved"
               ? "private values: saved on a second node"
               : "private values: only on this node so far; see `jotchain status`";
}

}  // namespace

void add_force_option(cli::Command& command, cli::CommonOptions& common) {
    command.add_flag("--force", common.force,
                     "save although the node has doubts. --force=CODE answers only the doubt with "
                     "the code that the refusal names.");
}

DoubtAnswers answer_doubts(const cli::CommonOptions& common) {
    const auto force = api::Force::parse(common.force);
    if (!force) throw UsageError{"--force " + force.error()};
    DoubtAnswers answers{force->to_parameter()};
    if (::isatty(STDIN_FILENO) == 1 && ::isatty(STDERR_FILENO) == 1)
        answers.ask = [](const std::string& doubts) {
            print_error(doubts);
            ::tcflush(STDIN_FILENO, TCIFLUSH);  // a yes that was typed ahead does not count
            return ask_yes("Save it anyway?", "nothing was saved", "In a script, pass --force.");
        };
    return answers;
}

bool submit_actions(const cli::CommonOptions& common, std::vector<Json> actions,
                    const WaitOptions& options, const std::string& idempotency_key) {
    (void)common.node();  // if there is no node, do not ask for the passphrase
    return submit_actions(common, *open_wallet(common), std::move(actions), options,
                          idempotency_key);
}

bool submit_actions(const cli::CommonOptions& common, jose::Signer& signer,
                    std::vector<Json> actions, const WaitOptions& options,
                    const std::string& idempotency_key) {
    const auto& node = common.node();
    auto begin = steady_clock::now();
    const auto on_accepted = [&](const Submission& accepted) {
        if (!common.json) print("accepted " + accepted.id);
        begin = steady_clock::now();
    };
    const auto [submitted, found] = write_actions(signer, node, std::move(actions),
                                                  {.idempotency_key = idempotency_key,
                                                   .answers = answer_doubts(common),
                                                   .no_wait = options.no_wait,
                                                   .block_seconds = options.block_seconds,
                                                   .final_seconds = options.final_seconds,
                                                   .awaits_repair = options.final,
                                                   .outcome = options.outcome,
                                                   .on_accepted = on_accepted});
    const auto& id = submitted.id;
    if (options.no_wait) {
        if (common.json)
            print_json(submitted.answer);
        else if (submitted.is_proposal)
            print("Proposed. More than one admin must approve: jotchain approve " + id);
        else if (submitted.answer.find("private"))  // stdout ends with the id, for scripts
            print_error(describe_private_copies(submitted.answer));
        return false;
    }
    const auto elapsed = [begin] {
        return std::to_string((steady_clock::now() - begin) / 1s) + " s";
    };
    if (!common.json) {
        print("in block " + std::to_string(number_of(found, "height")) + " after " + elapsed());
        for (const Json& event : list_of(member_of(found, "receipt"), "events"))
            print(text_of(event, "text") + ": " + base::write_json(member_of(event, "data")));
        if (submitted.answer.find("private"))
            print(describe_private_copies(found.find("private") ? found : submitted.answer));
        if (found.find("files"))
            print(text_of(found, "files") == "saved"
                      ? "files: saved on a second node"
                      : "files: only on this node so far; see `jotchain status`");
    }
    // Scripts read the last line of stdout, so only --final adds one.
    if (!common.json && flag_of(found, "final"))
        (options.final ? print : print_error)("final after " + elapsed());
    if (submitted.is_proposal)
        return report_change(node, id, "Proposed.", common.json, options.shown_warnings);
    if (common.json) print_json(found);
    return true;
}

void submit_revocation(const cli::CommonOptions& common, jose::Signer& signer, Json action,
                       const std::function<bool(const Json&)>& is_revoked) {
    const auto& node = common.node();
    const auto status = node.get("/v1/status");
    const auto is_affected = [&](const std::string& key) {
        const auto wallet = node.find("/v1/wallets/" + key);
        return wallet && is_revoked(*wallet);
    };
    const bool is_cut_off =
        status.find("closed") && flag_of(status, "closed") &&
        (is_affected(base::text(signer.key().id())) || is_affected(text_of(status, "wallet")));
    submit_actions(common, signer, {std::move(action)}, {.no_wait = is_cut_off});
    if (is_cut_off)
        print_error("note: A closed network tells a former member nothing more, not even this "
                    "result. Keep the node running until another member has confirmed it.");
}

bool report_change(const Node& node, const std::string& id, const std::string& done, bool json,
                   const Json::Array& shown) {
    const OpenChanges changes{node};
    const auto* open = changes.find(id);
    if (json) {
        auto result = Json::object({{"applied", open == nullptr}, {"id", id}});
        if (open != nullptr) {
            const auto count = changes.count_approvals(*open);
            result.set("approvals", static_cast<std::int64_t>(count.approved));
            result.set("needed", static_cast<std::int64_t>(count.needed));
        }
        print_json(result);
    } else {
        // The proposer has not read it yet.
        if (open != nullptr && open->approvals == std::vector{open->proposer}) {
            for (const auto& sentence : changes.describe(*open)) print("  " + sentence);
            for (const Json& warning : changes.list_warnings(*open))
                if (warning.find("wallet") == nullptr && !std::ranges::contains(shown, warning))
                    print(format_warning(warning));
        }
        print(done + ' ' +
              (open == nullptr ? "The change was applied." : changes.describe_approvals(*open)));
        const auto rules = node.get("/v1/state/params");
        if (const Json* next = rules.find("next"); open == nullptr && next != nullptr)
            print("New parameters of the network apply " + describe_plan_start(*next) + '.');
    }
    return open == nullptr;
}

}  // namespace programs
