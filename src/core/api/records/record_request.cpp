// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_request.hpp"

#include <expected>
#include <map>
#include <memory>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/handler_checks.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/lists.hpp"
#include "api/records/read_notes.hpp"
#include "api/records/record_filters.hpp"
#include "api/records/time_parameters.hpp"
#include "contract/formats.hpp"
#include "registers/access/readers.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace {

constexpr std::size_t kListKeysMax = 200;

/// Adds the conditions and the order of the view to the request.
std::expected<void, std::string> apply_view(RecordRequest& request, const ledger::State& state,
                                            const engine::View& node) {
    auto& query = request.query;
    const auto contracts = registers::list_registers(state);
    const auto view = find_view(contracts, query.collection, request.view.value());
    if (!view) return std::unexpected{view.error()};
    const auto caller = request.person ? ledger::find_wallet(state, *request.person)
                                       : find_caller_wallet(node, request.caller);
    auto conditions =
        bind_view(**view, {query.today.value(), caller, request.now.value_or(node.now)});
    if (!conditions) return std::unexpected{conditions.error()};
    for (auto& condition : *conditions)
        (is_link(condition) ? query.links : query.filters).push_back(std::move(condition));
    if (!request.sort && !query.at) request.sort = (*view)->sort;
    return {};
}

/// The conditions and the order of a declared view are not the request's own, and always answer.
std::optional<Response> refuse_unreadable_columns(const RecordRequest& request,
                                                  const registers::Table& table,
                                                  const ReadRights& rights) {
    std::vector<std::string> columns;
    for (const auto& filter : request.query.filters)
        if (filter.op != registers::Operator::empty ||
            filter.write_value() != registers::kEmptyOrMissing)
            columns.push_back(filter.column);
    if (const auto& sort = request.sort)
        columns.push_back(sort->substr(sort->starts_with('-') ? 1 : 0));
    for (const auto& column : columns)
        if (table.type_of(column).is_private &&
            table.column(column).origin != registers::Origin::derived && rights.is_partial() &&
            !rights.may_open_column(column))
            return problem(403, "Forbidden",
                           "You may not read `" + column + "` in any record of " +
                               request.query.collection + ", so you cannot filter or sort by it.");
    return std::nullopt;
}

/// A search cannot say in which column it has found a record.
bool is_arranged_by_choice(const RecordQuery& query, const registers::Table& table,
                           const registers::Register& contract) {
    const auto is_choice = std::bind_front(registers::is_private_choice, std::cref(table));
    const auto tests_linked_choice =
        std::bind_front(registers::tests_private_choice, std::cref(contract), table.name);
    const auto is_other_private = [&](const registers::Column& column) {
        return column.type.is_private && !is_choice(column.name);
    };
    return is_choice(query.sort) || std::ranges::any_of(query.links, tests_linked_choice) ||
           std::ranges::any_of(query.filters, is_choice, &registers::Condition::column) ||
           (!query.search.empty() &&
            std::ranges::any_of(table.columns, is_choice, &registers::Column::name) &&
            std::ranges::none_of(table.columns, is_other_private));
}

/// Serves RecordQuery::find_reader for one answer.
struct LinkedReaders {
    const engine::View& node;
    Queries& queries;
    Caller caller;
    std::optional<base::WalletId> person;
    std::string excluded;  // the listed collection, unless its private values were asked for
    std::map<std::string, std::shared_ptr<PrivateReader>> readers = {};

    const PrivateReader* operator()(const std::string& collection) {
        if (collection == excluded) return nullptr;
        auto& reader = readers[collection];
        if (!reader) {
            reader = std::make_shared<PrivateReader>(node, caller, collection, &queries, person);
            reader->use_memory_of(queries);
        }
        return reader->refuse() ? nullptr : reader.get();
    }
};

}  // namespace

RecordRequest take_conditions(ListParameters& parameters, const NodeRequest& request) {
    RecordRequest parsed{{request.path.at("collection")}, request.http.caller};
    parsed.query.search = parameters.take("q").value_or("");
    parsed.query.searches_titles = parameters.take_flag("titles");
    parsed.reads_linked = parameters.take_flag("linked") &&
                          (parsed.caller.has_api_key || has_scope(parsed.caller, "private"));
    parsed.query.filters = take_filters(parameters);
    parsed.view = parameters.take("view");
    if (const auto day = parameters.take("today")) {
        parsed.today = contract::parse_date(*day);
        if (!parsed.today) parameters.report("`today` must be a date such as 2027-03-01.");
    }
    parsed.query.keys = parameters.take_all("key", kListKeysMax);
    parsed.query.only_outdated = parameters.take_flag("outdated");
    parsed.query.with_undecided = parameters.take_flag("with_undecided");
    parsed.zone = take_zone(parameters);
    if (const auto wallet = parameters.take("as")) {
        if (const auto id = base::id_from_text<base::WalletId>(*wallet))
            parsed.person = *id;
        else
            parameters.report("`as` must be the id of a wallet.");
    }
    return parsed;
}

void grant_rights(RecordQuery& query, const PrivateReader* reader) {
    if (reader == nullptr) return;
    const auto& rights = reader->rights();
    query.reads_private = rights.reads_common();
    query.reads_own = rights.reads_own();
    query.may_read = std::bind_front(&PrivateReader::may_show, reader);
    query.partial_rights = rights.is_partial() ? &rights : nullptr;
}

std::optional<Response> complete_query(RecordRequest& request, const registers::Table& description,
                                       Queries& queries, const engine::View& node,
                                       PrivateReader* reader) {
    auto& query = request.query;
    const auto owner = registers::find_owning_register(queries.block().state, query.collection);
    query.today = request.today.value_or(owner->utc_offset.day_of(node.now));
    query.time_zone = owner->time_zone;
    query.utc_offset = request.zone.value_or(owner->utc_offset);
    if (reader != nullptr)
        if (auto refusal = refuse_unreadable_columns(request, description, reader->rights()))
            return refusal;
    if (const auto wallet = request.caller.wallet) query.caller = base::text(*wallet);
    if (request.view)
        if (const auto applied = apply_view(request, queries.block().state, node); !applied)
            return bad_request(applied.error());
    const auto sort = request.sort.value_or("");
    query.descending = sort.starts_with('-');
    query.sort = sort.substr(query.descending ? 1 : 0);
    grant_rights(query, reader);
    if (request.caller.reads && is_arranged_by_choice(query, description, *owner))
        request.caller.reads->omit_keys();
    if (reader != nullptr || request.reads_linked)
        query.find_reader = LinkedReaders{node, queries, request.caller, request.person,
                                          reader ? "" : query.collection};
    return find_query_mistake(query, description).transform(bad_request);
}

Outcome query_collection(
    const NodeRequest& request, ListParameters& parameters, bool is_private,
    const std::function<Response(Queries&, const engine::View&, PrivateReader*)>& read,
    const std::optional<base::WalletId>& person) {
    const auto& name = request.path.at("collection");
    if (auto refusal = refuse_unlisted(name, request.view.tip->state)) return std::move(*refusal);
    // Rights are checked against the view of the answer, which can be newer than that of the
    // request.
    return make_query(
        parameters, [=, caller = request.http.caller](Queries& queries, const engine::View& view) {
            if (auto refusal = refuse_unknown_collection(name, view.tip->state)) return *refusal;
            if (!is_private) return read(queries, view, nullptr);
            PrivateReader reader{view, caller, name, &queries, person};
            if (auto refusal = reader.refuse()) return *refusal;
            reader.use_memory_of(queries);
            return read(queries, view, &reader);
        });
}

void add_cautions(base::Json& answer, const std::string& unknown_member, UndecidedCount undecided) {
    if (!unknown_member.empty())
        answer.set("warning", "No record has the member `" + unknown_member + "`.");
    if (undecided.all > 0) answer.set("undecided", undecided.all);
    if (undecided.erased > 0) answer.set("undecided_erased", undecided.erased);
}

}  // namespace api
