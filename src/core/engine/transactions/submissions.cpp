// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/submissions.hpp"

#include <utility>

#include "ledger/protocol_version.hpp"
#include "ledger/tokens/login_token.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

void Submissions::on(const TokenSubmitted& event) {
    if (pauses_.has(Pause::low_disk))
        return outbox_.reply(event.ticket, Refusal{Fault::low_disk_space});
    if (pauses_.has(Pause::clock_jump))
        return refuse(event.ticket,
                      {Fault::clock_jumped, "its operator must set the clock, or confirm it with "
                                            "`jotchain resume`"});
    if (!ledger::supports_protocol(chain_.tip()->rules.version))
        return outbox_.reply(
            event.ticket,
            Refusal{Fault::unknown_protocol,
                    "install a newer version of jotchain on this node, or use another node"});
    base::Json::Array doubts;
    const auto outcome = transactions_.add_submitted(
        event.token, [&](const Pool::Candidate& candidate) -> base::RuleResult<void> {
            const auto& [tx, written, receipt, before] = candidate;
            auto valid = private_values_.check(event, tx, written);
            if (valid && receipt != nullptr && event.find_doubts)
                doubts = event.find_doubts(tx.actions, *receipt, before, event.disclosures);
            return doubts.empty() ? valid : Refusal{Fault::bad_arguments};
        });
    if (!doubts.empty()) return outbox_.reply(event.ticket, DoubtRefusal{std::move(doubts)});
    if (const auto* admission = std::get_if<Pool::Admission>(&outcome))
        accept(event, *admission);
    else if (const auto* receipt = std::get_if<ledger::Receipt>(&outcome))
        outbox_.reply(event.ticket, ContractRefusal{chain_.tip(), event.token, *receipt});
    else
        refuse(event.ticket, std::get<Refusal>(outcome));
}

void Submissions::accept(const TokenSubmitted& event, const Pool::Admission& admission) {
    if (event.disclosures.empty()) {
        outbox_.reply(event.ticket, Acceptance{admission.id, describe_clock_error(clock_.error())});
    } else {
        // Readers get this transaction at once, and need the earlier ones of its wallet first.
        transactions_.send_batch(chain_.tip()->id());
        // The values are on the disk before any peer hears of their transaction.
        private_values_.submit(event);
    }
    if (admission.is_new) transactions_.publish_submitted(admission.id, event);
}

void Submissions::refuse(Ticket ticket, Refusal why) {
    // After `needs_approval`, the client proposes the same actions as a change.
    if (why.fault != Fault::needs_approval) outbox_.remember_refusal(why, "transaction");
    if (why.fault == Fault::token_expired || why.fault == Fault::token_not_yet_valid)
        why.detail = ledger::point_to_clocks(now_);
    if (const auto warning = describe_clock_error(clock_.error()); !warning.empty())
        why.detail += (why.detail.empty() ? "" : "; ") + warning;
    outbox_.reply(ticket, std::move(why));
}

}  // namespace engine
