// SPDX-License-Identifier: Apache-2.0
// The endpoints below /v1/mail, with which a person asks for the daily mail and ends it.
#pragma once
#include <optional>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "ledger/state.hpp"
#include "mail/subscriptions.hpp"

namespace mail {

/// Returns true if the wallet is active, and belongs to the organisation of the node or, like the
/// node, to none.  An admin's wallet also counts as one without an organisation, so nobody loses
/// the mail when an admin creates one.  `node` is the key of the node's wallet.
bool may_get_mail(const ledger::State& state, const base::WalletId& wallet,
                  const std::optional<base::KeyId>& node);

struct MailCall {
    api::WorkerRequest what;
    const api::Request& request;
    base::Time now;
    bool has_right = false;   // see `may_get_mail`
    bool is_failing = false;  // nobody gets mail now
};

/// `subscriptions` is null if the node sends no mail.  Throws if they cannot be saved.  Requires:
/// the table of endpoints allows the request.
api::Response answer_mail_request(const MailCall& call, Subscriptions* subscriptions);

}  // namespace mail
