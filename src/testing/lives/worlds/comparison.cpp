// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/comparison.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "api/endpoints.hpp"
#include "lives/worlds/outside_access.hpp"
#include "lives/worlds/plain_answers.hpp"
#include "lives/worlds/questions.hpp"

namespace lives {

namespace {

constexpr const char* kFullReader = "alice";

std::string quote_difference(const std::string& first, const std::string& second) {
    constexpr std::size_t kContext = 150;
    const auto at =
        static_cast<std::size_t>(std::ranges::mismatch(first, second).in1 - first.begin());
    const auto begin = at - std::min(at, kContext);
    return fmt::format("\n  first:  {}\n  second: {}", first.substr(begin, 2 * kContext),
                       second.substr(begin, 2 * kContext));
}

/// Asks one world about one endpoint.
struct Interview {
    const api::Endpoint& endpoint;
    const World& world;
    const AccountKeys& keys;
    Questions questions;

    /// Returns the status and the body.
    [[nodiscard]] std::string ask(const std::string& user, std::size_t index) const {
        const auto& [target, body] = questions.at(index);
        const auto reply = world.product.node().user(user).node.send(endpoint.method, target,
                                                                     {endpoint.body_type, body});
        return fmt::format("{} {}", reply.status, make_plain(reply.body));
    }

    /// For a stranger or an account, the result also has the headers.
    [[nodiscard]] std::string ask(Asker asker, std::size_t index) const {
        if (asker == Asker::person) return ask(kPartialUser, index);
        api::Request request;
        request.set_target(endpoint.method, questions.at(index).target);
        request.body = questions.at(index).body;
        request.content_type = endpoint.body_type;
        if (asker != Asker::stranger)
            request.authorization =
                "Bearer " + (asker == Asker::clerk_account ? keys.clerk : keys.cashier);
        const auto response = world.product.node().send(std::move(request));
        auto answer = fmt::format("{} {}", response.status, make_plain(response.body));
        for (const auto& [name, value] : response.headers)
            answer += fmt::format("{}: {}", name, make_plain(value));
        return answer;
    }
};

bool needs_accounts(const api::Endpoint& endpoint) {
    const auto asker = find_topic(endpoint).asker;
    return asker == Asker::cashier_account || asker == Asker::clerk_account;
}

/// Accounts change the worlds, so they come last.  They read before they write and delete.
std::vector<api::Endpoint> order_endpoints() {
    std::vector<api::Endpoint> ordered{api::endpoints().begin(), api::endpoints().end()};
    std::ranges::stable_sort(ordered, {}, [](const api::Endpoint& endpoint) {
        if (!needs_accounts(endpoint)) return 0;
        if (endpoint.method == "GET") return 1;
        return endpoint.method == "DELETE" ? 3 : 2;
    });
    return ordered;
}

/// Returns what is wrong, or an empty text.
std::string find_fault(const Interview& first, const Interview& second, const Topic& topic) {
    bool has_succeeded = topic.reach == Reach::refusal;
    std::string answer;
    for (std::size_t index = 0; index < first.questions.size(); ++index) {
        answer = first.ask(topic.asker, index);
        const auto& [target, body] = first.questions[index];
        if (const auto other = second.ask(topic.asker, index); other != answer)
            return fmt::format("{} {:.300} has two answers:{}", target, body,
                               quote_difference(answer, other));
        has_succeeded = has_succeeded || answer.starts_with('2');
    }
    if (!has_succeeded) return "All questions are refused: " + answer;
    if (topic.reach != Reach::private_values) return {};
    for (std::size_t index = 0; index < first.questions.size(); ++index)
        if (first.ask(kFullReader, index) != second.ask(kFullReader, index)) return {};
    return fmt::format("Even a full reader sees no difference: {:.300}", answer);
}

}  // namespace

int compare_worlds(const World& first, const World& second, const HiddenValues& hidden) {
    Subject one{first, hidden};
    Subject other{second, hidden};
    one.add_entry(0);
    other.add_entry(1);
    other.add_entry(1);  // so that the counts differ too
    std::size_t count = 0;
    std::string kind;
    std::string faults;
    AccountKeys first_keys;
    AccountKeys second_keys;
    for (const auto& endpoint : order_endpoints()) {
        if (needs_accounts(endpoint) && first_keys.clerk.empty()) {
            first_keys = add_accounts(first);
            second_keys = add_accounts(second);
        }
        const auto& topic = find_topic(endpoint);
        const Interview interview{endpoint, first, first_keys, topic.list_questions(one, endpoint)};
        count += interview.questions.size();
        const auto fault = find_fault(
            interview, {endpoint, second, second_keys, topic.list_questions(other, endpoint)},
            topic);
        if (fault.empty()) continue;
        const auto name = fmt::format("{} {}", endpoint.method, endpoint.path);
        if (kind.empty())
            kind = name + (fault.starts_with('/') ? " tells the worlds apart" : " is not tested");
        faults += fmt::format("\n{}: {}", name, fault);
    }
    if (!faults.empty()) throw BrokenPromise{kind, faults};
    return static_cast<int>(count);
}

}  // namespace lives
