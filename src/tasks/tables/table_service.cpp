// SPDX-License-Identifier: Apache-2.0
#include "tables/table_service.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

#include "api/json_response.hpp"
#include "client/client.hpp"
#include "client/node.hpp"
#include "sheets/sheet.hpp"
#include "sheets/xlsx_writer.hpp"
#include "tables/exports/export_labels.hpp"
#include "tables/exports/export_table.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/import.hpp"
#include "tables/preview_json.hpp"

namespace tables {

using base::Json;

namespace {

constexpr std::size_t kPreviewOptionsBytesMax = api::kTableBodyBytesMax - sheets::kFileBytesMax;
constexpr std::size_t kPreviewLineBytes = 256 << 10;  // a line of rows ends after this size
constexpr std::chrono::milliseconds kPreviewProgressPause{200};
/// A parsed value needs 40 bytes or more, but only two in the body.
constexpr std::ptrdiff_t kWorkbookValuesMax = 3'000'000;
constexpr std::ptrdiff_t kWorkbookColumnsMax = 16'384;

void stream_json(const TableCall& call, const char* name, Json value) {
    auto line = Json::object();
    line.set(name, std::move(value));
    call.stream(base::write_json(line) + '\n');
}

void stream_checked_rows(const TableCall& call, ImportSettings settings, const ImportFile& file) {
    Import job{call.node, std::move(settings), file, {}};
    // The check completes the actions.  The journal of the page knows them as they were before.
    std::vector<std::string> given;
    given.reserve(job.rows().size());
    for (const auto& row : job.rows()) given.push_back(base::write_json(row.action));
    const auto& questions = job.read_references(call.wallet);
    stream_json(call, "file", describe_layout(file, questions));
    if (!questions.empty()) return;
    auto reported = call.node.clock().steady_now();
    job.preview(call.wallet, [&](std::size_t done, std::size_t) {
        if (call.node.clock().steady_now() - reported < kPreviewProgressPause) return;
        reported = call.node.clock().steady_now();
        stream_json(call, "checked", static_cast<std::int64_t>(done));
    });
    for (const auto& question : job.ask_about_replaced_values())
        stream_json(call, "question", describe_question(question));
    stream_json(call, "public", describe_public_texts(job));
    std::string line;
    for (std::size_t i = 0; i < given.size(); ++i) {
        line += line.empty() ? R"({"rows":[)" : ",";
        line += base::write_json(describe_checked_row(job.rows()[i], file.cells(i), given[i]));
        if (line.size() >= kPreviewLineBytes || i + 1 == given.size())
            call.stream(std::exchange(line, {}) + "]}\n");
    }
}

api::Response preview_import(TableCall& call) {
    const auto end = call.body.find('\n');
    auto options = end <= kPreviewOptionsBytesMax
                       ? parse_preview_options(std::string_view{call.body}.substr(0, end))
                       : std::nullopt;
    if (!options)
        return api::problem(400, "Bad Request",
                            "The body must be a line of JSON with at most 4 MiB, followed by the "
                            "file. /v1/openapi.json describes this line as ImportOptions.");
    call.stream("{}\n");  // a large workbook could take longer than the server waits for a header
    try {
        const ImportFile file{std::string_view{call.body}.substr(end + 1),
                              request_import_fields(call.node, *call.action), options->choices,
                              call.node.clock()};
        options->settings.action = file.columns().fields().action();
        std::string{}.swap(call.body);
        if (options->checks && !file.has_open_questions())
            stream_checked_rows(call, std::move(options->settings), file);
        else
            stream_json(call, "file", describe_layout(file));
        return api::json_response(Json::object({{"done", true}}));
    } catch (const ImportError& error) {
        return api::json_response(Json::object({{"refusal", describe_remark(error.remark())}}));
    }
}

bool is_rectangular(const Json::Array& rows) {
    const auto* header = rows.empty() ? nullptr : rows.front().array();
    return header != nullptr && std::ssize(*header) <= kWorkbookColumnsMax &&
           std::ranges::all_of(rows, [header](const Json& row) {
               return row.array() != nullptr && row.array()->size() == header->size();
           });
}

api::Response send_workbook(std::string bytes) {
    return {200,
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
            std::move(bytes),
            {{"Cache-Control", "no-store"}, {"X-Accel-Buffering", "no"}}};
}

api::Response refuse_cells() {
    return api::problem(
        413, "Payload Too Large",
        "The rows have more than 3,000,000 cells. Export fewer, or use `jotchain export`.");
}

api::Response export_list(const client::Node& node, const Json& request) {
    try {
        std::string bytes;
        read_list_report(node, request, {kWorkbookValuesMax})
            .write_xlsx([&bytes](std::string_view piece) { bytes += piece; });
        return send_workbook(std::move(bytes));
    } catch (const ExportLimit::Exceeded&) {
        return refuse_cells();
    }
}

api::Response write_workbook(const client::Node& node, std::string body) {
    const auto begins_value = [](char c) { return c == ',' || c == '[' || c == '{'; };
    if (std::ranges::count_if(body, begins_value) > kWorkbookValuesMax) return refuse_cells();
    const auto json = base::parse_json(std::exchange(body, {}));
    if (json && json->find("collection")) return export_list(node, *json);
    if (!json || !base::has_members(*json, {"name", "rows"}, {"at", "formats", "labels"}) ||
        !json->find("name")->string() || !json->find("rows")->array())
        return api::problem(400, "Bad Request",
                            R"(The body must be {"name":SHEET,"rows":[[CELL,…],…]}, )"
                            R"(or have a `collection`.)");
    ExportSheet sheet{*json->find("name")->string(), {}};
    if (const Json* formats = json->find("formats"); formats && formats->array())
        for (const Json& format : *formats->array() | std::views::take(kWorkbookColumnsMax))
            sheet.numbers.push_back(make_number_column(registers::read_column_type(
                Json::object({{"format", format}, {"type", "string"}}))));
    const auto* rows = json->find("rows")->array();
    Json::Array labelled;
    if (const Json* language = json->find("labels")) {
        if (!language->string() || !is_rectangular(*rows))
            return api::problem(400, "Bad Request",
                                "`labels` must be the code of a language. It needs a header, and "
                                "rows that have as many cells as the header.");
        sheet.rows = ScratchRows{*rows};
        rows = &labelled;
        const auto at =
            json->find("at") ? std::optional{client::number_of(*json, "at")} : std::nullopt;
        add_labels(sheet, node, *language->string(), at);
        for (std::size_t i = 0; i < sheet.rows.size(); ++i) labelled.push_back(sheet.rows.read(i));
    }
    auto bytes = sheets::write_xlsx(sheet.name, *rows, sheet.numbers);
    if (!bytes) return api::problem(400, "Bad Request", std::move(bytes.error()));
    return send_workbook(std::move(*bytes));
}

}  // namespace

api::Response serve_table(TableCall& call) {
    return call.action ? preview_import(call) : write_workbook(call.node, std::move(call.body));
}

api::Response report_refusals(const std::function<api::Response()>& serve) try {
    return serve();
} catch (const client::UsageError& error) {
    return api::problem(400, "Bad Request", error.what());
} catch (const client::RefusedError& error) {
    return api::problem(409, "Conflict", error.what());
}

}  // namespace tables
