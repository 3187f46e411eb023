// SPDX-License-Identifier: Apache-2.0
#include "api/status/change_warnings.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/time_text.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"

namespace api {

using base::Json;

namespace {

Json warn_of_protocol(std::int64_t version) {
    if (version <= ledger::highest_protocol_version())
        return make_warning(
            "protocol_version",
            fmt::format("The network cannot go back from protocol version {}. A node whose program "
                        "does not support it stops at the switch, until it is upgraded.",
                        version));
    return make_warning(
        "unsupported_protocol",
        fmt::format("This program supports only protocol version {} and earlier ones, so its node "
                    "could not follow the network after the change to version {}. First install a "
                    "newer version of jotchain on this machine.",
                    ledger::highest_protocol_version(), version),
        true);
}

std::int64_t find_highest_timeout(const ledger::State& state) {
    std::int64_t highest = 0;
    for (const auto& record : state.collection("params")) {
        const auto rules = *base::parse_json(record.text);
        if (const auto* blocks = find_parameter(rules, "params", "finality_timeout_blocks"))
            highest = std::max(highest, *blocks);
    }
    return highest;
}

/// In version 1, an approval still counts after its key was replaced, perhaps because of a theft.
Json warn_of_key(const ledger::Wallet& admin, bool is_certain) {
    auto warning = make_warning(
        is_certain ? "replaced_key" : "possibly_replaced_key",
        fmt::format("The key of {} was replaced{}. That approval still counts, although a thief "
                    "may have signed it. Ask this admin before you approve.",
                    admin.name,
                    is_certain ? " after it had approved this change"
                               : ", and this node cannot tell yet whether the old key has approved "
                                 "this change"));
    warning.set("wallet", base::text(admin.id));
    return warning;
}

Json warn_of_ended_approval(const ledger::Wallet& admin) {
    auto warning = make_warning(
        "ended_approval", fmt::format("The approval of {} no longer counts, because the key of "
                                      "this wallet was replaced. This admin can approve again.",
                                      admin.name));
    warning.set("wallet", base::text(admin.id));
    return warning;
}

Json warn_of_absence(const ledger::Change& change, const ledger::State& state) {
    const base::Time from{change.iat.seconds + ledger::kAbsenceSeconds};
    auto warning = make_warning(
        "proposer_alone",
        fmt::format("No other admin has sent a transaction since the proposal. If that remains so, "
                    "{} can apply it alone from {} on. To prevent this, run `jotchain proposals "
                    "--acknowledge`.",
                    ledger::find_wallet(state, change.proposer)->name, base::utc_text(from)));
    warning.set("from", from.seconds);
    warning.set("wallet", base::text(change.proposer));
    return warning;
}

}  // namespace

Json make_warning(const char* code, const std::string& message, bool forbids_approval) {
    return Json::object(
        {{"code", code}, {"forbids_approval", forbids_approval}, {"message", message}});
}

Json make_warning(const char* code, const registers::Sentence& message, bool forbids_approval) {
    auto warning = make_warning(code, message.text, forbids_approval);
    warning.set("coded_message", message.to_json());
    return warning;
}

const std::int64_t* find_parameter(const Json& owner, const char* list, const char* name) {
    const Json* parameters = owner.find(list);
    const Json* value = parameters == nullptr ? nullptr : parameters->find(name);
    return value == nullptr ? nullptr : value->integer();
}

Json::Array warn_of_parameters(const Json::Array& actions, std::int64_t timeout_blocks) {
    Json::Array warnings;
    for (const Json& action : actions) {
        const auto* timeout = find_parameter(action, "changes", "finality_timeout_blocks");
        if (timeout != nullptr && *timeout < timeout_blocks)
            warnings.push_back(make_warning("lower_finality_timeout",
                                            std::string{"This lowers finality_timeout_blocks. "} +
                                                kRecoveryWarning));
        if (const auto* version = find_parameter(action, "changes", "protocol_version");
            version != nullptr && *version > 1)
            warnings.push_back(warn_of_protocol(*version));
    }
    return warnings;
}

Json::Array warn_of_appointments(const Json::Array& actions, std::int64_t protocol_version) {
    Json::Array warnings;
    for (const Json& action : actions) {
        const Json* name = action.find("action");
        const Json* id = action.find("organisation");
        if (!name || *name != Json{"organisation.appoint"} || !id || !id->string()) continue;
        warnings.push_back(make_warning(
            "appointment",
            fmt::format("The new manager can act for {} {}, and revoke its other managers. "
                        "Approve this only if the organisation has asked for it, because its "
                        "managers have lost their keys. Its nodes give the new manager no private "
                        "values until they have confirmed the appointment.",
                        *id->string(),
                        protocol_version < 3 ? "at once"
                                             : "after 7 days unless a manager cancels this")));
    }
    return warnings;
}

Json::Array warn_of_change(const std::string& id, const ledger::Change& change,
                           const chain::ValidBlock& tip, KeyReplacements& replacements,
                           LimitedBlocks& blocks) {
    auto warnings = warn_of_parameters(change.actions, find_highest_timeout(tip.state));
    std::ranges::move(warn_of_appointments(change.actions, tip.rules.version),
                      std::back_inserter(warnings));
    const auto admins = ledger::wallets_with_role(tip.state, "admin");
    const auto valid = ledger::valid_approvals(change, tip.state, tip.rules.version);
    for (const auto& approver : change.approvals) {
        const auto wallet = ledger::find_wallet(tip.state, approver);
        const bool has_first_key = base::text(wallet->key.id()) == base::text(approver);
        if (has_first_key || !std::ranges::binary_search(admins, approver)) continue;
        if (!std::ranges::binary_search(valid, approver))
            warnings.push_back(warn_of_ended_approval(*wallet));
        if (tip.rules.version >= 2) continue;
        const auto replaced = replacements.find(id, change.height, tip, blocks);
        if (!replaced || replaced->contains(approver))
            warnings.push_back(warn_of_key(*wallet, replaced.has_value()));
    }
    if (std::ranges::binary_search(admins, change.proposer) &&
        ledger::are_others_absent(change, tip.state, tip.rules.version))
        warnings.push_back(warn_of_absence(change, tip.state));
    return warnings;
}

}  // namespace api
