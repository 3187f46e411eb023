// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/comparison.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>

#include "api/endpoints.hpp"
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
    Questions questions;

    /// Returns the status and the body.
    [[nodiscard]] std::string ask(const std::string& user, std::size_t index) const {
        const auto& [target, body] = questions.at(index);
        const auto reply = world.product.node().user(user).node.send(endpoint.method, target,
                                                                     {endpoint.body_type, body});
        return fmt::format("{} {}", reply.status, make_plain(reply.body));
    }
};

/// Returns what is wrong, or an empty text.
std::string find_fault(const Interview& first, const Interview& second, Reach reach) {
    bool has_succeeded = reach == Reach::refusal;
    std::string answer;
    for (std::size_t index = 0; index < first.questions.size(); ++index) {
        answer = first.ask(kPartialUser, index);
        const auto& [target, body] = first.questions[index];
        if (const auto other = second.ask(kPartialUser, index); other != answer)
            return fmt::format("{} {:.300} has two answers:{}", target, body,
                               quote_difference(answer, other));
        has_succeeded = has_succeeded || answer.starts_with('2');
    }
    if (!has_succeeded) return "All questions are refused: " + answer;
    if (reach != Reach::private_values) return {};
    for (std::size_t index = 0; index < first.questions.size(); ++index)
        if (first.ask(kFullReader, index) != second.ask(kFullReader, index)) return {};
    return fmt::format("Even a full reader sees no difference: {:.300}", answer);
}

}  // namespace

int compare_worlds(const World& first, const World& second, const HiddenValues& hidden) {
    const Subject one{first, hidden};
    const Subject other{second, hidden};
    std::size_t count = 0;
    std::string kind;
    std::string faults;
    for (const auto& endpoint : api::endpoints()) {
        const auto& topic = find_topic(endpoint);
        const Interview interview{endpoint, first, topic.list_questions(one, endpoint)};
        count += interview.questions.size();
        const auto fault = find_fault(
            interview, {endpoint, second, topic.list_questions(other, endpoint)}, topic.reach);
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
