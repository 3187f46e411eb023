// SPDX-License-Identifier: Apache-2.0
#include "plain_api/reads.hpp"

#include <optional>
#include <utility>
#include <vector>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "contract/formats.hpp"
#include "csv/table.hpp"
#include "plain_api/flat_record.hpp"
#include "plain_api/refusal.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

namespace {

std::string read_problem(const http::HttpReply& reply, const char* member) {
    return loose::text_or_empty(base::parse_json(reply.body).value_or(Json{}), member);
}

/// Each parameter of `query` begins with `&`.
Json request_list(const Call& call, const Table& table, const std::string& query) {
    auto rest = table.name + "?emptied=true&compact=true" + query;
    if (may_have_unsigned_columns(table)) rest += "&sign_offs=true";
    if (call.at) rest += "&at=" + std::to_string(call.at->value);
    const auto public_path = "/v1/records/" + rest + "&linked=true";
    if (!table.has_private()) return read_or_pass_on(call.node.send("GET", public_path));
    const auto private_reply = call.node.send("GET", "/v1/private/" + rest);
    if (private_reply.status != 403) return read_or_pass_on(private_reply);

    const auto reply = call.node.send("GET", public_path);
    // For a filter or an order by a private column, the node advises the path that it has refused.
    if (reply.status == 400 && read_problem(reply, "code") == api::kPrivateMember.code)
        pass_on(private_reply);
    auto list = read_or_pass_on(reply);
    if (!api::query_value(query, "q").value_or("").empty()) {
        auto warning =
            "The private columns were not searched. " + read_problem(private_reply, "detail");
        if (list.find("warning") != nullptr) warning += ' ' + client::text_of(list, "warning");
        list.set("warning", std::move(warning));
    }
    return list;
}

client::Rows open_rows(const Call& call, const Table& table, client::Rows::Visit visit) {
    const auto request = [&call, &table](const std::string& query) {
        return request_list(call, table, query);
    };
    return {client::make_bare_table(table.name), request, std::move(visit)};
}

/// Returns the query of the request without `at=newest`, which the node's own lists do not take.
std::string read_query(const api::Request& request) {
    const bool is_newest = api::query_value(request.query, "at") == kNewestBlock;
    return is_newest ? api::omit_query_parameter(request.query, "at") : request.query;
}

/// The node's own lists give each column its newest name, also for an earlier block.
Table find_listed_table(const Call& call) {
    const auto newest = call.views.get()->tip;
    return find_table(call.at ? newest->state : call.state, call.request.route.values.at("table"));
}

bool wants_csv(const api::Request& request) {
    const auto format = api::query_value(request.query, "format");
    if (!format) return request.accept.starts_with("text/csv");
    if (*format != "csv" && *format != "json")
        throw Refusal{api::bad_request("`format` must be json or csv.")};
    return *format == "csv";
}

class CsvFile {
  public:
    explicit CsvFile(const Table& table) : table_{table} {}

    void add(const Json& flat) {
        text_ += write_csv_row(flat, columns_);
        if (text_.size() > kCsvBytesMax)
            throw Refusal{api::bad_request("The table has more than 32 MiB as CSV. Add a filter, "
                                           "or read it in pages as JSON.")};
    }

    api::Response finish() {
        return {200,
                "text/csv; charset=utf-8",
                std::move(text_),
                {{"Content-Disposition", "attachment; filename=\"" + table_.name + ".csv\""}}};
    }

  private:
    const Table& table_;
    std::vector<std::string> columns_ = list_csv_columns(table_);
    std::string text_ = std::string{csv::kByteOrderMark} + csv::write_row(columns_);
};

api::Response answer_csv(const Call& call, const Table& table, const std::string& query) {
    const auto has = [&](const char* name) { return api::query_value(query, name).has_value(); };
    if (has("limit") || has("after") || has("offset"))
        return api::bad_request("A CSV file has all matching rows, so it takes no `limit`, `after` "
                                "or `offset`. Use JSON for pages.");
    const Turns::Turn one_file{call.turns, "csv " + call.wallet()};
    CsvFile file{table};
    auto rows = open_rows(
        call, table, [&](const client::ListedRecord& record) { file.add(flatten(table, record)); });
    rows.read_all(query + "&following=true", has("sort") || has("view"));
    auto response = file.finish();
    if (rows.undecided() > 0)
        response.headers.emplace_back("Jotchain-Undecided", std::to_string(rows.undecided()));
    return response;
}

Json summarise_table(const Table& table) {
    Json::Array columns;
    for (const auto& column : table.columns)
        columns.push_back(
            Json::object({{"name", column.name},
                          {"private", column.type.is_private},
                          {"type", registers::write_type_source(column.plain_schema())}}));
    const auto& key = table.key;
    return Json::object(
        {{"columns", columns}, {"key", Json::Array(key.begin(), key.end())}, {"name", table.name}});
}

}  // namespace

Row read_row(const Call& call, const Table& table, const std::string& key) {
    std::optional<Row> found;
    auto rows = open_rows(call, table, [&](client::ListedRecord record) {
        auto flat = flatten(table, record);
        found = {std::move(record), std::move(flat)};
    });
    if (contract::is_record_key(key)) rows.read_page("&key=" + base::percent_encode(key));
    if (found) return std::move(*found);
    throw Refusal{api::not_found("The table " + table.name + " has no record with this key.")};
}

api::Response present_record(const Json& flat) {
    auto response = api::json_response(flat);
    if (const auto tag = make_entity_tag(flat); !tag.empty())
        response.headers.emplace_back("ETag", tag);
    return response;
}

api::Response answer_tables(const Call& call) {
    Json::Array all;
    for (const auto& table : list_tables(call.state)) all.push_back(summarise_table(table));
    return api::json_response(Json::object({{"tables", all}}));
}

api::Response answer_list(const Call& call) {
    const auto table = find_listed_table(call);
    auto query = read_query(call.request);
    // The others choose the form of the node's own list, which the caller does not see.
    for (const char* name : {"format", "compact", "earlier", "emptied", "following", "sign_offs"})
        query = api::omit_query_parameter(query, name);
    if (wants_csv(call.request)) return answer_csv(call, table, query);
    Json::Array records;
    const auto page = open_rows(call, table, [&](const client::ListedRecord& record) {
                          records.push_back(flatten(table, record));
                      }).read_page(query);
    auto list = Json::object();
    list.set("records", std::move(records));
    for (const char* name :
         {"next", "outdated", "total", "undecided", "undecided_erased", "warning"})
        if (const Json* value = page.find(name)) list.set(name, *value);
    return api::json_response(list);
}

api::Response answer_record(const Call& call) {
    const auto& path = call.request.route.values;
    const auto table = find_listed_table(call);
    if (!api::omit_query_parameter(read_query(call.request), "format").empty())
        return api::bad_request("One record takes only `format` and at=newest. For other "
                                "parameters, list the table with `key`.");
    const bool is_csv = wants_csv(call.request);
    const auto row = read_row(call, table, path.at("key"));
    if (!is_csv) return present_record(row.flat);
    CsvFile file{table};
    file.add(row.flat);
    return file.finish();
}

}  // namespace plain_api
