// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/transaction_list.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "client/submitting/typed_actions.hpp"
#include "ledger/limits.hpp"
#include "text/input_limits.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::string_view kNoneSubmitted = "Nothing was submitted.";

/// Runs `step` for one of `count` transactions.  An error keeps its type, and so its exit code.
void run_for_transaction(std::size_t index, std::size_t count, std::string_view others,
                         const std::function<void()>& step) {
    if (count == 1) return step();
    const auto explain = [&](const std::exception& error) {
        return fmt::format("Transaction {} of {}: {}\n{}", index + 1, count, error.what(), others);
    };
    try {
        step();
    } catch (const UsageError& error) {
        throw UsageError{explain(error)};
    } catch (const UnknownOutcomeError& error) {
        throw UnknownOutcomeError{explain(error)};
    } catch (const RefusedError& error) {
        throw RefusedError{explain(error)};
    } catch (const std::runtime_error& error) {
        throw std::runtime_error{explain(error)};
    }
}

/// The action `propose_change` has a member `actions` too.
bool is_transaction_object(const Json& json) {
    return json.find("actions") != nullptr && json.find("action") == nullptr;
}

void require_action_names(const Json::Array& actions) {
    if (std::ranges::any_of(actions, [](const Json& one) { return one.find("action") == nullptr; }))
        throw UsageError{"An action has no name. An action is a JSON object with the member "
                         R"(`action`, and a transaction is {"actions":[ACTION,…]}.)"};
}

Json::Array read_transaction_object(const Json& json) {
    if (!is_transaction_object(json))
        throw UsageError{R"(Each item in a list of transactions must be {"actions":[ACTION,…]}.)"};
    for (const auto& member : *json.members())
        if (member.name != "actions")
            throw UsageError{"A transaction has only the member `actions`. Remove " +
                             base::quote_json(member.name) + '.'};
    const auto* actions = json.find("actions")->array();
    if (actions == nullptr || actions->empty())
        throw UsageError{"The member `actions` must be a list with at least one action."};
    if (actions->size() > ledger::kActionsMax)
        throw UsageError{
            fmt::format("{} actions in one transaction; the limit is {}. Split the list.",
                        actions->size(), ledger::kActionsMax)};
    require_action_names(*actions);
    return *actions;
}

void check_sealed_size(const Node& node, Json::Array actions) {
    std::vector<contract::Disclosure> disclosures;
    seal_actions(node, actions, disclosures);
    if (base::base64url(base::write_json(Json(std::move(actions)))).size() > ledger::kEntryBytesMax)
        throw RefusedError{"The signed transaction would have more than " +
                           text::describe_size(ledger::kEntryBytesMax) + ". Split its actions."};
}

/// `first` and `last` count from 1.
std::string describe_transactions(std::size_t first, std::size_t last, std::string_view result) {
    if (first == last) return fmt::format("Transaction {} was {}.", first, result);
    return fmt::format("Transactions {} to {} were {}.", first, last, result);
}

std::string describe_other_transactions(std::size_t index, std::size_t count, bool have_applied) {
    const auto earlier =
        describe_transactions(1, index, have_applied ? "applied" : "accepted by the node");
    const auto later = describe_transactions(index + 2, count, "not sent");
    return index == 0 ? later : earlier + (index + 1 == count ? "" : ' ' + later);
}

/// The first transaction keeps the key, so it applies once whether or not it is in a list.
std::string derive_idempotency_key(const std::string& key, std::size_t index) {
    if (key.empty() || index == 0) return key;
    return fmt::format("{}/{}", base::hex(base::sha256(key)), index + 1);
}

}  // namespace

TransactionList::TransactionList(const Json& json) {
    auto items = json.array() != nullptr ? *json.array() : Actions(1, json);
    if (std::ranges::none_of(items, is_transaction_object)) {
        require_action_names(items);
        transactions_.push_back(std::move(items));
        return;
    }
    if (items.size() > kListedTransactionsMax)
        throw UsageError{fmt::format("{} transactions in one list; the limit is {}. {}",
                                     items.size(), kListedTransactionsMax,
                                     text::kActionsLimit.advice)};
    for (std::size_t i = 0; i < items.size(); ++i)
        run_for_transaction(i, items.size(), kNoneSubmitted,
                            [&] { transactions_.push_back(read_transaction_object(items[i])); });
}

void TransactionList::normalise(const Node& node) {
    for (std::size_t i = 0; i < size(); ++i)
        run_for_transaction(i, size(), kNoneSubmitted,
                            [&] { prepare_typed_actions(node, transactions_[i]); });
}

void TransactionList::edit(const std::function<void(Actions&)>& change) {
    auto all = join();
    change(all);
    std::size_t next = 0;
    for (auto& actions : transactions_)
        for (Json& action : actions) action = std::move(all.at(next++));
}

void TransactionList::check(const Node& node) const {
    if (size() == 1) return;
    for (std::size_t i = 0; i < size(); ++i)
        run_for_transaction(i, size(), kNoneSubmitted,
                            [&] { check_sealed_size(node, transactions_[i]); });
}

TransactionList::Actions TransactionList::join_for_dry_run() const {
    auto all = join();
    if (size() > 1 && all.size() > ledger::kActionsMax)
        throw UsageError{fmt::format("{} actions in a dry run; the limit is {}. Split the list.",
                                     all.size(), ledger::kActionsMax)};
    return all;
}

void TransactionList::send_each(const std::string& idempotency_key, const Send& send) const {
    bool have_applied = true;
    for (std::size_t i = 0; i < size(); ++i)
        run_for_transaction(i, size(), describe_other_transactions(i, size(), have_applied), [&] {
            if (!send(transactions_[i], derive_idempotency_key(idempotency_key, i)))
                have_applied = false;
        });
}

TransactionList::Actions TransactionList::join() const {
    Actions all;
    for (const auto& actions : transactions_) all.insert(all.end(), actions.begin(), actions.end());
    return all;
}

}  // namespace client
