// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/resubmission.hpp"

#include <map>

#include "base/id.hpp"
#include "base/json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/outcome.hpp"
#include "client/private_values.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "ledger/tx.hpp"

namespace client {

namespace {

/// Returns the private values that were submitted with a lost transaction.
std::vector<contract::Disclosure> request_lost_disclosures(const Node& node, jose::Signer& signer,
                                                           const std::string& id) {
    const auto answer = node.get_signed_in("/v1/disclosures/" + base::percent_encode(id), &signer);
    std::vector<contract::Disclosure> disclosures;
    for (const auto& text : texts_of(answer, "disclosures")) {
        auto disclosure = contract::parse_disclosure(text);
        if (!disclosure) throw RefusedError{disclosure.error()};
        disclosures.push_back(std::move(*disclosure));
    }
    return disclosures;
}

}  // namespace

Submission submit_again(const Node& node, jose::Signer& signer, const std::string& id,
                        bool is_chosen, std::map<std::int64_t, std::string>& sent,
                        const DoubtAnswers& answers) {
    // A peer may have the token, and submit it when its number comes up.  In this order, that
    // cannot look as if another transaction had used the number.
    const auto wallet = node.get("/v1/wallets/" + base::text(signer.key().id()));
    const auto found = node.get("/v1/transactions/" + base::percent_encode(id));
    const auto status = text_of(found, "status");
    if (status != "lost" && status != "dropped") {
        if (!is_chosen) return {found, id};
        throw RefusedError{"This transaction is neither dropped nor lost."};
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
    if (!is_chosen && !node.find_api_key())
        throw RefusedError{
            "This is not your data directory's node. It says that these actions were lost: " +
            base::write_json(tx->actions) +
            ". If you want them applied now, pass this id to `jotchain resubmit`."};
    if (!is_chosen && needs_check(found))
        throw RefusedError{text_of(found, "reason") + ": " + base::write_json(tx->actions) +
                           ". If these actions are still right, pass this id to `jotchain "
                           "resubmit`."};
    const auto next = number_of(wallet, "next_seq");
    const bool expired = tx->exp < node.clock().now();
    if (status == "dropped" && tx->seq > next && !may_renumber(node, found))
        throw RefusedError{
            "This transaction is still valid, but before it the network expects transaction "
            "number " +
            std::to_string(next) +
            " of this wallet. Submit another transaction, or wait until this one has expired. "
            "Then try again."};
    if (const auto rival = sent.extract(tx->seq); rival && status == "dropped") {
        wait_until_final(node, wait_for_block(node, rival.mapped(), kBlockWaitSeconds),
                         kFinalWaitSeconds);
        return submit_again(node, signer, id, is_chosen, sent, answers);
    }
    if (status == "dropped" && tx->seq < next)
        throw RefusedError{"Another transaction has its number, but is not final. Until it is, "
                           "this one can still apply. `jotchain status` shows what delays that."};
    const bool valid = status == "dropped" && !expired && tx->seq == next;
    std::vector<contract::Disclosure> disclosures;
    if (has_digests(tx->actions)) disclosures = request_lost_disclosures(node, signer, id);
    try {
        if (valid)
            return {submit_token(node, contract::write_sd_jwt({token, disclosures}), answers), id};
    } catch (const NeedsApprovalError&) {
        // The network has got more admins.  The proposal has the same number, so only one of the
        // two transactions can enter a block.
    }
    auto submitted = submit_in_place_of(*tx, signer, node, disclosures, answers);
    sent[next] = submitted.id;
    return submitted;
}

}  // namespace client
