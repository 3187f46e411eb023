// SPDX-License-Identifier: Apache-2.0
#include "api/records/totals.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/record_filters.hpp"
#include "api/records/record_request.hpp"
#include "api/records/totals_query.hpp"
#include "api/rights/read_rights.hpp"
#include "api/rights/totals_sources.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/access/readers.hpp"
#include "registers/catalog.hpp"
#include "registers/period.hpp"
#include "registers/table.hpp"

namespace api {

using base::Json;

namespace {

/// Returns each member once.
std::vector<std::string> take_totalled_members(ListParameters& parameters) {
    std::vector<std::string> members;
    const auto list = parameters.take("of").value_or("");
    for (const auto part : list | std::views::split(',')) {
        std::string name{part.begin(), part.end()};
        if (name.empty() || std::ranges::any_of(name, [](char c) { return c <= ' ' || c > '~'; }))
            parameters.report("`of` must be names of members with commas between them.");
        if (!std::ranges::contains(members, name)) members.push_back(std::move(name));
    }
    return members;
}

Json describe_group(const GroupTotals& group, const std::vector<std::string>& names) {
    auto members = Json::object();
    for (std::size_t i = 0; i < names.size(); ++i) {
        const auto& [count, lacking, sum, mean, min, max, missing, erased] = group.members.at(i);
        auto item = Json::object({{"count", count}, {"lacking", lacking}});
        for (const auto& [name, value] :
             {std::pair{"sum", &sum}, {"mean", &mean}, {"min", &min}, {"max", &max}})
            if (!value->is_null()) item.set(name, *value);
        if (missing > 0) item.set("missing", missing);
        if (erased > 0) item.set("erased", erased);
        members.set(names[i], std::move(item));
    }
    auto item = Json::object({{"count", group.count}});
    item.set("members", std::move(members));
    return item;
}

/// Returns null if a private value has been deleted since the read model saw it.
Json reveal_group_value(const GroupTotals& group, const std::string& collection, Queries& queries,
                        PrivateReader* reader) {
    if (reader == nullptr || contract::digest_in(group.value) == nullptr) return group.value;
    const auto item = reader->describe_value(
        {collection, group.key}, *contract::digest_in(group.value), queries.height(), {});
    const auto& value = base::loose::member_or_null(item, "value");
    return value.array() != nullptr ? Json{} : value;
}

/// A total also has the values that wait for their conversion.
std::vector<std::string> add_replaced_members(std::vector<std::string> members,
                                              const registers::Table& description) {
    for (const auto& [column, old] : description.lineage.replaced)
        if (std::ranges::contains(members, column) && !std::ranges::contains(members, old))
            members.push_back(old);
    return members;
}

/// Returns the members of which the totals show more than a count.
std::vector<std::string> list_shown_members(const TotalsQuery& query, const Totals& totals,
                                            const registers::Table& description) {
    std::vector<std::string> members;
    for (std::size_t i = 0; i < query.of.size(); ++i)
        if (const auto& one = totals.all.members.at(i);
            one.count > 0 && !(one.sum.is_null() && one.min.is_null()))
            members.push_back(query.of[i]);
    members = add_replaced_members(std::move(members), description);
    const auto has_value = [](const GroupTotals& group) { return !group.value.is_null(); };
    if (query.group && std::ranges::any_of(totals.groups, has_value))
        members.push_back(query.group->member);
    return members;
}

Response answer_totals(RecordRequest request, TotalsQuery query, Queries& queries,
                       const engine::View& view, PrivateReader* reader) {
    const auto& state = queries.block().state;
    const auto& collection = request.query.collection;
    const auto description = registers::find_table(state, collection)->with_derived();
    if (auto refusal = complete_query(request, description, queries, view, reader))
        return std::move(*refusal);
    auto named = query.of;
    if (query.group) named.push_back(query.group->member);
    for (const auto& member : named)
        if (auto mistake = find_member_mistake(collection, member, description))
            return bad_request(*mistake);
    const bool has_periods = query.group && query.group->period != Grouping::Period::none;
    if (has_periods) query.choose_zone(request.zone, registers::list_registers(state), collection);
    query.records = request.query;
    if (request.caller.reads && query.group &&
        registers::is_private_choice(description, query.group->member))
        request.caller.reads->omit_keys();
    std::optional<TotalsSources> sources;
    if (request.caller.reads && query.records.find_reader) {
        const bool reads_table =
            reader != nullptr ||
            !ReadRights{view, request.caller, collection, nullptr, request.person}.find_obstacle();
        sources.emplace(query.records, add_replaced_members(named, description), reads_table,
                        queries);
    }
    const auto totals = queries.compute_totals(query);
    if (!totals) return totals.error().to_response();
    if (sources)
        for (const auto& member : list_shown_members(query, *totals, description))
            sources->note(member, *request.caller.reads);
    auto answer = describe_group(totals->all, query.of);
    Json::Array groups;
    for (const auto& group : totals->groups) {
        auto& item = groups.emplace_back(describe_group(group, query.of));
        item.set("value", reveal_group_value(group, collection, queries, reader));
        if (group.lacking > 0) item.set("lacking", group.lacking);
        if (group.missing > 0) item.set("missing", group.missing);
        if (group.erased > 0) item.set("erased", group.erased);
    }
    if (query.group) answer.set("groups", std::move(groups));
    if (has_periods && query.time_zone.empty()) answer.set("utc_offset", query.zone.minutes);
    add_cautions(answer, totals->unknown_member, totals->undecided);
    return list_response(std::move(answer), queries.height(), view);
}

Outcome query_totals(const NodeRequest& request, bool is_private) {
    ListParameters parameters{request.http.query};
    const auto records = take_conditions(parameters, request);
    const TotalsQuery query{.group = Grouping::parse(parameters.take("group").value_or("")),
                            .of = take_totalled_members(parameters),
                            .time_zone = parameters.take("time_zone").value_or("")};
    auto outcome = query_collection(request, parameters, is_private,
                                    std::bind_front(answer_totals, records, query), records.person);
    if (auto* made = std::get_if<Query>(&outcome)) made->is_long = true;
    return outcome;
}

}  // namespace

void TotalsQuery::choose_zone(std::optional<lang::UtcOffset> named,
                              const registers::Registers& contracts,
                              const std::string& collection) {
    zone = named.value_or(registers::choose_utc_offset(contracts, {collection}));
    is_zone_of_contract = !named && time_zone.empty();
    if (is_zone_of_contract)
        time_zone = registers::find_describing(contracts, collection)->time_zone;
}

Outcome get_totals(const NodeRequest& request) { return query_totals(request, false); }
Outcome get_private_totals(const NodeRequest& request) { return query_totals(request, true); }

}  // namespace api
