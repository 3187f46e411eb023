// SPDX-License-Identifier: Apache-2.0
#include "api/records/change_log.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/lists.hpp"
#include "api/records/time_parameters.hpp"
#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "ledger/organisations/organisation.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::int64_t kLoggedChangesMax = 1'000;
constexpr std::size_t kLoggedCollectionsMax = 64;

struct ChangeLogRequest {
    ChangeLogQuery query = {};
    std::vector<std::string> collections = {};
    std::optional<registers::Moment> from = {};
    std::optional<registers::Moment> until = {};
    std::optional<lang::UtcOffset> zone = {};
    std::optional<std::string> wallet = {};
    std::optional<std::string> organisation = {};
    bool with_emptied = false;
    bool is_compact = false;
    bool only_changed = false;
    std::optional<Caller> reader = {};  // who asks for private values
};

std::string write_log_position(const ChangeLogPosition& id) {
    return fmt::format("{}-{}", id.position, id.index);
}

std::optional<ChangeLogPosition> parse_log_position(std::string_view text) {
    const auto dash = text.find('-');
    if (dash == std::string_view::npos) return std::nullopt;
    const auto position = parse_number(text.substr(0, dash));
    const auto index = parse_number(text.substr(dash + 1));
    return position && index ? std::optional{ChangeLogPosition{*position, *index}} : std::nullopt;
}

ChangeLogRequest parse_change_log_request(ListParameters& parameters) {
    ChangeLogRequest request{.collections =
                                 parameters.take_all("collection", kLoggedCollectionsMax),
                             .from = take_moment(parameters, "from"),
                             .until = take_moment(parameters, "until"),
                             .zone = take_zone(parameters),
                             .wallet = parameters.take("wallet"),
                             .organisation = parameters.take("organisation"),
                             .with_emptied = parameters.take_flag("emptied"),
                             .is_compact = parameters.take_flag("compact"),
                             .only_changed = parameters.take_flag("only_changed")};
    if (request.wallet && !base::id_from_text<base::WalletId>(*request.wallet))
        parameters.report("`wallet` must be the id of a wallet.");
    auto& query = request.query;
    query.collections = {request.collections.begin(), request.collections.end()};
    query.action = parameters.take("action").value_or("");
    query.limit = parameters.take_number("limit", 1, kLoggedChangesMax).value_or(query.limit);
    if (const auto after = parameters.take("after")) {
        const auto position = parse_log_position(*after);
        if (!position)
            parameters.report("`after` must be the value of `next` in the previous page.");
        query.before = position.value_or(query.before);
    }
    return request;
}

std::optional<Response> refuse_log_filters(const ChangeLogRequest& request,
                                           const ledger::State& state) {
    for (const auto& name : request.collections) {
        if (auto refusal = refuse_unknown_collection(name, state)) return refusal;
        if (auto refusal = refuse_unlisted(name, state)) return refusal;
    }
    if (const auto& id = request.organisation;
        id && !(contract::is_name(*id) && ledger::find_organisation(state, *id)))
        return not_found("There is no such organisation. GET /v1/organisations lists them.");
    return std::nullopt;
}

std::optional<std::set<std::string>> list_authors(const ChangeLogRequest& request,
                                                  const ledger::State& state) {
    if (!request.organisation)
        return request.wallet ? std::optional{std::set{*request.wallet}} : std::nullopt;
    std::set<std::string> staff;
    for (const auto& [record, text] : state.collection("wallets")) {
        const auto wallet = *base::parse_json(text);
        if (const auto* id = wallet.find("organisation");
            id != nullptr && *id == Json{*request.organisation} &&
            request.wallet.value_or(record.key) == record.key)
            staff.insert(record.key);
    }
    return staff;
}

/// The private values of one page, which can have several collections.
class LogReaders {
  public:
    LogReaders(const engine::View& view, Queries& queries, const std::optional<Caller>& caller)
        : view_{view}, queries_{queries}, caller_{caller} {}

    /// Returns null if the change has no private values that the caller may read.
    const PrivateReader* add(const LoggedChange& change, const chain::ValidBlock& tip) {
        const auto& name = change.key.collection;
        const auto& version = change.version;
        const auto old_text = change.older ? change.older->text.value_or("") : "";
        if (!caller_ || contract::is_protocol_collection(name) || refusals_.contains(name) ||
            contract::find_digests(version.text.value_or("") + version.actions + old_text).empty())
            return nullptr;
        const auto [reader, is_new] = readers_.try_emplace(name, view_, *caller_, name, &queries_);
        if (auto refusal = is_new ? reader->second.refuse() : std::nullopt) {
            refusals_.emplace(name, std::move(*refusal));
            return nullptr;
        }
        reader->second.use_memory_of(queries_);
        add_private_values(reader->second, change.key, version, tip);
        if (!old_text.empty()) reader->second.add_version(change.key, *change.older, tip);
        return &reader->second;
    }

    /// Sets the members `private` and `unreadable`.  Returns a refusal that is not about rights.
    std::optional<Response> finish(Json& list, bool is_compact) {
        if (!caller_) return std::nullopt;
        auto unreadable = Json::object();
        for (const auto& [name, refusal] : refusals_) {
            if (refusal.status != 403) return refusal;
            unreadable.set(name, *base::parse_json(refusal.body)->find("detail"));
        }
        PrivateItems items;
        for (auto& [name, reader] : readers_) items.add_all(reader.take_items());
        std::move(items).write(list, is_compact);
        list.set("unreadable", std::move(unreadable));
        return std::nullopt;
    }

  private:
    const engine::View& view_;
    Queries& queries_;
    const std::optional<Caller>& caller_;
    std::map<std::string, PrivateReader> readers_;  // by collection
    std::map<std::string, Response> refusals_;
};

/// Replaces the long members of a wallet or a contract by their hashes.  That of a key is its
/// thumbprint.
Json shorten_logged_value(const std::string& collection, Json value) {
    if (!contract::is_protocol_collection(collection)) return value;
    for (const char* name : {"collections", "description", "jwk"})
        if (const auto* member = value.find(name))
            value.set(name, base::base64url(base::view(base::sha256(base::write_json(*member)))));
    return value;
}

Json logged_change_document(const LoggedChange& change, const ledger::State& state) {
    const auto& [collection, key] = change.key;
    auto item = describe_authorship(change.version, state);
    item.set("id", write_log_position(change.id));
    item.set("collection", collection);
    item.set("key", key);
    if (change.older && change.older->text)
        item.set("before", shorten_logged_value(collection, parse_version(&*change.older)));
    if (change.version.text)
        item.set("after", shorten_logged_value(collection, parse_version(&change.version)));
    if (!change.erased.empty())
        item.set("erased", base::parse_json(change.erased).value_or(Json{}));
    return item;
}

/// Sets `cells` in an item of the log, if a side of the change has a gap.
void add_cell_states(Json& item, const LoggedChange& change, const registers::Table& table,
                     Queries& queries) {
    auto cells = Json::object();
    for (const auto& [side, position] :
         {std::pair{"before", change.older ? change.older->position : 0},
          std::pair{"after", change.version.position}}) {
        auto states = Json::object();
        if (const Json* record = item.find(side))
            registers::CellStates::of_version(table, *record,
                                              queries.read_erased_names(change.key, position))
                .write(states);
        if (states != Json::object()) cells.set(side, std::move(states));
    }
    if (cells != Json::object()) item.set("cells", std::move(cells));
}

/// Removes the members that both sides have alike, from the item and from the change.  A column
/// with earlier names stays, because a client joins its members.
void drop_unchanged_members(Json& item, LoggedChange& change, const registers::Table& table) {
    Json* before = item.find_mutable("before");
    Json* after = item.find_mutable("after");
    if (!table.is_declared || !table.has_objects || before == nullptr || after == nullptr) return;
    const auto& lineage = table.lineage;
    for (const auto& column : table.columns) {
        const auto& name = column.name;
        const Json* old = before->find(name);
        const Json* present = after->find(name);
        if (old == nullptr || present == nullptr || *old != *present ||
            lineage.find_column(name) != name || lineage.former_names.contains(name) ||
            lineage.predecessors.contains(name))
            continue;
        before->erase(name);
        after->erase(name);
    }
    change.older.value().text = base::write_json(*before);
    change.version.text = base::write_json(*after);
}

Response answer_change_log(ChangeLogRequest request, Queries& queries, const engine::View& view) {
    const auto& block = queries.block();
    if (auto refusal = refuse_log_filters(request, block.state)) return std::move(*refusal);
    const auto zone = choose_zone(request.zone, block.state, request.collections);
    if (request.from && request.until && request.until->last(zone) < request.from->first(zone))
        return bad_request("The period ends before it begins.");
    auto list = Json::object({{"utc_offset", zone.minutes}});
    auto& query = request.query;
    if (request.from)
        query.first = queries.find_height({request.from->first(zone).seconds - 1}).next();
    query.last = request.until ? queries.find_height(request.until->last(zone)) : queries.height();
    query.authors = list_authors(request, block.state);
    auto page = queries.list_logged_changes(query);
    LogReaders readers{view, queries, request.reader};
    Json::Array items;
    std::map<std::string, registers::SharedTable> tables;
    for (auto& change : page.changes) {
        const auto& name = change.key.collection;
        if (!tables.contains(name)) tables[name] = registers::find_table(block.state, name);
        const auto& table = *tables[name];
        auto& item = items.emplace_back(logged_change_document(change, block.state));
        if (request.with_emptied && !contract::is_protocol_collection(name))
            add_cell_states(item, change, table, queries);
        if (request.only_changed) drop_unchanged_members(item, change, table);
        item.set("changed", changed_members(table, base::loose::member_or_null(item, "before"),
                                            base::loose::member_or_null(item, "after"),
                                            readers.add(change, block)));
    }
    list.set("changes", std::move(items));
    if (page.next) list.set("next", write_log_position(*page.next));
    if (auto refusal = readers.finish(list, request.is_compact)) return std::move(*refusal);
    return history_response(std::move(list), queries, view);
}

Outcome query_change_log(const NodeRequest& http, std::optional<Caller> reader) {
    ListParameters parameters{http.http.query};
    auto request = parse_change_log_request(parameters);
    request.reader = std::move(reader);
    return make_query(parameters, std::bind_front(answer_change_log, request));
}

}  // namespace

Outcome list_change_log(const NodeRequest& request) {
    return query_change_log(request, std::nullopt);
}

Outcome list_private_change_log(const NodeRequest& request) {
    return query_change_log(request, request.http.caller);
}

}  // namespace api
