// SPDX-License-Identifier: Apache-2.0
#include "sign_on/refusals.hpp"

#include <algorithm>
#include <array>

#include "api/access/credentials.hpp"
#include "api/problems.hpp"

namespace sign_on {

namespace {

struct ReasonRow {
    Reason reason;
    std::string_view name;
    bool is_temporary;
    std::string_view text;
};

constexpr auto kReasonRows = std::to_array<ReasonRow>({
    {Reason::state, "state", false, "This sign-in is not valid. Begin it again."},
    {Reason::origin, "origin", false,
     "The provider would return to an address that is not one of this node. Open the page under "
     "the node's own address, or start the node with --api-origin and this address."},
    {Reason::provider, "provider", false, "The provider has not confirmed the account."},
    {Reason::no_role, "no_role", false,
     "No group of this account gives it a role. Ask the people who manage your accounts."},
    {Reason::no_record, "no_record", false,
     "The provider does not say which record belongs to this account. Ask the people who manage "
     "your accounts to add your number."},
    {Reason::revoked, "revoked", false,
     "The wallet of this account was revoked. A manager of the organisation can restore it."},
    {Reason::own_key, "own_key", false,
     "This account belongs to a wallet with a key of its own. Sign in with its wallet file."},
    {Reason::privileged, "privileged", false,
     "The wallet of this account is a manager, an admin, a miner or a witness, so the node does "
     "not sign for it. That must be undone first. You can then take the wallet over."},
    {Reason::waiting, "waiting", false,
     "The wallet waits for a change of its roles, or for its admission."},
    {Reason::other_account, "other_account", false,
     "You have logged in with another account than that of this session."},
    {Reason::not_fresh, "not_fresh", false,
     "A confirmation needs a new login. Begin it with `fresh`."},
    {Reason::has_wallet, "has_wallet", false,
     "This account has a wallet already. A manager must revoke that one first."},
    {Reason::not_allowed, "not_allowed", false, "Single sign-on does not allow this."},
    {Reason::unknown, "unknown", false, "The session has ended. Sign in again."},
    {Reason::expired, "expired", false, "The session has expired. Sign in again."},
    {Reason::provider_down, "provider", true,
     "A request to the provider of single sign-on has failed."},
    {Reason::ledger, "ledger", true, "The network has refused a change of single sign-on."},
    {Reason::full, "full", true, "Too many people are signed in, or wait for a manager."},
    {Reason::needs_manager, "needs_manager", true,
     "Single sign-on cannot admit people itself yet. A manager of the organisation must sign in "
     "to this node's page with their own wallet, and accept the node's request."},
    {Reason::no_backup, "no_backup", true,
     "Single sign-on admits nobody until a backup has left this machine, because the loss of its "
     "disk would take their keys. Run `jotchain backups run`, or download one from the page."},
    {Reason::second_node, "second_node", true,
     "Another node of this organisation seems to offer single sign-on, so a person could get two "
     "wallets. Offer it on one node only, and revoke the wallets whose keys the other holds."},
    {Reason::suspended, "suspended", true,
     "Nobody can use single sign-on, because the organisation of this node is suspended."},
    {Reason::no_organisation, "no_organisation", true,
     "Single sign-on needs a node whose wallet is staff of an organisation. See `jotchain "
     "organisation --help`."},
    {Reason::old_protocol, "old_protocol", true,
     "Single sign-on needs protocol version 3. The admins can change the version, as "
     "UPGRADING.md describes."},
    {Reason::no_wallet, "no_wallet", true,
     "Single sign-on needs a node with a wallet. Start the node with --member."},
    {Reason::files, "files", true,
     "Single sign-on cannot read its files. The log has the reason. Repair them, and start the "
     "node again."},
});
static_assert(kReasonRows.size() == static_cast<std::size_t>(Reason::files) + 1);

const ReasonRow& row_of(Reason reason) {
    return *std::ranges::find(kReasonRows, reason, &ReasonRow::reason);
}

}  // namespace

std::string_view name_of(Reason reason) { return row_of(reason).name; }
bool is_temporary(Reason reason) { return row_of(reason).is_temporary; }

std::string Refusal::text() const {
    return std::string{row_of(reason).text} + (detail.empty() ? "" : ' ' + detail);
}

api::Response Refusal::to_response() const {
    const auto& type = has_ended_session      ? api::kSessionEnded
                       : is_temporary(reason) ? api::kSignOnUnavailable
                                              : api::kSignOnRefused;
    auto response = api::problem(type, text(), base::Json::object({{"reason", name_of(reason)}}));
    if (has_ended_session) response.headers = api::unauthorized({}).headers;
    return response;
}

}  // namespace sign_on
