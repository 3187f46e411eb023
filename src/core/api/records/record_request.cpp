// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_request.hpp"

#include <expected>
#include <utility>

#include "api/records/list_answers.hpp"
#include "api/records/lists.hpp"
#include "api/records/record_filters.hpp"
#include "api/records/time_parameters.hpp"
#include "contract/formats.hpp"
#include "private_data/snapshot.hpp"

namespace api {

namespace {

constexpr std::size_t kListKeysMax = 200;

/// Adds the conditions and the order of the view to the request.
std::expected<void, std::string> apply_view(RecordRequest& request, const ledger::State& state,
                                            const engine::View& node) {
    auto& query = request.query;
    const auto contracts = registers::read_contract_records(state);
    const auto view = ContractView::find(contracts, query.collection, request.view.value());
    if (!view) return std::unexpected{view.error()};
    std::optional<ledger::Wallet> caller;
    if (request.caller.has_api_key && node.private_values)
        caller = ledger::find_wallet_by_key(state, node.private_values->key);
    if (request.caller.wallet) caller = ledger::find_wallet(state, *request.caller.wallet);
    const auto filters =
        view->filters(request.today.value_or(node.now.seconds / contract::kSecondsPerDay), caller);
    if (!filters) return std::unexpected{filters.error()};
    query.filters.insert(query.filters.end(), filters->begin(), filters->end());
    if (!request.sort && !query.at) request.sort = view->sort();
    return {};
}

}  // namespace

RecordRequest take_conditions(ListParameters& parameters, const NodeRequest& request) {
    RecordRequest parsed{{request.path.at("collection")}, request.http.caller};
    parsed.query.search = parameters.take("q").value_or("");
    parsed.query.filters = take_filters(parameters);
    parsed.view = parameters.take("view");
    if (const auto day = parameters.take("today")) {
        parsed.today = contract::parse_date(*day);
        if (!parsed.today) parameters.report("`today` must be a date such as 2027-03-01.");
    }
    parsed.query.keys = parameters.take_all("key", kListKeysMax);
    parsed.query.only_outdated = parameters.take_flag("outdated");
    parsed.zone = take_zone(parameters);
    return parsed;
}

std::optional<std::string> complete_query(RecordRequest& request,
                                          const registers::CollectionDescription& description,
                                          const ledger::State& state, const engine::View& node,
                                          PrivateReader* reader) {
    if (request.view)
        if (const auto applied = apply_view(request, state, node); !applied) return applied.error();
    auto& query = request.query;
    const auto sort = request.sort.value_or("");
    query.descending = sort.starts_with('-');
    query.sort = sort.substr(query.descending ? 1 : 0);
    query.reads_private = reader != nullptr && reader->reads_common();
    query.reads_own = reader != nullptr && reader->reads_own();
    if (reader != nullptr) query.may_read = std::bind_front(&PrivateReader::may_show, reader);
    return find_query_mistake(query, description);
}

Outcome query_collection(
    const NodeRequest& request, ListParameters& parameters, bool is_private,
    const std::function<Response(Queries&, const engine::View&, PrivateReader*)>& read) {
    const auto& name = request.path.at("collection");
    if (auto refusal = refuse_unlisted(name, request.view.tip->state)) return std::move(*refusal);
    // Rights are checked against the view of the answer, which can be newer than that of the
    // request.
    return make_query(
        parameters, [=, caller = request.http.caller](Queries& queries, const engine::View& view) {
            if (auto refusal = refuse_unknown_collection(name, view.tip->state)) return *refusal;
            if (!is_private) return read(queries, view, nullptr);
            PrivateReader reader{view, caller, name};
            if (auto refusal = reader.refuse()) return *refusal;
            return read(queries, view, &reader);
        });
}

void warn_of_unknown_member(base::Json& answer, const std::string& member) {
    if (!member.empty()) answer.set("warning", "No record has the member `" + member + "`.");
}

}  // namespace api
