// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_requests.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "api/access/address_key.hpp"
#include "api/access/credentials.hpp"
#include "api/json_response.hpp"
#include "api/respond.hpp"
#include "base/loose_json.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/organisations/staff_records.hpp"
#include "ledger/protocol.hpp"

namespace api {

using base::Json;

namespace {

bool may_decline(const Caller& caller, const ledger::State& state) {
    if (caller.has_api_key) return true;
    return caller.wallet &&
           std::ranges::binary_search(ledger::wallets_with_role(state, "admin"), *caller.wallet);
}

/// Returns the organisation that the caller manages, or an empty text.
std::string find_managed_organisation(const Caller& caller, const ledger::State& state) {
    const auto wallet = caller.wallet ? ledger::find_wallet(state, *caller.wallet) : std::nullopt;
    const bool is_manager =
        wallet && !wallet->revoked && wallet->staff && wallet->staff->is_manager;
    return is_manager ? wallet->staff->organisation : "";
}

/// Returns false if the request was granted, or never can be.
bool is_still_wanted(const Applicant& applicant, const ledger::State& state) {
    const auto& id = applicant.organisation;
    if (!state.get({"keys", base::text(applicant.key)})) return true;
    const auto wallet =
        id.empty() ? std::nullopt : ledger::find_wallet_by_key(state, applicant.key);
    if (!wallet || wallet->revoked) return false;
    const auto organisation = applicant.post == ledger::Post::manager
                                  ? ledger::find_organisation(state, id)
                                  : std::nullopt;
    if (organisation && organisation->find_waiting(applicant.key)) return false;
    if (!wallet->staff) return true;
    return applicant.post == ledger::Post::manager && wallet->organisation() == id &&
           !wallet->staff->is_manager;
}

/// Applies the rules of the action that would grant the request.  It does not look at the
/// organisation, so an outsider of a closed network cannot learn whether it exists.
base::RuleResult<void> check_join_token(const std::string& token, const ledger::TxContext& context,
                                        ledger::ValidationCache& cache) {
    ledger::Overlay discarded{&context.before};
    const auto applicant = read_applicant(token);
    if (!applicant || applicant->organisation.empty())
        return ledger::register_wallet(ledger::register_wallet_action(token, {}), context,
                                       discarded, cache);
    if (ledger::rules_at(context.before, context.height).version < 2)
        return base::Refusal{base::Fault::no_such_organisation,
                             "organisations need protocol version 2"};
    ledger::Organisation organisation{applicant->organisation, {}};
    const auto enlisted =
        ledger::enlist(token, organisation, applicant->post, context, discarded, cache);
    if (!enlisted) return enlisted.error();
    if (!is_still_wanted(*applicant, context.before))
        return base::Refusal{base::Fault::key_used,
                             "it has this post in " + organisation.id + " already"};
    return {};
}

/// Returns no codes unless the body is {"codes":[CODE,…]}.
std::set<std::string> read_join_codes(std::string_view body) {
    const auto json = base::parse_json(body).value_or(Json{});
    if (!base::has_members(json, {"codes"}) || !json.find("codes")->array()) return {};
    std::set<std::string> codes;
    for (const Json& text : *json.find("codes")->array()) {
        const auto code = text.string() ? parse_join_code(*text.string()) : std::nullopt;
        if (!code) return {};
        codes.insert(*code);
    }
    return codes;
}

/// This is not 429 or 503, because a client that waits and tries again would not succeed.
Response refuse_join_request(const std::string& why) {
    return problem(409, "Conflict",
                   why + " Ask an admin to admit or decline them, or give the admin your wallet "
                         "token as a file.");
}

}  // namespace

base::Time JoinRequests::Entry::expires() const {
    return {std::min(applicant.exp.seconds, received.seconds + kKeepSeconds)};
}

bool JoinRequests::Entry::is_open(const ledger::State& state, base::Time now) const {
    return now <= expires() && is_still_wanted(applicant, state) &&
           (!organisation || is_still_wanted(organisation->node, state));
}

Json JoinRequests::Entry::describe() const {
    auto item = Json::object({{"code", applicant.code},
                              {"expires", expires().seconds},
                              {"name", applicant.name},
                              {"received", received.seconds},
                              {"token", token},
                              {"wallet", base::text(applicant.key)}});
    if (!applicant.organisation.empty()) {
        item.set("organisation", applicant.organisation);
        item.set("post", name_of(applicant.post));
    }
    if (applicant.is_held) item.set("held", true);
    if (organisation) {
        item.set("organisation_name", organisation->name);
        item.set("node", Json::object({{"name", organisation->node.name},
                                       {"token", organisation->node_token},
                                       {"wallet", base::text(organisation->node.key)}}));
    }
    return item;
}

std::string JoinRequests::Entry::write_line() const {
    auto line = Json::object({{"address", address}, {"received", received.seconds}});
    if (organisation)
        line.set("organisation", to_json(*organisation));
    else
        line.set("token", token);
    return base::write_json(line) + '\n';
}

std::string JoinRequests::write_list(const std::string& token, base::Time now) {
    return Entry{{}, token, "", now}.write_line();
}

JoinRequests::JoinRequests(std::string_view saved, Save save) : save_{std::move(save)} {
    while (saved.contains('\n') && entries_.size() < kRequestsMax) {
        const auto line = saved.substr(0, saved.find('\n'));
        load_line(line);
        saved.remove_prefix(line.size() + 1);
    }
}

void JoinRequests::load_line(std::string_view line) {
    const auto json = base::parse_json(line).value_or(Json{});
    if (!base::has_members(json, {"address", "received"}, {"organisation", "token"})) return;
    const auto* address = json.find("address")->string();
    const auto* received = json.find("received")->integer();
    if (!address || !received) return;
    const auto token = base::loose::text_or_empty(json, "token");
    if (const auto applicant = read_applicant(token))
        entries_.push_back({*applicant, token, *address, {*received}});
    else if (const auto whole =
                 read_organisation_request(base::loose::member_or_null(json, "organisation")))
        entries_.push_back({whole->manager, whole->manager_token, *address, {*received}, whole});
}

Response JoinRequests::add(WorkerRequest what, const Request& request,
                           const ledger::TxContext& context, ledger::ValidationCache& cache) {
    Entry added{{}, request.body, address_key(request.client), context.time};
    if (added.token.ends_with('\n')) added.token.pop_back();
    std::vector tokens{added.token};
    if (what == WorkerRequest::add_organisation_request) {
        added.organisation =
            read_organisation_request(base::parse_json(request.body).value_or(Json{}));
        if (!added.organisation)
            return problem(400, "Bad Request",
                           "The body must have the `name` of the organisation, the wallet token of "
                           "its first `manager`, and that of its `node`, which has another key and "
                           "no `sub`.");
        added.token = added.organisation->manager_token;
        tokens = {added.token, added.organisation->node_token};
    }
    for (const auto& token : tokens) {
        if (token.size() > kTokenBytesMax)
            return refused(
                {base::Fault::token_too_large, "a request to join has at most 4,096 bytes"});
        if (const auto valid = check_join_token(token, context, cache); !valid)
            return refused(valid.error());
    }
    added.applicant =
        added.organisation ? added.organisation->manager : read_applicant(added.token).value();
    for (const auto& entry : entries_)
        if (entry.applicant.code == added.applicant.code)
            return json_response(entry.describe(), 202);
    return insert(added);
}

Response JoinRequests::find(const Request& request, const ledger::State& state,
                            base::Time now) const {
    const auto code = parse_join_code(request.route.values.at("request"));
    const bool is_waiting = std::ranges::any_of(entries_, [&](const Entry& entry) {
        return !entry.applicant.organisation.empty() && entry.applicant.code == code &&
               entry.is_open(state, now);
    });
    return json_response(Json::object({{"waiting", is_waiting}}));
}

Response JoinRequests::insert(const Entry& entry) {
    std::map<std::string, std::size_t> counts;  // by address
    for (const auto& each : entries_) ++counts[each.address];
    const auto count_of = [&](const Entry& each) { return counts[each.address]; };
    if (count_of(entry) >= kRequestsPerAddressMax)
        return refuse_join_request("Too many requests to join from this address are waiting.");
    auto entries = entries_;
    if (entries.size() >= kRequestsMax) {
        const auto replaced =
            std::ranges::max_element(entries.rbegin(), entries.rend(), {}, count_of);
        if (count_of(*replaced) <= count_of(entry) + 1)
            return refuse_join_request("Too many requests to join are waiting on this node.");
        entries.erase(std::next(replaced).base());
    }
    entries.push_back(entry);
    replace(std::move(entries));
    return json_response(entry.describe(), 202);
}

Response JoinRequests::decline(const Request& request, const ledger::State& state) {
    const bool may_decline_all = may_decline(request.caller, state);
    const auto managed = find_managed_organisation(request.caller, state);
    if (!may_decline_all && managed.empty())
        return refuse_caller(
            request.caller,
            "Only an admin, a manager or the operator of the node can decline a request.");
    const auto codes = read_join_codes(request.body);
    if (codes.empty())
        return problem(400, "Bad Request", R"(The body must be {"codes":[CODE,…]}.)");
    const auto count = remove_if([&](const Entry& entry) {
        return codes.contains(entry.applicant.code) &&
               (may_decline_all || (entry.applicant.organisation == managed &&
                                    entry.applicant.post == ledger::Post::staff));
    });
    if (count == 0)
        return problem(404, "Not Found",
                       may_decline_all ? "No request to join has such a code."
                                       : "No request to join " + managed + " has such a code.");
    return json_response(Json::object({{"declined", static_cast<std::int64_t>(count)}}));
}

void JoinRequests::remove_finished(const ledger::State& final_state, base::Time now) {
    remove_if([&](const Entry& entry) { return !entry.is_open(final_state, now); });
}

Json::Array JoinRequests::list(const ledger::State& state, base::Time now) const {
    Json::Array open;
    for (const auto& entry : entries_) {
        if (!entry.is_open(state, now)) continue;
        auto& item = open.emplace_back(entry.describe());
        if (const auto wallet = ledger::find_wallet_by_key(state, entry.applicant.key))
            item.set("registered",
                     Json::object({{"id", base::text(wallet->id)},
                                   {"name", wallet->name},
                                   {"roles", ledger::strings_to_json(wallet->roles)}}));
    }
    return open;
}

std::size_t JoinRequests::remove_if(const std::function<bool(const Entry&)>& condition) {
    auto entries = entries_;
    const auto count = std::erase_if(entries, condition);
    if (count > 0) replace(std::move(entries));
    return count;
}

void JoinRequests::replace(std::vector<Entry> entries) {
    std::string text;
    for (const auto& entry : entries) text += entry.write_line();
    save_(text);
    entries_ = std::move(entries);
}

}  // namespace api
