// SPDX-License-Identifier: Apache-2.0
#include "api/admission/guards.hpp"

#include <algorithm>

#include "api/admission/contract_guards.hpp"
#include "api/admission/stop_guard.hpp"
#include "api/functions/dry_run.hpp"
#include "base/loose_json.hpp"
#include "chain/next_block.hpp"
#include "ledger/actions.hpp"

namespace api {

using base::Json;

Doubts Guards::try_erasures(const ledger::Transaction& tx, const engine::View& view) const {
    const auto& state = view.tip->state;
    if (!may_have_erasure_doubts(tx.actions)) return {};
    const auto sender = find_signer(tx, state);
    // Anybody can send an old token again, and must not make the node execute it.
    if (!sender || tx.seq <= ledger::last_seq(state, sender->id).seq ||
        view.pending.find(tx.id.hash) != nullptr)
        return {};
    ledger::Overlay discarded{&state};
    ledger::ValidationCache cache;
    const auto receipt = try_actions(
        *sender, tx.actions, chain::next_block_context(*view.tip, view.now), discarded, cache);
    if (!receipt) return {};
    Caller signer;
    signer.wallet = sender->id;
    return find_erasure_doubts(tx.actions, *receipt, view, GuardReader{signer, {}, ask_});
}

void Guards::prepare(SubmitToken& submission, const engine::View& view) const {
    const auto tx = std::exchange(submission.transaction, nullptr);
    if (tx == nullptr) return;
    submission.find_doubts = [records = std::make_shared<RecordGuards>(index_, view, tx->actions),
                              erasures = try_erasures(*tx, view), force = submission.force](
                                 const Json::Array& actions, const ledger::Receipt& receipt,
                                 const contract::RecordView& before,
                                 std::span<const contract::Disclosure> disclosures) {
        auto doubts = records->check(actions, receipt, before, disclosures);
        doubts.append_range(erasures);
        auto open = force.list_unanswered(doubts);
        if (open.empty()) records->publish();
        return open;
    };
}

Guards::Trial::Trial(const Guards& guards, const engine::View& view, const Caller& caller,
                     const ledger::Wallet& sender, const Json::Array& actions)
    : guards_{guards}, view_{view}, sender_{sender}, records_{guards.index_, view, actions} {
    // Anybody can name any wallet, so a value must be open to both.
    if (caller.has_api_key || std::ranges::contains(caller.scopes, "private"))
        reader_ = {caller, caller.wallet == sender.id ? std::nullopt : std::optional{sender.id},
                   guards.ask_};
}

Doubts Guards::Trial::check(const Json::Array& actions, const ledger::Receipt* receipt,
                            const contract::RecordView& before,
                            std::span<const contract::Disclosure> disclosures) {
    Doubts doubts;
    if (receipt != nullptr) doubts = records_.check(actions, *receipt, before, disclosures);
    if (receipt != nullptr && may_have_erasure_doubts(actions))
        doubts.append_range(find_erasure_doubts(actions, *receipt, view_, reader_));
    if (std::ranges::none_of(actions, [](const Json& action) {
            return ledger::find_protocol_action(base::loose::text_or_empty(action, "action"));
        }))
        return doubts;
    doubts.append_range(find_contract_doubts(actions, view_));
    doubts.append_range(
        doubt_stop(find_network_stop(actions, sender_.id, view_, *guards_.read_info_())));
    return doubts;
}

}  // namespace api
