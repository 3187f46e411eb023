// SPDX-License-Identifier: Apache-2.0
#include "api/status/waiting_views.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "api/access/credentials.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/lists.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "contract/formats.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kAttentionViewsMax = 64;

struct AttentionView {
    std::string collection;
    std::string name;
    bool operator==(const AttentionView&) const = default;
};

/// A contract can call for attention only in its own collections.
std::vector<AttentionView> list_attention_views(const ledger::State& state,
                                                const std::optional<ledger::Wallet>& wallet) {
    std::vector<AttentionView> views;
    for (const auto& contract : registers::list_registers(state))
        for (const auto& declared : contract->views) {
            AttentionView view{declared.collection, declared.name};
            if (views.size() < kAttentionViewsMax && !contract->is_retired &&
                declared.needs_attention && contract->find_table(view.collection) != nullptr &&
                (!wallet || declared.is_meant_for(wallet->roles)) &&
                !std::ranges::contains(views, view))
                views.push_back(std::move(view));
        }
    return views;
}

struct ListCount {
    std::int64_t matches = 0;
    bool is_complete =
        false;  // the caller has all values that the conditions need, except erased ones
    auto operator<=>(const ListCount&) const = default;
};

ListCount count_list(NodeHandler list, const NodeRequest& request, Queries& queries) {
    const auto outcome = list(request);
    const auto* query = std::get_if<Query>(&outcome);
    if (query == nullptr) return {};
    const auto answer =
        base::parse_json(query->answer(queries, request.view).body).value_or(Json{});
    return {loose::number_or(answer, "total", 0),
            answer.find("total") != nullptr && loose::number_or(answer, "undecided", 0) ==
                                                   loose::number_or(answer, "undecided_erased", 0)};
}

Response answer_waiting(const Caller& caller, const std::string& today, Queries& queries,
                        const engine::View& node) {
    const bool is_reader = caller.has_api_key || has_scope(caller, "private");
    const NodeInfo info;
    Json::Array items;
    for (const auto& [collection, name] :
         list_attention_views(queries.block().state, find_caller_wallet(node, caller))) {
        const PathValues path{{"collection", collection}};
        Request http;
        http.caller = caller;
        // The order of the view is left out, because it may need private values.
        http.query = "limit=0&linked=true&sort=&view=" + base::percent_encode(name) +
                     (today.empty() ? "" : "&today=" + today);
        const NodeRequest request{path, http, node, info};
        // The list of a partial reader has fewer rows than the public one.
        const bool has_rules =
            is_reader && ReadRights{node, caller, collection, &queries}.is_partial();
        auto count = has_rules ? ListCount{} : count_list(list_records, request, queries);
        if (!count.is_complete && is_reader)
            count = std::max(count, count_list(list_private_records, request, queries));
        if (!count.is_complete && count.matches == 0) continue;
        items.push_back(
            Json::object({{"collection", collection}, {"count", count.matches}, {"name", name}}));
        if (!count.is_complete) items.back().set("partial", true);
    }
    return list_response(Json::object({{"views", std::move(items)}}), queries.height(), node);
}

}  // namespace

Query count_waiting(const Caller& caller, const std::string& today) {
    return {std::bind_front(answer_waiting, caller, today)};
}

Outcome list_waiting_views(const NodeRequest& request) {
    ListParameters parameters{request.http.query};
    const auto today = parameters.take("today");
    if (today && !contract::parse_date(*today))
        parameters.report("`today` must be a date such as 2027-03-01.");
    return make_query(parameters, count_waiting(request.http.caller, today.value_or("")).answer);
}

}  // namespace api
