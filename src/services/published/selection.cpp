// SPDX-License-Identifier: Apache-2.0
#include "published/selection.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <ranges>
#include <utility>

#include "api/records/record_filters.hpp"
#include "base/percent.hpp"
#include "read_model/filters.hpp"
#include "read_model/selection.hpp"
#include "text/normal_form.hpp"
#include "text/search.hpp"

namespace published {

namespace {

constexpr std::int64_t kPageRowsMax = 1'000;

/// A name with a dot stays, so that a mistyped filter is an error.
std::string drop_foreign_parameters(std::string_view query, std::vector<std::string>& dropped) {
    constexpr std::array<std::string_view, 6> kOwn{"format", "lang", "limit", "page", "q", "sort"};
    std::string kept;
    for (const auto part : query | std::views::split('&')) {
        const std::string_view pair{part};
        const auto name = pair.substr(0, pair.find('='));
        if (name.contains('.') || std::ranges::contains(kOwn, name))
            kept.append(pair) += '&';
        else if (!name.empty())
            dropped.emplace_back(name);
    }
    return kept;
}

/// A filter without `where.` must not return all rows.  Only the page ignores the parameters that
/// other sites add to links, such as `utm_source`.
std::optional<std::string> find_parameter_mistake(const Extract& extract,
                                                  const Selection& selection) {
    for (const auto& name : selection.foreign_names) {
        const bool is_column = extract.table.find(name) != nullptr;
        if (is_column || selection.format != Format::html)
            return fmt::format("There is no parameter `{}`. To filter, use `where.{}`.",
                               base::percent_encode(name), is_column ? name : "COLUMN");
    }
    return std::nullopt;
}

std::optional<Format> take_format(api::ListParameters& parameters) {
    const auto format = parameters.take("format");
    if (format == "html") return Format::html;
    if (format == "csv") return Format::csv;
    if (format == "json") return Format::json;
    if (format) parameters.report("`format` must be html, csv or json.");
    return std::nullopt;
}

/// Requires: the extract has the column.
std::size_t find_place(const Extract& extract, const std::string& column) {
    return static_cast<std::size_t>(extract.table.find(column) - extract.table.columns.data());
}

void apply_search(const std::string& typed, std::vector<const Row*>& rows) {
    const auto terms = text::parse_search(typed);
    const auto search = text::clean(typed);
    if (terms.empty() && !search.empty()) rows.clear();
    const bool is_whole = search.starts_with('"') && search.ends_with('"');
    for (const auto& term : terms)
        std::erase_if(rows, [&](const Row* row) {
            return !read_model::has_term(row->words, term, is_whole);
        });
}

}  // namespace

Selection Selection::parse(std::string_view query) {
    Selection selection;
    api::ListParameters given{drop_foreign_parameters(query, selection.foreign_names)};
    selection.parameters = api::ListParameters{given}.take_prefixed("", query.size());
    selection.format = take_format(given);
    selection.language = given.take("lang").value_or("en");
    if (selection.language != "en" && selection.language != "de")
        given.report("`lang` must be en or de.");
    selection.search = given.take("q").value_or("");
    selection.sort = given.take("sort").value_or("");
    selection.filters = api::take_filters(given);
    selection.page = given.take_number("page", 1, kRecordsMax).value_or(selection.page);
    selection.limit = given.take_number("limit", 1, kPageRowsMax).value_or(selection.limit);
    selection.mistake = given.refuse();
    return selection;
}

std::span<const Row* const> Matches::cut_page(const Selection& selection) const {
    const auto end_of = [&](std::int64_t page) {
        return rows.begin() + std::min(page * selection.limit, std::ssize(rows));
    };
    return {end_of(selection.page - 1), end_of(selection.page)};
}

std::expected<Matches, std::string> find_matches(const Extract& extract, const Selection& selection,
                                                 const std::string& default_sort) {
    if (auto mistake = find_parameter_mistake(extract, selection))
        return std::unexpected{std::move(*mistake)};
    Matches matches{.sort = selection.sort.empty() ? default_sort : selection.sort};
    const bool is_descending = matches.sort.starts_with('-');
    const auto order = matches.sort.substr(is_descending ? 1 : 0);
    const api::RecordQuery query{.collection = "This list", .filters = selection.filters};
    if (auto mistake = api::find_member_mistake(query.collection, order, extract.table))
        return std::unexpected{std::move(*mistake)};
    if (auto mistake = api::find_query_mistake(query, extract.table))
        return std::unexpected{std::move(*mistake)};

    auto& rows = matches.rows;
    rows.reserve(extract.rows.size());
    for (const auto& row : extract.rows) rows.push_back(&row);
    for (const auto& wanted : selection.filters) {
        const auto filter =
            read_model::make_plain_filter(wanted, extract.table.type_of(wanted.column).kind);
        const auto place = find_place(extract, wanted.column);
        std::erase_if(rows, [&](const Row* row) { return !filter.accepts(row->sort_keys[place]); });
    }
    apply_search(selection.search, rows);
    // Equal rows keep the order of the extract, which is that of their addresses.
    std::ranges::sort(rows, {}, [place = find_place(extract, order)](const Row* row) {
        return std::pair{std::string_view{row->sort_keys[place]}, row};
    });
    if (is_descending) std::ranges::reverse(rows);
    if (!rows.empty()) matches.pages = (std::ssize(rows) - 1) / selection.limit + 1;
    return matches;
}

}  // namespace published
