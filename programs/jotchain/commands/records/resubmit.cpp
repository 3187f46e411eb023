// SPDX-License-Identifier: Apache-2.0
// Submits the actions of lost transactions again.
//
// A lost transaction may still be valid for some hours, and anyone who has its token can submit it.
// If its actions were also signed again, they could be executed twice.  So the command submits the
// same token as long as it is valid, and signs the actions again only when the token can never
// enter a block any more.
#include <map>
#include <utility>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/private_values.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "store/api_key.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ResubmitOptions {
    CommonOptions common;
    std::vector<std::string> ids;
};

/// Returns the private values that were submitted with a lost transaction.
std::vector<contract::Disclosure> request_disclosures(const CommonOptions& common,
                                                      jose::Signer& signer, const std::string& id) {
    const auto answer =
        get_signed_in(common, "/v1/disclosures/" + base::percent_encode(id), &signer);
    std::vector<contract::Disclosure> disclosures;
    for (const auto& text : texts_of(answer, "disclosures")) {
        auto disclosure = contract::parse_disclosure(text);
        if (!disclosure) throw RefusedError{disclosure.error()};
        disclosures.push_back(std::move(*disclosure));
    }
    return disclosures;
}

/// Submits the transaction, or a new one with its actions.  `sent` has the ids of the transactions
/// that this command has submitted, by their numbers.
Submission submit_again(const ResubmitOptions& options, jose::Signer& signer, const std::string& id,
                        std::map<std::int64_t, std::string>& sent) {
    const auto& common = options.common;
    const auto url = node_url(common);
    // A peer may have the token, and submit it when its number comes up.  In this order, that
    // cannot look as if another transaction had used the number.
    const auto wallet = get(url, "/v1/wallets/" + base::text(signer.key().id()));
    const auto found = get(url, "/v1/transactions/" + base::percent_encode(id));
    if (text_of(found, "status") != "lost") {
        if (options.ids.empty()) return {found, id};
        throw RefusedError{"This transaction is not lost."};
    }
    if (found.find("sent_again") != nullptr)
        throw RefusedError{"Its actions were already submitted again, as transaction " +
                           text_of(found, "sent_again") +
                           ". If that one is lost too, pass its id."};
    const auto token = text_of(found, "token");
    auto tx = ledger::parse_tx(token);
    jose::Verifier verifier;
    const bool own = tx && ledger::VerifiedTx::verify(*tx, signer.key(), verifier).has_value();
    if (!own) throw RefusedError{"This transaction was signed with another key."};
    if (tx->id.hex() != id) throw RefusedError{"The node returned a different transaction."};
    // The node of somebody else could call an applied transaction lost, to get it signed again.
    if (options.ids.empty() && !store::find_api_key(common.home, url))
        throw RefusedError{
            "This is not your data directory's node. It says that these actions were lost: " +
            base::write_json(tx->actions) +
            ". If you want them applied now, pass this id to `jotchain resubmit`."};
    const auto next = number_of(wallet, "next_seq");
    const bool expired = tx->exp < now();
    if (!expired && tx->seq > next)
        throw RefusedError{
            "This transaction is still valid, but before it the network expects transaction "
            "number " +
            std::to_string(next) +
            " of this wallet. Submit another transaction, or wait until this one has expired. "
            "Then try again."};
    if (const auto rival = sent.extract(tx->seq); rival && !expired) {
        wait_for_block(url, rival.mapped(), WaitOptions{}.block_seconds);
        return submit_again(options, signer, id, sent);
    }
    const bool valid = !expired && tx->seq == next;
    std::vector<contract::Disclosure> disclosures;
    if (has_digests(tx->actions)) disclosures = request_disclosures(common, signer, id);
    try {
        if (valid) return {submit_token(url, contract::write_sd_jwt({token, disclosures})), id};
    } catch (const NeedsApprovalError&) {
        // The network has got more admins.  The proposal has the same number, so only one of the
        // two transactions can enter a block.
    }
    auto submitted = submit_or_propose(signer, url, tx->actions, disclosures);
    sent[next] = submitted.id;
    return submitted;
}

/// Waits until the transaction that replaces the lost one is in a block, and prints the block.
void print_block_of(const CommonOptions& common, const std::string& url, const std::string& lost,
                    const Submission& submitted) {
    const auto& id = submitted.id;
    const auto found = wait_until_saved(url, id, WaitOptions{}.block_seconds);
    const auto height = number_of(found, "height");
    if (common.json)
        return print_json(Json::object({{"height", height}, {"id", id}, {"lost", lost}}));
    print("in block " + std::to_string(height) + ": " + id +
          (id == lost ? "" : ", which replaces " + lost));
    if (submitted.is_proposal) report_change(url, id, "Proposed.", false);
}

void print_nothing_lost(const CommonOptions& common) {
    if (!common.json) print("No transaction of this wallet is lost.");
}

void resubmit(const ResubmitOptions& options) {
    const auto& common = options.common;
    const auto url = node_url(common);
    auto ids = options.ids;
    // Do not ask for the passphrase if no wallet has lost a transaction.
    if (ids.empty() && number_of(member_of(get(url, "/v1/status"), "lost"), "count") == 0)
        return print_nothing_lost(common);
    const auto signer = open_wallet(common);
    if (ids.empty())
        ids = texts_of(get(url, "/v1/wallets/" + base::text(signer->key().id())), "lost");
    if (ids.empty()) return print_nothing_lost(common);
    std::vector<std::pair<std::string, Submission>> submitted;  // with the lost id
    std::map<std::int64_t, std::string> sent;
    std::size_t failed = 0;
    const auto attempt = [&failed](const std::string& id, const auto& action) {
        try {
            action();
        } catch (const RefusedError& why) {
            ++failed;
            print_error(id + ": " + why.what());
        }
    };
    for (const auto& id : ids)
        attempt(id, [&] { submitted.emplace_back(id, submit_again(options, *signer, id, sent)); });
    for (const auto& pair : submitted)
        attempt(pair.first, [&] { print_block_of(common, url, pair.first, pair.second); });
    if (failed > 0)
        throw RefusedError{std::to_string(failed) + " of " + std::to_string(ids.size()) +
                           " transactions could not be submitted again. The reasons are above."};
}

}  // namespace

void add_resubmit(CommandLine& line) {
    auto& command = line.add(
        {.name = "resubmit",
         .summary = "Submit the actions of lost transactions again.",
         .details =
             "A transaction is lost if the node had accepted it, but it is now neither "
             "pending nor in the chain. `jotchain status` lists such transactions. Their actions "
             "apply after all that has happened since, and may overwrite newer values.",
         .example = "jotchain resubmit"});
    auto& options = command.make_options<ResubmitOptions>();
    command.add_list("id", options.ids,
                     "ids of the transactions (default: all lost ones of the wallet)");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { resubmit(options); });
}

}  // namespace programs
