// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/writing.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "log/notes.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

bool lists_role_of_node(const Json& object, const char* member) {
    return std::ranges::any_of(loose::list_texts(object, member), [](const std::string& role) {
        return role == "witness" || role == "miner";
    });
}

bool repairs_finality(const Node& node, const Json& action) {
    const auto name = loose::text_or_empty(action, "action");
    const auto request = [&](const char* path, const char* argument) {
        const auto id = loose::text_or_empty(action, argument);
        return id.empty() ? Json{} : node.find(path + base::percent_encode(id)).value_or(Json{});
    };
    const auto has_repair = [&node](const Json& change) {
        return repair_finality(node,
                               loose::items_or_none(loose::member_or_null(change, "actions")));
    };
    if (name == "propose_change") return has_repair(action);
    if (name == "approve_change") return has_repair(request("/v1/state/changes/", "change"));
    if (name == "set_params")
        return !loose::part_or_null(action, {"changes", "finality_timeout_blocks"}).is_null();
    if (name == "set_roles" || name == "staff.set_roles")
        return lists_role_of_node(action, "give") || lists_role_of_node(action, "take");
    if (name == "register_wallet") return lists_role_of_node(action, "roles");
    if (name == "set_key" || name == "revoke_wallet" || name == "restore_wallet")
        return lists_role_of_node(request("/v1/state/wallets/", "wallet"), "roles");
    return name == "evidence";
}

}  // namespace

bool repair_finality(const Node& node, const std::vector<Json>& actions) {
    return std::ranges::any_of(actions,
                               [&](const Json& one) { return repairs_finality(node, one); });
}

Written write_actions(jose::Signer& signer, const Node& node, std::vector<Json> actions,
                      const WriteOptions& options) {
    SigningOptions how{.idempotency_key = options.idempotency_key,
                       .answers = options.answers,
                       .may_propose = options.may_propose};
    const bool is_repair = !options.no_wait && repair_finality(node, actions);
    const bool awaits_finality = !options.no_wait && (!is_repair || options.awaits_repair);
    OpenOutcome own_outcome{node, signer.key().id(), Json(actions)};
    auto& outcome = options.outcome != nullptr ? *options.outcome : own_outcome;
    if (!options.no_wait && !is_repair && options.idempotency_key.empty())
        how.earlier = outcome.begin_transaction();
    if (awaits_finality) how.on_signed = std::bind_front(&OpenOutcome::record, &outcome);
    try {
        Written written{sign_and_submit(signer, node, std::move(actions), how), {}};
        if (options.on_accepted) options.on_accepted(written.submission);
        if (options.no_wait) return written;
        auto& found = written.transaction;
        found = wait_until_saved(node, written.submission.id, options.block_seconds);
        if (awaits_finality) found = wait_until_final(node, found, options.final_seconds);
        if (!flag_of(found, "final"))
            logging::write_note("note: The change is in a block that is not final yet. `jotchain "
                                "status` shows the progress.");
        own_outcome.close();
        return written;
    } catch (const UnknownOutcomeError& error) {
        if (!awaits_finality || is_repair) throw;
        throw UnknownOutcomeError{std::string{error.what()} +
                                  " Running the same command again is safe."};
    } catch (const RefusedError&) {
        outcome.close();
        throw;
    }
}

}  // namespace client
