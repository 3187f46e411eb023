// SPDX-License-Identifier: Apache-2.0
#include "client/open_changes.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/records/documents.hpp"
#include "api/request.hpp"
#include "api/status/change_warnings.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/changes/rule_changes.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/wallets/members.hpp"
#include "ledger/approvals.hpp"
#include "ledger/protocol.hpp"
#include "registers/access/role_guards.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::size_t kBeginningMin = 6;  // characters of an id that identify a change

Change read_change(const std::string& id, const Json& record) {
    return {id,
            list_of(record, "actions"),
            text_of(record, "proposer"),
            texts_of(record, "approvals"),
            {number_of(record, "iat")},
            {number_of(record, "height")}};
}

/// An approval names only the id of a change.  The node may belong to the proposer, so the actions
/// that an admin reads must be those of the transaction with this id.
void check_against_proposal(const Node& node, const Change& change) {
    const auto found = node.get("/v1/transactions/" + base::percent_encode(change.id) +
                                "?height=" + std::to_string(change.height.value));
    const auto tx = ledger::parse_tx(text_of(found, "token"));
    const auto proposal = Json::object({{"action", "propose_change"}, {"actions", change.actions}});
    if (!tx || tx->id.hex() != change.id || tx->actions != Json::Array(1, proposal))
        throw RefusedError{"The node shows different actions for the change " + change.id +
                           " than were proposed. Do not trust this node. Use your own."};
}

bool is_open(const Change& change, base::Time now) {
    return now.seconds - change.proposed.seconds <= ledger::kChangeSeconds;
}

std::string format_roles(const std::vector<std::string>& roles) {
    return roles.empty() ? "none" : join(roles, ",");
}

/// Returns sentences, with a space before them, if the roles allow a wallet to read private values.
std::string explain_reader_roles(const std::vector<std::string>& given,
                                 const std::string& who = "The wallet") {
    constexpr std::string_view kPrefix = "reads_";
    std::vector<std::string> collections;
    for (const auto& role : given)
        if (role.starts_with(kPrefix)) collections.push_back(role.substr(kPrefix.size()));
    if (collections.empty()) return {};
    return ' ' + who + " can then read all private values in " + join(collections) +
           ", including existing ones. Its owner can keep copies after losing the role.";
}

/// Points out a name that could be mistaken for another one.
std::string name_with_id(const std::string& name, const std::string& id, bool is_shared) {
    const bool is_ascii = std::ranges::all_of(name, [](unsigned char c) { return c < 0x80; });
    return fmt::format("{} ({}{}{})", name, id,
                       is_shared ? "; another wallet has the same name" : "",
                       is_ascii ? "" : "; the name has characters outside ASCII");
}

/// The payload of a token that an action contains.
Json payload_in(const Json& action) {
    return api::payload_of(text_of(action, "token")).value_or(Json::object());
}

}  // namespace

std::string format_warning(const Json& warning) {
    return "  Warning: " + text_of(warning, "message");
}

std::string join_with_or(const std::vector<std::string>& words) {
    if (words.size() < 2) return join(words);
    return join({words.begin(), words.end() - 1}) + " or " + words.back();
}

OpenChanges::OpenChanges(Node node)
    : node_{std::move(node)},
      wallets_{node_.get("/v1/state/wallets")},
      admins_{texts_of(node_.get("/v1/state/roles/admin"), "wallets")} {
    const auto records = node_.get("/v1/state/changes");
    for (const auto& [id, record] : members_of(records))
        if (auto change = read_change(id, record); is_open(change, node_.clock().now()))
            changes_.push_back(std::move(change));
    for (const auto& change : changes_) check_against_proposal(node_, change);
    // The node knows which approvals still count.
    for (auto& change : changes_)
        if (const Json* listed = find_in_attention(change)) {
            change.approvals.clear();
            for (const Json& admin : list_of(*listed, "approvals"))
                change.approvals.push_back(text_of(admin, "wallet"));
        }
    std::ranges::stable_sort(changes_, {}, &Change::proposed);
}

const Json* OpenChanges::find_in_attention(const Change& change) const {
    if (!attention_) attention_ = node_.get("/v1/attention");
    for (const Json& listed : list_of(*attention_, "changes"))
        if (text_of(listed, "id") == change.id) return &listed;
    return nullptr;
}

const Change* OpenChanges::find(const std::string& id) const {
    const auto found = std::ranges::find(changes_, id, &Change::id);
    return found == changes_.end() ? nullptr : &*found;
}

const Change& OpenChanges::identify(const std::string& beginning) const {
    if (beginning.size() < kBeginningMin)
        throw UsageError{beginning + " is too short. Pass at least the first " +
                         std::to_string(kBeginningMin) + " characters of the id of the change."};
    const Change* found = nullptr;
    for (const auto& change : changes_) {
        if (!change.id.starts_with(beginning)) continue;
        if (found != nullptr)
            throw UsageError{"The ids of several changes begin with " + beginning +
                             ". Pass more characters. `jotchain proposals` lists the ids."};
        found = &change;
    }
    if (found == nullptr)
        throw UsageError{"There is no open change " + beginning +
                         ". It may have been applied or withdrawn, or it has ended. `jotchain "
                         "changes` lists the open ones."};
    return *found;
}

std::string OpenChanges::name_of(const std::string& wallet) const {
    const Json* record = wallets_.find(wallet);
    if (record == nullptr) return wallet;
    const auto name = text_of(*record, "name");
    return count_wallets(name) == 1 ? name : name + " (" + wallet + ')';
}

std::ptrdiff_t OpenChanges::count_wallets(const std::string& name) const {
    return std::ranges::count(members_of(wallets_), name,
                              [](const auto& member) { return text_of(member.value, "name"); });
}

std::string OpenChanges::full_name_of(const std::string& wallet) const {
    const Json* record = wallets_.find(wallet);
    if (record == nullptr) return wallet;
    const auto name = text_of(*record, "name");
    return name_with_id(name, wallet, count_wallets(name) > 1);
}

std::vector<std::string> OpenChanges::roles_of(const std::string& wallet) const {
    const Json* record = wallets_.find(wallet);
    return record == nullptr ? std::vector<std::string>{} : texts_of(*record, "roles");
}

std::string OpenChanges::describe_register_wallet(const Json& action) const {
    const auto payload = payload_in(action);
    const auto token = jose::parse_jws(text_of(action, "token"));
    const auto name = text_of(payload, "name");
    return fmt::format(
        "Register the wallet {}. Its roles: {}.{}",
        name_with_id(name, token ? base::text(token->kid) : "unknown key", count_wallets(name) > 0),
        format_roles(texts_of(action, "roles")), explain_reader_roles(texts_of(action, "roles")));
}

/// Also names roles that make no difference now, because they may make one when the change is
/// applied.
std::string OpenChanges::describe_set_roles(const Json& action, ChangedRoles& changed) const {
    const auto wallet = text_of(action, "wallet");
    const auto before = changed.try_emplace(wallet, roles_of(wallet)).first->second;
    const auto give = texts_of(action, "give");
    const auto take = texts_of(action, "take");
    std::vector<std::string> with;
    std::vector<std::string> after;
    std::ranges::set_union(before, give, std::back_inserter(with));
    std::ranges::set_difference(with, take, std::back_inserter(after));
    changed[wallet] = after;
    auto text = fmt::format("Change the roles of {} from {} to {}: give {}, take {}.",
                            full_name_of(wallet), format_roles(before), format_roles(after),
                            format_roles(give), format_roles(take));
    if (std::ranges::binary_search(take, "witness")) text += std::string{" "} + kLeavingWitnessNote;
    return text + explain_reader_roles(give);
}

std::string OpenChanges::describe_register_function(const Json& action) const {
    const auto payload = payload_in(action);
    const auto name = text_of(payload, "name");
    auto text =
        fmt::format("Register the function {} version {}", name, number_of(payload, "version"));
    if (const auto registered = node_.find("/v1/state/functions/" + name))
        text += fmt::format(", which replaces version {}", number_of(*registered, "version"));
    const auto roles = texts_of(payload, "roles");
    const auto collections = texts_of(payload, "collections");
    text +=
        fmt::format(". {} can call it, and it can change {}",
                    roles.empty() ? "Every wallet" : "Wallets with the role " + join_with_or(roles),
                    collections.empty() ? "no records" : "the records in " + join(collections));
    const auto mismatch = find_source_mismatch(payload);
    return text + (mismatch.empty() ? "." : ". It does not match its source: " + mismatch + '.');
}

std::string OpenChanges::name_applicant(const Json& action) const {
    const auto token = jose::parse_jws(text_of(action, "token"));
    const auto key = token ? base::text(token->kid) : "unknown";
    if (const auto registered = node_.find("/v1/state/keys/" + key))
        return "the registered wallet " + full_name_of(text_of(*registered, "wallet"));
    const auto name = text_of(payload_in(action), "name");
    return "the new wallet " + name_with_id(name, key, count_wallets(name) > 0);
}

std::string OpenChanges::describe_organisation_action(const Json& action) const {
    const auto name = text_of(action, "action");
    const auto roles = [&](const char* list) { return format_roles(texts_of(action, list)); };
    const auto explain = [&](const char* list) {
        return explain_reader_roles(texts_of(action, list), "Each wallet to which it gives them");
    };
    if (name == "organisation.create")
        return fmt::format("Create the organisation {} with the name {}. Its manager is {}. Roles "
                           "that it may give: {}.{}",
                           text_of(action, "id"), base::quote_json(text_of(action, "name")),
                           name_applicant(action), roles("roles"), explain("roles"));
    const auto id = text_of(action, "organisation");
    if (const auto guarded = registers::read_role_guard(action); !guarded.empty())
        return fmt::format(
            "Demand approval for giving the role {}. The organisation {} cannot give it.",
            join(guarded), id);
    if (name == "organisation.grant")
        return fmt::format("Change the roles that {} may give to its staff: grant {}, take {}.{}",
                           id, roles("give"), roles("take"), explain("give"));
    if (name == "organisation.suspend")
        return "Suspend the organisation " + id + ". All its staff then count as revoked.";
    if (name == "organisation.resume" && action.find("token") != nullptr)
        return "Take back the organisation " + id + ", which has left. As its manager, " +
               name_applicant(action) + " agrees.";
    if (name == "organisation.resume") return "End the suspension of the organisation " + id + '.';
    if (name == "organisation.appoint")
        return "Appoint " + name_applicant(action) + " as a manager of " + id + '.';
    return base::write_json(action);
}

void OpenChanges::describe_set_params(const Json& action,
                                      std::vector<std::string>& sentences) const {
    const auto all = node_.get("/v1/state/params");
    const Json* planned = all.find("next");
    const Json& rules = planned == nullptr ? member_of(all, "now") : *planned;
    const auto notice = describe_notice(member_of(all, "now"), number_of(action, "after"));
    for (const auto& [name, value] : members_of(member_of(action, "changes"))) {
        const Json& before = name == "protocol_version"
                                 ? member_of(rules, name)
                                 : member_of(member_of(rules, "params"), name);
        if (name == "protocol_version" && value != before &&
            value == member_of(member_of(all, "now"), name)) {
            sentences.push_back("Cancel the planned switch to protocol version " +
                                base::write_json(before) + '.');
            continue;
        }
        sentences.push_back(fmt::format("Change {} from {} to {}, {} after the approval.", name,
                                        base::write_json(before), base::write_json(value), notice));
    }
    if (planned != nullptr)
        sentences.push_back("Other changes of parameters are planned " +
                            describe_plan_start(*planned) +
                            ". They then apply at the same time as these, not earlier.");
}

void OpenChanges::describe_action(const Json& action, ChangedRoles& changed,
                                  std::vector<std::string>& sentences) const {
    const auto name = text_of(action, "action");
    const auto subject = [&] { return full_name_of(text_of(action, "wallet")); };
    const auto roles = [&] { return format_roles(roles_of(text_of(action, "wallet"))); };
    if (name == "set_params") return describe_set_params(action, sentences);
    if (name == "register_wallet")
        sentences.push_back(describe_register_wallet(action));
    else if (name == "set_roles")
        sentences.push_back(describe_set_roles(action, changed));
    else if (name == "revoke_wallet")
        sentences.push_back(fmt::format("Revoke {}. Its roles: {}.", subject(), roles()));
    else if (name == "restore_wallet")
        sentences.push_back(
            fmt::format("Reinstate {}, which was revoked. Its roles: {}.", subject(), roles()));
    else if (name == "set_key") {
        const auto token = jose::parse_jws(text_of(action, "token"));
        sentences.push_back(fmt::format("Replace the key of {} with the key {}. Anyone who has "
                                        "that key can then act as this wallet.",
                                        subject(), token ? base::text(token->kid) : "unknown"));
    } else if (name == "register_function")
        sentences.push_back(describe_register_function(action));
    else if (name == "retire_function")
        sentences.push_back("Retire the function " + text_of(action, "name") + '.');
    else if (name.starts_with("organisation."))
        sentences.push_back(describe_organisation_action(action));
    else
        sentences.push_back(base::write_json(action));
}

static void describe_review(const Json& review, std::vector<std::string>& sentences) {
    std::ranges::copy(texts_of(review, "sentences"), std::back_inserter(sentences));
    const auto code = base::loose::list_texts(review, "changed_code");
    if (!code.empty()) sentences.emplace_back("These lines of its code change:");
    for (const auto& line : code) sentences.push_back("  " + line);
    if (base::loose::member_or_null(review, "more_changed_code") == Json{true})
        sentences.emplace_back(
            "Further lines change. Read them with `jotchain proposals --source`.");
}

std::vector<std::string> OpenChanges::describe(const Change& change) const {
    std::vector<std::string> sentences;
    ChangedRoles changed;
    const auto contracts = list_contracts(change);
    for (std::int64_t index = 0; const Json& action : change.actions) {
        const auto review = std::ranges::find(
            contracts, index++, [](const Json& one) { return number_of(one, "action"); });
        if (review == contracts.end())
            describe_action(action, changed, sentences);
        else
            describe_review(*review, sentences);
    }
    return sentences;
}

Json::Array OpenChanges::list_contracts(const Change& change) const {
    const Json* listed = find_in_attention(change);
    return listed && listed->find("contracts") ? list_of(*listed, "contracts") : Json::Array{};
}

// The node may be older than this program or belong to the proposer.  So the warnings that follow
// from the actions are also computed here.
Json::Array OpenChanges::list_warnings(const Change& change) const {
    Json::Array warnings;
    if (const Json* listed = find_in_attention(change); listed && listed->find("warnings"))
        warnings = list_of(*listed, "warnings");
    const auto rules = node_.get("/v1/state/params/now");
    const auto timeout = number_of(member_of(rules, "params"), "finality_timeout_blocks");
    for (const auto& others :
         {api::warn_of_parameters(change.actions, timeout),
          api::warn_of_appointments(change.actions, number_of(rules, "protocol_version")),
          request_switch_warnings(node_, change.actions)})
        for (const Json& other : others)
            if (std::ranges::count(warnings, other) == 0) warnings.push_back(other);
    return warnings;
}

ApprovalCount OpenChanges::count_approvals(const Change& change) const {
    const auto approved = std::ranges::count_if(admins_, [&](const std::string& admin) {
        return std::ranges::find(change.approvals, admin) != change.approvals.end();
    });
    return {static_cast<std::size_t>(approved), ledger::approvals_needed(admins_.size()),
            admins_.size()};
}

std::string OpenChanges::describe_approvals(const Change& change) const {
    const auto [approved, needed, admins] = count_approvals(change);
    std::vector<std::string> others;
    for (const auto& admin : admins_)
        if (std::ranges::find(change.approvals, admin) == change.approvals.end())
            others.push_back(name_of(admin));
    const auto command = "jotchain approve " + change.id;
    auto text = fmt::format("{} of {} admins {} approved; {} must. ", approved, admins,
                            approved == 1 ? "has" : "have", needed);
    // An admin who had not approved may have lost the role since the last approval.
    if (approved >= needed) return text + "Any admin can apply the change now: " + command;
    return text + join_with_or(others) + " can approve: " + command;
}

std::vector<std::string> OpenChanges::active_admins(const Change& change) const {
    std::vector<std::string> active;
    std::ranges::copy_if(admins_, std::back_inserter(active), [&](const std::string& admin) {
        if (admin == change.proposer) return false;
        const auto last = node_.find("/v1/state/seqs/" + admin);
        return last && number_of(*last, "height") > change.height.value;
    });
    return active;
}

void check_warnings(const Json::Array& warnings) {
    for (const Json& warning : warnings)
        if (flag_of(warning, "forbids_approval")) throw RefusedError{text_of(warning, "message")};
}

}  // namespace client
