// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/list_report.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "contract/formats.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/exports/report.hpp"
#include "tables/exports/request_checks.hpp"
#include "tables/record_comparison.hpp"
#include "zones/zones.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

void check_list_request(const Json& request) {
    using namespace request_checks;
    const Check is_height = [](const Json& value) {
        return value.integer() && *value.integer() >= 0;
    };
    const Check is_day = [](const Json& value) {
        return value.string() && contract::parse_date(*value.string());
    };
    check_members(request, "WorkbookOfList",
                  {{"at", is_height},
                   {"collection", is_text},
                   {"columns", are_names},
                   {"group", is_text},
                   {"hidden", are_names},
                   {"key", are_texts},
                   {"labels", is_text},
                   {"of", are_names},
                   {"outdated", is_flag},
                   {"q", is_text},
                   {"sort", is_text},
                   {"time_zone", is_text},
                   {"titles", is_flag},
                   {"today", is_day},
                   {"utc_offset", is_utc_offset},
                   {"view", is_text},
                   {"where", is_object}});
}

/// It also takes `where`, as the parameters of a list do.
registers::Operator parse_list_operator(const std::string& name) {
    const auto op = name == "where" ? registers::Operator::eq : registers::parse_operator(name);
    if (op == registers::Operator::invalid)
        throw client::RefusedError{fmt::format(
            "There is no operator `{:.64}`. Use eq, ne, lt, le, gt, ge, in, empty or refers.",
            name)};
    return op;
}

client::RecordSelection parse_list_selection(const Json& request) {
    client::RecordSelection selection{
        .keys = loose::list_texts(request, "key"),
        .search = loose::text_or_empty(request, "q"),
        .view = loose::text_or_empty(request, "view"),
        .today = contract::parse_date(loose::text_or_empty(request, "today")),
        .only_outdated = loose::member_or_null(request, "outdated") == Json{true},
        .with_derived = true,
        .searches_titles = loose::member_or_null(request, "titles") == Json{true}};
    if (request.find("key") && selection.keys.empty()) selection.keys = {""};  // matches none
    if (request.find("at")) selection.at = loose::number_or(request, "at", 0);
    for (const auto& [member, filter] : loose::members_or_none(request, "where")) {
        if (filter.members() == nullptr) selection.where.emplace_back(member, write_cell(filter));
        for (const auto& [op, value] : loose::members_or_none(filter))
            selection.conditions.push_back({member, parse_list_operator(op), write_cell(value)});
    }
    return selection;
}

/// The node can read all pages from one block only if it need not search or sort.
bool is_whole_list(const client::RecordSelection& selection, const std::string& sort) {
    return selection.where.empty() && selection.conditions.empty() && selection.search.empty() &&
           selection.view.empty() && !selection.only_outdated && (sort.empty() || sort == "key");
}

/// `is_of_view` says that the node takes this order from the view.
ExportTable read_sorted_list(const client::Node& node, const std::string& name,
                             client::RecordSelection selection, const std::string& sort,
                             bool is_of_view, const ExportLimit& limit) {
    const auto height = client::number_of(node.get("/v1/collections"), "height");
    if (!selection.at && is_whole_list(selection, sort)) selection.at = height;
    // Only the node knows the order in which the screen has rows with equal values.
    bool is_sorted = !selection.at && selection.keys.empty();
    if (is_sorted && !is_of_view) selection.sort = sort;
    client::RecordReader reader{node, client::request_collection(node, name)};
    ExportTable table{reader.collection(), *client::request_table(node, name)};
    std::size_t bytes = 0;
    reader.read(selection, [&](const client::ListedRecord& record) {
        table.add(record);
        bytes += base::write_json(record.cells.to_record()).size();
        limit.check(table.count_cells(), bytes);
        // A record that has changed meanwhile can be out of order, but its key cannot.
        if (record.height > height && sort != "-") is_sorted = false;
    });
    if (sort.empty() && selection.search.empty()) table.sort_running_numbers();
    if (!is_sorted && !sort.empty()) table.sort(sort);
    return table;
}

std::vector<std::string> choose_list_columns(const ExportTable& table, const Json& request) {
    auto members = loose::list_texts(request, "columns");
    // The screen also has the columns in which no row has a value.
    if (const auto& description = table.description(); members.empty() && description.is_declared) {
        members = description.list_names();
        if (description.key.size() != 1 && description.find("key") == nullptr)
            members.insert(members.begin(), "key");
    }
    auto columns = table.choose_columns(table.list_columns_of(members));
    const auto hidden = loose::list_texts(request, "hidden");
    std::erase_if(columns, [&](const std::string& column) {
        return std::ranges::contains(hidden, column.substr(0, column.find('.')));
    });
    if (columns.empty()) columns.emplace_back("key");  // an empty list would mean all columns
    return columns;
}

}  // namespace

Report read_list_report(const client::Node& node, const Json& request, const ExportLimit& limit) {
    check_list_request(request);
    const auto name = loose::text_or_empty(request, "collection");
    const auto selection = parse_list_selection(request);
    ReportLayout layout{.completes_columns = true,
                        .totals = api::TotalsQuery{.group = api::Grouping::parse(
                                                       loose::text_or_empty(request, "group")),
                                                   .of = loose::list_texts(request, "of")},
                        .sort = loose::text_or_empty(request, "sort"),
                        .at = selection.at};
    const bool is_of_view = !request.find("sort") && !selection.view.empty();
    if (is_of_view) layout.sort = client::request_view(node, name, selection.view).sort;
    if (request.find("labels")) layout.language = loose::text_or_empty(request, "labels");
    // A browser can know a newer zone than the node, so it also sends its offset.
    if (const auto zone = loose::text_or_empty(request, "time_zone");
        zones::find(zone) || !request.find("utc_offset"))
        layout.totals.time_zone = zone;
    std::optional<lang::UtcOffset> offset;
    if (request.find("utc_offset"))
        offset = lang::UtcOffset{loose::number_or(request, "utc_offset", 0)};
    layout.totals.choose_zone(offset, client::request_registers(node), name);
    auto table = read_sorted_list(node, name, selection, layout.sort, is_of_view, limit);
    layout.columns = choose_list_columns(table, request);
    limit.check(table.size() * layout.columns.size(), 0);
    return make_report(table, layout, node);
}

}  // namespace tables
