// SPDX-License-Identifier: Apache-2.0
#include "api/access/backup_access.hpp"

#include "api/access/credentials.hpp"
#include "api/records/read_notes.hpp"

namespace api {

namespace {

Outcome check_backup_caller(const NodeRequest& request, BackupRequest wanted) {
    const auto& caller = request.http.caller;
    if (caller.has_api_key) return wanted;
    if (has_scope(caller, "page"))
        return refuse_caller(caller, "The page of `jotchain login --browser` cannot download a "
                                     "backup. Sign in with your wallet file.");
    const auto& state = request.view.tip->state;
    const auto person = caller.wallet ? ledger::find_wallet(state, *caller.wallet) : std::nullopt;
    // The node of a suspended organisation still has its secrets.
    const auto key = base::id_from_text<base::KeyId>(request.info.wallet);
    if (person &&
        may_download_backup(*person, key ? ledger::find_wallet_by_key(state, *key) : std::nullopt))
        return wanted;
    return refuse_caller(caller,
                         "Only an admin or a manager with an own key can download a backup, "
                         "and only from a node of their organisation.");
}

}  // namespace

bool may_download_backup(const ledger::Wallet& person, const std::optional<ledger::Wallet>& node) {
    if (person.revoked || person.is_held()) return false;
    if (!node || !node->staff) return person.has_role("admin");
    return person.organisation() == node->organisation() &&
           (person.staff->is_manager || person.has_role("admin"));
}

Outcome download_backup(const NodeRequest& request) {
    if (const auto& reads = request.http.caller.reads) reads->add({});
    return check_backup_caller(request, BackupRequest::download);
}

Outcome confirm_backup(const NodeRequest& request) {
    return check_backup_caller(request, BackupRequest::receipt);
}

}  // namespace api
