// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/list_workbook.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string_view>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "contract/formats.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/exports/report.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

struct TooManyCells {};

void check_list_request(const Json& request) {
    using Check = bool (*)(const Json&);
    const Check is_text = [](const Json& value) { return value.string() != nullptr; };
    const Check are_texts = [](const Json& value) {
        return value.array() && loose::list_texts(value).size() == value.array()->size();
    };
    const Check are_members = [](const Json& value) {
        constexpr std::size_t kNamesMax = 1'000;
        return value.array() && value.array()->size() <= kNamesMax &&
               loose::list_texts(value).size() == value.array()->size();
    };
    const std::map<std::string_view, Check> checks{
        {"at", [](const Json& value) { return value.integer() && *value.integer() >= 0; }},
        {"collection", is_text},
        {"columns", are_members},
        {"group", is_text},
        {"key", are_texts},
        {"labels", is_text},
        {"of", are_members},
        {"outdated", [](const Json& value) { return value.boolean() != nullptr; }},
        {"q", is_text},
        {"sort", is_text},
        {"today",
         [](const Json& value) { return value.string() && contract::parse_date(*value.string()); }},
        {"utc_offset",
         [](const Json& value) {
             return value.integer() && std::abs(*value.integer()) <= lang::kUtcOffsetMinutesMax;
         }},
        {"view", is_text},
        {"where", [](const Json& value) { return value.members() != nullptr; }}};
    for (const auto& [name, value] : loose::members_or_none(request))
        if (!checks.contains(name) || !checks.at(name)(value))
            throw client::UsageError{fmt::format(
                "The member `{:.64}` is unknown, or has a wrong value. /v1/openapi.json "
                "describes this request as WorkbookOfList.",
                name)};
}

client::RecordSelection parse_list_selection(const Json& request) {
    client::RecordSelection selection{
        .keys = loose::list_texts(request, "key"),
        .search = loose::text_or_empty(request, "q"),
        .view = loose::text_or_empty(request, "view"),
        .today = contract::parse_date(loose::text_or_empty(request, "today")),
        .only_outdated = loose::member_or_null(request, "outdated") == Json{true}};
    if (request.find("key") && selection.keys.empty()) selection.keys = {""};  // matches none
    if (request.find("at")) selection.at = loose::number_or(request, "at", 0);
    for (const auto& [member, filter] : loose::members_or_none(request, "where")) {
        if (filter.members() == nullptr) selection.where.emplace_back(member, write_cell(filter));
        for (const auto& [op, value] : loose::members_or_none(filter))
            selection.conditions.push_back({op == "eq" ? "where" : op, member, write_cell(value)});
    }
    return selection;
}

}  // namespace

std::optional<std::string> write_list_workbook(const Json& request, const client::Node& node,
                                               std::size_t cells_max) try {
    check_list_request(request);
    const auto name = loose::text_or_empty(request, "collection");
    auto selection = parse_list_selection(request);
    ReportLayout layout{
        .completes_columns = true,
        .totals = {.group = api::Grouping::parse(loose::text_or_empty(request, "group")),
                   .of = loose::list_texts(request, "of")},
        .sort = loose::text_or_empty(request, "sort"),
        .at = selection.at};
    if (!request.find("sort") && !selection.view.empty())
        layout.sort = client::request_view(node, name, selection.view).sort;
    if (request.find("labels")) layout.language = loose::text_or_empty(request, "labels");
    layout.totals.zone = request.find("utc_offset")
                             ? lang::UtcOffset{loose::number_or(request, "utc_offset", 0)}
                             : request_utc_offset(node, name);
    // Only the node knows the order in which the screen has rows with equal values.
    const bool is_sorted_by_node = !selection.at && selection.keys.empty();
    if (is_sorted_by_node) selection.sort = layout.sort;
    client::RecordReader reader{node, client::request_collection(node, name)};
    ExportTable table{reader.collection(), registers::CollectionDescription::parse(
                                               client::request_collection_entry(node, name))};
    reader.read(selection, [&](const client::ListedRecord& record) {
        table.add(record);
        if (table.count_cells() > cells_max) throw TooManyCells{};
    });
    if (!is_sorted_by_node && !layout.sort.empty()) table.sort(layout.sort);
    layout.columns = table.list_columns_of(loose::list_texts(request, "columns"));
    if (table.size() * layout.columns.size() > cells_max) return std::nullopt;
    return make_report(table, layout, node).write_xlsx();
} catch (const TooManyCells&) {
    return std::nullopt;
}

}  // namespace tables
