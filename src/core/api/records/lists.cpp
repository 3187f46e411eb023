// SPDX-License-Identifier: Apache-2.0
#include "api/records/lists.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "api/handler_checks.hpp"
#include "api/records/documents.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/list_parameters.hpp"
#include "api/records/private_values.hpp"
#include "api/records/record_findings.hpp"
#include "api/records/record_request.hpp"
#include "api/records/time_parameters.hpp"
#include "base/nearest.hpp"
#include "contract/formats.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::int64_t kPageRows = 50;
constexpr std::int64_t kPageRecordsMax = 1'000;
constexpr std::int64_t kPageVersionsMax = 100;
constexpr std::int64_t kPageTransactionsMax = 200;

RecordRequest parse_record_request(ListParameters& parameters, const NodeRequest& request) {
    auto parsed = take_conditions(parameters, request);
    auto& query = parsed.query;
    parsed.with_sign_offs = parameters.take_flag("sign_offs");
    parsed.with_emptied = parameters.take_flag("emptied");
    parsed.with_earlier = parameters.take_flag("earlier");
    parsed.is_compact = parameters.take_flag("compact");
    query.with_following = parameters.take_flag("following");
    parsed.sort = parameters.take("sort");
    query.limit = parameters.take_number("limit", 0, kPageRecordsMax).value_or(kPageRows);
    query.after = parameters.take("after").value_or("");
    query.offset = parameters.take_number("offset", 0, base::kJsonIntegerMax).value_or(0);
    const auto at = parameters.take("at");
    parsed.as_of = at ? registers::Moment::parse(*at) : std::nullopt;
    if (const auto height = parse_number(at.value_or(""));
        height && *height <= base::kJsonIntegerMax)
        query.at = base::Height{*height};
    else if (at && !parsed.as_of)
        parameters.report(std::string{"`at` must be a height, "} + registers::kMomentForms + '.');
    if (at && (!parsed.sort.value_or("").empty() || !query.search.empty() || query.offset > 0))
        parameters.report("`at` cannot be combined with `q`, `sort` or `offset`.");
    return parsed;
}

/// Sets the height of the query, and the day of its view.  Returns the member `as_of` of the list.
std::expected<Json, std::string> apply_time(RecordRequest& request, Queries& queries,
                                            const engine::View& view) {
    const auto zone = choose_zone(request.zone, queries.block().state, {request.query.collection});
    const auto time = request.as_of.value().last(zone);
    const auto write = [&](base::Time one) {
        return registers::write_local_time(one, zone) + ' ' + registers::name_time_zone(zone) + '.';
    };
    if (const auto now = std::max(view.now, view.tip->header().iat);
        request.as_of->first(zone) > now)
        return std::unexpected{"That is in the future. It is now " + write(now)};
    if (const auto created = view.genesis->header().iat; time < created)
        return std::unexpected{"The network did not exist then. It began on " + write(created)};
    request.query.at = queries.find_height(time);
    request.now = std::min(time, view.now);
    if (!request.today) request.today = zone.day_of(time);
    return Json::object({{"time", time.seconds}, {"utc_offset", zone.minutes}});
}

/// Sets `earlier` in the rows whose whole history the node has, as long as the answer has room.
void add_earlier_versions(Json::Array& rows, const std::string& collection, Queries& queries,
                          PrivateReader* reader) {
    constexpr std::size_t kBytesMax = 4 << 20;
    if (queries.first_height().value > 0) return;
    std::size_t bytes = 0;
    for (Json& row : rows) {
        const ledger::RecordKey key{collection, *row.find("key")->string()};
        const auto found = queries.list_entries(key, {*row.find("height")->integer()}, false);
        for (const auto& entry : found.entries)
            bytes += entry.version.text ? entry.version.text->size() : 0;
        if (bytes > kBytesMax) return;
        if (!found.is_complete || std::ssize(found.entries) > kPageVersionsMax) continue;
        Json::Array versions;
        for (const auto& entry : found.entries | std::views::reverse | std::views::drop(1)) {
            const auto& version = entry.version;
            versions.push_back(Json::object({{"height", version.height.value}}));
            if (!version.text) continue;
            versions.back().set("value", base::parse_json(*version.text).value_or(Json{}));
            if (reader) reader->add_version(key, version, queries.block());
        }
        row.set("earlier", std::move(versions));
    }
}

Response answer_records(RecordRequest request, Queries& queries, const engine::View& view,
                        PrivateReader* reader) {
    const auto& state = queries.block().state;
    auto list = Json::object();
    if (request.as_of) {
        auto as_of = apply_time(request, queries, view);
        if (!as_of) return bad_request(as_of.error());
        list.set("as_of", std::move(*as_of));
    }
    const auto& query = request.query;
    const auto description = registers::find_table(state, query.collection)->with_derived();
    if (auto refusal = complete_query(request, description, queries, view, reader))
        return std::move(*refusal);
    auto page = queries.list_records(query);
    if (!page) return page.error().to_response();
    const auto at = query.at.value_or(queries.height());
    Json::Array records;
    for (auto& [key, text, height, results, erased] : page->rows) {
        records.push_back(Json::object({{"height", height.value}, {"key", key}}));
        auto value = description.lineage.current_form(*base::parse_json(text));
        if (reader)
            reader->add({ledger::RecordKey{query.collection, key}, base::write_json(value)},
                        queries.block(), at);
        if (request.with_emptied)
            registers::CellStates::of_record(description, value, erased).write(records.back());
        records.back().set("value", std::move(value));
        if (!results.is_null()) records.back().set("derived", std::move(results));
    }
    if (description.has_column_of(registers::Origin::derived))
        list.set("today", contract::write_date(query.today.value()).value_or(""));
    if (request.with_sign_offs) {
        const RecordFindings findings{queries, query.collection};
        for (Json& row : records) findings.add_sign_offs(row);
    }
    if (request.with_earlier) add_earlier_versions(records, query.collection, queries, reader);
    list.set("records", std::move(records));
    if (page->continues_at_offset)
        list.set("warning",
                 "`after` is from another node, another caller or before a restart. If records "
                 "have changed since, this page can skip or repeat some.");
    add_cautions(list, page->unknown_member, page->undecided);
    if (page->total) list.set("total", *page->total);
    if (page->outdated) list.set("outdated", *page->outdated);
    if (!page->next.empty()) list.set("next", page->next);
    if (auto& keys = page->following; !keys.empty())
        list.set("following", Json::Array(keys.begin(), keys.end()));
    if (reader) reader->take_items().write(list, request.is_compact);
    return list_response(std::move(list), at, view);
}

Outcome query_records(const NodeRequest& request, bool is_private) {
    ListParameters parameters{request.http.query};
    const auto query = parse_record_request(parameters, request);
    return query_collection(request, parameters, is_private, std::bind_front(answer_records, query),
                            query.person);
}

Response answer_matching_keys(RecordRequest request, Queries& queries, const engine::View& view,
                              PrivateReader* reader) {
    const auto& state = queries.block().state;
    const auto description = registers::find_table(state, request.query.collection)->with_derived();
    if (auto refusal = complete_query(request, description, queries, view, reader))
        return std::move(*refusal);
    auto page = queries.list_keys(request.query);
    if (!page) return page.error().to_response();
    Json::Array keys;
    for (auto& row : page->rows) keys.emplace_back(std::move(row.key));
    auto list = Json::object({{"total", page->total.value()}});
    list.set("keys", std::move(keys));
    add_cautions(list, page->unknown_member, page->undecided);
    if (!page->next.empty()) list.set("next", page->next);
    return list_response(std::move(list), queries.height(), view);
}

Outcome query_keys(const NodeRequest& request, bool is_private) {
    ListParameters parameters{request.http.query};
    auto parsed = take_conditions(parameters, request);
    parsed.query.after = parameters.take("after").value_or("");
    return query_collection(request, parameters, is_private,
                            std::bind_front(answer_matching_keys, parsed), parsed.person);
}

Json version_document(const RecordVersion& version, const ledger::State& state) {
    auto item = describe_authorship(version, state);
    if (version.text) item.set("value", *base::parse_json(*version.text));
    if (!version.transaction.empty()) item.set("action", version.action);
    return item;
}

Response answer_versions(const ledger::RecordKey& key, std::int64_t before, std::int64_t limit,
                         bool with_emptied, Queries& queries, const engine::View& view,
                         PrivateReader* reader) {
    const auto& block = queries.block();
    const auto versions = queries.list_versions(key, before, limit + 1);
    for (const auto& version : versions)
        if (reader) add_private_values(*reader, key, version, block);
    const auto table = registers::find_table(block.state, key.collection);
    Json::Array items;
    for (std::size_t i = 0; i < versions.size() && std::ssize(items) < limit; ++i) {
        const auto* older = i + 1 < versions.size() ? &versions[i + 1] : nullptr;
        items.push_back(version_document(versions[i], block.state));
        items.back().set("changed", changed_members(*table, parse_version(older),
                                                    parse_version(&versions[i]), reader));
        if (const Json* value = items.back().find("value"); value != nullptr && with_emptied)
            registers::CellStates::of_version(*table, *value,
                                              queries.read_erased_names(key, versions[i].position))
                .write(items.back());
        if (versions[i].height.value > 0 && versions[i].height == queries.first_height())
            items.back().set("from_snapshot", true);
    }
    std::map<std::int64_t, Json*> by_position;
    for (std::size_t i = 0; i < items.size(); ++i) by_position[versions[i].position] = &items[i];
    RecordFindings{queries, key.collection}.add_to_versions(key.key, by_position);
    auto list = Json::object({{"versions", items}});
    if (versions.size() > items.size())
        list.set("next", std::to_string(versions[items.size() - 1].position));
    if (reader) reader->take_items().write(list);
    return history_response(std::move(list), queries, view);
}

Outcome query_versions(const NodeRequest& request, bool is_private) {
    ListParameters parameters{request.http.query};
    const ledger::RecordKey key{request.path.at("collection"), request.path.at("key")};
    const auto limit = parameters.take_number("limit", 1, kPageVersionsMax).value_or(kPageRows);
    const auto before = parameters.take_number("after", 0, INT64_MAX).value_or(INT64_MAX);
    const bool with_emptied = parameters.take_flag("emptied");
    return query_collection(request, parameters, is_private,
                            std::bind_front(answer_versions, key, before, limit, with_emptied));
}

Response answer_mentions(const MentionQuery& query, Queries& queries, const engine::View& view,
                         PrivateReader* /*reader*/) {
    auto page = queries.list_mentions(query);
    Json::Array keys;
    for (auto& row : page.rows) keys.emplace_back(std::move(row.key));
    auto list = Json::object({{"keys", std::move(keys)}});
    if (!page.next.empty()) list.set("next", page.next);
    return history_response(std::move(list), queries, view);
}

Json transaction_row_document(const TransactionRow& row, const ledger::State& state) {
    Json::Array records;
    for (const auto& [collection, key] : row.records)
        records.push_back(Json::object({{"collection", collection}, {"key", key}}));
    auto item = Json::object({{"action", row.action},
                              {"actions", row.actions},
                              {"changes", row.changes},
                              {"height", row.height.value},
                              {"iat", row.time.seconds},
                              {"id", row.id},
                              {"records", records}});
    set_sender(item, row.wallet, row.height, state);
    if (row.event) item.set("event", *row.event);
    if (row.refusal) item.set("refusal", *row.refusal);
    return item;
}

Response answer_transactions(TransactionQuery query, Queries& queries, const engine::View& view) {
    ++query.limit;  // to learn whether there is a next page
    auto rows = queries.list_transactions(query);
    auto list = Json::object();
    if (std::ssize(rows) == query.limit) {
        rows.pop_back();
        list.set("next", std::to_string(rows.back().position));
    }
    Json::Array items;
    for (const auto& row : rows)
        items.push_back(transaction_row_document(row, queries.block().state));
    list.set("transactions", std::move(items));
    return history_response(std::move(list), queries, view);
}

Response answer_collections(Queries& queries, const engine::View& view) {
    std::map<std::string, CollectionInfo> collections;
    for (const auto& name : known_collections(queries.block().state)) collections[name] = {name};
    for (const auto& found : queries.list_collections())
        if (found.count > 0 || collections.contains(found.name)) collections[found.name] = found;
    std::map<std::string, Json::Array> derived;
    for (const auto& [name, table] : registers::list_tables(queries.block().state)) {
        if (table->is_hidden) collections.erase(name);
        if (!table->is_declared) continue;
        for (const auto& column : table->derived)
            if (!column.name.empty() && table->find_path(column.name) == nullptr)
                derived[name].push_back(
                    Json::object({{"name", column.name}, {"private", column.type.is_private}}));
    }
    Json::Array items;
    for (const auto& [name, collection] : collections) {
        Json::Array members;
        for (const auto& member : collection.members)
            members.push_back(
                Json::object({{"name", member.name}, {"private", member.is_private}}));
        items.push_back(Json::object({{"count", collection.count},
                                      {"members", members},
                                      {"name", name},
                                      {"protocol", contract::is_protocol_collection(name)}}));
        if (derived.contains(name)) items.back().set("derived", derived[name]);
    }
    return list_response(Json::object({{"collections", items}}), queries.height(), view);
}

}  // namespace

bool is_in_read_model(std::string_view collection) {
    return collection != "seqs" && collection != "finality";
}

std::optional<Response> refuse_unknown_collection(const std::string& name,
                                                  const ledger::State& state) {
    if (contract::is_protocol_collection(name)) return std::nullopt;
    if (!contract::is_name(name)) return problem(404, "Not Found", "There is no such collection.");
    if (is_known_collection(state, name)) return std::nullopt;
    const auto known = known_collections(state);
    const auto meant = base::closest_match(name, {known.begin(), known.end()});
    return problem(404, "Not Found",
                   "There is no collection called " + name + '.' +
                       (meant.empty() ? "" : " Did you mean " + meant + '?'));
}

Outcome list_collections(const NodeRequest& request) {
    ListParameters parameters{request.http.query};
    return make_query(parameters, answer_collections);
}

Outcome list_records(const NodeRequest& request) { return query_records(request, false); }
Outcome list_private_records(const NodeRequest& request) { return query_records(request, true); }
Outcome list_keys(const NodeRequest& request) { return query_keys(request, false); }
Outcome list_private_keys(const NodeRequest& request) { return query_keys(request, true); }
Outcome list_versions(const NodeRequest& request) { return query_versions(request, false); }
Outcome list_private_versions(const NodeRequest& request) { return query_versions(request, true); }

Outcome list_mentions(const NodeRequest& request) {
    constexpr std::size_t kValuesMax = 200;
    ListParameters parameters{request.http.query};
    const MentionQuery query{request.path.at("collection"), parameters.take_all("text", kValuesMax),
                             parameters.take_all("member", kValuesMax),
                             parameters.take_number("after", 0, INT64_MAX).value_or(0)};
    return query_collection(request, parameters, false, std::bind_front(answer_mentions, query));
}

Outcome list_transactions(const NodeRequest& request) {
    ListParameters parameters{request.http.query};
    TransactionQuery query;
    if (const auto wallet = parameters.take("wallet")) {
        if (const auto id = base::id_from_text<base::WalletId>(*wallet))
            query.wallet = *id;
        else
            parameters.report("`wallet` must be the id of a wallet.");
    }
    query.only_refused = parameters.take_flag("refused");
    query.limit = parameters.take_number("limit", 1, kPageTransactionsMax).value_or(kPageRows);
    query.before = parameters.take_number("after", 0, INT64_MAX).value_or(INT64_MAX);
    return make_query(parameters, std::bind_front(answer_transactions, query));
}

}  // namespace api
