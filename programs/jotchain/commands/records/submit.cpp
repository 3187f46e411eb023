// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <optional>

#include "api/admission/doubts.hpp"
#include "base/loose_json.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/attempt_log.hpp"
#include "client/files/file_arguments.hpp"
#include "client/organisations/value_readers.hpp"
#include "client/private_values.hpp"
#include "client/sealing.hpp"
#include "client/sign_in.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/submitting/repeated_values.hpp"
#include "client/submitting/transaction_list.hpp"
#include "client/submitting/unnamed_columns.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/actions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "programs/jotchain/commands/records/record_changes.hpp"
#include "tables/registers/typed_action.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct SubmitOptions {
    cli::CommonOptions common;
    std::string action;  // a name, JSON, the name of a file, or - for stdin
    std::vector<std::string> fields;
    std::vector<std::string> keys;  // a list, so that an empty key differs from none
    bool dry_run = false;
    bool verbatim = false;
    WaitOptions wait;
    ReaderOptions readers;
};

Json read_actions(const SubmitOptions& options, std::optional<tables::PartialUpdate>& update,
                  FileArguments& files) {
    const auto& text = options.action;
    // A file with the name of an action must not decide what the wallet signs.
    if (contract::is_name(text) || ledger::find_protocol_action(text))
        return tables::read_named_action(options.common.node(), text, options.fields,
                                         options.verbatim, update, files);
    if (!options.fields.empty())
        throw UsageError{"FIELD=VALUE can only follow the name of an action, as `jotchain actions` "
                         "lists it. JSON must be one argument, in single quotes."};
    if (const auto pasted = text::trim_blanks(text);
        pasted.starts_with('{') || pasted.starts_with('['))
        return parse_user_json(text, "actions");
    if (!names_input(text))
        throw UsageError{
            text + " is not an action, a file or JSON. `jotchain actions` lists all actions."};
    return read_json(text, text::kActionsLimit);
}

/// Of the private values, it shows those that the user has just given.
void print_planned_change(const Json& planned, const std::vector<contract::Disclosure>& given) {
    const auto show = [&given](const Json& record) {
        const auto open = [&given](const std::string& digest) -> std::optional<Json> {
            const auto found = std::ranges::find(given, digest, &contract::Disclosure::digest);
            if (found == given.end()) return std::nullopt;
            return found->value;
        };
        return mark_digests(contract::reveal(record, open), registers::Cause::withheld);
    };
    RecordChange change;
    if (const Json* record = planned.find("before")) change.before = show(*record);
    if (const Json* record = planned.find("after")) change.after = show(*record);
    print(text_of(planned, "collection") + ' ' + base::quote_json(text_of(planned, "key")) +
          " would be " + change.verb());
    change.print_members();
}

void refuse_open_doubts(const cli::CommonOptions& common, Json::Array doubts) {
    const auto force = api::Force::parse(answer_doubts(common).force).value();
    std::erase_if(doubts, [&](const Json& doubt) { return force.answers(text_of(doubt, "code")); });
    if (doubts.empty()) return;
    std::string text = "The transaction would be refused: ";
    for (const Json& doubt : doubts) text += text_of(doubt, "message") + ' ';
    throw RefusedError{text + advise_force(Json::object({{"doubts", doubts}}))};
}

void show_dry_run(const cli::CommonOptions& common, jose::Signer& signer,
                  std::vector<Json> actions) {
    const auto& node = common.node();
    std::vector<contract::Disclosure> given;
    omit_repeated_values(node, signer, actions);
    seal_actions(node, actions, given);
    const auto key = base::text(signer.key().id());
    Json::Array disclosures;
    for (const auto& one : given) disclosures.emplace_back(one.text);
    if (!given.empty()) check_receiving_node(node, node.get("/v1/wallets/" + key), actions);
    const auto request =
        Json::object({{"actions", actions}, {"disclosures", disclosures}, {"wallet", key}});
    // Only a reader learns that a reason names a private value.
    const auto result =
        std::ranges::any_of(actions,
                            [](const Json& action) {
                                return !base::loose::text_or_empty(action, "reason").empty();
                            })
            ? sign_in(node, "private", &signer).post("/v1/dry-run", request)
            : node.post("/v1/dry-run", base::write_json(request));
    if (common.json) print_json(result);
    refuse_open_doubts(common, list_of(result, "doubts"));
    if (flag_of(result, "needs_approval"))
        return print_error("note: The actions would be proposed, and other admins must approve "
                           "them. Nothing was submitted.");
    if (text_of(result, "status") != "applied") {
        const Json& failure = member_of(result, "failure");
        throw RefusedError{"The transaction would be refused: " + text_of(failure, "message") +
                           (failure.find("function") ? " (" + place_of(failure) + ')' : "")};
    }
    if (common.json) return;
    for (const Json& change : list_of(result, "changes")) print_planned_change(change, given);
    if (list_of(result, "changes").empty()) print("No record would change.");
    print("Nothing was submitted. To submit the transaction, leave out --dry-run.");
}

void submit(const SubmitOptions& options) {
    if (options.keys.size() > 1) throw UsageError{"Pass --idempotency-key only once."};
    for (const auto& key : options.keys) AttemptLog::check_key(key);
    std::optional<tables::PartialUpdate> update;
    FileArguments files{options.dry_run};
    const auto typed = read_actions(options, update, files);
    TransactionList transactions{typed};
    if (options.dry_run && !options.keys.empty())
        throw UsageError{
            "A dry run does not look for earlier attempts. Leave out --idempotency-key."};
    // If there is no node, do not ask for the passphrase.
    const auto& node = options.common.node();
    if (!options.verbatim) transactions.normalise(node);
    const auto signer = open_wallet(options.common);
    transactions.edit([&](Json::Array& actions) {
        if (update) {
            actions.front() = tables::complete_update(options.common.node(), *signer, *update,
                                                      actions.front(), !options.keys.empty());
            // The readers that the user names replace those of the old values.
            if (!options.readers.choice().further.empty())
                actions.front().erase(contract::kReadersArgument);
        } else {
            keep_unnamed_columns(node, actions);
        }
        for (const auto& sentence :
             choose_readers(node, *signer, options.readers.choice(), actions))
            print_error("note: " + sentence);
    });
    transactions.check(node);
    if (options.dry_run) {
        if (transactions.size() > 1)
            print_error("note: A dry run executes the whole list as one transaction.");
        return show_dry_run(options.common, *signer, transactions.join_for_dry_run());
    }
    // The completed actions have the present revision, in which a retry can differ.
    OpenOutcome outcome{
        node, signer->key().id(),
        Json::object({{"actions", typed},
                      {"blank", update ? Json::Array(update->blank.begin(), update->blank.end())
                                       : Json::Array{}}})};
    auto wait = options.wait;
    wait.outcome = &outcome;
    const auto send = [&](Json::Array actions, const std::string& key) {
        for (Json& action : actions) action = files.upload(options.common.node(), *signer, action);
        return submit_actions(options.common, *signer, std::move(actions), wait, key);
    };
    transactions.send_each(options.keys.empty() ? "" : options.keys.front(), send);
    outcome.close();
}

}  // namespace

void add_submit(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "submit",
         .summary = "Sign and submit a transaction, and wait until it is final.",
         .details =
             "Name an action and its fields; `jotchain actions` lists them. A generated update_… "
             "needs only the key and the fields that change; FIELD= removes an optional one. "
             "FIELD=@PATH attaches a file, if the field takes one. You "
             "can also write an "
             "action as JSON, such as '{\"action\":\"erase_student\",\"student\":\"S001\"}', or a "
             "list of them, of which all apply or none. '{\"actions\":[…]}' means the same. "
             "A list of such objects is sent as one transaction each, in order, until one fails. "
             "Write private values, such as the name "
             "of a student, like all others. The command signs only their digests, and gives the "
             "values to the node separately. If the transaction is not final in time, the command "
             "ends with exit status 4, and the wallet's next commands sign nothing until its "
             "outcome is known. A change of miners or witnesses needs only a block, because "
             "finality may wait for it.",
         .example = "jotchain submit add_course course.id=C002 course.name=\"Beginner's Physics\" "
                    "course.department=Physics"});
    auto& options = command.make_options<SubmitOptions>();
    constexpr cli::Range kSeconds{0, 1'000'000};
    command
        .add_text("action", options.action,
                  "name of an action; or JSON, a file with JSON such as ./FILE, or - for stdin")
        .required();
    command.add_list("fields", options.fields, "FIELD=VALUE for each field of the action");
    command.add_flag("--dry-run", options.dry_run, "show what would change, and submit nothing");
    options.readers.add_to(command);
    command.add_flag("--verbatim", options.verbatim,
                     "sign the texts as they are. Otherwise they are normalised: composed (NFC), "
                     "and without spaces or invisible characters at the ends of keys and names.");
    command.add_list("--idempotency-key KEY", options.keys,
                     "makes it safe to repeat the command on this machine: the actions apply only "
                     "once for each KEY, such as the number of an invoice");
    command.add_flag("--final", options.wait.final,
                     "print the line `final after …` on standard output, and wait for the finality "
                     "of a change of miners or witnesses too");
    command.add_flag("--no-wait", options.wait.no_wait,
                     "return when the node has accepted the transaction");
    command.add_number("--wait SECONDS", options.wait.block_seconds, kSeconds,
                       "maximum time to wait for the block");
    command.add_number("--wait-final SECONDS", options.wait.final_seconds, kSeconds,
                       "maximum time to wait until the block is final");
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit(options); });
}

}  // namespace programs
