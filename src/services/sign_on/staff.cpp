// SPDX-License-Identifier: Apache-2.0
#include "sign_on/staff.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/access/join_code.hpp"
#include "api/access/join_requests.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/respond.hpp"
#include "api/status/health.hpp"
#include "base/loose_json.hpp"
#include "chain/next_block.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "os/whole_file.hpp"
#include "sign_on/signing.hpp"
#include "store/small_file.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::int64_t kNewcomersMax = 1'024;  // who have no wallet yet
constexpr std::size_t kChangesPerRoundMax = 16;

/// A manager must have some days to answer a request.
bool is_usable_request(const Account& account, const std::string& organisation, base::Time now) {
    constexpr std::int64_t kSecondsLeft = std::int64_t{7} * 24 * 60 * 60;
    const auto applicant = api::read_applicant(account.request);
    return applicant && applicant->name == account.name &&
           applicant->organisation == organisation &&
           applicant->exp.seconds - now.seconds > kSecondsLeft;
}

Account find_or_begin(const Accounts& accounts, const base::WalletId& wallet, base::Time now) {
    const auto known = accounts.find(wallet);
    return known != accounts.end() ? known->second : Account{wallet, now};
}

std::optional<api::Response> refuse_unless_manager(const api::Caller& caller,
                                                   const Decider& decider, bool may_be_operator) {
    if (caller.wallet ? decider.is_human_manager(*caller.wallet) : may_be_operator)
        return std::nullopt;
    return api::refuse_caller(
        caller, "Only a manager of this node's organisation can do this, with an own key.");
}

}  // namespace

Staff::Staff(const NodeAccess& node, Keys& keys)
    : node_{node}, keys_{keys}, path_{node.home + "/sign_on.txt"} {
    accounts_.set(std::make_shared<Accounts>(
        read_accounts(os::read_file(path_, kAccountsBytesMax).value_or(""))));
    api::SignOnInfo first;
    describe_obstacles(take_snapshot().decider, first);
    info_.set(std::make_shared<api::SignOnInfo>(std::move(first)));
    worker_.start({"sign-on", [this](const std::stop_token&) { return run_round(); },
                   [this](const std::string& problem) {
                       node_.log.write("sign_on", "Single sign-on has failed: " + problem,
                                       Json::object(), logging::Level::warning);
                   }});
}

Staff::Snapshot Staff::take_snapshot() const {
    const auto view = node_.view.get();
    const auto accounts = accounts_.get();
    if (!has_backup_ && node_.has_backup()) has_backup_ = true;
    const NodeFacts facts{
        base::id_from_text<base::KeyId>(node_.info.get()->wallet).value_or(base::KeyId{}),
        wallet_of(*keys_.of_manager(*view->tip)), has_backup_, node_.now()};
    return {view, accounts, Decider{*view->tip, *node_.settings, facts, *accounts}};
}

void Staff::save(Accounts accounts) {
    if (accounts == *accounts_.get()) return;
    store::write_small_file(path_, write_accounts(accounts));
    accounts_.set(std::make_shared<Accounts>(std::move(accounts)));
}

void Staff::save(const Account& account) {
    const auto before = accounts_.get();
    if (const auto old = before->find(account.wallet);
        old != before->end() && old->second == account)
        return;
    auto accounts = *before;
    accounts.insert_or_assign(account.wallet, account);
    save(std::move(accounts));
}

void Staff::schedule(const base::WalletId& wallet) {
    const std::scoped_lock lock{due_mutex_};
    due_.insert(wallet);
    worker_.wake();
}

std::optional<Refusal> Staff::find_obstacle() const { return take_snapshot().decider.obstacle(); }

base::WalletId Staff::choose_wallet(const Subject& subject) const {
    return wallet_of(*keys_.choose_for_person(subject, *node_.view.get()->tip, *accounts_.get()));
}

HeldKey Staff::settle_key(const Subject& subject) {
    const auto tip = node_.view.get()->tip;
    const auto before = accounts_.get();
    auto key = keys_.choose_for_person(subject, *tip, *before);
    for (const auto& [id, account] : *before) {
        if (account.subject != subject || id == wallet_of(*key) ||
            ledger::find_wallet(tip->state, id))
            continue;
        auto accounts = *accounts_.get();
        move_account(accounts, id, wallet_of(*key));
        save(std::move(accounts));
    }
    return key;
}

Decision Staff::admit(const Subject& subject, const base::WalletId& wallet,
                      const oidc::Account* claims, bool is_sign_in) {
    static_cast<void>(choose_wallet(subject));  // others must not wait for the search for primes
    const auto time = node_.now();
    const std::scoped_lock lock{accounts_mutex_};
    const auto key = settle_key(subject);
    if (wallet_of(*key) != wallet) return {Refusal{Reason::unknown}};
    const auto now = take_snapshot();
    auto account = find_or_begin(*now.accounts, wallet, time);
    if (!account.subject && !is_sign_in) return {Refusal{Reason::unknown}};
    account.subject = subject;
    if (time.seconds - account.seen.seconds > kSeenSeconds) account.seen = time;
    if (claims != nullptr) {
        // A renewal without the key must not give a waiting wallet the name of its person.
        if (is_sign_in || !claims->record.empty() || node_.settings->record_claim.empty())
            account.name = claims->name;
        account.record = claims->record;
        account.set_roles(claims->roles);
    }
    const bool has_wallet = ledger::find_wallet(now.view->tip->state, account.wallet).has_value();
    const auto& organisation = now.decider.organisation();
    if (has_wallet)
        account.request.clear();
    else if (!is_usable_request(account, organisation, time))
        account.request =
            sign_staff_request(*key, account.name, organisation, now.view->tip->network, time);
    auto decision = now.decider.decide(account);
    if (!has_wallet && !now.accounts->contains(account.wallet)) {
        if (decision.refusal) return decision;
        const auto is_newcomer = [](const Account& other) { return !other.request.empty(); };
        if (std::ranges::count_if(*now.accounts | std::views::values, is_newcomer) >= kNewcomersMax)
            return {Refusal{Reason::full}};
    }
    save(account);
    if (!decision.change || decision.change->needs_person) return decision;
    schedule(account.wallet);
    const auto last = last_refusal_.get();
    return decision.must_wait && last && last->wallet == account.wallet ? Decision{last->refusal}
                                                                        : decision;
}

Decision Staff::decide(const base::WalletId& wallet) const {
    const auto now = take_snapshot();
    const auto account = find_or_begin(*now.accounts, wallet, {});
    return account.subject ? now.decider.decide(account) : Decision{Refusal{Reason::unknown}};
}

std::string Staff::find_name(const base::WalletId& wallet) const {
    const auto registered = ledger::find_wallet(node_.view.get()->tip->state, wallet);
    return registered ? registered->name : find_or_begin(*accounts_.get(), wallet, {}).name;
}

Result<void> Staff::link(const oidc::Account& claims, const base::WalletId& own) {
    const auto subject = subject_of(claims.issuer, claims.id);
    static_cast<void>(choose_wallet(subject));  // others must not wait for the search for primes
    const std::scoped_lock lock{accounts_mutex_};
    const auto derived = wallet_of(*settle_key(subject));
    const auto now = take_snapshot();
    auto account = find_or_begin(*now.accounts, derived, node_.now());
    if (auto refusal = now.decider.refuse_link(account, own)) return std::unexpected{*refusal};
    account.subject = subject;
    account.name = claims.name;
    account.set_roles(claims.roles);
    account.request.clear();
    account.linked = own;
    save(account);
    return {};
}

Result<api::Response> Staff::take_over(const Call& call) {
    const auto token = loose::text_or_empty(call.body, "token");
    if (!base::has_members(call.body, {"token"}) ||
        token.size() > api::JoinRequests::kTokenBytesMax)
        return api::bad_request(R"(The body must be {"token":TOKEN}, with at most 4,096 bytes.)");
    const auto wallet = call.http.caller.wallet.value();
    const std::scoped_lock lock{accounts_mutex_};
    const auto now = take_snapshot();
    const auto& tip = *now.view->tip;
    ledger::ValidationCache cache;
    const auto checked = ledger::check_wallet_token(
        token, base::text(wallet), chain::next_block_context(tip, node_.now()), cache);
    if (!checked) return api::refused(checked.error());
    if (tip.state.get({"keys", base::text(checked->key.id())}))
        return api::refused(base::Fault::key_used);
    auto account = find_or_begin(*now.accounts, wallet, node_.now());
    account.new_key = token;
    save(account);
    return api::json_response(Json::object({{"code", api::read_applicant(token).value().code}}));
}

std::vector<Change> Staff::list_waiting(const Snapshot& now) const {
    auto changes = now.decider.list_waiting(node_.now());
    if (auto own = now.decider.find_node_change()) {
        const auto& tip = *now.view->tip;
        if (!ledger::find_wallet(tip.state, own->wallet))
            own->token = sign_staff_request(*keys_.of_manager(tip), own->name,
                                            now.decider.organisation(), tip.network, node_.now());
        changes.insert(changes.begin(), std::move(*own));
    }
    return changes;
}

std::expected<Change, api::Response> Staff::find_named(const Call& call,
                                                       const Snapshot& now) const {
    const auto given =
        base::has_members(call.body, {"code"}) ? loose::text_or_empty(call.body, "code") : "";
    const auto code = api::parse_join_code(given);
    // The claim to a record has no wallet token, so its code has another form.
    for (auto& change : now.decider.list_waiting(node_.now()))
        if (change.code() == (change.kind == Change::Kind::record ? given : code.value_or("")))
            return std::move(change);
    if (!code) return std::unexpected{api::bad_request(R"(The body must be {"code":CODE}.)")};
    return std::unexpected{api::not_found("No person and no take-over waits with this code.")};
}

Result<api::Response> Staff::approve(const Call& call) {
    const auto now = take_snapshot();
    if (auto refusal = refuse_unless_manager(call.http.caller, now.decider, false)) return *refusal;
    const auto change = find_named(call, now);
    if (!change) return change.error();
    if (change->kind != Change::Kind::take_over)
        return refuse(Reason::not_allowed, "Sign the actions of this change with your own key.");
    const auto key =
        keys_.of_person(now.accounts->at(change->wallet).subject.value(), change->wallet);
    if (!key) return refuse(Reason::not_allowed, "This node does not hold the key of the wallet.");
    auto response = node_.submit(sign_transaction(
        *key, now.view->tip->network, next_seq_of(*node_.view.get(), change->wallet),
        Json::Array(1, ledger::set_key_action(change->wallet, change->token)), node_.now()));
    if (response.status == 202)
        node_.log.write("access", fmt::format("the wallet {} has approved the take-over of {}",
                                              base::text(call.http.caller.wallet.value()),
                                              base::text(change->wallet)));
    return response;
}

api::Response Staff::decline(const Call& call) {
    const std::scoped_lock lock{accounts_mutex_};
    const auto now = take_snapshot();
    if (auto refusal = refuse_unless_manager(call.http.caller, now.decider, true)) return *refusal;
    const auto change = find_named(call, now);
    if (!change) return change.error();
    auto accounts = *now.accounts;
    auto& account = accounts.at(change->wallet);
    (change->kind == Change::Kind::record ? account.record : account.new_key).clear();
    account.request.clear();
    if (change->kind == Change::Kind::add) account.subject.reset();  // this ends its sessions
    save(std::move(accounts));
    return api::json_response(Json::object());
}

void Staff::describe_obstacles(const Decider& decider, api::SignOnInfo& info) const {
    const auto obstacles = decider.list_obstacles();
    info.state = obstacles.empty() ? "ready" : name_of(obstacles.front().reason);
    for (const auto& obstacle : obstacles) info.problems.push_back(obstacle.text());
    for (auto& warning : decider.list_warnings()) info.problems.push_back(std::move(warning));
    if (const auto last = last_refusal_.get()) info.problems.push_back(last->refusal.text());
}

api::Response Staff::describe(const Call& call, const api::SignOnInfo& info) const {
    const auto now = take_snapshot();
    if (auto refusal = refuse_unless_manager(call.http.caller, now.decider, true)) return *refusal;
    auto current = info;
    describe_obstacles(now.decider, current);
    auto json = api::sign_on_status(current);
    Json::Array waiting;
    for (const auto& change : list_waiting(now)) waiting.push_back(change.describe());
    Json::Array links;
    for (const auto& [id, account] : *now.accounts)
        if (account.linked)
            links.push_back(
                Json::object({{"name", account.name}, {"wallet", base::text(*account.linked)}}));
    json.set("links", std::move(links));
    json.set("ungranted", ledger::strings_to_json(now.decider.list_ungranted_roles()));
    json.set("waiting", std::move(waiting));
    if (!now.decider.obstacle()) json.set("organisation", now.decider.organisation());
    return api::json_response(json);
}

/// A node that lacks blocks could restore a wallet that a person has revoked in one of them.
os::Worker::Pause Staff::run_round() {
    using std::chrono::milliseconds;
    bool has_more = false;
    if (api::is_current(*node_.view.get(), *node_.info.get())) {
        // A role that a manager takes and gives again is no longer one of single sign-on.
        const auto holders = take_snapshot().decider.list_leftover_roles().size();
        if (std::exchange(leftover_holders_, holders) > holders || node_.now() >= next_tidying_)
            tidy_up();
        has_more = make_due_changes();
    }
    update_info();
    return {milliseconds{20}, milliseconds{has_more ? 100 : 1'000}};
}

void Staff::tidy_up() {
    constexpr std::int64_t kIntervalSeconds = 3'600;
    const std::scoped_lock lock{accounts_mutex_};
    const auto now = take_snapshot();
    if (now.decider.obstacle()) return;
    const auto time = node_.now();
    save(now.decider.tidy_accounts(time));
    last_refusal_.set(nullptr);  // its person may never ask again
    for (const auto& [id, account] : *now.accounts)
        if (now.decider.revoke_if_unused(account, time)) schedule(id);
    next_tidying_ = {time.seconds + kIntervalSeconds};
}

/// It decides only when the tip has all earlier changes, so it makes none of them twice.
bool Staff::make_due_changes() {
    const auto key = keys_.of_manager(*node_.view.get()->tip);
    const auto manager = wallet_of(*key);
    const auto is_pending = [&] {
        const auto view = node_.view.get();
        return next_seq_of(*view, manager) != ledger::last_seq(view->tip->state, manager).seq + 1;
    };
    std::vector<base::WalletId> wallets;
    {
        const std::scoped_lock lock{due_mutex_};
        if (due_.empty() || is_pending()) return !due_.empty();
        while (!due_.empty() && wallets.size() < kChangesPerRoundMax)
            wallets.push_back(due_.extract(due_.begin()).value());
    }
    const auto now = take_snapshot();
    for (const auto& wallet : wallets) {
        const auto account = find_or_begin(*now.accounts, wallet, node_.now());
        if (!is_still_chosen(account)) continue;
        auto change = now.decider.revoke_if_unused(account, node_.now());
        if (!change && account.subject) change = now.decider.decide(account).change;
        if (change && !change->needs_person) make_change(*change, *key);
    }
    return true;
}

/// A restored node can make a request before it has the block with the person's larger key.
bool Staff::is_still_chosen(const Account& account) {
    if (!account.subject || account.request.empty()) return true;
    const std::scoped_lock lock{accounts_mutex_};
    return wallet_of(*settle_key(*account.subject)) == account.wallet;
}

void Staff::make_change(const Change& change, jose::Signer& manager) {
    const auto view = node_.view.get();
    const auto response = node_.submit(sign_transaction(manager, view->tip->network,
                                                        next_seq_of(*view, wallet_of(manager)),
                                                        change.actions(), node_.now()));
    auto summary = change.describe();
    summary.erase("actions");
    summary.erase("code");
    if (response.status == 202) {
        last_refusal_.set(nullptr);
        return node_.log.write("sign_on", "Single sign-on changes " + base::write_json(summary));
    }
    const Refusal refusal{
        Reason::ledger,
        loose::text_or_empty(base::parse_json(response.body).value_or(Json{}), "detail")};
    if (const auto last = last_refusal_.get(); !last || last->wallet != change.wallet)
        node_.log.write("sign_on", refusal.text() + ' ' + base::write_json(summary), Json::object(),
                        logging::Level::warning);
    last_refusal_.set(std::make_shared<LedgerRefusal>(LedgerRefusal{change.wallet, refusal}));
}

void Staff::update_info() {
    const auto now = take_snapshot();
    auto next = info();
    next.problems.clear();
    describe_obstacles(now.decider, next);
    if (node_.now() >= next_count_) {
        next.waiting = std::ssize(now.decider.list_waiting(node_.now())) +
                       (now.decider.find_node_change() ? 1 : 0);
        next.people = std::ranges::count_if(*now.accounts, [&](const auto& entry) {
            return now.view->tip->state.get({"wallets", base::text(entry.first)}).has_value();
        });
        // Counting reads all wallets, so a large organisation does it less often.
        next_count_ = {node_.now().seconds + 1 + (std::ssize(*now.accounts) / 50)};
    }
    info_.set(std::make_shared<api::SignOnInfo>(std::move(next)));
}

}  // namespace sign_on
