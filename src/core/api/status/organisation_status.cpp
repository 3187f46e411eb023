// SPDX-License-Identifier: Apache-2.0
#include "api/status/organisation_status.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "api/status/advice.hpp"
#include "api/status/backup_status.hpp"
#include "base/time_text.hpp"
#include "ledger/organisations/organisation.hpp"
#include "private_data/snapshot.hpp"

namespace api {

namespace {

/// Returns the worst case among the restricted values, or an empty text if there are none.
std::string_view classify_copies(const engine::View& view) {
    if (view.private_values == nullptr) return {};
    const auto& copies = view.private_values->restricted;
    if (copies.only_here > 0) return "once";
    if (copies.need_backup > 0) return "backup";
    return copies.with_second_node > 0 ? "second_node" : "";
}

}  // namespace

void add_organisation(base::Json& status, const engine::View& view, const NodeInfo& info) {
    const auto& state = view.tip->state;
    const auto key = base::id_from_text<base::KeyId>(info.wallet);
    const auto own = key ? ledger::find_wallet_by_key(state, *key) : std::nullopt;
    // A suspension makes the wallet count as revoked, but the node stays that of its organisation.
    if (!own || !own->staff ||
        own->revoked != ledger::find_organisation(state, own->organisation()).value().suspended)
        return;
    status.set("organisation", own->organisation());
    if (const auto copies = classify_copies(view); !copies.empty())
        status.set("organisation_copies", copies);
}

std::vector<std::string> organisation_advice(const engine::View& view, const NodeInfo& info) {
    const auto own = find_own_wallet(view, info);
    if (!own || !own->staff) return {};
    const auto& state = view.tip->state;
    const auto organisation = ledger::find_organisation(state, own->organisation()).value();
    std::vector<std::string> sentences;
    for (int number = 0; const auto& [manager, is_confirmed, nodes, waiting, is_cancelled] :
                         organisation.appointments) {
        ++number;
        const auto wallet = ledger::find_wallet(state, manager).value();
        if (is_confirmed || is_cancelled) continue;
        // The admins can restore a revoked appointee, so that does not end the warning.
        if (waiting)
            sentences.push_back(fmt::format(
                "The admins have appointed {0} ({1}) as a manager of {2}. From {3} on, this wallet "
                "can take office and remove the other managers. If your organisation has asked for "
                "that, a manager runs `jotchain organisation confirm {4}`. Otherwise a manager "
                "must run `jotchain organisation cancel {4}`.",
                base::quote_json(wallet.name), base::text(manager), organisation.id,
                base::utc_text(waiting->not_before), number));
        if (waiting || wallet.revoked || std::ranges::binary_search(nodes, own->id)) continue;
        sentences.push_back(fmt::format(
            "The admins have appointed {} ({}) as a manager of {}. This node gives no private "
            "values of the organisation to that wallet, or to staff whose rights come from it. If "
            "your organisation has asked for this manager, run `jotchain organisation confirm {}`. "
            "Otherwise a manager should revoke the wallet.",
            base::quote_json(wallet.name), base::text(manager), organisation.id, number));
    }
    if (std::ranges::all_of(organisation.managers, [&](const base::WalletId& manager) {
            return ledger::find_wallet(state, manager).value().is_held();
        }))
        sentences.push_back(fmt::format(
            "No manager of {0} has an own key, so no person can manage its staff. The admins "
            "appoint one with `jotchain organisation appoint {0}`.",
            organisation.id));
    if (const auto erased =
            view.private_values ? view.private_values->restricted.erased_by_others : 0;
        erased > 0)
        sentences.push_back(fmt::format(
            "A wallet outside {} has erased earlier private values of it: {} on this node. Nodes "
            "keep them for at least a week after the erasure. `jotchain change-log` shows who did "
            "it, and `jotchain statement` saves the values.",
            organisation.id, erased));
    if (classify_copies(view) == "once" && view.private_values->full_keepers.empty() &&
        !has_working_backups(info, view.now))
        sentences.push_back(fmt::format(
            "Private values of {} exist only once, on this node. Run a second node of the "
            "organisation{}. One server is enough while `jotchain backups run` works. A backup "
            "that you have copied elsewhere counts after `jotchain backups confirm DIR`.",
            organisation.id,
            view.private_values->circumstances.has_backup
                ? ", or connect the node of any member, which keeps them encrypted"
                : ". Or run `jotchain backup`, so that the encrypted copies on the nodes of other "
                  "members can be opened after the loss of this disk"));
    return sentences;
}

}  // namespace api
