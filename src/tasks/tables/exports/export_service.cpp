// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_service.hpp"

#include <fmt/core.h>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "api/access/credentials.hpp"
#include "api/json_response.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "csv/table.hpp"
#include "tables/exports/labelled_log.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/exports/request_checks.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kExportRequestValuesMax = 1'000'000;

ExportLimit choose_export_limit(const TableCall& call) {
    return call.has_login ? ExportLimit{3'000'000, 128 << 20} : ExportLimit{1'000'000, 32 << 20};
}

Json parse_export_request(const std::string& body) {
    using namespace request_checks;
    auto request = base::has_at_most_values(body, kExportRequestValuesMax)
                       ? base::parse_json(body).value_or(Json{})
                       : Json{};
    check_members(
        request, "SpreadsheetRequest",
        {{"changes", is_object}, {"exact", is_flag}, {"format", is_text}, {"list", is_object}});
    const auto format = loose::text_or_empty(request, "format");
    if ((format != "csv" && format != "xlsx") ||
        (request.find("list") == nullptr) == (request.find("changes") == nullptr))
        throw client::UsageError{"The body needs the `format` csv or xlsx, and either `list` or "
                                 "`changes`. /v1/openapi.json describes it as SpreadsheetRequest."};
    // These members can make a file much larger than its records, and CSV needs no login.
    for (const char* name : {"columns", "group", "labels", "of"})
        if (format == "csv" && loose::member_or_null(request, "list").find(name) != nullptr)
            throw client::UsageError{
                fmt::format("Only a workbook takes `{}`. Leave it out, or ask for xlsx.", name)};
    return request;
}

Report read_log_report(const client::Node& node, const Json& request, const ExportLimit& limit) {
    using namespace request_checks;
    check_members(request, "SpreadsheetOfChanges",
                  {{"action", is_text},
                   {"collection", are_names},
                   {"from", is_text},
                   {"organisation", is_text},
                   {"until", is_text},
                   {"utc_offset", is_utc_offset},
                   {"wallet", is_text},
                   {"wording", is_object}});
    client::ChangeLogSelection selection;
    selection.collections = loose::list_texts(request, "collection");
    selection.from = loose::text_or_empty(request, "from");
    selection.until = loose::text_or_empty(request, "until");
    selection.wallet = loose::text_or_empty(request, "wallet");
    selection.organisation = loose::text_or_empty(request, "organisation");
    selection.action = loose::text_or_empty(request, "action");
    if (const Json* minutes = request.find("utc_offset"))
        selection.zone = lang::UtcOffset{*minutes->integer()};
    const Json* given = request.find("wording");
    const auto wording =
        given != nullptr ? make_labelled_wording(node, *given) : std::make_unique<LogWording>();
    return {read_log_sheet(node, selection, *wording, limit).sheet};
}

}  // namespace

api::Response serve_export(const TableCall& call) try {
    const auto request = parse_export_request(call.body);
    const bool is_workbook = loose::text_or_empty(request, "format") == "xlsx";
    if (is_workbook && !call.has_login)
        return api::unauthorized("A workbook needs a login. Log in, or ask for CSV.");
    call.stream("{}\n");  // it can take longer than the server waits for a header
    const auto limit = choose_export_limit(call);
    const Json* list = request.find("list");
    const auto report = list != nullptr
                            ? read_list_report(call.node, *list, limit)
                            : read_log_report(call.node, *request.find("changes"), limit);
    Json::Array escaped;
    const ByteSink sink = [&call](std::string_view bytes) { call.stream_file(bytes); };
    if (is_workbook) {
        report.write_xlsx(sink);
    } else {
        const bool is_exact = loose::member_or_null(request, "exact") == Json{true};
        sink(csv::kByteOrderMark);
        report.rows.write_csv(',', is_exact ? csv::Formulas::kept : csv::Formulas::escaped, sink);
        if (!is_exact)
            for (const auto& header : report.rows.find_columns(csv::gets_apostrophe))
                escaped.emplace_back(header);
    }
    return api::json_response(Json::object({{"done", Json::object({{"escaped", escaped}})}}));
} catch (const ExportLimit::Exceeded&) {
    const auto [cells, bytes] = choose_export_limit(call);
    return api::problem(
        413, "Payload Too Large",
        fmt::format("The export has more than {} million cells or {} MiB. Choose fewer rows, or "
                    "use `jotchain export` or `jotchain change-log`.",
                    cells / 1'000'000, bytes >> 20));
}

}  // namespace tables
