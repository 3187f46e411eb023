// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/unerased_values.hpp"

#include <functional>
#include <set>
#include <string>
#include <utility>

#include "api/records/documents.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/record_request.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/members.hpp"
#include "ledger/private_values/index_entries.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the collections in which a record has or keeps the value.
std::set<std::string> list_holding_tables(const ledger::ValueId& id,
                                          const chain::ValidBlock& block) {
    std::set<std::string> tables;
    const auto value = block.digests.find(id);
    if (!value || value->is_removed_at(block.header().iat)) return tables;
    for (const auto& [name, records] : value->collections)
        if (records > 0) tables.insert(name);
    return tables;
}

/// Returns the last values of the record, unless it has nothing left to erase.
std::optional<Json> find_unerased_record(const ledger::RecordKey& key, Queries& queries) {
    const auto& block = queries.block();
    if (const auto text = block.state.get(key); text && !contract::find_digests(*text).empty())
        return *base::parse_json(*text);
    Json last;
    std::set<std::string> members;
    members.emplace(ledger::digest_entries::kReasonsMember);
    for (const auto& entry : queries.list_entries(key, queries.height(), false).entries) {
        if (!entry.version.text) continue;
        last = parse_version(&entry.version);
        for (const auto& member : loose::members_or_none(last)) members.insert(member.name);
    }
    for (const auto& member : members)
        for (const auto& id : block.digests.list_kept(key, member))
            if (list_holding_tables(id, block).contains(key.collection)) return last;
    return std::nullopt;
}

Response answer_unerased(const MentionQuery& query, Queries& queries, const engine::View& view,
                         PrivateReader* /*reader*/) {
    const auto page = queries.list_mentions(query);
    auto records = Json::Array{};
    for (const auto& row : page.rows)
        if (auto value = find_unerased_record({query.collection, row.key}, queries))
            records.push_back(Json::object({{"key", row.key}, {"value", std::move(*value)}}));
    auto list = Json::object({{"records", std::move(records)}});
    if (!page.next.empty()) list.set("next", page.next);
    return history_response(std::move(list), queries, view);
}

}  // namespace

Outcome list_unerased(const NodeRequest& request) {
    ListParameters parameters{request.http.query};
    const MentionQuery query{.collection = request.path.at("collection"),
                             .after = parameters.take_number("after", 0, INT64_MAX).value_or(0),
                             .takes_all = true};
    return query_collection(request, parameters, false, std::bind_front(answer_unerased, query));
}

/// It reads the whole index, so it needs no read model and no old blocks.
std::optional<std::string> find_unerased_table(const std::set<std::string>& tables,
                                               const chain::ValidBlock& tip) {
    constexpr std::size_t kValuesPerRound = 4096;
    for (ledger::ValueId from{};;) {
        const auto ids = tip.digests.list_values(from, kValuesPerRound);
        for (const auto& id : ids)
            for (const auto& name : list_holding_tables(id, tip))
                if (tables.contains(name)) return name;
        if (ids.size() < kValuesPerRound) return std::nullopt;
        from = ids.back();
    }
}

}  // namespace api
