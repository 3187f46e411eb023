// SPDX-License-Identifier: Apache-2.0
#include "read_log/log_answer.hpp"

#include <set>
#include <utility>
#include <vector>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/records/lists.hpp"
#include "api/records/time_parameters.hpp"
#include "contract/formats.hpp"
#include "read_log/day_files.hpp"
#include "read_log/log_search.hpp"
#include "read_log/log_writer.hpp"
#include "registers/catalog.hpp"

namespace read_log {

using base::Json;

namespace {

constexpr std::size_t kQueryKeysMax = 200;
constexpr const char* kNotice =
    "This log is the word of the operator of this node, and no proof. It leaves out other nodes, "
    "copies in PostgreSQL and public columns.";

ReadQuery take_read_query(api::ListParameters& parameters) {
    ReadQuery query{parameters.take("collection").value_or("")};
    for (auto& key : parameters.take_all("key", kQueryKeysMax)) query.keys.insert(std::move(key));
    if (!query.keys.empty() && query.collection.empty())
        parameters.report("`key` needs `collection`.");
    query.wallet = parameters.take("wallet").value_or("");
    if (!query.wallet.empty() && query.wallet != kOperator && query.wallet != kVisitor &&
        !base::id_from_text<base::WalletId>(query.wallet))
        parameters.report("`wallet` must be the id of a wallet, `operator` or `visitor`.");
    if (const auto after = parameters.take("after")) {
        const auto dash = after->find('-');
        const auto day = api::parse_number(after->substr(0, dash));
        const auto bytes = api::parse_number(after->substr(dash + 1));
        if (dash != std::string::npos && day && bytes)
            query.before = {*day, *bytes};
        else
            parameters.report("`after` must be the value of `next` in the previous page.");
    }
    return query;
}

/// People and columns get the names that they have now.
Json describe_read(const Read& read, const ledger::State& state) {
    const auto table = registers::find_table(state, read.collection);
    std::set<std::string> columns;
    for (const auto& name : read.columns) columns.insert(table->lineage.find_column(name));
    auto item = Json::object({{"columns", Json::Array(columns.begin(), columns.end())},
                              {"last_time", read.last_time.seconds},
                              {"time", read.time.seconds},
                              {"wallet", read.wallet},
                              {"way", read.way}});
    item.set("keys", Json::Array(read.keys.begin(), read.keys.end()));
    if (!read.collection.empty()) item.set("collection", read.collection);
    const auto id = base::id_from_text<base::WalletId>(read.wallet);
    if (const auto person = id ? ledger::find_wallet(state, *id) : std::nullopt) {
        item.set("name", person->name);
        if (person->staff) item.set("organisation", person->organisation());
    }
    return item;
}

void describe_gaps(const std::vector<Gap>& gaps, Json& answer) {
    Json::Array items;
    std::int64_t unrecorded = 0;
    for (const auto& gap : gaps) {
        items.push_back(Json::object({{"cause", gap.is_restore ? "restore" : "write_failed"},
                                      {"until", gap.until.seconds}}));
        if (gap.from.seconds > 0) items.back().set("from", gap.from.seconds);
        unrecorded += gap.unrecorded;
    }
    answer.set("gaps", std::move(items));
    answer.set("unrecorded", unrecorded);
}

}  // namespace

api::Response answer_reads(const std::string& text, const LogFacts& log,
                           const ledger::State& state) {
    api::ListParameters parameters{text};
    auto query = take_read_query(parameters);
    const auto from = api::take_moment(parameters, "from");
    const auto until = api::take_moment(parameters, "until");
    const auto zone = api::choose_zone(api::take_zone(parameters), state, {query.collection});
    if (from) query.from = from->first(zone);
    if (until) query.until = until->last(zone);
    if (from && query.until < query.from) parameters.report("The period ends before it begins.");
    if (auto refusal = parameters.refuse()) return std::move(*refusal);
    if (!query.collection.empty())
        if (auto refusal = api::refuse_unknown_collection(query.collection, state))
            return std::move(*refusal);

    auto page = search_log(log.home, query);
    // The pending gap can have got its line during the search.
    if (log.pending && query.is_first_page() && query.overlaps(*log.pending) &&
        (page.gaps.empty() || page.gaps.front() != *log.pending))
        page.gaps.insert(page.gaps.begin(), *log.pending);
    auto answer = Json::object({{"damaged", page.damaged},
                                {"days", log.days},
                                {"notice", kNotice},
                                {"utc_offset", zone.minutes}});
    describe_gaps(page.gaps, answer);
    Json::Array reads;
    for (const auto& read : page.reads) reads.push_back(describe_read(read, state));
    answer.set("reads", std::move(reads));
    if (page.next)
        answer.set("next", std::to_string(page.next->day) + '-' + std::to_string(page.next->bytes));
    if (const auto days = list_days(log.home); !days.empty())
        answer.set("begins", contract::write_date(days.front()).value_or(""));
    auto response = api::json_response(answer);
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

}  // namespace read_log
