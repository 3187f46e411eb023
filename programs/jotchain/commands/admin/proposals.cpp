// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "api/records/documents.hpp"
#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/open_changes.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/approvals.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ChangesOptions {
    cli::CommonOptions common;
    std::string change;  // empty: all
    bool source = false;
    bool acknowledge = false;
};

Json change_document(const OpenChanges& changes, const Change& change) {
    const auto count = changes.count_approvals(change);
    return Json::object(
        {{"actions", change.actions},
         {"approvals", static_cast<std::int64_t>(count.approved)},
         {"approved_by", Json::Array(change.approvals.begin(), change.approvals.end())},
         {"contracts", changes.list_contracts(change)},
         {"ends", change.proposed.seconds + ledger::kChangeSeconds},
         {"id", change.id},
         {"needed", static_cast<std::int64_t>(count.needed)},
         {"proposed", change.proposed.seconds},
         {"proposer", change.proposer},
         {"warnings", changes.list_warnings(change)}});
}

void print_change(const OpenChanges& changes, const Change& change) {
    print("Change " + change.id);
    for (const auto& sentence : changes.describe(change)) print("  " + sentence);
    std::string approved;
    for (const auto& wallet : change.approvals)
        approved += (approved.empty() ? "" : ", ") + changes.name_of(wallet);
    print(fmt::format("  Proposed by {} on {}. Approved by: {}.", changes.name_of(change.proposer),
                      base::readable_minute({change.proposed.seconds}),
                      approved.empty() ? "nobody" : approved));
    print("  " + changes.describe_approvals(change));
    print("  It expires on " +
          base::readable_minute({change.proposed.seconds + ledger::kChangeSeconds}) + '.');
    for (const auto& admin : changes.active_admins(change))
        if (std::ranges::count(change.approvals, admin) == 0)
            print("  " + changes.name_of(admin) +
                  " has been active since, but has not approved it.");
    for (const Json& warning : changes.list_warnings(change)) print(format_warning(warning));
}

/// Prints the source of the contracts and functions that the change registers.  Usually all have
/// the same.
void print_sources(const Change& change) {
    std::set<std::string> printed;
    for (const Json& action : change.actions) {
        if (text_of(action, "action") != "register_function") continue;
        const Json* token = action.find("token");
        const auto payload = token == nullptr || token->string() == nullptr
                                 ? std::nullopt
                                 : api::payload_of(*token->string());
        const Json* source = payload ? payload->find("source") : nullptr;
        if (source == nullptr || source->string() == nullptr) continue;
        if (printed.insert(*source->string()).second) print(*source->string());
    }
}

std::optional<std::string> request_proposed_source(const Node& node, const Json& review) {
    auto keys = base::loose::list_texts(review, "source_keys");
    if (keys.empty() && review.find("source_key")) keys.push_back(text_of(review, "source_key"));
    if (keys.empty()) return std::nullopt;
    std::string source;
    for (const auto& key : keys) {
        const auto record = node.find("/v1/state/epochs/" + base::percent_encode(key));
        if (!record) return std::nullopt;
        source += text_of(record->find("part") ? *record->find("part") : *record, "source");
    }
    return source;
}

/// The signed change names each source by its hash, so the node cannot show another one.
void print_contract_sources(const Node& node, const OpenChanges& changes, const Change& change) {
    for (const Json& review : changes.list_contracts(change)) {
        const auto found = request_proposed_source(node, review);
        if (!found) continue;  // a warning says so
        const auto& source = *found;
        const auto names_source = [id = Json{base::hex(base::sha256(source))}](const Json& action) {
            return text_of(action, "action") == "contract.register" &&
                   member_of(api::payload_of(text_of(action, "token")).value_or(Json{}),
                             "source") == id;
        };
        if (std::ranges::none_of(change.actions, names_source))
            throw RefusedError{
                "The node shows another source than was proposed. Use your own node."};
        print(source);
    }
}

/// Any transaction shows that an admin has not left.  This one changes nothing.
void acknowledge(const cli::CommonOptions& common) {
    const auto signer = open_wallet(common);
    const auto wallet = common.node().get("/v1/wallets/" + base::text(signer->key().id()));
    submit_actions(common, *signer,
                   {Json::object({{"action", "set_roles"},
                                  {"give", Json::Array{}},
                                  {"take", Json::Array{}},
                                  {"wallet", text_of(wallet, "id")}})});
    if (!common.json) print("No other admin can apply one of the open changes alone.");
}

void show_changes(const ChangesOptions& options) {
    const OpenChanges changes{options.common.node()};
    auto shown = changes.all();
    if (!options.change.empty()) shown = {changes.identify(options.change)};
    if (options.common.json) {
        Json::Array documents;
        for (const auto& change : shown) documents.push_back(change_document(changes, change));
        return print_json(documents);
    }
    if (shown.empty()) return print("No change is waiting for approval.");
    for (const auto& change : shown) {
        print_change(changes, change);
        if (!options.source) continue;
        print_sources(change);
        print_contract_sources(options.common.node(), changes, change);
    }
}

}  // namespace

void add_proposals(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "proposals",
         .summary = "List the changes that admins have proposed and that are not approved yet.",
         .details =
             "If a network has several admins, more than half of them must approve important "
             "changes. Other commands, such as `jotchain roles`, propose them when necessary. "
             "This command is also called `changes`.",
         .example = "jotchain proposals"});
    auto& options = command.make_options<ChangesOptions>();
    const auto change = command.add_text(
        "change", options.change,
        "id of the change to show, or at least its first 6 characters (default: all)");
    command.add_flag("--source", options.source,
                     "also print the source of the functions that the change registers");
    command
        .add_flag("--acknowledge", options.acknowledge,
                  "record that you have seen the open changes, without approving them. If no other "
                  "admin is active for 90 days, the proposer of a change can apply it alone.")
        .excludes(change);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action(
        [&options] { options.acknowledge ? acknowledge(options.common) : show_changes(options); });
}

}  // namespace programs
